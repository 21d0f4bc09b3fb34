/**
 * Groups a branch's inputs into the user's actions, so that each can be undone. A command that only reads is none.
 * The log is autosaved, but no link or file holds it, because command lines can contain private values.
 */
import type { SerialRange, Undoable } from '../../protocol/undo.ts';
import type { Position, RecordedInput, SessionInput } from '../simulation/recording.ts';
import { isRead } from '../simulation/world-driver.ts';

export interface LoggedAction extends Undoable {
  serial: number;
  /** The position just before it. */
  position: Position;
}

/** The end of a branch that Undo has cut off. */
export interface Cut {
  /** Null if only the other side of a comparison had acted. */
  logged: LoggedAction | null;
  from: Position;
  inputs: readonly RecordedInput[];
  end: Position;
}

export interface ActionLog {
  /** Oldest first. */
  readonly done: readonly LoggedAction[];
  /** Redo takes the last. */
  readonly undone: readonly Cut[];
  readonly voided: readonly SerialRange[];
  readonly serial: number;
  readonly changedAt: number;
}

export const NO_ACTIONS: ActionLog = { done: [], undone: [], voided: [], serial: 0, changedAt: 0 };

/** The log is part of every autosave, so older entries are forgotten. */
const MAX_ENTRIES = 200;

/** Returns true if the input can change the cluster, and not only look at it. */
export function isChange(input: SessionInput): boolean {
  if (input.kind === 'request') return !isRead(input.request);
  if (input.kind !== 'connect') return ['fault', 'files', 'load-start', 'load-stop'].includes(input.kind);
  const { call } = input;
  return call.kind === 'connect' && call.request.protocol === 'http' && !isRead(call.request);
}

/** A change ends the chance to redo. Without `logged`, it continues the action before it. */
export function withChange(log: ActionLog, logged: LoggedAction | null): ActionLog {
  if (!logged) return log.undone.length === 0 ? log : { ...log, undone: [] };
  return { ...log, done: [...log.done, logged].slice(-MAX_ENTRIES), undone: [], changedAt: logged.serial };
}

export function afterUndo(log: ActionLog, cut: Cut): ActionLog {
  const { done, undone, voided, serial } = log;
  const rest = { ...log, undone: [...undone, cut], serial: serial + 1 };
  if (!cut.logged) return rest;
  const range: SerialRange = [cut.logged.serial, serial];
  return { ...rest, done: done.slice(0, -1), voided: [...voided, range].slice(-MAX_ENTRIES) };
}

export function afterRedo(log: ActionLog): ActionLog {
  const { done, undone, voided, serial } = log;
  const { logged } = undone.at(-1)!;
  const rest = { ...log, undone: undone.slice(0, -1), serial: serial + 1 };
  return logged ? { ...rest, done: [...done, logged], voided: voided.slice(0, -1) } : rest;
}

/** Returns the log of a branch that forks at this position. An action of which it has only the notes has not begun. */
export function actionsUpTo(log: ActionLog, recorded: readonly RecordedInput[], fork: Position): ActionLog {
  const inputs = recorded.findLastIndex(({ kind }, index) => index < fork.inputs && kind !== 'note') + 1;
  return { ...log, done: log.done.filter(({ position }) => position.inputs < inputs), undone: [] };
}
