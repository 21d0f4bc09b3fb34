/**
 * A note is an optional input that the engine ignores. It records how the other inputs came about, so that the history
 * can be kept as a lesson. Autosaves and backups hold notes. A shared file has them only if everything is shared, and a
 * link never.
 */
import type { Micros } from './events.ts';
import type { UserAction } from './undo.ts';

export type LectureNote =
  /** A command line begins. `line` pairs it with its end. `command` is empty if the line's words are kept out. */
  | { is: 'typed'; line: number; host: string; command: string }
  /**
   * `stdin` is what the command has read from the keyboard. Its `silentLines`, counted from 0, were not echoed.
   * `printed` is an index into `PRINTED`, because masking takes every word for the user's.
   */
  | { is: 'ended'; line: number; exit: number; stdin?: string; silentLines?: readonly number[]; printed?: number }
  /** An editor has saved the file, or it was dropped on a terminal. Masking removes a `file` that may not leave. */
  | { is: 'saved'; host: string; file?: { path: string; text: string } }
  /** The next input comes from a click or a script, although a command is running. */
  | { is: 'clicked' }
  | { is: 'undone'; action: UserAction }
  | { is: 'followed'; sentAt: Micros }
  | PageNote;

/**
 * The kind of a line's output. Its words are not kept, because they can be private, and ids and ages differ in a replay.
 * `mistake`: the shell or a tool could not make sense of a command.
 */
export const PRINTED = ['nothing', 'text', 'mistake'] as const;

export type Printed = (typeof PRINTED)[number];

const MISTAKE = /^(bash: |curl: (\(3\)|try |no URL))|requires (at least |exactly )?\d argument/m;

/** `before` is the kind of the output so far. */
export function printedKind(text: string, before: Printed = 'nothing'): Printed {
  if (before === 'mistake' || MISTAKE.test(text)) return 'mistake';
  return /\S/.test(text) ? 'text' : before;
}

export type PageNote = ShownNote | AskedNote;

/** The view, and the layers that the user has switched on and off. */
export interface ShownNote {
  is: 'shown';
  view: string;
  on: readonly string[];
  off: readonly string[];
}

/** What if has answered a question. `actedAt` is the time at which the action that it was about ended. */
export interface AskedNote {
  is: 'asked';
  actedAt: Micros;
  /** The effects of that action (`Repeatable`). */
  about?: readonly string[] | undefined;
  title: string;
  /** The answer's headline, and then its other sentences. */
  answer: readonly string[];
  /** Other outcomes that the headline could have told. Absent in a note of 2.0.0. */
  wrong?: readonly string[] | undefined;
  setting?: string | undefined;
  value?: string | undefined;
  commands?: string | undefined;
}
