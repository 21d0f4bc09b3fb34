/**
 * Connects a simulation to the pages that show it. It dispatches their messages, serialises their calls, schedules
 * ticks and sets up comparisons (two clusters on one clock). `Playback` drives time, and `SessionInputs` applies
 * inputs. A browser has one page; `npm run serve` has any number, and real docker clients too. The environment is
 * reached only through `SessionPlatform`, so tests need no worker or clock.
 */

import { t } from '@lingui/core/macro';
import { defaultScenario } from '../../content/scenarios/scenarios.ts';
import { requiredCode } from '../../lib/required-code.ts';
import type { ApiChunk, ApiClient, ApiRequest } from '../../protocol/api.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import type { LoadOrder } from '../../protocol/network-call.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import type { Answer } from '../../protocol/what-if.ts';
import type {
  AnswerOf,
  CallKind,
  CompareWith,
  OpeningClients,
  PageCall,
  PageCallResult,
  PageMessage,
  WorkerMessage,
} from '../../protocol/worker-messages.ts';
import type { TypedCommand } from '../../sandbox/commands/command-runner.ts';
import { startAmbientClients } from '../../sandbox/history/ambient-clients.ts';
import { TimeTravel } from '../../sandbox/history/time-travel.ts';
import { listSavedFiles } from '../../sandbox/saved/saved-files.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { sparingRegistry } from '../../stacks/clients/service-roles.ts';
import { LazyAutosave } from '../autosave/lazy-autosave.ts';
import type { SessionPlatform } from '../platform.ts';
import { Breakpoints } from '../playback/breakpoints.ts';
import { LoadedWorld, type RestoredState } from '../playback/loaded-world.ts';
import { Pacer } from '../playback/pacer.ts';
import { PageView } from '../playback/page-view.ts';
import { Playback } from '../playback/playback.ts';
import { stepBeat } from '../playback/step-beat.ts';
import { ClusterFormer } from './cluster-former.ts';
import { alignSides, syncFollower } from './comparison.ts';
import { followRequest } from './follow-request.ts';
import { ReplayMonitor } from './replay-monitor.ts';
import type { SessionContext } from './session-context.ts';
import { SessionFailureTest } from './session-failure-test.ts';
import { SessionInputs } from './session-inputs.ts';
import { isUnused, openSavedWork, replayLinkedSide, replayOtherSide } from './session-opener.ts';
import type { SessionWhatIf, WatchedRun } from './session-what-if.ts';
import { redo, undo, undoState } from './undo.ts';

/** A page's connection to a session. */
export interface PageConnection {
  receive(message: PageMessage): void;
  /** Called when the page disconnects. */
  close(): void;
}

type Handlers = {
  [Kind in CallKind]: (call: PageCall<Kind>, page: PageView) => AnswerOf<Kind> | Promise<AnswerOf<Kind>>;
};

const loadSheetCalls = () => requiredCode(() => import('./sheet-calls.ts'));
const loadProjectCalls = () => requiredCode(() => import('./project-calls.ts'));
const loadWorkspaceCalls = () => requiredCode(() => import('./workspace-calls.ts'));
const loadTerminalHelp = () => requiredCode(() => import('./terminal-help-calls.ts'));
const loadRoutes = () => requiredCode(() => import('../../stacks/proxies/proxied-routes.ts'));
const loadPlaytests = () => requiredCode(() => import('./playtest-calls.ts'));
const loadSharing = () => requiredCode(() => import('../sharing/share.ts'));
const loadMasking = () => requiredCode(() => import('../sharing/exits.ts'));
const loadComparing = () => requiredCode(() => import('./share-calls.ts'));
const loadKeeping = () => requiredCode(() => import('./keep-calls.ts'));
const loadRecording = () => requiredCode(() => import('./recording-calls.ts'));
const loadChallenges = () => requiredCode(() => import('./challenge-calls.ts'));

/** These control time, which the sides of a comparison share. */
const TIME_CALLS: readonly CallKind[] = [
  'advance',
  'wait-for',
  'step',
  'step-beat',
  'play-frame',
  'look',
  'stop-at',
  'undo',
  'redo',
];

/** These act on the cluster or need its time to pass, so they end a followed request. */
const ACTING_CALLS: readonly CallKind[] = [
  'run',
  'button',
  'request',
  'undo',
  'redo',
  'compare',
  'failure-test',
  'deploy',
];

/** After a crash, only the calls that load another cluster or rescue work are answered. */
const CALLS_AFTER_CRASH: readonly CallKind[] = ['load', 'open', 'mask', 'kept'];

