/** A task stays New, because the allocator cannot give it or its service an address or a port. */
import { nameOf } from '../../../protocol/task-slot.ts';
import { earliest, SECOND } from '../../history/event-ref.ts';
import { serviceRule } from '../rule.ts';

const STUCK_AFTER = 3 * SECOND;

export const unallocated = serviceRule<'unallocated'>('api', (service, situation) => {
  const createdAt = (id: string, fallback: number): number =>
    situation.history.services.tasks.get(id)?.created?.at ?? fallback;
  const stuck = situation.tasks
    .waiting(service.id)
    .filter(({ id, state, since }) => state === 'new' && situation.now - createdAt(id, since) >= STUCK_AFTER);
  const [task] = stuck;
  if (!task) return null;
  const record = situation.recordOf(task);
  const own = record?.unallocated?.reason;
  const ofService = situation.historyOf(service)?.unallocated;
  const reason = (own?.code === 'service-pending' ? (ofService ?? own) : own) ?? ofService ?? null;
  // Without the allocator's word, the task may only be waiting for a leader.
  if (!reason && !situation.isWatched) return null;
  const network =
    reason?.code === 'network-pending' && situation.snapshot.networks?.find(({ name }) => name === reason.network);
  const ofNetwork = network && situation.history.networks.get(network.id)?.unallocated;
  return {
    severity: 'problem',
    since: earliest(stuck.map((one) => situation.recordOf(one)?.created)) ?? situation.historyOf(service)?.changed,
    event: record?.unallocated?.id,
    figures: { task: nameOf(task), taskId: task.id, count: stuck.length, reason, ...(ofNetwork && { ofNetwork }) },
  };
});
