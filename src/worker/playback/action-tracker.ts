/** Attributes the inputs of a simulation to the command, click or fault that was announced last. */
import { NOTHING_TO_UNDO, type Undoable, type UndoState, type UserAction } from '../../protocol/undo.ts';
import { isChange, type LoggedAction, withChange } from '../../sandbox/history/action-log.ts';
import type { Branch, TimeTravel } from '../../sandbox/history/time-travel.ts';
import type { SessionInput } from '../../sandbox/simulation/recording.ts';

/** A command is kept only to be named, and a pasted script can be long. */
const MAX_COMMAND = 200;

export class ActionTracker {
  /** Counts the uses of Undo and Redo. */
  jumps = 0;
  /** Called before each action, whether or not it will change anything. */
  onAnnounce: () => void = () => {};
  readonly #travel: TimeTravel;
  /** It joins the log with its first change. `branch` is null if it was announced in the past. */
  #announced: { logged: LoggedAction; branch: Branch | null } | null = null;

  constructor(travel: TimeTravel) {
    this.#travel = travel;
  }

  get serial(): number {
    return this.#travel.branch.actions.serial;
  }

  /** Must be called before the action's first input. */
  announce(whole: UserAction): void {
    this.onAnnounce();
    const { branch, branches, isPast, position, shown } = this.#travel;
    const serial = 1 + Math.max(...branches.map(({ actions }) => actions.serial));
    const action = whole.kind === 'command' ? { ...whole, command: whole.command.slice(0, MAX_COMMAND) } : whole;
    branch.actions = { ...branch.actions, serial };
    this.#announced = {
      logged: { action, serial, position, after: shown.lastEventId },
      branch: isPast ? null : branch,
    };
  }

  /** Called when the next input is about to be applied, on the branch that takes it. */
  beforeInput(): void {
    const { branch, position, shown } = this.#travel;
    const announced = this.#announced;
    if (announced && announced.branch !== branch)
      this.#announced = { logged: { ...announced.logged, position, after: shown.lastEventId }, branch };
  }

  noteInput(input: SessionInput): void {
    if (!isChange(input)) return;
    const { branch } = this.#travel;
    branch.actions = withChange(branch.actions, this.#announced?.logged ?? null);
    this.#announced = null;
  }

  /** A history that has overflowed cannot be replayed. */
  get state(): UndoState {
    const { actions, recording } = this.#travel.branch;
    const { done, undone, serial, voided, changedAt } = actions;
    const state = { ...NOTHING_TO_UNDO, serial, voided, changedAt, jumps: this.jumps };
    return recording.complete ? { ...state, undo: named(done.at(-1)), redo: named(undone.at(-1)?.logged) } : state;
  }
}

const named = (logged: LoggedAction | null | undefined): Undoable | null =>
  logged ? { action: logged.action, after: logged.after } : null;
