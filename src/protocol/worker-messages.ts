/**
 * The messages between the page and the worker that runs the simulation. Some names on the wire are old: `world` is the
 * cluster, `start` a scenario, `moment` a time or a saved session, `look` a seek, `keep` and `kept` the
 * autosave, and `beside` the other side of a comparison.
 */

import type { SavedView } from './autosave.ts';
import type { Beat } from './beat.ts';
import type { CALLS } from './calls.ts';
import type { Checklist, PromiseId, Remedy } from './checklist.ts';
import type { EditorDocument } from './editor.ts';
import type { EventId, Micros, TraceEvent } from './events.ts';
import type { FailureTestProgress } from './failure-test.ts';
import type { ShownMessages } from './highlight.ts';
import type { LeftOut, ServiceLine } from './import.ts';
import type { RecordingState } from './kept-lecture.ts';
import type { OutageSpan } from './outage-span.ts';
import type { Preview } from './preview.ts';
import type { ReplayProgress } from './replay.ts';
import type { PastRequest, RequestHistory } from './request-history.ts';
import type { PartVerdict } from './sheet-trial.ts';
import type { Snapshot, SnapshotDelta } from './snapshot.ts';
import type { Start } from './start.ts';
import type { LiveReads, TerminalWaits } from './terminal-time.ts';
import type { PastAction, UndoState } from './undo.ts';
import type { WebRoute } from './web-route.ts';
import type { Answer, Inquiry } from './what-if.ts';

/** The switches of auto speed. It slows down for elections and scheduling decisions, and skips idle waits. */
export type PaceChange = 'elections' | 'scheduling' | 'waiting';

/** Which of these are on. */
export type Pace = Readonly<Record<PaceChange, boolean>>;

/** State of virtual time against wall time. */
export interface TimeState {
  now: Micros;
  playing: boolean;
  /** Virtual seconds per wall second that the user asked for, 0.001 to 1000. */
  speed: number;
  /** Rate in force: `speed`, or slower while `slowed`, or faster while `skipping`. */
  rate: number;
  /** Why the rate is below `speed`; null when it is not. */
  slowed: string | null;
  /** The wait that is being skipped, which puts the rate above `speed`. Null if there is none. */
  skipping: string | null;
  /** True if auto speed is on. */
  autoSlow: boolean;
  pace: Pace;
  /** The time of the branch's live end while the past is shown. Null otherwise. */
  newest: Micros | null;
  /** The clock of a followed request's animation. While set, virtual time stands still, and `playing` refers to it. */
  storyMs?: number;
}

/**
 * Where to seek. `before` is the last position before that event, and `command` the position before the last command.
 * A `request` is replayed with its hops, so that it can be selected. Several events can share a time, so `upTo` names
 * the last one to include.
 */
export type LookTarget =
  | { at: Micros; request?: PastRequest; upTo?: EventId }
  | { event: EventId }
  | { before: EventId }
  | 'back'
  | 'command'
  | 'now';

/** One line of history. An input in the past starts another branch. */
export interface BranchView {
  id: number;
  /** The parent branch and the fork time. Null for the first branch. */
  from: { branch: number; at: Micros } | null;
  end: Micros;
}

/** The other side of a comparison: another branch, the one in the opened autosave, or the cluster of a link. */
export type CompareWith = { autosaved: true } | { branch: number } | { link: string };

/** A comparison as a link or a file holds it, beside the session of its left side. */
export interface Compared {
  title: string;
  about: string;
  left: string;
  right: string;
  with: Exclude<CompareWith, { autosaved: true }>;
}

/** What the page showed over or beside a shared session. */
export interface SharedScreen {
  whatIf?: Inquiry | undefined;
  compared?: Compared | undefined;
}

/** Result of advancing by hand. */
export interface AdvanceResult {
  virtualSeconds: number;
  wallSeconds: number;
  events: number;
}

