/** Desired against actual: one slot for each replica that a service should have. */

import { liveContainer, stopCause } from '../../../../diagnosis/facts/actual-state.ts';
import { isUp } from '../../../../protocol/really-running.ts';
import type { ServiceView, Snapshot, TaskView } from '../../../../protocol/snapshot.ts';
import { machineNamed, nodeWithId } from '../../../state/rows.ts';
import { taskCounts } from '../../../state/running-count.ts';
import { hasEnded, isWantedDown } from '../../canvas/task-states.ts';

/** Best first. During an update a slot has two tasks, and shows the better. */
const STATES = ['running', 'starting', 'empty'] as const;
export type SlotState = (typeof STATES)[number];

/** More would be too narrow to see, or too slow to find for every snapshot. */
const MOST = { slots: 20, tasks: 900 } as const;

/** Returns the states by slot number. A slot without a task has no number, and gets a negative key. Finished slots are left out. */
export function slotsOf(snapshot: Snapshot, service: ServiceView): Map<number, SlotState> {
  const { id, mode, desired } = service;
  const slots = new Map<number, SlotState>();
  if (mode !== 'replicated' || desired > MOST.slots || snapshot.tasks.length > MOST.tasks) return slots;
  const wanted = snapshot.tasks.filter((task) => task.serviceId === id && !isWantedDown(task));
  for (const task of wanted.sort((a, b) => a.slot - b.slot)) {
    const found = [slots.get(task.slot), stateOf(task, snapshot)];
    slots.set(task.slot, STATES.find((state) => found.includes(state))!);
  }
  for (let missing = desired - taskCounts(snapshot, service).finished - slots.size; missing > 0; missing--)
    slots.set(-missing, 'empty');
  return slots;
}

function stateOf(task: TaskView, snapshot: Snapshot): SlotState {
  // A task without a node has an error once the scheduler has found none.
  if (task.nodeId === null) return task.err ? 'empty' : 'starting';
  const machine = machineNamed(snapshot, task.machine);
  if (
    !machine ||
    hasEnded(task.state) ||
    stopCause(task, machine) ||
    nodeWithId(snapshot, task.nodeId)?.state === 'down'
  )
    return 'empty';
  const container = liveContainer(task, machine);
  return (container ? isUp(container, task) : task.state === 'running') ? 'running' : 'starting';
}