const FRAME_MS = 1000 / 60;

/** A tick works for at most this long, so that the page's messages are handled in between. */
const TICK_BUDGET_MS = 12;

export class Session {
  readonly #platform: SessionPlatform;
  /** Set in the follower of a comparison: the session that owns the clock. */
  readonly #leader: Session | null;
  /** Set in the leader of a comparison: the other side. */
  #follower: Session | null = null;
  /** How far the follower's clock is ahead. */
  #followerLead: Micros = 0;
  /** True if inputs on either side of a comparison also go to the other. */
  #mirrorsInputs = true;
  readonly #pacer: Pacer;
  readonly #pages = new Set<PageView>();
  #playback: Playback | null = null;
  readonly #context: SessionContext;
  readonly #inputs: SessionInputs;
  readonly #failureTest: SessionFailureTest;
  #whatIf: Promise<SessionWhatIf> | null = null;
  /** Counts the cancellations, each of which ends the questions that the page has asked before it. */
  #whatIfStops = 0;
  /** The sessions that show runs of What if. The first leads the second. */
  #watchers: Session[] = [];
  #isTickScheduled = false;
  #isSaveScheduled = false;
  #crashed: Extract<WorkerMessage, { type: 'crashed' }> | null = null;
  readonly #former: ClusterFormer;
  /** Serialises operations on the simulation. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor(platform: SessionPlatform, leader: Session | null = null) {
    this.#platform = platform;
    this.#leader = leader;
    this.#pacer = leader ? leader.#pacer : new Pacer();
    const post = (message: WorkerMessage): void => this.#postAll(message);
    const autosave = new LazyAutosave(platform, { post, wake: () => this.#wake() });
    this.#former = new ClusterFormer(platform, post);
    this.#context = {
      platform,
      pacer: this.#pacer,
      hasWorld: () => this.#playback !== null,
      hasCrashed: () => this.#crashed !== null,
      current: () => this.#current,
      follower: () => (this.#follower ? this.#follower.#context : null),
      followerLead: () => this.#followerLead,
      exclusive: (work) => this.#exclusive(work),
      wake: () => this.#wake(),
      post,
      crash: (error) => this.crash(error),
      autosave,
      replays: new ReplayMonitor(platform, post),
      breakpoints: new Breakpoints(),
      pages: this.#pages,
      isLed: leader !== null,
      timeChanged: () => this.#timeChanged(),
      syncFollower: () => syncFollower(this.#context),
      undoState: () => undoState(this.#context),
      saveInputs: () => (leader ?? this).#saveInputs(),
      loadNew: (start, clients) => this.#loadNew(start, clients),
      load: (start, travel, restored) => this.#load(start, travel, restored),
      beforeInput: () => this.#current.branchFromHere(),
      onCommand: (host, command) => {
        this.#playback?.stopFollowing();
        void this.#inputs.mirrorCommand(host, command);
      },
      onPreview: (loaded, typed) => void this.#preview(loaded, typed),
    };
    this.#inputs = new SessionInputs(this.#context, () => (this.#other ? this.#other.#inputs : null));
    this.#failureTest = new SessionFailureTest(this.#context);
  }

  #saveInputs(): Promise<void> | null {
    // The state of a crashed simulation may be broken, so its last save stands.
    const current = this.#crashed ? null : this.#context.autosave.current;
    return (this.#playback && current?.saveInputs(this.#loaded, this.#pacer, this.#platform.wallNow())) ?? null;
  }

  /** The virtual time that is shown. */
  get now(): Micros {
    return this.#loaded.travel.shown.now;
  }

