/** Computes the state of each slot of a service: one slot for each replica that it should have. */

import { countsOf } from '../../../../diagnosis/assessment/assess.ts';
import type { ServiceView, Snapshot, TaskView } from '../../../../protocol/snapshot.ts';
import { nodeWithId } from '../../../state/rows.ts';
import { serviceStatusIn } from '../../../state/service-status.ts';
import { taskCondition } from '../../shared/task-condition.ts';
import { isUnplaceable, isWantedDown } from '../../shared/task-states.ts';

/**
 * Best first. During an update a slot has two tasks, and shows the better. All but the last two are a task's look. A
 * `new` slot is about to get its first task, whereas an `empty` one has lost its task or cannot place it.
 */
const STATES = ['running', 'unconfirmed', 'unhealthy', 'paused', 'starting', 'new', 'empty'] as const;
export type SlotState = (typeof STATES)[number];

/** Above these, `slotsOf` returns none: the slots would be too narrow, or too slow to compute for every snapshot. */
const LIMITS = { slots: 20, tasks: 900 } as const;

/** Returns the states by slot number, without finished slots. A slot that has no task gets a negative key. */
export function slotsOf(snapshot: Snapshot, service: ServiceView): Map<number, SlotState> {
  const { id, mode, desired } = service;
  const slots = new Map<number, SlotState>();
  if (mode !== 'replicated' || desired > LIMITS.slots || snapshot.tasks.length > LIMITS.tasks) return slots;
  const wanted = snapshot.tasks.filter((task) => task.serviceId === id && !isWantedDown(task));
  for (const task of wanted.sort((a, b) => a.slot - b.slot)) {
    const candidates = [slots.get(task.slot), stateOf(task, snapshot)];
    slots.set(task.slot, STATES.find((state) => candidates.includes(state))!);
  }
  for (let missing = desired - countsOf(snapshot, service).finished - slots.size; missing > 0; missing--)
    slots.set(-missing, serviceStatusIn(snapshot, service).isFailing ? 'empty' : 'new');
  return slots;
}

function stateOf(task: TaskView, snapshot: Snapshot): SlotState {
  if (isUnplaceable(task) || nodeWithId(snapshot, task.nodeId)?.state === 'down') return 'empty';
  const { look } = taskCondition(task, snapshot);
  return look === 'pending' ? 'starting' : (STATES.find((state) => state === look) ?? 'empty');
}