/** Result of a command run by a script. `screen` is what a terminal shows of it, as lines joined with \n. */
export interface RunResult {
  exit: number;
  screen: string;
  /** The text of each stream, without colours and cursor movements. */
  stdout: string;
  stderr: string;
  /** The command was still running at its timeout, and got Ctrl-C. */
  timedOut: boolean;
  /** Only the first 2^20 characters of the output were kept. */
  truncated: boolean;
}

/** Whether a scenario with published ports opens with background clients, and whether these are visitors. */
export type OpeningClients = boolean | 'visitors' | { web: readonly WebRoute[] };

// A call travels as `{ call: KIND, ...fields }`, and so does its answer. These types derive both from `CALLS`.
type Calls = typeof CALLS;
export type CallKind = keyof Calls;
export type AnswerOf<Kind extends CallKind> = NonNullable<Calls[Kind]['types']>['answer'];
type FieldsOf<Kind extends CallKind> = NonNullable<Calls[Kind]['types']>['fields'];
type Tagged<Kind, Fields> = { call: Kind } & (Fields extends object ? Fields : unknown);
export type PageCall<Kind extends CallKind = CallKind> = { [K in Kind]: Tagged<K, FieldsOf<K>> }[Kind];
export type PageCallResult<Kind extends CallKind = CallKind> = { [K in Kind]: Tagged<K, AnswerOf<K>> }[Kind];

/**
 * The source of a session. `kept` opens the first of these autosave entries that no other tab has, and `copy` opens
 * an entry even if another tab has it, and then as a copy.
 */
export type SessionSource = { link: string } | { file: string } | { kept: readonly string[] } | { copy: string };

/** The result of opening an autosave. */
export type AutosaveOutcome =
  /** The entry continues in this tab. */
  | { is: 'here'; title: string; at: Micros; view: SavedView }
  /** None of the entries is available. `elsewhere` is one that another tab has open. */
  | { is: 'none'; elsewhere: string | null }
  /** The entry cannot be opened. It stays in the store for download. */
  | { is: 'aside'; id: string; why: string }
  /** The user cancelled the replay. */
  | { is: 'stopped' };

/** Page to worker. */
export type PageMessage =
  | { type: 'call'; id: number; call: PageCall }
  /** Opens the terminal of a host (one session per host). */
  | { type: 'terminal-open'; host: string; columns: number; rows: number; greeting?: string }
  | { type: 'terminal-input'; host: string; data: string; live?: LiveReads }
  | { type: 'terminal-resize'; host: string; columns: number; rows: number }
  /** Types a command into the host's prompt and presses Enter (buttons print what they stand for). */
  | { type: 'terminal-type'; host: string; command: string; live?: LiveReads }
  /** Presses Ctrl-C if a command is running. */
  | { type: 'terminal-interrupt'; host: string }
  /** Prints a remark; with `isCommand`, the command that a button stands for, after a prompt and without running it. */
  | { type: 'terminal-note'; host: string; text: string; isCommand?: boolean }
  /** Files that were dropped on a host's terminal; they are written where its shell is. */
  | { type: 'terminal-drop'; host: string; files: { name: string; text: string }[] }
  /** The page shows this host in place of `from`, which is down. The unfinished line moves along. */
  | { type: 'terminal-move'; host: string; from: string; note: string }
  /** An editor has been closed; its program ends with this status. */
  | { type: 'editor-close'; editor: number; exit: number }
  /** Cancels a request of the browser window, or closes its connection. */
  | { type: 'channel-close'; channel: number }
  | {
      type: 'time';
      playing?: boolean;
      speed?: number;
      autoSlow?: boolean;
      pace?: Partial<Pace>;
      /** Time slows only for messages that the view draws. */
      shownMessages?: ShownMessages;
      /** Pauses time whenever a story has a new caption. */
      stepByStep?: boolean;
      /** Like `stepByStep`, but only at the captions that tell a decision. */
      stepByDecision?: boolean;
      /** Plays on if it was step-by-step mode that paused time. */
      endsStepPause?: boolean;
      /** Nobody sees the page. Time stands still meanwhile, and afterwards plays only if it is meant to. */
      hidden?: boolean;
      /** Pauses once, exactly at this virtual time. Null cancels that. */
      pauseAt?: Micros | null;
      /** A number for this request. Deltas repeat the latest one that has been handled. */
      timeRequest?: number;
    }
  /** The page's view state, to be saved with the cluster of this autosave entry and no other. */
  | { type: 'view'; entry: string; view: SavedView }
  /** The user has chosen this entry's cluster, or changed something that is saved with it, such as a lesson's step. */
  | { type: 'acted'; entry: string; isChange: boolean }
  /** While on, changes are made by a lesson or scene, and do not count as the user's work. */
  | { type: 'scripted'; isOn: boolean }
  /** The page may be about to close, so a save that was put off is due now. */
  | { type: 'save-now' }
  | { type: 'failure-test-stop' }
  | { type: 'what-if-stop' }
  /** Cancels the replay of an autosave, or the forming of a new cluster. */
  | { type: 'open-stop' }
  /** The page has drawn everything up to this sequence number, so the worker may send the next delta. */
  | { type: 'drawn'; sequence: number; pace?: SnapshotPace };

