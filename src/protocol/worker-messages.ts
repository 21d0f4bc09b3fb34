/**
 * The messages between the page and the worker that runs the simulation. Some names on the wire are old: `world` is the
 * cluster, `start` a scenario, `moment` a time or a saved session, `lens` a view, `look` a seek, `keep` and `kept` the
 * autosave, and `beside` the other side of a comparison.
 */

import type { ApiRequest, ApiResponse } from './api.ts';
import type { AutosaveSummary, SavedBookmark, SavedFile, SavedView } from './autosave.ts';
import type { Beat } from './beat.ts';
import type { ButtonRequest, ButtonResult } from './buttons.ts';
import type { ChallengeRecording, ChallengeReplay } from './challenge.ts';
import type { DebugInfo } from './debug-info.ts';
import type { EditorAnswer, EditorDocument, EditorQuestion } from './editor.ts';
import type { EventId, Micros, TraceEvent } from './events.ts';
import type { FailureReport, FailureTestOptions, FailureTestProgress } from './failure-test.ts';
import type { Fault, FaultResult } from './faults.ts';
import type { Fit } from './fit.ts';
import type { ShownMessages } from './highlight.ts';
import type { Deployment, DeployRequest, ImportRequest, KeptValues, LeftOut, MaskedAs, SharedItem } from './import.ts';
import type { Inventory } from './inventory.ts';
import type { LessonProblem } from './lesson-problem.ts';
import type { CallResult, ConnectCall, LoadOrder } from './network-call.ts';
import type { OutageSpan } from './outage-span.ts';
import type { Preview } from './preview.ts';
import type { ReplayProgress, ReplayReport } from './replay.ts';
import type { PastRequest, RequestHistory } from './request-history.ts';
import type { RequestRef, TypedRequest } from './request-story.ts';
import type { CommandTrace, PartVerdict } from './sheet-trial.ts';
import type { Snapshot, SnapshotDelta } from './snapshot.ts';
import type { Start } from './start.ts';
import type { LiveReads, TerminalWaits } from './terminal-time.ts';
import type { PastAction, UndoState, UserAction } from './undo.ts';
import type { Verdict } from './verdict.ts';
import type { ProxiedRoute, WebRoute } from './web-route.ts';
import type { Answer, Circumstances, Inquiry, Question, Repeatable, Run, RunRef, WatchedSpan } from './what-if.ts';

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

