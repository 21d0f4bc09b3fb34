/**
 * The requests from the page to the worker that get an answer with the same `id`. Each row has the schemas of its
 * fields, which also give their types, and the type of its answer. `worker/session/session.ts` answers them.
 * The page imports only types from here.
 */

import * as v from 'valibot';
import type { ApiRequest, ApiResponse } from './api.ts';
import type { AutosaveSummary, SavedBookmark, SavedFile } from './autosave.ts';
import type { ButtonRequest, ButtonResult } from './buttons.ts';
import {
  either,
  type FieldSchemas,
  fault,
  finite,
  flag,
  importRequest,
  integer,
  isText,
  marks,
  nonNegative,
  only,
  port,
  start,
  stringRecord,
  taggedUnion,
  terminalSize,
  text,
  texts,
  timeout,
  typed,
  variables,
  webRoute,
} from './call-fields.ts';
import type { ChallengeRecording, ChallengeReplay } from './challenge.ts';
import { type Checklist, PROMISES, type Remedies } from './checklist.ts';
import type { FileInside } from './code-lines.ts';
import type { DebugInfo } from './debug-info.ts';
import type { EditorAnswer, EditorQuestion, TextQuestion } from './editor.ts';
import type { Micros, TraceEvent } from './events.ts';
import type { FailureReport, FailureTestOptions } from './failure-test.ts';
import type { FaultResult } from './faults.ts';
import type { Fit } from './fit.ts';
import type { Deployment, DeployRequest, ImportRequest } from './import.ts';
import type { Inventory } from './inventory.ts';
import type { Lecture, LectureReplay, ReplayPlan } from './kept-lecture.ts';
import type { PageNote } from './lecture-note.ts';
import type { LessonProblem } from './lesson-problem.ts';
import type { LineRepair } from './line-repair.ts';
import type { CallResult, ConnectCall, LoadOrder } from './network-call.ts';
import { MASKED_AS, type SharedDifference, type SharedItem } from './own-text.ts';
import { pageNoteSchema } from './page-note-schema.ts';
import type { ProjectExport, ProjectPlan } from './project-plan.ts';
import type { Repeatable } from './repeatable.ts';
import type { ReplayDifference, ReplayReport } from './replay.ts';
import type { RequestRef, TypedRequest } from './request-story.ts';
import type { CommandTrace } from './sheet-trial.ts';
import type { Snapshot } from './snapshot.ts';
import type { ContainerSockets } from './sockets.ts';
import type { Start } from './start.ts';
import type { UserAction } from './undo.ts';
import type { Verdict } from './verdict.ts';
import type { ProxiedRoute } from './web-route.ts';
import type { Answer, Circumstances, Question, Run, RunRef, WatchedSpan } from './what-if.ts';
import { dotsSchema, questionSchema, screenSchema } from './what-if-schema.ts';
import type { HelpedWord } from './word-help.ts';
import type {
  AdvanceResult,
  AutosaveOutcome,
  CompareWith,
  ImportPlan,
  LookTarget,
  OpeningClients,
  RunResult,
  SessionSource,
  SharedScreen,
  TimeState,
} from './worker-messages.ts';

const challengeRecording = typed<ChallengeRecording>(
  v.object({ link: text, metAt: v.optional(v.number()), seal: text }),
);
const keptValues = v.optional(v.union([flag, texts]));
/** `published` is the lesson or sheet that someone else wrote. `beside` is further JSON that leaves, with text of its own. */
const leaving = {
  view: text,
  marks: v.optional(marks),
  privateValues: keptValues,
  published: v.optional(v.unknown()),
  beside: v.optional(v.unknown()),
  screen: v.optional(typed<SharedScreen>(screenSchema)),
};

/** It names no type of valibot, which programs that use the library's types do not have. */
interface Call<Fields, Answer = void> {
  readonly schemas: object;
  /** Tells the compiler the types. It is never set. */
  readonly types?: { fields: Fields; answer: Answer };
}

interface UnansweredCall<Fields> extends Call<Fields> {
  answers<Answer>(): Call<Fields, Answer>;
}

const declared = <Fields>(schemas: object): UnansweredCall<Fields> => ({ schemas, answers: () => ({ schemas }) });

/** Declares a call whose fields are those of a named type. */
const callWith: <Fields>(schemas: FieldSchemas<Fields>) => UnansweredCall<Fields> = declared;