/** The longest that a delta without events may be held back while time plays, in both wall time and virtual time. */
export interface SnapshotPace {
  /** For changes such as heartbeats and steady traffic, which are gathered for this long. */
  routineMs: number;
  /** For a delta that brings only the time. */
  clockMs: number;
}

/** Page to worker, with a port that then receives the other side of the comparison. */
export interface ComparisonMessage {
  type: 'beside';
  /** Asks for one of the runs of `what-if-watch` instead. */
  watched?: number;
}

/** Page to worker: asks for a sign of life. The worker sends the same message back, and no session sees it. */
export interface PingMessage {
  type: 'ping';
}

/** Worker to page: the engine could not be loaded, so the worker will answer nothing. */
export interface NoEngineMessage {
  type: 'no-engine';
  reason: string;
}

/** The progress of a cluster that is being opened. */
export interface OpeningWorld extends ReplayProgress {
  /** A scenario is formed. A shared session, an autosave or the recording of a challenge is replayed. */
  from: 'start' | 'session' | 'kept' | 'recording';
}

/** Worker to page. */
export type WorkerMessage =
  | { type: 'result'; id: number; result: PageCallResult }
  | { type: 'failed'; id: number; message: string }
  /** `entry` is the id under which the cluster is autosaved. With `isOpened`, the result of an `open` call follows. */
  | { type: 'world'; snapshot: Snapshot; time: TimeState; start: Start; entry?: string; isOpened?: boolean }
  | {
      type: 'delta';
      sequence: number;
      delta: SnapshotDelta;
      events: TraceEvent[];
      time: TimeState;
      timeRequest?: number;
      /** Present if it has changed. */
      undo?: UndoState;
    }
  /**
   * The branches of the history, and which one is shown. Of the events that the page knows, those after `keep` belong
   * to another branch. `events` are this one's (the newest, if there are very many).
   */
  | {
      type: 'branches';
      branches: BranchView[];
      current: number;
      keep: EventId;
      events: TraceEvent[];
      /** The current branch is new, and not due to a change by the user. */
      isQuiet?: true;
    }
  /** All outages of the branch that is shown, also those after the moment that is shown. A new `world` has none. */
  | { type: 'outages'; outages: readonly OutageSpan[] }
  /** The actions of the whole branch that is shown, oldest first. */
  | { type: 'past-actions'; actions: readonly PastAction[] }
  /** The beats of the whole branch that is shown. They follow the first `keep` of those that the page has. */
  | { type: 'beats'; keep: number; beats: readonly Beat[] }
  /** The groups follow the first `keep` of those that the page has. */
  | ({ type: 'requests'; keep: number } & RequestHistory)
  /** A breakpoint has paused time at this event. */
  | { type: 'stopped'; condition: string; event: TraceEvent }
  /** Code that the worker needs could not be downloaded, or has now arrived. */
  | { type: 'waiting-for-code'; isWaiting: boolean }
  | { type: 'recording'; state: RecordingState }
  /** The comparison has ended. */
  | { type: 'compare-over' }
  /** The result of a command line that was mirrored to the other side. */
  | { type: 'ran-beside'; host: string; command: string; exit: number; screen: string }
  /** A command line is run in a host's shell. `serial` and `runningSince` are those of `UndoState`, and `endpoint` is its `DOCKER_HOST`. */
  | { type: 'ran'; host: string; command: string; endpoint?: string; serial?: number; runningSince?: Micros }
  | { type: 'terminal-output'; host: string; data: string }
  /** The line at a host's prompt became destructive, so that a preview is offered, or stopped being so. */
  | { type: 'terminal-line'; host: string; isDestructive: boolean }
  | { type: 'terminal-waits'; waits: TerminalWaits }
  /** The preview that was requested with Alt-P. */
  | { type: 'preview'; preview: Preview }
  /** A program has opened a text in an editor; it waits until that is closed. */
  | { type: 'editor-open'; document: EditorDocument }
  /** The program that opened it is no longer there, or another page has closed it. */
  | { type: 'editor-gone'; editor: number }
  /** Data has arrived on a held connection of the browser window, or the connection has ended. */
  | { type: 'channel-pushed'; channel: number; body: string }
  | { type: 'channel-closed'; channel: number }
  /** The progress of a cluster that is slow to open. Null when it has finished. */
  | { type: 'opening'; world: OpeningWorld | null }
  | { type: 'sheet-verdict'; run: string; verdict: PartVerdict }
  | { type: 'failure-test-progress'; progress: FailureTestProgress }
  | { type: 'checklist-progress'; ticket: number; checklist: Checklist }
  | { type: 'remedies-progress'; ticket: number; promise: PromiseId; remedies: readonly Remedy[] }
  | { type: 'what-if-progress'; ticket: number; answer: Answer }
  /** The cluster continues in this autosave entry. */
  | { type: 'entry'; id: string }
  /** This autosave entry is written; with `hasUnsaved`, others are not. `actedAt` is 0 until the user acts here. */
  | { type: 'kept'; id: string; actedAt: number; hasUnsaved: boolean }
  /** Autosave has failed. `isFull`: the browser's storage has no room. A later `kept` means that it works again. */
  | { type: 'kept-failed'; why: string; isFull?: boolean }
  /** A command was stopped, or an input refused, before the recording could overflow. */
  | { type: 'history-short' }
  /** The recording is full. From now on, autosave keeps only the files up to date. */
  | { type: 'history-full' }
  | { type: 'crashed'; message: string; session: string };

/** How to build the cluster that a pasted text describes. */
export interface ImportPlan {
  start: Start;
  /** Runs on the first host once the scenario is loaded. */
  command?: string;
  /** If the stack is built from its sources: the commands that take the place of `command`. */
  buildCommands?: string[];
  /** With `buildsCode`: how each service was played on the separate cluster. */
  services?: ServiceLine[];
  /** The choices for `ImportRequest.dockerfiles`. */
  dockerfiles?: string[];
  /** Sentences about the user's files: what was changed in them, and which stack file is faulty. */
  changes?: string[];
  /** Everything that was left out, changed or made up. */
  notes: string[];
  leftOut?: LeftOut;
  /** The files seem to name a service with a stack's name in front, so the stack's name matters. */
  needsName?: true;
  /** The `LoadOrder.web` of its clients. Present if the request `plansClients`, and they have something to call. */
  web?: WebRoute[];
  /** If there are several stack files: the choices for `ImportRequest.stackFiles`, the likeliest first. */
  candidates?: string[][];
}
