/**
 * The messages of the page's editor. The shell's program (`nano`, `vi`) waits in the worker until the editor closes.
 * The page asks the worker for diagnostics and completions, because the stack file parser runs there.
 */

import type { Misfit } from './command-report.ts';
import type { FileMismatch } from './mismatch.ts';

import type { StackKey } from './word-help.ts';

/** The names under which the editor can be called. */
export type EditorProgram = 'nano' | 'vi' | 'vim' | 'edit';

/** Sent to the page when a program opens a file. */
export interface EditorDocument {
  /** Identifies this editor session. */
  id: number;
  host: string;
  program: EditorProgram;
  /** The file name as typed. Empty for an unnamed buffer. */
  name: string;
  /** Where the file is. After `ssh`, that is another host. An unnamed buffer's path is its folder and a slash. */
  place: { host: string; path: string };
  text: string;
  /** There is no such file yet. */
  isNew: boolean;
  /** The line to begin at, from 1. */
  line: number;
  readOnly: boolean;
}

/** A diagnostic, worded as the command line would report it. */
export interface EditorProblem {
  /** From 1. */
  line: number;
  /** An error prevents deploying the stack. A warning marks something that is ignored. */
  severity: 'error' | 'warning';
  message: string;
  /** The line's error, as a refused deployment reports it. */
  mismatch?: FileMismatch;
  misfit?: Misfit;
}

/** One completion. */
export interface EditorOption {
  label: string;
  /** The type of its value, or a description. */
  detail: string;
  /** The text to insert, if it differs from `label`. */
  insert?: string;
}

/** Completions that replace the text from `from` to the cursor. */
export interface EditorCompletion {
  from: number;
  options: EditorOption[];
}

export type TextQuestion =
  | { ask: 'check'; text: string; name: string }
  | { ask: 'complete' | 'explain'; text: string; name: string; at: number };

/** `name` is given to save under another name. */
export type EditorQuestion = TextQuestion | { ask: 'save'; text: string; name?: string };

export type EditorAnswer =
  /** `failure` is why the file could not be written, or null on success. */
  | { ask: 'save'; failure: string | null; path: string }
  | { ask: 'check'; problems: EditorProblem[] }
  | { ask: 'complete'; completion: EditorCompletion | null }
  | { ask: 'explain'; key: StackKey | null };