/** The requests that get an answer with the same `id`, each with its fields and those of its answer. */
interface Calls {
  /** `paused` starts the simulation with time paused. `clients` sends client traffic to published ports. */
  load(call: { start: Start | string; paused?: boolean; clients?: OpeningClients }): { now: Micros };
  /**
   * `eventCount`: a snapshot with this many events shows the outcome. Here and below, `continues` makes the call part
   * of the action before it, so that one Undo takes back both.
   */
  button(call: { request: ButtonRequest; continues?: boolean }): { result: ButtonResult; eventCount: number };
  /** `timeout` is in virtual seconds. */
  run(call: { host: string; command: string; columns?: number; timeout?: number }): { result: RunResult };
  request(call: { host: string; request: ApiRequest }): { response: ApiResponse };
  fault(call: { fault: Fault; continues?: boolean }): { result: FaultResult };
  /**
   * A request of the page's browser window. `channel` identifies the connection in later messages. The result is null
   * if the page cancelled the request first.
   */
  browse(call: { channel: number; connect: ConnectCall }): { result: CallResult | null };
  'load-start'(call: { order: LoadOrder; continues?: boolean; beginsRushHour?: boolean }): { id: number };
  'load-stop'(call: { id: number; continues?: boolean }): void;
  /** A question about a file that is open in an editor. The answer is null if the editor has been closed meanwhile. */
  editor(call: { editor: number; question: EditorQuestion }): { answer: EditorAnswer | null };
  /** Returns the snapshot. `of` asks for an earlier one, of this or another branch, without seeking there. */
  snapshot(call: { of?: Pick<Snapshot, 'now' | 'eventCount'> & { branch?: number } }): { snapshot: Snapshot };
  /** The settings of the shown simulation. */
  inventory(): { inventory: Inventory };
  'debug-info'(call: { host: string; container: string }): DebugInfo;
  /** The time and event count of the snapshot, without its rows. */
  moment(): Pick<Snapshot, 'now' | 'eventCount'> & Pick<TimeState, 'storyMs'>;
  advance(call: { seconds: number }): { result: AdvanceResult };
  /** Advances until a stop condition holds or is met, for at most `seconds`. */
  'wait-for'(call: { condition: string; seconds: number }): { isMet: boolean };
  step(): { event: TraceEvent | null };
  /** Pauses at the previous or next stop of a beat, up to `bound`. From the live end, `next` advances time. */
  'step-beat'(call: { direction: 'previous' | 'next'; bound?: Micros }): { at: Micros };
  /** While paused: advances as far as playing would in `ms`, however long that takes, but not beyond `until`. */
  'play-frame'(call: { ms: number; until?: Micros }): { at: Micros };
  /** Seeks to a target and pauses there. `startsOver` also begins a branch there, without announcing it. */
  look(call: { target: LookTarget; startsOver?: boolean }): { at: Micros };
  /**
   * Plays the story of a request that was sent by the moment shown, or with `ms` pauses there. Play, `step-beat` and
   * `play-frame` then move through the story. Any other move in time, a command or an input ends it.
   */
  follow(call: { request: RequestRef; ms?: number }): { isFound: boolean };
  /** Pauses at this time of the followed request's story. Null ends it, at the moment that was shown before. */
  'seek-story'(call: { ms: number | null }): void;
  /** The user's latest request by the moment shown, however old it is. */
  'typed-request'(): { typed: TypedRequest | null };
  branch(call: { id: number }): void;
  /** Undoes the last action, unless it began before the event `floor`. */
  undo(call: { floor?: EventId }): { action: UserAction | null };
  /** Puts back what the last Undo has cut off. The action is null if there was nothing to do. */
  redo(): { action: UserAction | null };
  /** Starts a comparison with a shared clock. The other side is shown through a port of its own (`beside`). */
  compare(call: { with: CompareWith }): void;
  'compare-end'(): void;
  /** Commands, faults and load are sent to both sides from now on, or to one only. */
  'compare-both'(call: { on: boolean }): void;
  /** Replaces the breakpoints (`worker/playback/stop-conditions.ts`). */
  'stop-at'(call: { conditions: string[] }): void;
  /** Lists events. With `isWhole`, they include those after the time that is shown. */
  events(call: { from?: EventId; limit?: number; object?: string; isWhole?: boolean }): { events: TraceEvent[] };
  /** Finds why a task is not on a node and what would bring it there, using copies of the shown simulation. */
  'make-fit'(call: { task: string; machine: string }): { fit: Fit | null };
  /**
   * Runs the failure test on copies of the shown simulation. Time stands still meanwhile. The report is null if the
   * test was cancelled.
   */
  'failure-test'(call: FailureTestOptions): { report: FailureReport | null };
  /** The files that a problem's fix in the latest failure test changes, as they were tested and with the fix. */
  'fixed-files'(call: { problem: string }): { before: Record<string, string>; after: Record<string, string> };
  /**
   * Answers a question on copies, while time goes on. With a `ticket`, it posts `what-if-progress`, and `what-if-stop`
   * cancels it, as it does the next two calls. Then the result is null.
   */
  'what-if'(call: { question: Question; ticket?: number }): { answer: Answer | null };
  'what-if-circumstances'(call: { question: Question }): { circumstances: Circumstances | null };
  /** Shows one or two runs on a shared clock, each through a port of its own (`beside`). No dots end that. */
  'what-if-watch'(call: { question: Question; dots: readonly RunRef[] }): {
    watched: { span: WatchedSpan; run: Run }[] | null;
  };
  /** The actions up to the playhead that a question can be about, the latest first. */
  'what-if-actions'(): { actions: Repeatable[] };
  /** Tries one of a lesson's checks on a copy of the shown simulation. */
  try(call: { check: object }): { verdict: Verdict };
  /** Plays a lesson's actions on a copy of the shown simulation, to see whether all these checks then hold. */
  rehearse(call: { actions: string[]; checks: object[] }): { completes: boolean };
  /** Lists the files of the disks that have changed. */
  'list-files'(): { files: SavedFile[] };
  /** The command line that keeps a host's terminal busy, or null if it shows its prompt. */
  'running-command'(call: { host: string }): { command: string | null };
  /**
   * Writes such files back without overwriting any. With `inPlace`, they keep their paths where that is safe. `moved`
   * has the `host:path` of each file that got another path.
   */
  'return-files'(call: { files: SavedFile[]; inPlace: boolean }): { moved: string[] };
  /**
   * Builds the cluster of a graded challenge, a `Challenge` of `course/grading`. The running cluster does not change.
   * `file` is a session file.
   */
  'prepare-challenge'(call: { challenge: object; seed: number }): { file: string };
  /**
   * Records the shown run of a graded challenge. The recording is null if the shown moment does not descend from the
   * start of a challenge.
   */
  'record-challenge'(call: {
    hints: number;
    metAt?: Micros;
    /** With it, the masked recording is graded before it is returned. */
    challenge?: unknown;
    published?: unknown;
    /** The private values that may leave. If the grade needs others, all are named and nothing is recorded. */
    keptNames?: readonly string[];
  }): { recording: ChallengeRecording | null; needed?: string[] };
  /**
   * Replays a recording against a challenge. The running cluster does not change. A text is the reason why it cannot be
   * replayed.
   */
  'replay-challenge'(call: { challenge: object; recording: ChallengeRecording; withSession?: boolean }): {
    replay: ChallengeReplay | string;
  };
  /** Plays a lesson file in clusters of its own. The problems are null if `cancel-playtest` has named this `run`. */
  playtest(call: { run: string; file: string }): { problems: LessonProblem[] | null };
  /** Plays a `SheetDocument` in a cluster of its own, and posts `sheet-verdict`. `cancel-playtest` ends it early. */
  'try-sheet'(call: { run: string; document: object }): { isComplete: boolean };
  /** Writes a text file, with its folders and a final newline. The path is relative to the terminal's directory. */
  'save-file'(call: { host: string; path: string; text: string }): { failure: string | null };
  /** Reads a file by the same kind of path. `text` is null if there is none. */
  'read-file'(call: { host: string; path: string }): { text: string | null };
  /** As `save-file`, but leaves the files alone that the host has. */
  'supply-files'(call: { host: string; files: Readonly<Record<string, string>> }): { written: number };
  /** `command` is the last one that the page has typed on the host. */
  'trace-command'(call: { host: string; command: string }): { trace: CommandTrace };
  'cancel-playtest'(call: { run: string }): { wasRunning: boolean };
  /** Repeats an experiment of the latest failure test in a branch of the cluster, and plays it. */
  'watch-experiment'(call: { id: string }): void;
  /** Reads stack files or docker output. The running cluster does not change. */
  'read-import'(call: ImportRequest): { plan: ImportPlan };
  /** Tries on a copy of the cluster which requests reach the applications behind its proxies. */
  'proxied-routes'(): { routes: ProxiedRoute[] };
  /** The scenario's files that the user has changed on a host, each in its latest version. */
  'edited-files'(): { files: Record<string, string>; undeployed: string[] };
  /** Deploys a stack onto the running cluster, and supplies what it lacks. */
  deploy(call: DeployRequest): { deployment: Deployment };
  /**
   * Encodes the shown time as a link and a file, with the view (`lens`) and the bookmarks up to then. `link` is the
   * part of the URL that follows `#s=`, and `file` is the same session as JSON. `published` is the lesson or sheet
   * that someone else wrote, and `needed` names the private values whose placeholders change what happens.
   */
  share(call: {
    lens: string;
    marks?: readonly SavedBookmark[];
    privateValues?: KeptValues;
    published?: unknown;
    screen?: SharedScreen;
  }): {
    link: string;
    file: string;
    at: Micros;
    inputs: number;
    hash: string;
    contents?: SharedItem[];
    needed?: string[];
  };
  /** Takes the cluster's private values out of the texts of a JSON value. */
  mask(call: { value: unknown; as: MaskedAs; published?: unknown }): { value: unknown };
  /**
   * Opens saved work. `otherwise` is loaded if that fails and no cluster is loaded yet. `failure` is why it could not
   * be opened, or null on success.
   */
  open(call: { moment: SessionSource; otherwise?: Start; clients?: OpeningClients }): {
    failure: string | null;
    lens: string | null;
    hash: string;
    marks?: readonly SavedBookmark[];
    screen?: SharedScreen | undefined;
    kept?: AutosaveOutcome;
    /** The source, if its replay was cancelled. */
    cancelled?: SessionSource;
    /** If nothing was opened: whether there was a cluster before, which has stayed as it was. */
    keepsCluster?: boolean;
    /** The files of an item that could not be opened. */
    rescued?: readonly SavedFile[];
    /** How the replay compares with what was saved. Absent if nothing was opened. */
    replay?: ReplayReport;
  };
  /** Says whether nothing has been done in the cluster of a link or file, without opening it. */
  'is-unused'(call: { moment: { link: string } | { file: string } }): { isUnused: boolean };
  /**
   * Turns autosave on. `kept` is false for a served cluster.
   * `besideNewer` is true if the default database belongs to a newer version.
   */
  keep(): { kept: boolean; besideNewer: boolean };
  /** Leaves the cluster's autosave entry as it is, and continues in a new one. */
  'keep-copy'(): void;
  /** Lists the autosave entries, exports one as text, or deletes one. */
  kept(call: { ask: 'list' | { text: string } | { drop: string } }): { list: AutosaveSummary[]; text: string | null };
}

