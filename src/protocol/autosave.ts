/** Autosave as the page sees it: summaries of the entries, and the view state that is saved with them. */

import type { Micros } from './events.ts';
import { fieldsOf } from './fields-of.ts';
import type { SAVED_VIEW_KEY } from './saved-view-key.ts';
import type { UserAction } from './undo.ts';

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
  [SAVED_VIEW_KEY]?: string;
  marks?: readonly SavedBookmark[];
  /** The title of the activity. */
  title?: string;
  lesson?: string;
  attempt?: number | undefined;
  step?: number;
  /** The id of the student whose assignment the cluster was made for. */
  student?: string | null;
  /** The edits in Keep as a lesson. */
  keepDraft?: unknown;
  /** The workspace's folder and its unsaved texts. */
  workspace?: unknown;
  /** The private values that the user has included in Share. */
  sharing?: unknown;
  [more: string]: unknown;
}

/** Unix times in milliseconds, or 0 for never. */
export interface WorkTimes {
  /** The last change of the work in a cluster. A copy takes it over. */
  readonly changedAt: number;
  /** The user's last action in this entry: a change, or choosing it in the page. Following a link is none. */
  readonly actedAt: number;
}

export const NO_WORK: WorkTimes = { changedAt: 0, actedAt: 0 };

/** An entry of the autosave store. */
export interface AutosaveSummary extends WorkTimes {
  id: string;
  title: string;
  at: Micros;
  view: SavedView;
  /** The action that Undo would take back. */
  lastAction: UserAction | null;
  /** The store has refused it, so it lasts only as long as this tab. */
  isUnsaved: boolean;
  /** Unix time in milliseconds. */
  savedAt: number;
  /** Another tab has it open. */
  elsewhere: boolean;
  /** Why the last attempt to open it failed, or null. It can always be tried again. */
  aside: string | null;
  /** The id of the student whom it belongs to, if any. */
  student: string | null;
}

export function studentOf(view: SavedView | undefined): string | null {
  const { student } = fieldsOf(view);
  return typeof student === 'string' ? student : null;
}

/** False for a cluster that its scenario, lesson or link makes again, and for a copy that was only looked at. */
export function hasWork({ changedAt, actedAt, aside }: AutosaveSummary): boolean {
  return (changedAt > 0 && actedAt > 0) || aside !== null;
}