  /** Connects a page, and sends it the current snapshot if a cluster is loaded. */
  attach(post: (message: WorkerMessage) => void): PageConnection {
    const page = new PageView(post);
    this.#pages.add(page);
    this.#playback?.publisher.show(page);
    if (this.#crashed) post(this.#crashed);
    return {
      receive: (message) => {
        if (message.type !== 'open-stop') return this.#former.whenIdle(() => this.#receive(page, message));
        this.#context.replays.cancel();
        this.#former.cancel();
      },
      close: () => {
        page.network?.closeAllChannels();
        this.#pages.delete(page);
      },
    };
  }

  /** Connects a page to the other side of a comparison, or to a `watched` run of What if. Null if there is none. */
  attachToFollower(post: (message: WorkerMessage) => void, watched?: number): PageConnection | null {
    return (watched === undefined ? this.#follower : this.#watchers[watched])?.attach(post) ?? null;
  }

  /** Loads a scenario and starts time, unless `paused` is set. Resolves to null if no scenario has this name. */
  load(startOrName: Start | string, paused = false, clients: OpeningClients = false): Promise<Snapshot | null> {
    const start = typeof startOrName === 'string' ? this.#platform.startNamed(startOrName) : startOrName;
    this.#failureTest.stop();
    if (start) this.#context.replays.cancelOpening();
    return this.#exclusive(async () => {
      if (!start) return null;
      const snapshot = (await this.#loadNew(start, clients)).loaded.travel.shown.snapshot();
      if (paused) this.#setTime({ type: 'time', playing: false });
      return snapshot;
    });
  }

  /** Sends a real client's request to a host's daemon. Time passes for it as it does for a page's request. */
  openStream(host: string, request: ApiRequest, onChunk: (chunk: ApiChunk) => void): ReturnType<ApiClient['stream']> {
    return this.#inputs.openStream(host, request, onChunk);
  }

  #receive(page: PageView, message: Exclude<PageMessage, { type: 'open-stop' }>): void {
    if (message.type === 'scripted')
      return this.#context.autosave.open()?.setScripted(this.#playback?.loaded ?? null, message.isOn);
    if (this.#crashed && !(message.type === 'call' && CALLS_AFTER_CRASH.includes(message.call.call))) {
      if (message.type === 'call')
        page.post({ type: 'failed', id: message.id, message: t`the simulation has stopped` });
      return;
    }
    if (message.type !== 'drawn') page.hurry();
    try {
      if (message.type === 'call') void this.#answer(page, message.id, message.call).then(() => page.hurry());
      else this.#handle(page, message);
    } catch (error) {
      this.crash(error);
    }
  }

