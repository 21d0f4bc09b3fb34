/** Autosave as the page sees it: summaries of the entries, and the view state that is saved with them. */

import type { Micros } from './events.ts';
import { fieldsOf } from './untrusted.ts';

/** A named point in time. */
export interface SavedBookmark {
  at: Micros;
  name: string;
  /** The id of its branch. Without one, it belongs to the branch that is shown. */
  branch?: number;
}

/** A file of a host's shell. */
export interface SavedFile {
  host: string;
  path: string;
  text: string;
}

/** The page's view state. The worker stores it, and the page interprets it. */
export interface SavedView {
  lens?: string;
  marks?: readonly SavedBookmark[];
  lesson?: string;
  attempt?: number | undefined;
  step?: number;
  /** The id of the student whose assignment the cluster was made for. */
  student?: string | null;
  [more: string]: unknown;
}

/** An entry of the autosave store. */
export interface AutosaveSummary {
  id: string;
  title: string;
  at: Micros;
  /** Commands, faults and other inputs. */
  inputs: number;
  /** How many files its shells have, apart from those of a fresh host. */
  files: number;
  /** How many bookmarks it has. */
  marks: number;
  /** Unix time in milliseconds. */
  savedAt: number;
  /** Another tab has it open. */
  elsewhere: boolean;
  /** Why the last attempt to open it failed, or null. It can always be tried again. */
  aside: string | null;
  /** The id of the student whom it belongs to, if any. */
  student: string | null;
}

/** Earlier releases named the student only while an item of their assignment was running. */
export function studentOf(view: SavedView | undefined): string | null {
  const { isSettingUp, assigned, student = isSettingUp ? null : fieldsOf(assigned).student } = fieldsOf(view);
  return typeof student === 'string' ? student : null;
}

/** False only for a cluster that its scenario makes again. */
export function hasWork({ inputs, files, marks, aside }: AutosaveSummary): boolean {
  return inputs !== 0 || files > 0 || marks > 0 || aside !== null;
}
