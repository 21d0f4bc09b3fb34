/** Names a task by its slot. A service's slots begin at 1, a replicated job's at 0, and global tasks have none. */
import type { TaskView } from './snapshot.ts';

type Slotted = Pick<TaskView, 'slot' | 'isSlotZero'>;

export const hasSlot = ({ slot, isSlotZero }: Slotted): boolean => slot > 0 || isSlotZero === true;

/** Returns `web.3`, or the service's name where Docker shows no number: for a global task, and for a job's task in slot 0. */
export const nameOf = ({ serviceName, slot }: Pick<TaskView, 'serviceName' | 'slot'>): string =>
  slot > 0 ? `${serviceName}.${slot}` : serviceName;

/** Returns true for a name from `nameOf` that has a slot's number. A service's own name has no dot. */
export const isNumbered = (name: string): boolean => name.includes('.');

/** Returns true if the task was given up before its node was told of it. No agent reports its end, so it keeps its state. */
export const isAbandoned = ({ state, desiredState }: Pick<TaskView, 'state' | 'desiredState'>): boolean =>
  (state === 'new' || state === 'pending') && (desiredState === 'shutdown' || desiredState === 'remove');

/** Shortens container names in a text: `web.1.TASK_ID` becomes `web.1`, and a global task's `web.NODE_ID.TASK_ID` becomes `web`. */
export const withoutIds = (text: string): string => text.replace(/(\w)((?:\.[a-z0-9]{25}){1,2})\b/g, '$1');