// A call travels as `{ call: KIND, ...fields }`, and so does its answer. These types derive both from `Calls`.
export type CallKind = keyof Calls;
export type AnswerOf<Kind extends CallKind> = ReturnType<Calls[Kind]>;
type Tagged<Kind, Fields> = { call: Kind } & (Fields extends object ? Fields : unknown);
export type PageCall<Kind extends CallKind = CallKind> = { [K in Kind]: Tagged<K, Parameters<Calls[K]>[0]> }[Kind];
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
  /** The comparison has ended. */
  | { type: 'compare-over' }
  /** The result of a command line that was mirrored to the other side. */
  | { type: 'ran-beside'; host: string; command: string; exit: number; screen: string }
  /** A command line is run in a host's shell. `serial` and `runningSince` are those of `UndoState`. */
  | { type: 'ran'; host: string; command: string; serial?: number; runningSince?: Micros }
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
  | { type: 'what-if-progress'; ticket: number; answer: Answer }
  /** The cluster continues in this autosave entry. */
  | { type: 'entry'; id: string }
  /** This autosave entry is written; with `hasUnsaved`, others are not. `actedAt` is 0 until the user acts here. */
  | { type: 'kept'; id: string; actedAt: number; hasUnsaved: boolean }
  /** Autosave has failed. `isFull`: the browser's storage has no room. A later `kept` means that it works again. */
  | { type: 'kept-failed'; why: string; isFull?: boolean }
  /** The recording is full. From now on, autosave keeps only the files up to date. */
  | { type: 'history-full' }
  | { type: 'crashed'; message: string; session: string };

/** How to build the cluster that a pasted text describes. */
export interface ImportPlan {
  start: Start;
  /** Runs on the first host once the scenario is loaded. */
  command?: string;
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
