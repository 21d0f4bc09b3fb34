/** Gives replayed branches their Undo. This file imports valibot, so the worker loads it lazily. */
import * as v from 'valibot';
import { type ActionLog, isChange, NO_ACTIONS, withChange } from '../history/action-log.ts';
import { type Branch, isBefore } from '../history/time-travel.ts';
import { actionSchema, inputSchema } from '../saved/session-schema.ts';
import type { OpenedSession } from './replay-session.ts';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
export const positionSchema = v.object({ at: v.pipe(v.number(), v.minValue(0)), executed: count, inputs: count });

const logged = v.object({ action: actionSchema, after: count, serial: count, position: positionSchema });

const logSchema = v.object({
  done: v.array(logged),
  undone: v.array(
    v.object({ logged: v.nullable(logged), from: positionSchema, inputs: v.array(inputSchema), end: positionSchema }),
  ),
  voided: v.array(v.tuple([count, count])),
  serial: count,
  changedAt: count,
});

/**
 * `saved` are an autosave's logs by branch. Their positions hold only in an exact replay. Without them, the faults at the
 * end of a branch can still be undone, because each is one input that names itself.
 */
export function restoreActions({ travel, report }: OpenedSession, saved: unknown): void {
  const logs: readonly unknown[] = Array.isArray(saved) ? saved : [];
  for (const branch of travel.branches) {
    const log = logs[branch.id - 1];
    const known = v.is(logSchema, log) ? (log as ActionLog) : null;
    if (known && report.match === 'exact' && fits(known, branch)) branch.actions = known;
    // The page has stamped its observations with the earlier serial numbers.
    else branch.actions = lastFaults(branch, { ...(known ?? NO_ACTIONS), done: [], undone: [] });
  }
}

function fits({ done }: ActionLog, { world, recording }: Branch): boolean {
  const end = { at: world.now, executed: world.executed, inputs: recording.inputs.length };
  return !done.some(({ position }) => isBefore(end, position));
}

function lastFaults({ recording: { inputs }, world }: Branch, empty: ActionLog): ActionLog {
  const first = inputs.findLastIndex((input) => isChange(input) && input.kind !== 'fault') + 1;
  const faults = [...inputs.entries()].slice(first).filter(([, { kind }]) => kind === 'fault');
  const events = [...world.events()].filter(({ kind }) => kind === 'input.fault');
  let log = empty;
  for (const [number, [index, input]] of faults.entries()) {
    const event = events[events.length - faults.length + number];
    if (input.kind !== 'fault' || event?.at !== input.at) continue;
    const [serial, position] = [log.serial + 1, { at: input.at, executed: input.after, inputs: index }];
    const action = { kind: 'fault', fault: input.fault } as const;
    log = withChange({ ...log, serial }, { action, serial, position, after: event.id - 1 });
  }
  return log;
}
