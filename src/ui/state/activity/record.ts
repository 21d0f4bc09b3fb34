/** Defines the activity (what the page is being used for) as the browser's history and autosaves store it. */
import type { Talk } from '../../../course/talks/talk.ts';
import type { SavedView } from '../../../protocol/autosave.ts';
import { fieldsOf } from '../../../protocol/fields-of.ts';
import type { Comparison } from '../comparison-plan.ts';

/** The page's activity, with its position. Steps, stops and positions count from 0. */
export type Activity =
  /** `homework` is the assignment whose list of items is open. */
  | { kind: 'free'; homework?: string }
  /** Graded work has no `step`, because no link may skip to one. */
  | { kind: 'lesson'; lesson: string; step?: number }
  /** The page's URL holds only `assignment`, so the other fields are absent in an activity that was read from it. */
  | { kind: 'homework'; assignment: string; student?: string; item?: string; lesson?: string }
  /** A lab sheet (a runnable tutorial). `address` is its URL, or empty for a file or pasted text. */
  | {
      kind: 'sheet';
      address: string;
      /** The reading position, in blocks of the sheet. */
      at?: number;
      /** If it came in a shared link or session file, the digest of that, by which the work on it is found again. */
      moment?: string;
    }
  /**
   * `stop` is the index of the slide or scene (a scripted demo), and `at` that of the point, in the whole talk, at
   * which it waits for a click. With `isImprovised`, the speaker has left the script and controls the cluster.
   */
  | { kind: 'talk'; source: TalkSource | null; stop?: number; at?: number; isImprovised?: boolean }
  /** The page's URL holds only `preset`, a built-in comparison's id. With `both`, actions apply to both sides. */
  | { kind: 'comparison'; preset: string; plan?: Omit<Comparison, 'id'>; both?: boolean };

export type ActivityOf<Kind extends Activity['kind']> = Extract<Activity, { kind: Kind }>;

/** `linked` is the packed lesson of an embed. */
export type TalkSource = { talk: string } | { scene: string } | { own: Talk } | { linked: string };

/** A cluster that Undo or Redo can bring back in free play. */
export interface Replacement {
  cluster: string;
  /** The same scenario was started over. */
  isRestart: boolean;
  /** Describes the actions of the replaced cluster. Redo applies only while they are the same. */
  actions: string;
}

export interface ActivityRecord {
  activity: Activity;
  /** The autosave entry of its cluster. Null if the activity has to build one. */
  cluster: string | null;
  /** The entry of the cluster to which leaving the activity returns. */
  home: string | null;
  /** The clusters that Undo can bring back, oldest first. */
  replaced: readonly Replacement[];
  /** The clusters that Redo can bring back. It takes the last. */
  undone: readonly Replacement[];
}

export const FREE_PLAY: ActivityRecord = {
  activity: { kind: 'free' },
  cluster: null,
  home: null,
  replaced: [],
  undone: [],
};

const KINDS: readonly unknown[] = [
  'free',
  'lesson',
  'homework',
  'sheet',
  'talk',
  'comparison',
] satisfies Activity['kind'][];

/** Returns null for anything that this release has not written. */
export function readRecord(saved: unknown): ActivityRecord | null {
  return KINDS.includes(fieldsOf(fieldsOf(saved).activity).kind) ? { ...FREE_PLAY, ...fieldsOf(saved) } : null;
}

/** Returns the activity that was saved with a cluster. */
export const recordIn = (view: SavedView): ActivityRecord => readRecord(view.record) ?? FREE_PLAY;
