/** Writes notes (`protocol/lecture-note.ts`) into the current branch. A note starts no branch, and no Undo counts it. */
import { deepEqual } from '../../lib/deep-equal.ts';
import { type LectureNote, type PageNote, PRINTED, type Printed, type ShownNote } from '../../protocol/lecture-note.ts';
import type { Cut } from '../../sandbox/history/action-log.ts';
import type { TimeTravel } from '../../sandbox/history/time-travel.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';

type TypedNote = Extract<LectureNote, { is: 'typed' }>;

/** Takes a command's exit status, what it has read from the keyboard, and the kind of its output. */
export type EndLine = (exit: number, stdin?: string, silentLines?: readonly number[], printed?: Printed) => void;

const AT_FIRST: ShownNote = { is: 'shown', view: 'cluster', on: [], off: [] };

const notesIn = (inputs: readonly RecordedInput[]): LectureNote[] =>
  inputs.flatMap((input) => (input.kind === 'note' ? input.note : []));

export class NoteTaker {
  readonly #travel: TimeTravel;
  /** A line that was typed in the past. It is noted only if it starts a branch. */
  #pending: TypedNote | null = null;
  #running = 0;
  #shown = AT_FIRST;
  /** Looking around in a cluster that nobody has touched leaves its history empty. */
  #hasActed = false;

  constructor(travel: TimeTravel) {
    this.#travel = travel;
  }

  /** Must be called after the action has been announced, so that Undo takes the note with it. */
  beginLine(host: string, command: string): EndLine {
    // A leading space keeps a line out of the shell's history, and so out of this one.
    const isKeptOut = command.startsWith(' ');
    const note: TypedNote = { is: 'typed', line: 0, host, command: isKeptOut ? '' : command };
    this.#running++;
    this.#pending = note;
    this.beforeInput();
    return (exit, stdin, silentLines = [], printed) => {
      this.#running--;
      if (this.#pending === note) this.#pending = null;
      // Undo, or a change of branch, may have taken the line away.
      const typed = this.#travel.branch.recording.inputs[note.line];
      const keys = stdin && !isKeptOut && { stdin, ...(silentLines.length > 0 && { silentLines }) };
      if (typed?.kind === 'note' && typed.note === note)
        this.add({
          is: 'ended',
          line: note.line,
          exit,
          ...keys,
          ...(printed && { printed: PRINTED.indexOf(printed) }),
        });
    };
  }

  /** Notes a command that has the effect of a click, and has ended at once. Like a saved file, it is noted in the past too. */
  noteLine(host: string, command: string): void {
    const line = this.#travel.branch.recording.inputs.length;
    this.add({ is: 'typed', line, host, command });
    this.add({ is: 'ended', line, exit: 0 });
  }

  /** Called when the next input is about to be applied, on the branch that takes it. */
  beforeInput(): void {
    const note = this.#pending;
    if (!note || this.#travel.isPast) return;
    this.#pending = null;
    this.#beforeAction();
    note.line = this.#travel.branch.recording.inputs.length;
    this.add(note);
  }

  /** Called before an input that is not a command's. */
  noteClick(): void {
    if (this.#travel.isPast) return;
    this.#beforeAction();
    if (this.#running > 0) this.add({ is: 'clicked' });
  }

  /** The files outlive an Undo, and so do their notes. */
  noteUndo({ logged, inputs }: Cut): void {
    if (!logged) return;
    const notes = notesIn(inputs);
    const typed = notes.find((note) => note.is === 'typed');
    // The log of actions has only the beginning of a long line.
    const action =
      logged.action.kind === 'command' && typed ? { ...logged.action, command: typed.command } : logged.action;
    if (action.kind !== 'command' || /^[^ ]/.test(action.command)) this.add({ is: 'undone', action });
    for (const note of notes) if (note.is === 'undone' || note.is === 'saved') this.add(note);
  }

  notePage(note: PageNote): void {
    if (note.is !== 'shown') return this.add(note);
    this.#shown = note;
    if (this.#hasActed) this.#beforeAction();
  }

  #beforeAction(): void {
    this.#hasActed = true;
    const last = this.#travel.branch.recording.inputs.findLast((one) => one.kind === 'note' && one.note.is === 'shown');
    if (!deepEqual(last?.kind === 'note' ? last.note : AT_FIRST, this.#shown)) this.add(this.#shown);
  }

  /** A graded challenge gets none, because its recording is handed in. */
  add(note: LectureNote): void {
    const { recording, world } = this.#travel.branch;
    if (!recording.isGraded) recording.note(world, { kind: 'note', note });
  }
}
