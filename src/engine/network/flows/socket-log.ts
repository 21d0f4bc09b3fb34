/**
 * Remembers what a container's open flows no longer show: its failed calls, its lost connections, and the requests
 * whose clients gave up. Only a container with one of these has a record. The log only observes: it emits no event,
 * schedules nothing and draws no random number.
 */
import { cached } from '../../../lib/cached.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { FlowGoal } from '../../../protocol/network-view.ts';
import type { ContainerSockets, FailedCalls, LostConnection } from '../../../protocol/sockets.ts';
import type { FlowFailureReason } from '../../runtime/sockets.ts';
import type { Hosts } from './failed-requests.ts';
import type { Flow } from './flow-state.ts';
import { isOfMainProcess, serverOf } from './socket-ends.ts';

export interface SocketRecord {
  readonly machine: string;
  failedCalls: readonly FailedCalls[];
  lost: readonly LostConnection[];
  givenUp: ContainerSockets['givenUp'];
}

/** A record keeps the latest entries for this many addresses. */
const MOST_TARGETS = 8;
/** A client that closes a connection this soon after its server did has read the server's last words. */
const HEARD_WITHIN: Micros = 1_000_000;

export const isSameTarget = (a: FlowGoal, b: FlowGoal): boolean => a.port === b.port && a.host === b.host;

const without = <Entry extends { target: FlowGoal }>(entries: readonly Entry[], target: FlowGoal): Entry[] =>
  entries.filter((entry) => !isSameTarget(entry.target, target));

export class SocketLog {
  /** By the container's id. */
  private readonly records: Map<string, SocketRecord>;
  private readonly hosts: Hosts;

  constructor(records: Map<string, SocketRecord>, hosts: Hosts) {
    this.records = records;
    this.hosts = hosts;
  }

  /** A flow's first answer ends the trouble with its address. */
  connected(flow: Flow): void {
    const { origin, target } = flow;
    const record = origin.kind === 'container' && this.records.get(origin.container);
    if (!record || record.failedCalls.length + record.lost.length === 0 || !isOfMainProcess(flow, this.hosts)) return;
    record.failedCalls = without(record.failedCalls, target);
    record.lost = without(record.lost, target);
  }

  failed(flow: Flow, reason: FlowFailureReason, now: Micros): void {
    if (isEstablished(flow)) {
      const isClosed = flow.dropped?.detailCode?.code === 'server-closed';
      return this.lost(flow, isClosed ? 'closed' : reason === 'timed out' ? reason : 'connection reset', now);
    }
    const record = this.recordOfClient(flow);
    if (!record) return;
    const { target } = flow;
    const { count = 0, since = now } = record.failedCalls.find((one) => isSameTarget(one.target, target)) ?? {};
    const calls: FailedCalls = { target, count: count + 1, since, at: now, reason };
    record.failedCalls = [...without(record.failedCalls, target), calls].slice(-MOST_TARGETS);
  }

  /** Either end has closed the flow. That is a loss only if the server had gone first. */
  closed(flow: Flow, by: 'client' | 'server', now: Micros): void {
    const { serverGone } = flow;
    if (!serverGone || !isEstablished(flow)) return;
    const hasHeard = by === 'server' || (serverGone.by === 'close' && now - serverGone.at < HEARD_WITHIN);
    this.lost(flow, hasHeard ? 'closed' : 'abandoned', now);
  }

  /** The client of an HTTP request has stopped waiting for the server that has it. */
  gaveUp({ machine, container }: NonNullable<Flow['server']>, now: Micros): void {
    const record = this.recordOf(machine, container);
    record.givenUp = { count: (record.givenUp?.count ?? 0) + 1, at: now };
  }

  private lost(flow: Flow, how: LostConnection['how'], at: Micros): void {
    const { target, serverGone: gone, dropped } = flow;
    const peer = serverOf(flow);
    const record = peer && this.recordOfClient(flow);
    if (!record) return;
    const drop = dropped?.detailCode;
    const lost: LostConnection = { target, peer, at, how, ...(gone && { gone }), ...(drop && { drop }) };
    record.lost = [...without(record.lost, target), lost].slice(-MOST_TARGETS);
  }

  private recordOfClient(flow: Flow): SocketRecord | null {
    const { origin } = flow;
    return origin.kind === 'container' && isOfMainProcess(flow, this.hosts)
      ? this.recordOf(origin.machine, origin.container)
      : null;
  }

  private recordOf(machine: string, container: string): SocketRecord {
    return cached(this.records, container, () => ({ machine, failedCalls: [], lost: [], givenUp: null }));
  }
}

const isEstablished = ({ hold, answeredBy }: Flow): boolean => hold && answeredBy !== null;