  /** Stops the simulation after an internal error, and sends the pages the recording for a bug report. */
  crash(error: unknown): void {
    if (this.#crashed) return;
    const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
    this.#crashed = { type: 'crashed', message, session: this.#playback?.loaded.travel.branch.recording.text ?? '' };
    this.#postAll(this.#crashed);
    // The sides of a comparison share a clock, so both stop.
    if (!this.#leader || this.#leader.#crashed) return;
    this.#leader.#crashed = this.#crashed;
    this.#leader.#postAll(this.#crashed);
  }

  #postAll(message: WorkerMessage): void {
    for (const page of this.#pages) page.post(message);
  }

  #handle(page: PageView, message: Exclude<PageMessage, { type: 'call' | 'open-stop' | 'scripted' }>): void {
    if (message.type === 'time') {
      page.timeRequest = message.timeRequest ?? page.timeRequest;
      this.#setTime(message);
    } else if (message.type === 'view') {
      if (this.#playback?.loaded.entry === message.entry) this.#loaded.view = message.view;
    } else if (message.type === 'acted') {
      if (this.#playback?.loaded.entry === message.entry)
        this.#context.autosave.open()?.noteAction(this.#loaded, message.isChange);
    } else if (message.type === 'save-now') this.#saveNow();
    else if (message.type === 'failure-test-stop') this.#failureTest.stop();
    else if (message.type === 'what-if-stop') this.#whatIfStops++;
    else if (message.type === 'drawn') {
      page.drawn = message.sequence;
      page.pace = message.pace;
    } else if (message.type === 'channel-close') page.network?.closeChannel(message.channel);
    else if (message.type === 'editor-close') this.#playback?.loaded.editors.close(message.editor, message.exit);
    else {
      if (message.type === 'terminal-input') this.#pacer.noteTyping(this.#platform.wallNow());
      else this.#pacer.noteEvent(this.#platform.wallNow());
      this.#playback?.loaded.handleTerminal(message);
    }
    this.#playback?.loaded.driver.touch();
    this.#wake();
  }

  #setTime(request: Extract<PageMessage, { type: 'time' }>): void {
    if (this.#leader) {
      this.#leader.#setTime(request);
      this.#leader.#wake();
      return;
    }
    const { playing, hidden, speed, autoSlow, pace, shownMessages, stepByStep, stepByDecision, pauseAt } = request;
    // A user who changes the playback settings is watching, so waits are not skipped for a moment.
    this.#pacer.noteEvent(this.#platform.wallNow());
    if (playing !== undefined) this.#pacer.playIf(playing);
    if (hidden !== undefined) this.#pacer.hidden = hidden;
    if (speed !== undefined) this.#pacer.speed = speed;
    if (autoSlow !== undefined) this.#pacer.autoSlow = autoSlow;
    if (pace !== undefined) this.#pacer.pace = { ...this.#pacer.pace, ...pace };
    if (shownMessages !== undefined) this.#pacer.shownMessages = shownMessages;
    if (stepByStep !== undefined) this.#pacer.stepByStep = stepByStep;
    if (stepByDecision !== undefined) this.#pacer.stepByDecision = stepByDecision;
    if (request.endsStepPause) this.#pacer.endStepPause();
    if (pauseAt !== undefined && this.#playback) this.#playback.pauseAt = pauseAt;
    this.#timeChanged();
  }

  #timeChanged(): void {
    for (const page of this.#pages) page.timeChanged = true;
    if (!this.#follower) return;
    this.#follower.#timeChanged();
    this.#follower.#wake();
  }

  // --- calls ----------------------------------------------------------------------------------------------------------------

  async #answer<Kind extends CallKind>(page: PageView, id: number, call: PageCall<Kind>): Promise<void> {
    try {
      if (ACTING_CALLS.includes(call.call)) this.#playback?.stopFollowing();
      const side = this.#leader && TIME_CALLS.includes(call.call) ? this.#leader : this;
      const answer = (await side.#handlers[call.call](call, page)) as object | undefined;
      const result = { call: call.call, ...answer } as PageCallResult;
      await alignSides((this.#leader ?? this).#context);
      await this.#context.saveInputs();
      this.#playback?.publisher.flushTerminals();
      page.post({ type: 'result', id, result });
      this.#wake();
    } catch (error) {
      page.post({ type: 'failed', id, message: error instanceof Error ? error.message : String(error) });
      if (!(error instanceof CallError)) this.crash(error);
    }
  }

  readonly #handlers: Handlers = {
    load: async (call) => {
      const snapshot = await this.load(call.start, call.paused, call.clients);
      if (!snapshot) throw new CallError(t`there is no start named "${String(call.start)}"`);
      return { now: snapshot.now };
    },
    run: async (call) => {
      const result = await this.#inputs.run(call);
      if (call.carriesOver) this.#loaded.terminals?.continueScript(call.host);
      return { result };
    },
    button: (call) => this.#inputs.pressButton(call),
    request: async ({ host, request }) => ({ response: await this.#inputs.request(host, request) }),
    fault: (call) => ({ result: this.#inputs.fault(call) }),
    browse: async ({ channel, connect }, page) => {
      const result = this.#inputs.browse(page, channel, connect);
      return { sentAt: this.now, result: await result };
    },
    'load-start': (call) => ({ id: this.#inputs.startLoad(call) }),
    'load-stop': ({ id, continues }) => this.#inputs.stopLoad(id, continues),
    editor: ({ editor, question }) => ({ answer: this.#loaded.editors.answer(editor, question) }),
    snapshot: ({ of }) => ({ snapshot: (of ? this.#loaded.travel.worldAt(of) : this.#current.publisher).snapshot() }),
    inventory: () => ({ inventory: this.#loaded.travel.shown.inventory() }),
    sockets: ({ host, container }) => ({ sockets: this.#loaded.travel.shown.socketsOf(host, container) }),
    moment: () => {
      const { followed } = this.#current;
      const { now, eventCount } = followed?.snapshot ?? this.#loaded.travel.shown.snapshot();
      return { now, eventCount, ...(followed && { storyMs: followed.ms }) };
    },
    advance: ({ seconds }) => this.#exclusive(async () => ({ result: await this.#current.advance(seconds) })),
    'wait-for': ({ condition, seconds }) =>
      this.#exclusive(async () => ({ isMet: await this.#current.waitFor(condition, seconds) })),
    step: () => this.#exclusive(async () => ({ event: await this.#current.step() })),
    'step-beat': ({ direction, bound }) =>
      this.#exclusive(async () => ({ at: await stepBeat(this.#current, direction, this.#pacer.shownMessages, bound) })),
    'play-frame': ({ ms, until }) => this.#exclusive(async () => ({ at: await this.#current.playFrame(ms, until) })),
    look: ({ target, startsOver }) => this.#exclusive(async () => ({ at: this.#current.look(target, startsOver) })),
    follow: ({ request, ms }) =>
      this.#exclusive(async () => ({ isFound: await followRequest(this.#context, request, ms) })),
    'seek-story': ({ ms }) =>
      this.#exclusive(async () => (ms === null ? this.#current.stopFollowing() : void this.#current.seekStory(ms))),
    'typed-request': () => ({ typed: this.#loaded.routes?.copiedRequest ?? this.#loaded.travel.shown.typedRequest }),
    undo: ({ floor = 0 }) => this.#exclusive(async () => ({ action: await undo(this.#context, floor) })),
    redo: () => this.#exclusive(async () => ({ action: await redo(this.#context) })),
    branch: ({ id }) => this.#exclusive(async () => this.#switchTo(id)),
    note: ({ note }) => this.#loaded.notes.notePage(note),
    compare: (call) => this.#compare(call.with),
    'compare-end': () => this.#endCompare(),
    'compare-both': ({ on }) => {
      this.#mirrorsInputs = on;
    },
    'stop-at': ({ conditions }) => this.#context.breakpoints.set(conditions),
    events: (call) => ({ events: this.#events(call) }),
    'debug-info': async ({ host, container }) => {
      const { debugInfo } = await this.#platform.loadCommands();
      return debugInfo(this.#loaded.travel.shown, host, container);
    },
    'file-inside': async (file) => {
      const { fileInside } = await this.#platform.loadCommands();
      return fileInside(this.#loaded.travel.shown, file);
    },
    'make-fit': async ({ task, machine }) => {
      const loaded = this.#loaded;
      const { makeFit } = await this.#platform.loadCommands();
      const runner = await loaded.commands();
      return { fit: await this.#exclusive(() => makeFit(loaded.sandbox(runner), task, machine)) };
    },
    'failure-test': async ({ maxOutage, failOn }) => ({ report: await this.#failureTest.run({ maxOutage, failOn }) }),
    checklist: async ({ ticket }) => ({ checklist: await this.#failureTest.judge(ticket) }),
    'checklist-stop': () => this.#failureTest.stopChecklist(),
    'promise-remedies': async ({ promise }) => ({ found: await this.#failureTest.remedies(promise) }),
    'watch-breach': ({ experiment }) => this.#failureTest.watchBreach(experiment),
    'stack-source': () => this.#failureTest.source(),
    'fixed-files': ({ problem }) => this.#failureTest.fixedFiles(problem),
    'watch-experiment': ({ id }) => this.#failureTest.watch(id),
    'what-if': async ({ question, ticket }, page) => {
      const isStopped = ticket === undefined ? () => false : this.#stopTest();
      const onProgress = (answer: Answer): void => {
        if (ticket !== undefined) page.post({ type: 'what-if-progress', ticket, answer });
      };
      return { answer: await (await this.#loadWhatIf()).answer(question, isStopped, onProgress) };
    },
    'what-if-circumstances': async ({ question }) => {
      const isStopped = this.#stopTest();
      return { circumstances: await (await this.#loadWhatIf()).circumstances(question, isStopped) };
    },
    'what-if-watch': async ({ question, dots }) => {
      const isStopped = this.#stopTest();
      const runs = dots.length > 0 ? await (await this.#loadWhatIf()).record(question, dots, isStopped) : [];
      if (runs) await this.#watch(runs);
      return { watched: runs?.map(({ span, run }) => ({ span, run })) ?? null };
    },
    'what-if-ends': async ({ question, dots }) => {
      const isStopped = this.#stopTest();
      return { ends: await (await this.#loadWhatIf()).ends(question, dots, isStopped) };
    },
    'what-if-actions': async () => ({ actions: (await this.#loadWhatIf()).actions() }),
    // Time goes on during a trial or a rehearsal, because each runs on its own copy of the cluster.
    try: async ({ check }) => {
      const loaded = this.#loaded;
      const { runTrial, readTrial } = await requiredCode(() => import('../../course/trials/trials.ts'));
      const runner = await loaded.unlessReplaced(loaded.commands());
      return { verdict: await runTrial(readTrial(check), loaded.sandbox(runner)) };
    },
    rehearse: async ({ actions, checks }) => {
      const loaded = this.#loaded;
      const { rehearse } = await requiredCode(() => import('../../course/playtest/rehearsal.ts'));
      const runner = await loaded.unlessReplaced(loaded.commands());
      return { completes: await rehearse(actions, checks, loaded.sandbox(runner)) };
    },
    'running-command': ({ host }) => ({ command: this.#loaded.terminals?.running(host) ?? null }),
    'list-files': () => ({ files: listSavedFiles(this.#loaded.files) }),
    'return-files': ({ files, inPlace }) =>
      this.#exclusive(async () => {
        const { returnFiles } = await requiredCode(() => import('./return-files.ts'));
        return { moved: await returnFiles(this.#loaded, files, inPlace) };
      }),
    'prepare-challenge': async (call) => (await loadChallenges()).prepare(this.#context, call),
    'review-recording': async (call) => (await loadChallenges()).review(this.#context, call),
    'list-recording': async (call) => (await loadChallenges()).listRecording(call),
    'record-challenge': async (call) => (await loadChallenges()).record(this.#context, call),
    'replay-challenge': async (call) => (await loadChallenges()).replay(this.#context, call),
    playtest: async (call) => (await loadPlaytests()).play(this.#context, call),
    'try-sheet': async (call) => (await loadPlaytests()).trySheet(this.#context, call),
    folder: async (call) => (await loadWorkspaceCalls()).readFolder(this.#context, call),
    'write-file': async (call) => (await loadWorkspaceCalls()).writeFile(this.#context, call),
    'move-file': async (call) => (await loadWorkspaceCalls()).moveFile(this.#context, call),
    'plan-project': async (call) => (await loadProjectCalls()).plan(this.#context, call),
    'export-project': async (call) => (await loadProjectCalls()).exportFolder(this.#context, call),
    'line-help': async (call) => (await loadTerminalHelp()).helpForLine(this.#context, call),
    'line-repair': async (call) => (await loadTerminalHelp()).repairLastLine(this.#context, call),
    'examine-text': async (call) => (await loadWorkspaceCalls()).examineText(this.#context, call),
    'read-file': async (call) => (await loadSheetCalls()).readFile(this.#context, call),
    'save-file': async (call) => (await loadSheetCalls()).saveFile(this.#context, call),
    'supply-files': async (call) => (await loadSheetCalls()).supplyFiles(this.#context, call),
    'trace-command': async (call) => (await loadSheetCalls()).traceCommand(this.#context, call),
    'read-lecture': async (call) => (await loadKeeping()).read(this.#context, call),
    'replay-lecture': async (call) => (await loadKeeping()).replay(this.#context, call),
    'open-recording': async (call) => (await loadRecording()).open(this.#context, call),
    'reach-line': async (call) => (await loadRecording()).reach(this.#context, call),
    'begin-line': async (call) => (await loadRecording()).begin(this.#context, call),
    'leave-recording': () => this.#loaded.lecture?.leave(),
    'cancel-playtest': async (call) => (await loadPlaytests()).cancel(call),
    'read-import': async (call) => {
      const { tryImport } = await requiredCode(() => import('../../stacks/import/read-import.ts'));
      const { plan, world } = await tryImport(call, this.#platform);
      const web = call.plansClients && (await (await loadRoutes()).openingRoutes(world, plan.start, this.#platform));
      return { plan: { ...plan, ...(web && { web }) } };
    },
    'proxied-routes': async () => {
      const { proxiedRoutes } = await loadRoutes();
      return { routes: await proxiedRoutes(this.#loaded.travel.shown, this.#loaded.start, this.#platform) };
    },
    'edited-files': async () => {
      const { editedFiles, undeployedEdits } = await requiredCode(() => import('../terminals/edited-files.ts'));
      const { start, files: disks, travel } = this.#loaded;
      const inputs = travel.branch.recording.inputs.slice(0, travel.position.inputs);
      return {
        files: editedFiles(start.files ?? {}, disks),
        undeployed: undeployedEdits(start.files ?? {}, disks, inputs, travel.shown.epochMs),
      };
    },
    deploy: async (call) => {
      const { deployStack } = await requiredCode(() => import('./deploy-stack.ts'));
      const reload = async (start: Start): Promise<void> => {
        const playing = this.#pacer.isMeantToPlay;
        await this.#loadNew(start, false);
        this.#setTime({ type: 'time', playing });
      };
      return { deployment: await this.#exclusive(() => deployStack(this.#context, call, reload)) };
    },
    share: async (call) => (await loadSharing()).share(this.#loaded, call, this.#current.followed?.place),
    'list-texts': async (call) => (await loadSharing()).listTexts(this.#loaded, call, this.#current.followed?.place),
    'compare-shared': async (call) => (await loadComparing()).compare(this.#context, call),
    mask: async (call) => (await loadMasking()).maskForExport(this.#loaded, call),
    open: (call) => {
      this.#failureTest.stop();
      this.#context.replays.cancelOpening();
      return this.#exclusive(() => openSavedWork(this.#context, call));
    },
    'is-unused': async ({ moment }) => ({ isUnused: await isUnused(moment) }),
    keep: () => this.#context.autosave.enable(),
    'keep-copy': () =>
      this.#context.autosave.open()?.continueInCopy(this.#loaded, this.#pacer, this.#platform.wallNow()),
    kept: ({ ask }) => {
      this.#saveNow();
      return this.#context.autosave.answer(ask);
    },
  };

  get #current(): Playback {
    if (!this.#playback) throw new CallError(t`no cluster has been loaded yet`);
    return this.#playback;
  }

  get #loaded(): LoadedWorld {
    return this.#current.loaded;
  }

  #exclusive<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => undefined);
    return result;
  }

  /** Forms a new cluster, and then replaces the current one. If there is none, cancelling loads the default. */
  async #loadNew(start: Start, clients: OpeningClients): Promise<Playback> {
    try {
      const world = await this.#former.form(start).catch((error: unknown) => this.#rethrowFormError(error));
      if (world) return this.#load(start, world, null, clients);
      const fallback = this.#playback ? null : this.#platform.startNamed(defaultScenario);
      if (fallback) return this.#load(fallback, this.#platform.createWorld(fallback), null, clients);
      throw new CallError(t`Creating the cluster was cancelled.`);
    } finally {
      this.#former.finish();
    }
  }

  /** `from` is a new cluster, or the history of a replayed session, which starts paused. */
  #load(
    start: Start,
    from: World | TimeTravel,
    restored: RestoredState | null = null,
    clients: OpeningClients = false,
  ): Playback {
    this.#leaveEntry();
    this.#endCompare();
    const loaded = new LoadedWorld(this.#context, start, from, restored);
    this.#playback?.loaded.leave();
    this.#crashed = null;
    if (!this.#leader) this.#pacer.playIf(!(from instanceof TimeTravel));
    if (clients) {
      const order: Pick<LoadOrder, 'visitors' | 'web'> =
        typeof clients === 'object' ? clients : { visitors: clients === 'visitors' };
      startAmbientClients(loaded.travel, sparingRegistry(order, loaded.travel.shown.snapshot()));
    }
    const playback = new Playback(this.#context, loaded);
    this.#playback = playback;
    playback.begin(restored !== null);
    return playback;
  }

  /** Leaves the cluster's autosave entry. A crashed simulation may be broken, so it is not saved again. */
  #leaveEntry(): void {
    const { current } = this.#context.autosave;
    if (this.#playback) current?.leave(this.#crashed ? null : this.#loaded, this.#pacer, this.#platform.wallNow());
  }

  /** Rethrows as a `CallError` if another cluster is running, because any other error would crash that one too. */
  #rethrowFormError(error: unknown): never {
    throw error instanceof Error && (this.#playback || this.#leader) ? new CallError(error.message) : error;
  }

  /** Previews a command line on a copy of the shown simulation. */
  async #preview(loaded: LoadedWorld, typed: TypedCommand): Promise<void> {
    const { previewCommand } = await this.#platform.loadCommands();
    const runner = await loaded.commands();
    await this.#exclusive(async () => {
      if (loaded.isGone) return;
      const preview = await previewCommand(loaded.sandbox(runner), typed);
      // The wall time spent on the preview is not caught up.
      if (!this.#leader) this.#pacer.tick(this.#platform.wallNow());
      this.#postAll({ type: 'preview', preview });
    }).catch((error: unknown) => this.crash(error));
  }

  #switchTo(id: number): void {
    const playback = this.#current;
    const before = playback.loaded.travel.branch;
    playback.switchTo(id);
    // A branch is never on both sides of a comparison, so the sides swap.
    const { branch } = playback.loaded.travel;
    const other = this.#follower;
    if (branch !== before && other && other.#loaded.travel.branch === branch) other.#current.switchTo(before.id);
  }

  #events({ from = 0, limit = 500, object, isWhole = false }: PageCall<'events'>): TraceEvent[] {
    const found: TraceEvent[] = [];
    const { branch, shown } = this.#loaded.travel;
    for (const event of branch.world.events()) {
      if (!isWhole && event.id > shown.lastEventId) break;
      if (event.id < from || (object !== undefined && !event.objects.some((ref) => ref === object))) continue;
      found.push(event);
      if (found.length >= limit) break;
    }
    return found;
  }

  // --- time -----------------------------------------------------------------------------------------------------------------

  #wake(): void {
    if (this.#isTickScheduled || !this.#playback || this.#crashed) return;
    this.#scheduleTick(0);
  }

  #scheduleTick(ms: number): void {
    this.#isTickScheduled = true;
    this.#platform.later(() => {
      this.#isTickScheduled = false;
      this.#exclusive(() => this.#tick()).catch((error: unknown) => this.crash(error));
    }, ms);
  }

  async #tick(): Promise<void> {
    const playback = this.#playback;
    if (!playback || this.#crashed) return;
    const startedAt = this.#platform.wallNow();
    // Keep slow motion off while a docker client starts, as each new caption would slow it down again.
    if (playback.loaded.terminals?.isClientStarting) this.#pacer.noteCommand();
    await playback.tick(this.#follower ? TICK_BUDGET_MS / 2 : TICK_BUDGET_MS);
    this.#saveProgress(playback.loaded, startedAt);
    playback.publisher.publishFrame();
    const spent = this.#platform.wallNow() - startedAt;
    // While paused, only a message from a page (`drawn` included) causes a tick.
    if (this.#pacer.playing && !this.#leader && !this.#isTickScheduled)
      this.#scheduleTick(Math.max(0, FRAME_MS - spent));
  }

  #saveNow(): void {
    if (this.#playback && !this.#crashed) this.#saveProgress(this.#loaded, this.#platform.wallNow(), true);
  }

  /** Autosaves. If autosave asks to wait while time is paused, this schedules a tick, since none would come. */
  #saveProgress(loaded: LoadedWorld, wall: number, isUrgent = false): void {
    const waitMs = this.#context.autosave.current?.saveProgress(loaded, this.#pacer, wall, isUrgent) ?? 0;
    if (waitMs === 0 || this.#pacer.playing || this.#isSaveScheduled) return;
    this.#isSaveScheduled = true;
    this.#platform.later(() => {
      this.#isSaveScheduled = false;
      this.#wake();
    }, waitMs);
  }

  // --- What if ----------------------------------------------------------------------------------------------------------

  #loadWhatIf(): Promise<SessionWhatIf> {
    const loading = () => requiredCode(() => import('./session-what-if.ts'));
    return (this.#whatIf ??= loading().then(({ SessionWhatIf }) => new SessionWhatIf(this.#context)));
  }

  /** Returns a function that tells whether the page has cancelled its questions since. */
  #stopTest(): () => boolean {
    const stops = this.#whatIfStops;
    return () => this.#whatIfStops !== stops;
  }

  /** Shows runs in sessions of their own, paused at their beginning, so that this one and its history stay as they are. */
  async #watch([first, second]: readonly WatchedRun[]): Promise<void> {
    for (const watcher of this.#watchers) {
      watcher.#playback?.loaded.leave();
      watcher.#playback = null;
    }
    this.#watchers = [];
    if (!first) return;
    const leader = new Session(this.#platform);
    leader.#load(first.start, first.travel).look({ at: first.span.from });
    this.#watchers = [leader];
    if (!second) return;
    leader.#followerLead = second.span.from - first.span.from;
    await leader.#startFollower(second.start, second.travel, null);
    this.#watchers.push(leader.#follower!);
  }

  // --- comparison -------------------------------------------------------------------------------------------------------

  async #compare(wanted: CompareWith): Promise<void> {
    if (this.#leader) throw new CallError(t`this cluster is already part of a comparison`);
    if ('autosaved' in wanted)
      return this.#exclusive(async () => {
        if (this.#follower) return;
        const { start, travel, restored } = await replayOtherSide(this.#context);
        await this.#startFollower(start, travel, restored);
      });
    if ('branch' in wanted) {
      const { travel, start } = this.#loaded;
      const otherBranch = wanted.branch === travel.branch.id ? null : travel.forComparison(wanted.branch);
      if (!otherBranch) throw new CallError(t`there is no other branch ${wanted.branch}`);
      this.#endCompare();
      return this.#exclusive(() => this.#startFollower(start, otherBranch, null));
    }
    this.#endCompare();
    return this.#exclusive(async () => {
      const { start, travel, restored } = await replayLinkedSide(this.#context, wanted.link);
      await this.#startFollower(start, travel, restored);
    });
  }

  #startFollower(start: Start, travel: TimeTravel, restored: RestoredState | null): Promise<void> {
    const other = new Session(this.#platform, this);
    other.#load(start, travel, restored);
    this.#setFollower(other);
    return syncFollower(this.#context);
  }

  #setFollower(other: Session | null): void {
    this.#follower = other;
    this.#loaded.otherSide = other ? other.#loaded : null;
    this.#mirrorsInputs = true;
  }

  #endCompare(): void {
    const other = this.#follower;
    if (!other) return;
    this.#setFollower(null);
    this.#pacer.forget(other.#context);
    other.#loaded.leave();
    other.#playback = null;
    this.#postAll({ type: 'compare-over' });
  }

  /** The other side of a comparison, or null if inputs are not mirrored. */
  get #other(): Session | null {
    const other = this.#leader ?? this.#follower;
    return other && (this.#leader ?? this).#mirrorsInputs ? other : null;
  }
}
