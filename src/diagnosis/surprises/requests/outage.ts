/** Finds out whether any task of a service can answer, and if not, why. It reads containers, so needs no manager. */

import type { Workload } from '../../../protocol/connection-view.ts';
import type { RequestsCause } from '../../../protocol/surprise.ts';
import { isUp } from '../../assessment/task-state.ts';
import { type EventRef, earliest, isAfter, latest } from '../../facts/history/event-ref.ts';
import type { TaskRecord } from '../../facts/history/task-record.ts';
import type { AbsentNode } from '../../facts/situation/absent-nodes.ts';
import type { Situation } from '../../facts/situation/situation.ts';

/** The tasks that served last, and what has become of them. */
export interface ServiceOutage {
  /** `lost`: their host has failed. `cut-off`: it runs, but cannot be reached. `no-task`: they ended otherwise. */
  is: 'lost' | 'cut-off' | 'paused' | 'no-task' | 'removed';
  tasks: TaskRecord[];
  /** The event that took the last of them away. */
  since: EventRef;
}

export interface UnansweredService extends Omit<ServiceOutage, 'is'> {
  is: ServiceOutage['is'] | 'no-leader' | 'no-node';
  service: Workload;
  /** With `no-node`: the unavailable nodes that meet its constraints. */
  suitable?: string[];
}

/** Returns the common cause of these outages, which must be of one kind. */
export function causeOf(unanswered: readonly UnansweredService[], situation: Situation): RequestsCause {
  const { is } = unanswered[0]!;
  const isScaledAway = ({ service }: UnansweredService): boolean => situation.serviceWithId(service.id)?.desired === 0;
  if (is === 'no-task') return { is: unanswered.every(isScaledAway) ? 'no-replicas' : is };
  if (is === 'no-leader' || is === 'removed') return { is };
  if (is === 'no-node') return { is, nodes: [...new Set(unanswered.flatMap(({ suitable = [] }) => suitable))].sort() };
  const isSingle = unanswered.every(({ tasks }) => tasks.length === 1 && tasks[0]!.slotNumber > 0);
  return {
    is,
    tasks: isSingle ? unanswered.map(({ service, tasks }) => `${service.name}.${tasks[0]!.slotNumber}`) : [],
    nodes: [...new Set(unanswered.flatMap(({ tasks }) => tasks.map(({ node }) => node!)))].sort(),
  };
}

/** Returns null if a task can answer, or if none has ever run. */
export function serviceOutageOf(serviceId: string, situation: Situation): ServiceOutage | null {
  const record = situation.history.service(serviceId);
  if (record?.removed && !situation.serviceWithId(serviceId))
    return { is: 'removed', since: record.removed, tasks: [] };
  const slots = record?.slots.values() ?? [];
  const ends: ServiceOutage[] = [];
  for (const slot of slots) {
    if (slot.some((task) => canAnswer(task, situation))) return null;
    const task = slot.findLast(({ running }) => running);
    if (task) ends.push(endOf(task, situation));
  }
  const since = latest(ends.map((end) => end.since));
  const last = ends.find((end) => end.since === since);
  if (!last) return null;
  // A slot that was scaled away long ago says nothing about the present.
  const current = ends.filter(({ is, tasks }) => is !== 'no-task' || !tasks[0]!.stopped?.isRemoved);
  // Mixed ends count as `no-task`, but as no outage while some of the tasks are merely cut off or paused.
  const is = current.every((end) => end.is === last.is) ? last.is : 'no-task';
  const hasLiveTask = is === 'no-task' && current.some((end) => end.is === 'cut-off' || end.is === 'paused');
  return hasLiveTask ? null : { is, since: last.since, tasks: current.flatMap(({ tasks }) => tasks) };
}

type LostNode = Pick<AbsentNode, 'name' | 'machine' | 'outage'> & { since: EventRef };

/** Returns the task's node if a fault has taken it away while the task ran. */
export function lostNodeOf(task: TaskRecord, situation: Situation): LostNode | undefined {
  const node =
    situation.absent.find(({ id, outage }) => id === task.nodeId && outage !== null) ?? unplugged(task, situation);
  const since = node?.since;
  if (!since) return undefined;
  const hadEndedBefore = isAfter(since, earliest([task.exited, task.ended]) ?? since);
  return hadEndedBefore ? undefined : { ...node, since };
}

/** Returns the task's host if it is disconnected. A sole manager does not count as absent then, but is unreachable. */
function unplugged({ node: name }: TaskRecord, { history, machineNamed }: Situation): LostNode | undefined {
  const since = history.machine(name)?.conditions.cable;
  return name && since ? { name, machine: machineNamed(name), outage: 'cable', since } : undefined;
}

export function canAnswer(task: TaskRecord, situation: Situation): boolean {
  const container = situation.machineNamed(task.node)?.power && situation.containerOf(task.id, task.node);
  return Boolean(container && isUp(container, situation.tasks.get(task.id)) && !lostNodeOf(task, situation));
}

/** Returns why and since when one task no longer answers. */
function endOf(task: TaskRecord, situation: Situation): ServiceOutage {
  const tasks = [task];
  const node = lostNodeOf(task, situation);
  if (node) return { is: isIsolated(node) ? 'cut-off' : 'lost', tasks, since: node.since };
  const { halted, faults } = situation.history.machine(task.node) ?? {};
  const pause = situation.containerOf(task.id, task.node)?.state === 'paused' && faults?.get('container-pause');
  if (pause) return { is: 'paused', tasks, since: pause };
  // The most exact known end counts: the container's exit, the task's end, the host's halt, or else the task's start.
  return { is: 'no-task', tasks, since: task.exited ?? task.ended ?? halted ?? task.running! };
}

const isIsolated = ({ outage, machine }: LostNode): boolean =>
  machine?.power === true && (outage === 'partition' || outage === 'cable');
