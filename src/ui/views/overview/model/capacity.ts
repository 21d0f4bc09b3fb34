/** Computes how reservations fill a node, with one block per task, and which pending task does not fit. */

import type { MachineView, Snapshot, TaskView } from '../../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../../look/identity.ts';
import { RESERVING_STATES, type Reservation, reservationsOf } from '../../../state/reservations.ts';
import { nodeWithId, serviceWithId } from '../../../state/rows.ts';
import { taskLabel } from '../../shared/marks/message-styles.ts';
import { type Meter, meterOf } from '../../shared/node-status.ts';
import { isUnplaceable, isWantedDown } from '../../shared/task-states.ts';

export interface Block {
  task: string;
  label: string;
  /** The fraction of the node's capacity that it reserves. */
  share: number;
  hueIndex: number;
}

export interface Capacity {
  /** One per resource. The blocks show the first: the resource that keeps a task out, or else the fuller one. */
  meters: Meter[];
  blocks: Block[];
  unfit: Block | null;
}

export const tasksAwaitingResources = ({ tasks }: Snapshot): TaskView[] =>
  tasks.filter((task) => isUnplaceable(task) && !isWantedDown(task) && task.err.includes('insufficient resources'));

const amountOf = ({ reservations }: TaskView, { resource }: Reservation): number =>
  (resource === 'cpu' ? reservations?.nanoCpus : reservations?.memoryBytes) ?? 0;

/** Returns null if the node is Down, or if nothing is reserved on it and no `waiting` task is too large for it. */
export function capacityOf(machine: MachineView, snapshot: Snapshot, waiting: readonly TaskView[]): Capacity | null {
  const node = nodeWithId(snapshot, machine.nodeId);
  if (!node || node.state === 'down') return null;
  // A global service's task waits for one node only.
  const candidates =
    node.availability === 'active' ? waiting.filter(({ nodeId }) => (nodeId ?? node.id) === node.id) : [];
  const resources = reservationsOf(machine, snapshot.tasks)
    .map((one) => ({ ...one, unfit: candidates.find((task) => one.reserved + amountOf(task, one) > one.capacity) }))
    .filter(({ reserved, unfit }) => reserved > 0 || unfit)
    .sort((a, b) => Number(!a.unfit) - Number(!b.unfit) || b.reserved / b.capacity - a.reserved / a.capacity);
  const [shownResource] = resources;
  if (!shownResource) return null;
  const blockOf = (task: TaskView): Block => ({
    task: task.id,
    label: taskLabel(task, snapshot),
    share: amountOf(task, shownResource) / shownResource.capacity,
    hueIndex: serviceWithId(snapshot, task.serviceId)?.hueIndex ?? NO_SERVICE,
  });
  const holding = snapshot.tasks.filter(
    (task) => task.nodeId === node.id && RESERVING_STATES.includes(task.state) && amountOf(task, shownResource) > 0,
  );
  return {
    meters: resources.map(meterOf),
    blocks: holding.sort((a, b) => a.createdAt - b.createdAt || a.slot - b.slot).map(blockOf),
    unfit: shownResource.unfit ? blockOf(shownResource.unfit) : null,
  };
}
