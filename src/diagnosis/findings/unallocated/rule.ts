/** Swarm cannot allocate an address or a port. It may be needed by a task, its service or its node. */
import type { ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { earliest, SECOND } from '../../facts/history/event-ref.ts';
import type { NodeRecord } from '../../facts/history/node-history.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { type ServiceReport, serviceRule } from '../rule.ts';

const STUCK_AFTER = 3 * SECOND;

export const unallocated = serviceRule<'unallocated'>((service, situation) => {
  const ageOf = (task: TaskView): number => situation.now - (situation.taskRecordOf(task)?.created?.at ?? task.since);
  const stuck = situation.tasks
    .waiting(service.id)
    .filter((task) => task.state === 'new' && ageOf(task) >= STUCK_AFTER);
  const [task] = stuck;
  if (!task) return nodeAddressReport(service, situation);
  const record = situation.taskRecordOf(task);
  const taskReason = record?.unallocated?.reason;
  const serviceReason = situation.historyOf(service)?.unallocated;
  // A task that only waits for its service's allocation takes the service's reason.
  const awaitsService = taskReason?.code === 'service-pending';
  const reason = awaitsService ? (serviceReason ?? taskReason) : (taskReason ?? serviceReason ?? null);
  // Where the allocator's decisions are known, require its reason, because the task may only be waiting for a leader.
  if (!reason && situation.assessment.decisions !== 'unknown') return null;
  const network =
    reason?.code === 'network-pending' && situation.snapshot.networks?.find(({ name }) => name === reason.network);
  const ofNetwork = network && situation.history.networks.get(network.id)?.unallocated;
  return {
    severity: 'problem',
    since: earliest(stuck.map((one) => situation.taskRecordOf(one)?.created)) ?? situation.historyOf(service)?.changed,
    event: record?.unallocated?.id,
    figures: { ...taskFields(task), count: stuck.length, reason, ...(ofNetwork && { ofNetwork }) },
  };
});

const taskFields = (task: TaskView): { task: string; taskId: string; node?: string } => ({
  task: nameOf(task),
  taskId: task.id,
  ...(task.machine && { node: task.machine }),
});

/** Reports tasks that wait for their node's address. Once the agent rejects them, `task-rejected` takes over. */
function nodeAddressReport(service: ServiceView, situation: Situation): ServiceReport<'unallocated'> {
  const stuck = situation.tasks.waiting(service.id).filter((task) => missingNodeAddress(task, situation));
  const [task] = stuck;
  const wait = task && missingNodeAddress(task, situation);
  if (!task || !wait || situation.failuresOf(service).some(({ failure }) => failure.kind === 'rejected')) return null;
  return {
    severity: 'problem',
    since: earliest(stuck.map((one) => situation.taskRecordOf(one)?.created)) ?? wait,
    event: wait.id,
    figures: { ...taskFields(task), count: stuck.length, reason: wait.reason, isOfNode: true },
  };
}

/** Returns the allocator's report if the task is stuck in Preparing, because its node lacks a network address. */
export function missingNodeAddress(
  { state, nodeId, serviceId }: TaskView,
  situation: Situation,
): NodeRecord['unallocated'] {
  const { history, snapshot, now } = situation;
  const wait = state === 'preparing' ? history.node(nodeId)?.unallocated : null;
  if (wait?.reason.code !== 'subnet-full' || now - wait.at < STUCK_AFTER) return null;
  const { network } = wait.reason;
  const isOwn = ({ id }: { id: string }): boolean =>
    Boolean(snapshot.networks?.some((one) => one.id === id && one.name === network));
  return situation.serviceWithId(serviceId)?.networks?.some(isOwn) ? wait : null;
}