/** Declares a call whose fields have the types of their schemas. */
const call: <Schemas extends v.ObjectEntries>(
  schemas: Schemas,
) => UnansweredCall<v.InferOutput<v.ObjectSchema<Schemas, undefined>>> = declared;

const anyObject = typed<object>(v.looseObject({}));

const placeInText = { text, name: text, at: integer() };
const textQuestions = { check: { text, name: text }, complete: placeInText, explain: placeInText };

const reviewed = {
  recording: challengeRecording,
  challenge: v.optional(anyObject),
  published: v.optional(v.unknown()),
  privateValues: keptValues,
};

export const CALLS = {
  /** `paused` starts the simulation with time paused. `clients` sends client traffic to published ports. */
  load: call({
    start: typed<Start | string>(either(isText, text, start)),
    paused: v.optional(flag),
    clients: v.optional(
      typed<OpeningClients>(v.union([flag, v.literal('visitors'), only({ web: v.array(webRoute) })])),
    ),
  }).answers<{ now: Micros }>(),
  /**
   * `eventCount`: a snapshot with this many events shows the outcome. Here and below, `continues` makes the call part
   * of the action before it, so that one Undo takes back both.
   */
  button: call({
    request: typed<ButtonRequest>(
      taggedUnion('kind', {
        command: {
          terminal: text,
          host: text,
          command: text,
          queue: text,
          skipsSeconds: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(60))),
        },
        'add-node': { terminal: text, role: v.picklist(['manager', 'worker']), machine: v.optional(text) },
      }),
    ),
    continues: v.optional(flag),
  }).answers<{ result: ButtonResult; eventCount: number }>(),
  /**
   * `timeout` is in virtual seconds. With `carriesOver`, the host's terminal gets the shell's directory and variables.
   * With `isTyped`, the command's input is a terminal.
   */
  run: call({
    host: text,
    command: text,
    columns: v.optional(terminalSize),
    timeout: v.optional(nonNegative),
    carriesOver: v.optional(flag),
    isTyped: v.optional(flag),
  }).answers<{ result: RunResult }>(),
  request: call({
    host: text,
    request: typed<ApiRequest>(
      v.looseObject({
        method: v.picklist(['GET', 'HEAD', 'POST', 'PUT', 'DELETE']),
        path: text,
        query: v.optional(stringRecord),
        headers: v.optional(stringRecord),
      }),
    ),
  }).answers<{ response: ApiResponse }>(),
  fault: call({ fault, continues: v.optional(flag) }).answers<{ result: FaultResult }>(),
  /**
   * A request of the page's browser window. `channel` identifies the connection in later messages. The result is null
   * if the page cancelled the request first.
   */
  browse: call({
    channel: integer(),
    connect: typed<ConnectCall>(
      v.looseObject({
        kind: v.literal('connect'),
        target: v.looseObject({ host: text, port, protocol: v.picklist(['tcp', 'udp', 'icmp']) }),
        request: v.looseObject({
          protocol: v.picklist(['http', 'text']),
          method: text,
          path: text,
          host: text,
          headers: stringRecord,
          body: text,
          tls: v.optional(v.looseObject({ serverName: text, trusted: v.nullable(text), nowMs: finite })),
        }),
        timeoutMs: timeout,
        hold: v.optional(flag),
        idleMs: v.optional(timeout),
        firstAddressOnly: v.optional(flag),
      }),
    ),
  }).answers<{ result: CallResult | null; sentAt: Micros }>(),
  'load-start': call({
    order: typed<LoadOrder>(
      v.looseObject({
        targets: v.array(v.looseObject({ host: text, port })),
        path: text,
        perSecond: finite,
        rushHour: v.optional(
          v.object({
            service: text,
            calmRate: v.pipe(finite, v.minValue(0), v.maxValue(1000)),
            route: v.optional(webRoute),
          }),
        ),
        web: v.optional(v.array(webRoute)),
        timeoutMs: timeout,
        ambient: v.optional(v.literal(true)),
        visitors: v.optional(flag),
      }),
    ),
    continues: v.optional(flag),
    beginsRushHour: v.optional(flag),
  }).answers<{ id: number }>(),
  'load-stop': call({ id: integer(), continues: v.optional(flag) }),
  /** A question about a file that is open in an editor. The answer is null if the editor has been closed meanwhile. */
  editor: call({
    editor: integer(),
    question: typed<EditorQuestion>(taggedUnion('ask', { save: { text, name: v.optional(text) }, ...textQuestions })),
  }).answers<{ answer: EditorAnswer | null }>(),
  /** The same about a text that no program has open. */
  'examine-text': call({ host: text, question: typed<TextQuestion>(taggedUnion('ask', textQuestions)) }).answers<{
    answer: EditorAnswer;
  }>(),
  /**
   * Lists a folder, by default the terminal's, or else the one that has `file`. It answers with the folder's absolute path
   * and the file's name in it. `files` is null if the listing still has the stamp `known`.
   */
  folder: call({ host: text, folder: v.optional(text), file: v.optional(text), known: v.optional(text) }).answers<{
    folder: string;
    file: string | null;
    files: Record<string, string> | null;
    stamp: string;
  }>(),
  /** The help for the subcommands and flags of a command line. */
  'line-help': call({ host: text, line: text }).answers<{ words: HelpedWord[] }>(),
  /** Repairs the line that was entered last. Null if that was on another host, or no finding blames a word of it. */
  'line-repair': call({ host: text }).answers<{ repair: LineRepair | null }>(),
  /** Writes a file and its missing folders, and prints nothing. With `isNew`, it replaces no file. */
  'write-file': call({ host: text, path: text, text, isNew: v.optional(flag) }).answers<{ failure: string | null }>(),
  /** Renames a file within its folder, or deletes it if `to` is null. It replaces no file. `name` is the new name. */
  'move-file': call({ host: text, folder: text, file: text, to: v.nullable(text) }).answers<{
    failure: string | null;
    name: string | null;
  }>(),
  /** Returns the snapshot. `of` asks for an earlier one, of this or another branch, without seeking there. */
  snapshot: call({
    of: v.optional(
      typed<Pick<Snapshot, 'now' | 'eventCount'> & { branch?: number }>(
        only({ now: finite, eventCount: integer(), branch: v.optional(integer()) }),
      ),
    ),
  }).answers<{ snapshot: Snapshot }>(),
  /** The settings of the shown simulation. */
  inventory: call({}).answers<{ inventory: Inventory }>(),
  /** The sockets of a container at the moment that is shown. Null unless it is up. */
  sockets: call({ host: text, container: text }).answers<{ sockets: ContainerSockets | null }>(),
  'debug-info': call({ host: text, container: text }).answers<DebugInfo>(),
  /** Looks into the programs that run a file with this text, at the moment shown. */
  'file-inside': call({ name: text, text, withVariables: flag }).answers<FileInside>(),
  /** The time and event count of the snapshot, without its rows. */
  moment: call({}).answers<Pick<Snapshot, 'now' | 'eventCount'> & Pick<TimeState, 'storyMs'>>(),
  advance: call({ seconds: v.pipe(v.number(), v.minValue(0)) }).answers<{ result: AdvanceResult }>(),
  /** Advances until a stop condition holds or is met, for at most `seconds`. */
  'wait-for': call({ condition: text, seconds: nonNegative }).answers<{ isMet: boolean }>(),
  step: call({}).answers<{ event: TraceEvent | null }>(),
  /** Pauses at the previous or next stop of a beat, up to `bound`. From the live end, `next` advances time. */
  'step-beat': call({ direction: v.picklist(['previous', 'next']), bound: v.optional(nonNegative) }).answers<{
    at: Micros;
  }>(),
  /** While paused: advances as far as playing would in `ms`, however long that takes, but not beyond `until`. */
  'play-frame': call({ ms: v.pipe(finite, v.minValue(0), v.maxValue(1000)), until: v.optional(nonNegative) }).answers<{
    at: Micros;
  }>(),
  /** Seeks to a target and pauses there. `startsOver` also begins a branch there, without announcing it. */
  look: call({
    target: typed<LookTarget>(
      v.union([
        v.picklist(['back', 'command', 'now']),
        only({ at: finite, upTo: v.optional(integer()) }),
        only({ event: integer() }),
        only({ before: integer() }),
      ]),
    ),
    startsOver: v.optional(flag),
  }).answers<{ at: Micros }>(),
  /**
   * Plays the story of a request that was sent by the moment shown, or with `ms` pauses there. Play, `step-beat` and
   * `play-frame` then move through the story. Any other move in time, a command or an input ends it.
   */
  follow: call({
    request: typed<RequestRef>(v.object({ flow: nonNegative, sentAt: nonNegative, copyOf: v.optional(text) })),
    ms: v.optional(nonNegative),
  }).answers<{ isFound: boolean }>(),
  /** Pauses at this time of the followed request's story. Null ends it, at the moment that was shown before. */
  'seek-story': call({ ms: v.nullable(nonNegative) }),
  /** The user's latest request by the moment shown, however old it is. */
  'typed-request': call({}).answers<{ typed: TypedRequest | null }>(),
  branch: call({ id: integer() }),
  /** Notes in the history what only the page knows. */
  note: call({ note: typed<PageNote>(pageNoteSchema) }),
  /** Undoes the last action, unless it began before the event `floor`. */
  undo: call({ floor: v.optional(integer()) }).answers<{ action: UserAction | null }>(),
  /** Puts back what the last Undo has cut off. The action is null if there was nothing to do. */
  redo: call({}).answers<{ action: UserAction | null }>(),
  /** Starts a comparison with a shared clock. The other side is shown through a port of its own (`beside`). */
  compare: call({ with: typed<CompareWith>(v.union([only({ branch: integer() }), only({ link: text })])) }),
  'compare-end': call({}),
  /** Commands, faults and load are sent to both sides from now on, or to one only. */
  'compare-both': call({ on: flag }),
  /** Replaces the breakpoints (`worker/playback/stop-conditions.ts`). */
  'stop-at': call({ conditions: v.array(text) }),
  /** Lists events. With `isWhole`, they include those after the time that is shown. */
  events: call({
    from: v.optional(finite),
    limit: v.optional(finite),
    object: v.optional(text),
    isWhole: v.optional(flag),
  }).answers<{ events: TraceEvent[] }>(),
  /** Finds why a task is not on a node and what would bring it there, using copies of the shown simulation. */
  'make-fit': call({ task: text, machine: text }).answers<{ fit: Fit | null }>(),
  /**
   * Runs the failure test on copies of the shown simulation. Time stands still meanwhile. The report is null if the
   * test was cancelled.
   */
  'failure-test': callWith<FailureTestOptions>({
    maxOutage: v.optional(v.pipe(v.number(), v.minValue(0))),
    failOn: v.optional(v.picklist(['error', 'risk'])),
  }).answers<{ report: FailureReport | null }>(),
  /**
   * Runs the failure test for the checklist while time goes on, and posts `checklist-progress` with the `ticket`. The next
   * ticket cancels it and its remedies. Then the result is null. The same ticket again takes in the user's new requests and
   * data, and gives null if there are none.
   */
  checklist: call({ ticket: integer() }).answers<{ checklist: Checklist | null }>(),
  /** Cancels the latest checklist and its remedies. */
  'checklist-stop': call({}),
  /** Tries the remedies for a promise that the latest checklist has found broken. */
  'promise-remedies': call({ promise: v.picklist(PROMISES) }).answers<{ found: Remedies | null }>(),
  /** Carries out one of the checklist's experiments in a new branch of the cluster, and plays it. */
  'watch-breach': call({ experiment: text }),
  /** The stack files that were deployed last, as they are now, and the command that deploys them again. */
  'stack-source': call({}).answers<{ host: string; command: string; texts: Record<string, string> }>(),
  /** The files that a problem's fix in the latest failure test changes, as they were tested and with the fix. */
  'fixed-files': call({ problem: text }).answers<{ before: Record<string, string>; after: Record<string, string> }>(),
  /**
   * Answers a question on copies, while time goes on. With a `ticket`, it posts `what-if-progress`, and `what-if-stop`
   * cancels it, as it does the next two calls. Then the result is null.
   */
  'what-if': call({ question: typed<Question>(questionSchema), ticket: v.optional(integer()) }).answers<{
    answer: Answer | null;
  }>(),
  'what-if-circumstances': call({ question: typed<Question>(questionSchema) }).answers<{
    circumstances: Circumstances | null;
  }>(),
  /** Shows one or two runs on a shared clock, each through a port of its own (`beside`). No dots end that. */
  'what-if-watch': call({
    question: typed<Question>(questionSchema),
    dots: typed<readonly RunRef[]>(dotsSchema),
  }).answers<{
    watched: { span: WatchedSpan; run: Run }[] | null;
  }>(),
  /** Runs these dots again, and returns the cluster at the end of each. */
  'what-if-ends': call({
    question: typed<Question>(questionSchema),
    dots: typed<readonly RunRef[]>(dotsSchema),
  }).answers<{ ends: Snapshot[] | null }>(),
  /** The actions up to the playhead that a question can be about, the latest first. */
  'what-if-actions': call({}).answers<{ actions: Repeatable[] }>(),
  /** Tries one of a lesson's checks on a copy of the shown simulation. */
  try: call({ check: anyObject }).answers<{ verdict: Verdict }>(),
  /** Plays a lesson's actions on a copy of the shown simulation, to see whether all these checks then hold. */
  rehearse: call({ actions: v.array(text), checks: v.array(anyObject) }).answers<{ completes: boolean }>(),
  /** Lists the files of the disks that have changed. */
  'list-files': call({}).answers<{ files: SavedFile[] }>(),
  /** The command line that keeps a host's terminal busy, or null if it shows its prompt. */
  'running-command': call({ host: text }).answers<{ command: string | null }>(),
  /**
   * Writes such files back without overwriting any. With `inPlace`, they keep their paths where that is safe. `moved`
   * has the `host:path` of each file that got another path.
   */
  'return-files': call({
    files: typed<SavedFile[]>(v.array(v.object({ host: text, path: v.pipe(text, v.startsWith('/')), text: text }))),
    inPlace: flag,
  }).answers<{ moved: string[] }>(),
  /**
   * Builds the cluster of a graded challenge, a `Challenge` of `course/grading`. The running cluster does not change.
   * `file` is a session file.
   */
  'prepare-challenge': call({ challenge: anyObject, seed: v.pipe(v.number(), v.safeInteger()) }).answers<{
    file: string;
  }>(),
  /**
   * Records the shown run of a graded challenge. The recording is null if the shown moment does not descend from the
   * start of a challenge.
   */
  'record-challenge': call({ hints: v.number(), metAt: v.optional(v.number()) }).answers<{
    recording: ChallengeRecording | null;
  }>(),
  /** As `list-texts`, for a recording. */
  'list-recording': call(reviewed).answers<{ contents: SharedItem[] }>(),
  /** Takes the withheld text out of a recording. `isLost` says that its goals are then no longer met. */
  'review-recording': call(reviewed).answers<{ recording: ChallengeRecording; isLost?: boolean }>(),
  /**
   * Replays a recording against a challenge. The running cluster does not change. A text is the reason why it cannot be
   * replayed.
   */
  'replay-challenge': call({
    challenge: anyObject,
    recording: challengeRecording,
    withSession: v.optional(flag),
  }).answers<{
    replay: ChallengeReplay | string;
  }>(),
  /** Plays a lesson file in clusters of its own. The problems are null if `cancel-playtest` has named this `run`. */
  playtest: call({ run: text, file: text }).answers<{ problems: LessonProblem[] | null }>(),
  /** Plays a `SheetDocument` in a cluster of its own, and posts `sheet-verdict`. `cancel-playtest` ends it early. */
  'try-sheet': call({ run: text, document: anyObject }).answers<{ isComplete: boolean }>(),
  /** Writes a text file, with its folders and a final newline. The path is relative to the terminal's directory. */
  'save-file': call({ host: text, path: text, text: text }).answers<{ failure: string | null }>(),
  /** Reads a file by the same kind of path. `text` is null if there is none. */
  'read-file': call({ host: text, path: text }).answers<{ text: string | null }>(),
  /** As `save-file`, but leaves the files alone that the host has. */
  'supply-files': call({ host: text, files: v.record(text, text) }).answers<{ written: number }>(),
  /** `command` is the last one that the page has typed on the host. */
  'trace-command': call({ host: text, command: text }).answers<{ trace: CommandTrace }>(),
  /** Turns the current branch into chapters. Null if `cancel-playtest` has named this `run`, as below. */
  'read-lecture': call({ run: text, privateValues: keptValues, published: v.optional(v.unknown()) }).answers<{
    lecture: Lecture | null;
  }>(),
  /** Plays these chapters in a cluster of their own, and compares it with the class's. */
  'replay-lecture': call({ run: text, plan: typed<ReplayPlan>(v.looseObject({})) }).answers<{
    replay: LectureReplay | null;
  }>(),
  /**
   * Puts the cluster, which the page has just loaded from a lecture's start, on that lecture's `Recording`. The worker
   * then posts `recording`. `differences` say how it will end otherwise than it was recorded. With `runsOnBranch`, the
   * page lets time run as soon as the user has left the recording.
   */
  'open-recording': call({ recording: anyObject, runsOnBranch: flag }).answers<{ differences: ReplayDifference[] }>(),
  /**
   * Plays the lines before this one at top speed, and pauses. With `skipsIdle`, that is at this line's time. Answers false
   * if the cluster is no longer on the recording, or is past that point.
   */
  'reach-line': call({ line: nonNegative, skipsIdle: flag }).answers<{ isReached: boolean }>(),
  /** Reaches a line and begins it. `until` is the time up to which it is watched, or null if it cannot be reached. */
  'begin-line': call({ line: nonNegative }).answers<{ until: Micros | null }>(),
  /** Begins the student's own branch, as any action of theirs does. */
  'leave-recording': call({}),
  'cancel-playtest': call({ run: text }).answers<{ wasRunning: boolean }>(),
  /** Repeats an experiment of the latest failure test in a branch of the cluster, and plays it. */
  'watch-experiment': call({ id: text }),
  /** Plans Build and deploy for a host's folder. `file` is the one in front, which chooses among several stacks. */
  'plan-project': call({ host: text, folder: text, file: v.optional(text) }).answers<{ plan: ProjectPlan }>(),
  /** Returns that folder as it goes to real hosts. */
  'export-project': call({ host: text, folder: text, file: v.optional(text) }).answers<{ project: ProjectExport }>(),
  /** Reads stack files or docker output. The running cluster does not change. */
  'read-import': callWith<ImportRequest>(importRequest).answers<{ plan: ImportPlan }>(),
  /** Tries on a copy of the cluster which requests reach the applications behind its proxies. */
  'proxied-routes': call({}).answers<{ routes: ProxiedRoute[] }>(),
  /** The scenario's files that the user has changed on a host, each in its latest version. */
  'edited-files': call({}).answers<{ files: Record<string, string>; undeployed: string[] }>(),
  /** Deploys a stack onto the running cluster, and supplies what it lacks. */
  deploy: callWith<DeployRequest>({
    paths: v.pipe(v.array(text), v.nonEmpty()),
    local: v.optional(only(importRequest)),
    name: v.optional(text),
    env: v.optional(variables),
    choices: v.optional(stringRecord),
  }).answers<{ deployment: Deployment }>(),
  /**
   * Encodes the shown time as a link and a file, with the view and the bookmarks up to then. `link` is the
   * part of the URL that follows `#s=`, and `file` is the same session as JSON.
   */
  share: call(leaving).answers<{
    link: string;
    file: string;
    at: Micros;
    inputs: number;
    hash: string;
    contents?: SharedItem[];
    beside?: unknown;
  }>(),
  /** Lists the user's text in what `share` or `read-lecture` would send. Without a choice, its first ticks count. */
  'list-texts': call({ ...leaving, isLecture: v.optional(flag) }).answers<{ contents: SharedItem[] }>(),
  /** Replays what `share` would send. The differences are null if `cancel-playtest` has named this `run`. */
  'compare-shared': call({ ...leaving, run: text }).answers<{ differences: SharedDifference[] | null }>(),
  /** Takes the cluster's private values out of the texts of a JSON value. */
  mask: call({
    value: v.nonOptional(v.unknown()),
    as: v.picklist(MASKED_AS),
    /** The ids of the values that the user lets leave. */
    included: v.optional(texts),
    published: v.optional(v.unknown()),
  }).answers<{ value: unknown; repeated?: SharedItem[] }>(),
  /**
   * Opens saved work. `otherwise` is loaded if that fails and no cluster is loaded yet. `failure` is why it could not
   * be opened, or null on success.
   */
  open: call({
    moment: typed<SessionSource>(
      v.union([only({ link: text }), only({ file: text }), only({ kept: v.array(text) }), only({ copy: text })]),
    ),
    otherwise: v.optional(start),
    clients: v.optional(typed<OpeningClients>(v.union([flag, v.literal('visitors')]))),
  }).answers<{
    failure: string | null;
    view: string | null;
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
  }>(),
  /** Says whether nothing has been done in the cluster of a link or file, without opening it. */
  'is-unused': call({
    moment: typed<{ link: string } | { file: string }>(v.union([only({ link: text }), only({ file: text })])),
  }).answers<{ isUnused: boolean }>(),
  /**
   * Turns autosave on. `kept` is false for a served cluster.
   * `besideNewer` is true if the default database belongs to a newer version.
   */
  keep: call({}).answers<{ kept: boolean; besideNewer: boolean }>(),
  /** Leaves the cluster's autosave entry as it is, and continues in a new one. */
  'keep-copy': call({}),
  /** Lists the autosave entries, exports one as text, or deletes one. */
  kept: call({
    ask: typed<'list' | { text: string } | { drop: string }>(v.union([text, v.record(text, text)])),
  }).answers<{ list: AutosaveSummary[]; text: string | null }>(),
};
