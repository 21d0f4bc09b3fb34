/**
 * Follows the tasks that could get their addresses, but wait for the allocator's next retry. An update that withdraws a
 * service's unallocated networks or ports unblocks its tasks without freeing anything. The allocator retries only when
 * something is freed, at a commit five minutes later, or under a new leader.
 * Source: `swarmkit: manager/allocator/network.go doNetworkAlloc`.
 */
import type { Micros } from '../../protocol/events.ts';
import { hasEndpoint } from './address-checker.ts';
import type { Change, CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';

const NEW = 0;
const RUNNING = 512;
const RETRY_INTERVAL: Micros = 300_000_000;

export class AllocationRetries implements HistoryListener {
  private readonly history: CommittedHistory;
  /** The last write that left tasks waiting. */
  private last = { term: 0, at: 0 };

  constructor(history: CommittedHistory) {
    this.history = history;
  }

  after({ changes, term, at, writer }: CommittedEntry): void {
    const { history, last } = this;
    const isDue = history.hasCorrectClocks && at - last.at > RETRY_INTERVAL;
    if (isDue || term !== last.term || changes.some(freesAddresses)) history.awaitingRetry.clear();
    if (writer === 'allocator') return;
    for (const { object, old } of changes) {
      if (object.kind !== 'service' || old?.kind !== 'service') continue;
      if (hasEndpoint(history, old) || !hasEndpoint(history, object)) continue;
      this.last = { term, at };
      for (const { id, status } of history.tasksOfService(object.id))
        if (status.state === NEW) history.awaitingRetry.add(id);
    }
  }
}

function freesAddresses({ action, object, old }: Change): boolean {
  const isRemoved = action === 'remove';
  if (object.kind === 'network') return isRemoved;
  if (object.kind === 'service') return isRemoved && (object.endpoint?.virtualIps.length ?? 0) > 0;
  if (object.kind !== 'task' || old?.kind !== 'task' || old.status.state > RUNNING) return false;
  return (isRemoved || object.status.state > RUNNING) && old.networks.some(({ addresses }) => addresses.length > 0);
}
