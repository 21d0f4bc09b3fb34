/** The page's summary of the actions that Undo and Redo apply to. */
import type { EventId, Micros } from './events.ts';
import type { Fault } from './faults.ts';

/** A command, click or fault, as its author would name it. */
export type UserAction =
  | { kind: 'command'; host: string; command: string }
  | { kind: 'fault'; fault: Fault }
  | { kind: 'add-node'; role: 'manager' | 'worker' }
  /** With 0, the clients stop. `visitors` is there if the action switches them. */
  | { kind: 'clients'; perSecond: number; visitors?: boolean }
  | { kind: 'rush-hour'; service: string }
  | { kind: 'request'; method: string; path: string };

export interface Undoable {
  action: UserAction;
  /** The last event before it. */
  after: EventId;
}

/** An action in the history of a branch. */
export interface PastAction extends Undoable {
  at: Micros;
}

/** An inclusive range of values of `UndoState.serial`. */
export type SerialRange = readonly [from: number, to: number];

export interface UndoState {
  undo: Undoable | null;
  redo: Undoable | null;
  /** Grows with every command, click, fault, Undo and Redo. The page stamps what it observes with it. */
  serial: number;
  /** Observations with these serial numbers have been undone. */
  voided: readonly SerialRange[];
  /** The serial number of the latest action that has changed the cluster, even if it has been undone. */
  changedAt: number;
  /** Counts the uses of Undo and Redo since the cluster was loaded. */
  jumps: number;
  /** When the command line that was last entered in a terminal began. Null once it has ended. */
  runningSince: Micros | null;
}

export const NOTHING_TO_UNDO: UndoState = {
  undo: null,
  redo: null,
  serial: 0,
  voided: [],
  changedAt: 0,
  jumps: 0,
  runningSince: null,
};
