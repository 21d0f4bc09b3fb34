/** What passes between the page and the worker while a lecture is kept as a lesson. Moves are in a lesson's syntax. */
import type { EventId, Micros } from './events.ts';
import type { SharedItem } from './import.ts';
import type { AskedNote, ShownNote } from './lecture-note.ts';
import type { Decisions } from './replay.ts';
import type { Snapshot } from './snapshot.ts';

/** Where the lesson starts: a named scenario, or a saved session that has the decisions inside. */
export type Opening = ({ start: string; decisions: Decisions } | { moment: string }) & {
  /** The moves that the page made by itself when it opened the cluster. */
  setup?: readonly string[];
};

/** The leader, and each host, service, slot and other object, in a few words by its name. */
export type ClusterState = Readonly<Record<string, string>>;

/** The leader's name in a `ClusterState`. No host or service can have it. */
export const LEADER_STATE = '(leader)';

/** What a chapter is about. */
export type Topic =
  | 'swarm'
  | 'network'
  | 'secret'
  | 'create'
  | 'scale'
  | 'update'
  | 'remove'
  | 'node'
  | 'drain'
  | 'failure'
  | 'repair'
  | 'crash'
  | 'clients'
  | 'request'
  | 'browse'
  | 'what-if'
  | 'other'
  | FalseStart;

/** A chapter that starts unticked. `unwritable`: no lesson has such an action. */
export type FalseStart = 'failed' | 'undone' | 'unwritable';

export interface LectureChapter {
  title: string;
  topic: Topic;
  /** The time of its first action, or of the one that a What if is about. */
  at: Micros;
  moves: readonly string[];
  /** Those of its commands that failed in class. */
  failing: readonly string[];
  shown: ShownNote | null;
  follows?: boolean | undefined;
  /** The page that the Browser showed. */
  url?: string | undefined;
  asked?: AskedNote;
  /** The services that it creates, by their names in the decisions (`slot-course.ts`). */
  creates?: readonly string[];
  /** The class's cluster at its end. Null if it changed nothing there. */
  end: ClusterState | null;
}

export interface Lecture {
  opening: Opening;
  chapters: readonly LectureChapter[];
  /** The number of commands, clicks and faults. */
  actions: number;
  end: ClusterState;
  /** The services whose tasks still keep failing at the end. Their state is a matter of the moment, and is not compared. */
  unsteady: readonly string[];
  /** As for a shared link. */
  contents?: readonly SharedItem[];
  needed?: readonly string[];
}

/** A chapter to replay. An exercise and a prediction get goals. */
export interface ChapterPlan extends Pick<LectureChapter, 'moves' | 'failing' | 'end'> {
  form: 'plain' | 'prediction' | 'exercise';
}

export interface ReplayPlan extends Pick<Lecture, 'opening' | 'end' | 'unsteady'> {
  chapters: readonly ChapterPlan[];
}

/** Why goals would not do. `loose`: they are also met without `move`, although the cluster then ends differently. */
export type GoalFault = { is: 'none' | 'unmet' | 'idle' } | { is: 'loose'; move: string };

export interface TriedGoals {
  /** Each `check` is a lesson's check. */
  goals: readonly { say: string; check: unknown }[];
  /** The settings of the chapter's commands that no goal checks. */
  unchecked: readonly string[];
  /** An exercise's hints. One with `when`, a lesson's check, appears by itself. */
  hints: readonly { say: string; when?: unknown }[];
  fault: GoalFault | null;
  /** A graded exercise begins in new shells. These commands give them the directory and the variables of the class's. */
  preparation: readonly string[];
  /** The number of commands and faults without which the goals are not met. */
  needed: number;
}

export interface ReplayedChapter {
  commands: readonly { host: string; command: string; output: readonly string[] }[];
  /** The moments whose captions sum the chapter up: the end of each of its stories, or else a single one. */
  recaps: readonly Snapshot[];
  began: { at: Micros; upTo: EventId };
  ended: { at: Micros; upTo: EventId };
  tried?: TriedGoals;
}

/** A null state means that there is no such object. */
export interface StateDifference {
  is: 'state';
  name: string;
  inClass: string | null;
  inReplay: string | null;
}

/** `chapter` is an index in the plan. */
export type LectureDifference = { chapter: number } & (
  | { is: 'fails'; move: string; message: string }
  | StateDifference
);

/** How the lesson ends for a student who takes a long time before this chapter. */
export type PauseDifference = { chapter: number } & StateDifference;

export interface LectureReplay extends Pick<Lecture, 'unsteady'> {
  /** The whole run, as the part of a link that follows `#s=`. */
  link: string;
  chapters: readonly ReplayedChapter[];
  /** Null if it ends as the class did. */
  difference: LectureDifference | null;
  /** Null if no pause changes the end, or it differs anyway. */
  afterPause: PauseDifference | null;
}
