/** Divides a branch's inputs into the teacher's actions, with the help of its notes (`protocol/lecture-note.ts`). */
import type { Micros } from '../../protocol/events.ts';
import {
  type AskedNote,
  type LectureNote,
  PRINTED,
  type Printed,
  type ShownNote,
} from '../../protocol/lecture-note.ts';
import type { UserAction } from '../../protocol/undo.ts';
import { MANAGERS_TABLE } from '../../protocol/what-if.ts';
import { isChange } from '../../sandbox/history/action-log.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';

/** `index` is that of its first input. */
export type LectureAction = { index: number; at: Micros } & (
  | TypedLine
  | { is: 'saved'; host: string; path: string; text: string }
  /** A click, a script's call, or any input of work that has no notes. */
  | { is: 'input'; input: RecordedInput }
  | { is: 'undone'; action: UserAction }
);

export interface TypedLine {
  is: 'line';
  host: string;
  command: string;
  /** The inputs that it has made, without writes that were refused. */
  inputs: RecordedInput[];
  /** Absent if it still ran when the history ended, or the page was loaded again. */
  end?: { at: Micros; exit: number; stdin: string; printed?: Printed | undefined };
}

/** The notes that are no actions. */
export interface Remarks {
  shown: (ShownNote & { at: Micros })[];
  /** When the followed requests were sent. */
  followed: Micros[];
  asked: AskedNote[];
}

export const BEFORE_ANY_ACTION: Micros = -1;

/** These act on the terminal or the history. After a login, the remote shell's lines have notes of their own. */
const NO_ACTION = /^(|clear|reset|undo|redo|history|help|exit|logout|(docker-machine )?ssh( -\S+)* \S+)$/;
const SWARM_READ = /^docker (node|service|stack|network) (ls|ps|inspect|services)\b[^;&$`]*$/;
/** The file's version stands for the editor. */
const EDITOR = /^(sudo\s+)?(nano|vim?|edit)(\s[^;&|]*)?(;|&&|$)/;

/** `rejected` has the ids of the requests that a daemon has refused. */
export function actionsIn(
  inputs: readonly RecordedInput[],
  rejected: ReadonlySet<number>,
): { actions: LectureAction[]; remarks: Remarks } {
  const reader = new ActionReader(rejected);
  for (const [index, input] of inputs.entries()) reader.read(input, index);
  return reader;
}

class ActionReader {
  readonly actions: LectureAction[] = [];
  readonly remarks: Remarks = { shown: [], followed: [], asked: [] };
  readonly #rejected: ReadonlySet<number>;
  /** The lines that run, by the number in their notes, oldest first. */
  readonly #running = new Map<number, LectureAction & TypedLine>();
  #isClick = false;
  /** A job in the background sends its requests while no line runs. */
  #hasJob = false;

  constructor(rejected: ReadonlySet<number>) {
    this.#rejected = rejected;
  }

  read(input: RecordedInput, index: number): void {
    const { at } = input;
    if (input.kind === 'note') return this.#readNote(input.note, { index, at });
    if (input.kind === 'abandon') return this.#abandon(at);
    const isClick =
      this.#isClick || input.kind.startsWith('load-') || (input.kind === 'connect' && input.origin === 'outside');
    this.#isClick = false;
    if (input.kind === 'request' && this.#rejected.has(input.id)) return;
    const lines = isClick ? [] : [...this.#running.values()];
    const line = lines.findLast(({ host }) => 'host' in input && input.host === host) ?? lines.at(-1);
    // A read that was typed during slow motion has waited for its end, and a lesson's line does not wait.
    const isFirstOfRead = input.kind === 'request' && line?.inputs.length === 0 && SWARM_READ.test(line.command);
    if (isFirstOfRead && line === this.actions.at(-1) && at > line.at) Object.assign(line, { at, index });
    if (line?.command) line.inputs.push(input);
    else if (isClick || input.kind === 'fault' || (input.kind === 'request' && isChange(input) && !this.#hasJob))
      this.actions.push({ is: 'input', input, index, at });
  }

  /** A line at whose beginning the branch has forked belongs to the other branch. */
  #abandon(at: Micros): void {
    for (const line of this.#running.values()) {
      const index = this.actions.indexOf(line);
      if (index >= 0 && line.at === at && !line.inputs.some(isChange)) this.actions.splice(index, 1);
    }
    this.#running.clear();
  }

  #readNote(note: LectureNote, place: { index: number; at: Micros }): void {
    switch (note.is) {
      case 'typed': {
        const command = note.command.trim().replace(EDITOR, '').trim();
        const line: LectureAction & TypedLine = { is: 'line', host: note.host, command, inputs: [], ...place };
        // The inputs of a line without words stand for themselves, and belong to no other line that runs.
        if (note.command === '') this.#running.set(note.line, line);
        if (NO_ACTION.test(command)) return;
        this.#hasJob ||= /[^&]&$/.test(command);
        this.#running.set(note.line, line);
        return void this.actions.push(line);
      }
      case 'ended': {
        const line = this.#running.get(note.line);
        if (line)
          line.end = { at: place.at, exit: note.exit, stdin: note.stdin ?? '', printed: PRINTED[note.printed ?? -1] };
        return void this.#running.delete(note.line);
      }
      case 'saved':
        return note.file && this.#save({ is: 'saved', host: note.host, ...note.file, ...place });
      case 'clicked':
        this.#isClick = true;
        return;
      case 'undone':
        return void this.actions.push({ is: 'undone', action: note.action, ...place });
      case 'followed':
        return void this.remarks.followed.push(note.sentAt);
      case 'shown':
        return void this.remarks.shown.push({ ...note, at: place.at });
      case 'asked': {
        // The table of managers is about no action, so it follows the last one.
        const last = this.actions.at(-1)?.at ?? BEFORE_ANY_ACTION;
        return void this.remarks.asked.push(note.setting === MANAGERS_TABLE ? { ...note, actedAt: last } : note);
      }
    }
  }

  #save(saved: LectureAction & { is: 'saved' }): void {
    const { actions } = this;
    // In `nano a.yml && docker stack deploy …`, the rest of the line comes after the file.
    const waiting = [...this.#running.values()].find((line) => line === actions.at(-1) && line.inputs.length === 0);
    if (waiting) actions.pop();
    const last = actions.at(-1);
    // Nothing has read the earlier version.
    if (last?.is === 'saved' && last.host === saved.host && last.path === saved.path) actions.pop();
    actions.push(saved);
    if (waiting) actions.push(Object.assign(waiting, { index: saved.index, at: saved.at }));
  }
}

export const inputsOf = (action: LectureAction): readonly RecordedInput[] =>
  action.is === 'line' ? action.inputs : action.is === 'input' ? [action.input] : [];
