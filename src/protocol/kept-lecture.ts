/** What passes between the page and the worker while a lecture is kept as a lesson. Moves are in a lesson's syntax. */
import type { EventId, Micros } from './events.ts';
import type { AskedNote, Printed, ShownNote } from './lecture-note.ts';
import type { Decisions } from './replay.ts';
import type { Snapshot } from './snapshot.ts';

/** The elections and placements of a lecture's recording, and the ids that its commands mention. */
export interface RecordedDecisions {
  /** The version of the engine that makes them by itself. Any other is steered. */
  engine?: number;
  decisions: Decisions;
}

/** How a line of a recording has ended: with a command's exit status, or as any other action does. */
export type LineOutcome = number | 'done' | 'refused';

/** Where the page's cluster stands in a lecture's recording. */
export interface RecordingState {
  /** The index of the next line. */
  next: number;
  /** An action of the student's own has begun a branch. */
  hasLeft: boolean;
  /** By the index of the line. */
  outcomes: Readonly<Record<number, LineOutcome>>;
}

/** Where the lesson starts: a named scenario, or a saved session. */
export type Opening = ({ start: string } | { moment: string }) & {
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
  /** The class's time of each move. The wait after an action has none, nor has a false start. */
  times: readonly (Micros | null)[];
  /** Those of its commands that failed in class. */
  failing: readonly string[];
  shown: ShownNote | null;
  follows?: boolean | undefined;
  /** The page that the Browser showed. */
  url?: string | undefined;
  asked?: AskedNote;
  /** The class's cluster at its end. Null if it changed nothing there. */
  end: ClusterState | null;
}

export interface Lecture {
  opening: Opening;
  /** Those of the class. */
  decisions: Decisions;
  chapters: readonly LectureChapter[];
  /** The number of commands, clicks and faults. */
  actions: number;
  end: ClusterState;
  endsAt: Micros;
  /** The services whose tasks still keep failing at the end. Their state is a matter of the moment, and is not compared. */
  unsteady: readonly string[];
  /** The kind of each command's output in class, where that is known. */
  printed?: readonly { move: string; at: Micros; kind: Printed }[] | undefined;
  /** Some of the teacher's own text is withheld. */
  lacksText?: boolean;
}

/** A chapter to replay. An exercise and a prediction get goals. */
export interface ChapterPlan extends Pick<LectureChapter, 'moves' | 'times' | 'failing' | 'end'> {
  form: 'plain' | 'prediction' | 'exercise';
}

export interface ReplayPlan extends Pick<Lecture, 'opening' | 'decisions' | 'end' | 'endsAt' | 'unsteady' | 'printed'> {
  /** It has the class's changes to the cluster, and no others. */
  isAsInClass: boolean;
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
  /** Its moves with their times, as the lesson has them. */
  lines: readonly string[];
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
  | { is: 'prints'; move: string; inClass: Printed; inReplay: Printed }
  | StateDifference
);

export interface LectureReplay extends Pick<Lecture, 'unsteady'> {
  /** The whole run, as the part of a link that follows `#s=`. */
  link: string;
  chapters: readonly ReplayedChapter[];
  /** Null if it ends as the class did. */
  difference: LectureDifference | null;
  recorded: RecordedDecisions;
}
