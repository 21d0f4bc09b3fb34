/**
 * Connects a simulation to the pages that show it. It dispatches their messages, serialises their calls, schedules
 * ticks and sets up comparisons. `Playback` drives time, and `SessionInputs` applies inputs.
 * A browser has one page; `npm run serve` has any number, and real docker clients too. The environment is reached only
 * through `SessionPlatform`, so tests need no worker or clock.
 */

import { t } from '@lingui/core/macro';
import { defaultScenario } from '../../content/scenarios/scenarios.ts';
import { requiredCode } from '../../lib/required-code.ts';
import type { ApiChunk, ApiClient, ApiRequest } from '../../protocol/api.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import type { Fit } from '../../protocol/fit.ts';
import type { Deployment, DeployRequest } from '../../protocol/import.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import type {
  CompareWith,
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
import type { SavedShells } from '../autosave/autosave-entry.ts';
import { LazyAutosave } from '../autosave/lazy-autosave.ts';
import type { SessionPlatform } from '../platform.ts';
import { Breakpoints } from '../playback/breakpoints.ts';
import { LoadedWorld, type WorldListener } from '../playback/loaded-world.ts';
import { Pacer } from '../playback/pacer.ts';
import { PageView } from '../playback/page-view.ts';
import { Playback, type PlaybackHost } from '../playback/playback.ts';
import { mask, share } from '../sharing/share.ts';
import { ClusterFormer } from './cluster-former.ts';
import { alignSides, syncFollower } from './comparison.ts';
import { ReplayMonitor } from './replay-monitor.ts';
import type { SessionContext } from './session-context.ts';
import { SessionFailureTest } from './session-failure-test.ts';
import { DEFAULT_COLUMNS, SessionInputs } from './session-inputs.ts';
import { SessionOpener } from './session-opener.ts';

/** A page's connection to a session. */
export interface PageLink {
  receive(message: PageMessage): void;
  /** Called when the page disconnects. */
  close(): void;
}

const FRAME_MS = 1000 / 60;

/** A tick works for at most this long, so that the page's messages are handled in between. */
const TICK_BUDGET_MS = 12;

export class Session {
  readonly #platform: SessionPlatform;
  /** Set in the follower of a comparison: the session that owns the clock. */
  readonly #leader: Session | null;
  /** Set in the leader of a comparison: the other side. */
  #follower: Session | null = null;
  /** True if inputs on either side of a comparison also go to the other. */
  #mirrorsInputs = true;
  readonly #pacer: Pacer;
  readonly #pages = new Set<PageView>();
  #playback: Playback | null = null;
  readonly #context: SessionContext;
  readonly #inputs: SessionInputs;
  readonly #failureTest: SessionFailureTest;
  readonly #breakpoints = new Breakpoints();
  /** Shared by every playback that this session creates. */
  readonly #host: PlaybackHost;
  #tickIsSet = false;
  #crashed: Extract<WorkerMessage, { type: 'crashed' }> | null = null;
  readonly #autosave: LazyAutosave;
  readonly #opener: SessionOpener;
  readonly #former: ClusterFormer;
  readonly #replays: ReplayMonitor;
  /** Serialises operations on the simulation. */
  #work: Promise<unknown> = Promise.resolve();

  constructor(platform: SessionPlatform, leader: Session | null = null) {
    this.#platform = platform;
    this.#leader = leader;
    this.#pacer = leader ? leader.#pacer : new Pacer();
    const post = (message: WorkerMessage): void => this.#postAll(message);
    this.#autosave = new LazyAutosave(platform, post);
    this.#former = new ClusterFormer(platform, post);
    this.#replays = new ReplayMonitor(platform, post);
    this.#context = {
      platform,
      pacer: this.#pacer,
      hasWorld: () => this.#playback !== null,
      hasCrashed: () => this.#crashed !== null,
      current: () => this.#current,
      follower: () => (this.#follower ? this.#follower.#context : null),
      exclusive: (work) => this.#exclusive(work),
      wake: () => this.#wake(),
      post,
      crash: (error) => this.crash(error),
    };
    this.#inputs = new SessionInputs(this.#context, () => (this.#other ? this.#other.#inputs : null));
    this.#failureTest = new SessionFailureTest(this.#context);
    this.#host = {
      platform,
      pacer: this.#pacer,
      breakpoints: this.#breakpoints,
      pages: this.#pages,
      isLed: leader !== null,
      post,
      wake: () => this.#wake(),
      timeChanged: () => this.#timeChanged(),
      syncFollower: () => syncFollower(this.#context),
      saveInputs: () => this.#saveInputs(),
    };
    this.#opener = new SessionOpener({
      platform,
      pacer: this.#pacer,
      autosave: this.#autosave,
      replays: this.#replays,
      hasWorld: () => this.#playback !== null,
      loadNew: (start, clients) => this.#loadNew(start, clients),
      load: (start, opened, shells) => {
        this.#endCompare();
        return this.#load(start, opened.travel, shells);
      },
    });
  }

  /** The virtual time that is shown. */
  get now(): Micros {
    return this.#loaded.travel.shown.now;
  }

  /** Connects a page, and sends it the current snapshot if a cluster is loaded. */
  attach(post: (message: WorkerMessage) => void): PageLink {
    const page = new PageView(post);
    this.#pages.add(page);
    this.#playback?.show(page);
    if (this.#crashed) post(this.#crashed);
    return {
      receive: (message) => {
        if (message.type !== 'open-stop') return this.#former.whenIdle(() => this.#receive(page, message));
        this.#replays.cancel();
        this.#former.cancel();
      },
      close: () => {
        page.network?.closeAllChannels();
        this.#pages.delete(page);
      },
    };
  }

  /** Connects a page to the other side of a comparison. Returns null if there is no comparison. */
  attachToFollower(post: (message: WorkerMessage) => void): PageLink | null {
    return this.#follower?.attach(post) ?? null;
  }

  /** Loads a scenario and starts time, unless `paused` is set. Resolves to null if no scenario has this name. */
  load(startOrName: Start | string, paused = false, clients = false): Promise<Snapshot | null> {
    const start = typeof startOrName === 'string' ? this.#platform.startNamed(startOrName) : startOrName;
    this.#failureTest.stop();
    if (start) this.#replays.cancelOpening();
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
    if (this.#crashed && !(message.type === 'call' && ['load', 'open', 'mask'].includes(message.call.call))) {
      if (message.type === 'call') fail(page, message.id, t`the simulation has stopped`);
      return;
    }
    if (message.type === 'call') void this.#answer(page, message.id, message.call);
    else this.#guard(() => this.#handle(page, message));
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

  #guard(action: () => void): void {
    try {
      action();
    } catch (error) {
      this.crash(error);
    }
  }

  #handle(page: PageView, message: Exclude<PageMessage, { type: 'call' | 'open-stop' }>): void {
    if (message.type === 'time') {
      page.timeRequest = message.timeRequest ?? page.timeRequest;
      this.#setTime(message);
    } else if (message.type === 'view') this.#autosave.setView(message.view);
    else if (message.type === 'failure-test-stop') this.#failureTest.stop();
    else if (message.type === 'drawn') page.drawn = message.sequence;
    else if (message.type === 'channel-close') page.network?.closeChannel(message.channel);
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
    const { playing, hidden, speed, autoSlow, pace, watchPackets, stepByStep, pauseAt } = request;
    // A user who changes the playback settings is watching, so waits are not skipped for a moment.
    this.#pacer.noteEvent(this.#platform.wallNow());
    if (playing !== undefined) this.#pacer.playing = playing;
    if (hidden !== undefined) this.#pacer.hidden = hidden;
    if (speed !== undefined) this.#pacer.speed = speed;
    if (autoSlow !== undefined) this.#pacer.autoSlow = autoSlow;
    if (pace !== undefined) this.#pacer.pace = { ...this.#pacer.pace, ...pace };
    if (watchPackets !== undefined) this.#pacer.watchPackets = watchPackets;
    if (stepByStep !== undefined) this.#pacer.stepByStep = stepByStep;
    if (pauseAt !== undefined && this.#playback) this.#playback.pauseAt = pauseAt;
    this.#timeChanged();
  }

  /** Marks the playback state as changed for all pages. */
  #timeChanged(): void {
    for (const page of this.#pages) page.timeChanged = true;
    if (!this.#follower) return;
    this.#follower.#timeChanged();
    this.#follower.#wake();
  }

  // --- calls ----------------------------------------------------------------------------------------------------------------

  async #answer(page: PageView, id: number, call: PageCall): Promise<void> {
    try {
      const result =
        this.#leader && isTimeCall(call) ? await this.#leader.#call(page, call) : await this.#call(page, call);
      await alignSides((this.#leader ?? this).#context);
      await this.#saveInputs();
      this.#playback?.flushTerminals();
      page.post({ type: 'result', id, result });
      this.#wake();
    } catch (error) {
      if (error instanceof CallError) fail(page, id, error.message);
      else {
        fail(page, id, error instanceof Error ? error.message : String(error));
        this.crash(error);
      }
    }
  }

  async #call(page: PageView, call: PageCall): Promise<PageCallResult> {
    switch (call.call) {
      case 'load': {
        const snapshot = await this.load(call.start, call.paused, call.clients);
        if (!snapshot) throw new CallError(t`there is no start named "${String(call.start)}"`);
        return { call: 'load', now: snapshot.now };
      }
      case 'run':
        return {
          call: 'run',
          result: await this.#inputs.run(call.host, call.command, call.columns ?? DEFAULT_COLUMNS, call.timeout),
        };
      case 'button':
        return this.#inputs.pressButton(call.request);
      case 'request':
        return { call: 'request', response: await this.#inputs.request(call.host, call.request) };
      case 'fault':
        return { call: 'fault', result: this.#inputs.fault(call.fault) };
      case 'browse':
        return { call: 'browse', result: await this.#inputs.browse(page, call.channel, call.connect) };
      case 'load-start':
        return { call: 'load-start', id: this.#inputs.startLoad(page, call.order) };
      case 'load-stop':
        this.#inputs.stopLoad(page, call.id);
        return { call: 'load-stop' };
      case 'editor':
        return { call: 'editor', answer: this.#loaded.editors.answer(call.editor, call.question) };
      case 'snapshot':
        return { call: 'snapshot', snapshot: this.#current.snapshot() };
      case 'inventory':
        return { call: 'inventory', inventory: this.#loaded.travel.shown.inventory() };
      case 'moment': {
        const { now, eventCount } = this.#loaded.travel.shown.snapshot();
        return { call: 'moment', now, eventCount };
      }
      case 'advance':
        return { call: 'advance', result: await this.#exclusive(() => this.#current.advance(call.seconds)) };
      case 'wait-for':
        return {
          call: 'wait-for',
          isMet: await this.#exclusive(() => this.#current.waitFor(call.condition, call.seconds)),
        };
      case 'step':
        return { call: 'step', event: await this.#exclusive(() => this.#current.step()) };
      case 'look':
        return {
          call: 'look',
          at: await this.#exclusive(async () => this.#current.look(call.target, call.startsOver)),
        };
      case 'branch':
        await this.#exclusive(async () => this.#switchTo(call.id));
        return { call: 'branch' };
      case 'compare':
        await this.#compare(call.with);
        return { call: 'compare' };
      case 'compare-end':
        this.#endCompare();
        return { call: 'compare-end' };
      case 'compare-both':
        this.#mirrorsInputs = call.on;
        return { call: 'compare-both' };
      case 'stop-at':
        this.#breakpoints.set(call.conditions);
        return { call: 'stop-at' };
      case 'events':
        return { call: 'events', events: this.#events(call) };
      case 'make-fit':
        return { call: 'make-fit', fit: await this.#makeFit(call.task, call.machine) };
      case 'failure-test':
        return { call: 'failure-test', report: await this.#failureTest.run() };
      case 'try':
      case 'rehearse':
        return this.#try(call);
      case 'list-files':
        return { call: 'list-files', files: listSavedFiles(this.#loaded.files) };
      case 'return-files':
        return this.#exclusive(async () => {
          const { returnFiles } = await requiredCode(() => import('./return-files.ts'));
          return { call: 'return-files', moved: await returnFiles(this.#loaded, call.files, call.inPlace) };
        });
      case 'prepare-challenge':
      case 'record-challenge':
      case 'replay-challenge': {
        const { answerChallengeCall } = await requiredCode(() => import('./challenge-calls.ts'));
        return answerChallengeCall(call, this.#context, this.#replays);
      }
      case 'watch-experiment':
        await this.#failureTest.watch(call.id);
        return { call: 'watch-experiment' };
      case 'read-import': {
        const { readImport } = await requiredCode(() => import('../../stacks/import/read-import.ts'));
        return { call: 'read-import', plan: await readImport(call, this.#platform) };
      }
      case 'edited-files': {
        const { editedFiles } = await requiredCode(() => import('../terminals/edited-files.ts'));
        return { call: 'edited-files', files: editedFiles(this.#loaded.start.files ?? {}, this.#loaded.files) };
      }
      case 'deploy':
        return { call: 'deploy', deployment: await this.#deploy(call) };
      case 'share':
        return share(this.#loaded, call);
      case 'mask':
        return { call: 'mask', value: await mask(this.#loaded, call) };
      case 'open':
        this.#failureTest.stop();
        this.#replays.cancelOpening();
        return this.#exclusive(() => this.#opener.open(call));
      case 'keep':
        return this.#autosave.enable(call.view);
      case 'kept':
        return this.#autosave.answer(call.ask);
    }
  }

  get #current(): Playback {
    if (!this.#playback) throw new CallError(t`no cluster has been loaded yet`);
    return this.#playback;
  }

  get #loaded(): LoadedWorld {
    return this.#current.loaded;
  }

  #exclusive<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#work.then(work);
    this.#work = result.catch(() => undefined);
    return result;
  }

  /** The current cluster stays until the new one has formed. If there is none, cancelling loads the default scenario. */
  async #loadNew(start: Start, clients: boolean): Promise<Playback> {
    try {
      const world = await this.#former.form(start).catch((error: unknown) => this.#refuse(error));
      if (world) {
        this.#endCompare();
        return this.#load(start, world, null, clients);
      }
      const fallback = this.#playback ? null : this.#platform.startNamed(defaultScenario);
      if (fallback) return this.#load(fallback, this.#platform.createWorld(fallback), null, clients);
      throw new CallError(t`Creating the cluster was cancelled.`);
    } finally {
      this.#former.finish();
    }
  }

  /** `from` is a new cluster, or the history of a replayed session, which starts paused. */
  #load(start: Start, from: World | TimeTravel, shells: SavedShells | null = null, clients = false): Playback {
    const loaded = new LoadedWorld(this.#platform, this.#listener, start, from, shells);
    this.#playback?.loaded.leave();
    this.#crashed = null;
    if (!this.#leader) this.#pacer.playing = !(from instanceof TimeTravel);
    if (clients) startAmbientClients(loaded.travel);
    const playback = new Playback(this.#host, loaded);
    this.#playback = playback;
    playback.begin();
    return playback;
  }

  /** A scenario that cannot be formed must not stop the cluster that it was to replace or to be compared with. */
  #refuse(error: unknown): never {
    throw error instanceof Error && (this.#playback || this.#leader) ? new CallError(error.message) : error;
  }

  get #listener(): WorldListener {
    return {
      beforeInput: (loaded) => {
        if (!loaded.isGone) this.#current.branchFromHere();
      },
      post: (message) => this.#postAll(message),
      wake: () => this.#wake(),
      onCommand: (host, command) => {
        this.#pacer.noteCommand();
        this.#postAll({ type: 'ran', host, command });
        void this.#inputs.mirrorCommand(host, command);
      },
      onPreview: (loaded, typed) => void this.#preview(loaded, typed),
      crash: (error) => this.crash(error),
    };
  }

  get #pace(): { playing: boolean; speed: number } {
    const { playing, speed } = this.#pacer;
    return { playing, speed };
  }

  /** Saves new inputs, which must happen before they are acknowledged. Returns null if there are none. */
  #saveInputs(): Promise<void> | null {
    return this.#autosave.saveInputs(this.#playback?.loaded ?? null, this.#pace, this.#platform.wallNow());
  }

  async #deploy(request: DeployRequest): Promise<Deployment> {
    const { deployStack } = await requiredCode(() => import('./deploy-stack.ts'));
    return this.#exclusive(() =>
      deployStack(this.#context, request, async (start) => {
        const playing = this.#pacer.isMeantToPlay;
        await this.#loadNew(start, false);
        this.#setTime({ type: 'time', playing });
      }),
    );
  }

  async #makeFit(task: string, machine: string): Promise<Fit | null> {
    const loaded = this.#loaded;
    const { makeFit } = await this.#platform.loadCommands();
    const runner = await loaded.commands();
    return this.#exclusive(() =>
      makeFit({ world: loaded.travel.shown, runner, platform: this.#platform }, task, machine),
    );
  }

  /** Time goes on meanwhile, because the trial has its own copy. */
  async #try(call: Extract<PageCall, { call: 'try' | 'rehearse' }>): Promise<PageCallResult> {
    const loaded = this.#loaded;
    const { runTrial, readTrial } = await requiredCode(() => import('../../course/trials/trials.ts'));
    const { rehearse } = await requiredCode(() => import('../../course/trials/rehearsal.ts'));
    const runner = await loaded.whileHere(loaded.commands());
    const sandbox = { world: loaded.travel.shown, runner, platform: this.#platform };
    return call.call === 'try'
      ? { call: 'try', verdict: await runTrial(readTrial(call.check), sandbox) }
      : { call: 'rehearse', completes: await rehearse(call.actions, call.checks, sandbox) };
  }

  /** Previews a command line on a copy of the shown simulation. */
  async #preview(loaded: LoadedWorld, typed: TypedCommand): Promise<void> {
    const { previewCommand } = await this.#platform.loadCommands();
    const runner = await loaded.commands();
    await this.#exclusive(async () => {
      if (loaded.isGone) return;
      const preview = await previewCommand({ world: loaded.travel.shown, runner, platform: this.#platform }, typed);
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

  #events({ from = 0, limit = 500, object }: Extract<PageCall, { call: 'events' }>): TraceEvent[] {
    const found: TraceEvent[] = [];
    const { branch, shown } = this.#loaded.travel;
    for (const event of branch.world.events()) {
      if (event.id > shown.lastEventId) break;
      if (event.id < from || (object !== undefined && !event.objects.some((ref) => ref === object))) continue;
      found.push(event);
      if (found.length >= limit) break;
    }
    return found;
  }

  // --- time -----------------------------------------------------------------------------------------------------------------

  #wake(): void {
    if (this.#tickIsSet || !this.#playback || this.#crashed) return;
    this.#setTick(0);
  }

  #setTick(ms: number): void {
    this.#tickIsSet = true;
    this.#platform.later(() => {
      this.#tickIsSet = false;
      this.#exclusive(() => this.#tick()).catch((error: unknown) => this.crash(error));
    }, ms);
  }

  async #tick(): Promise<void> {
    const playback = this.#playback;
    if (!playback || this.#crashed) return;
    const startedAt = this.#platform.wallNow();
    await playback.tick(this.#follower ? TICK_BUDGET_MS / 2 : TICK_BUDGET_MS);
    this.#autosave.saveProgress(playback.loaded, this.#pace, startedAt);
    playback.publishFrame();
    const spent = this.#platform.wallNow() - startedAt;
    // While paused, only a message from a page (`drawn` included) causes a tick.
    if (this.#pacer.playing && !this.#leader && !this.#tickIsSet) this.#setTick(Math.max(0, FRAME_MS - spent));
  }

  // --- comparison -------------------------------------------------------------------------------------------------------

  async #compare(wanted: CompareWith): Promise<void> {
    if (this.#leader) throw new CallError(t`this cluster is already part of a comparison`);
    if ('branch' in wanted) {
      const { travel, start } = this.#loaded;
      const beside = wanted.branch === travel.branch.id ? null : travel.forComparison(wanted.branch);
      if (!beside) throw new CallError(t`there is no other branch ${wanted.branch}`);
      this.#endCompare();
      const other = new Session(this.#platform, this);
      other.#load(start, beside);
      this.#follower = other;
      return this.#exclusive(() => syncFollower(this.#context));
    }
    await this.load(wanted.left.start);
    this.#pacer.playing = false;
    const other = new Session(this.#platform, this);
    await other.#loadNew(wanted.right.start, false);
    this.#follower = other;
    this.#mirrorsInputs = true;
    await Promise.all([this.#inputs.prepare(wanted.left), other.#inputs.prepare(wanted.right)]);
    await alignSides((this.#leader ?? this).#context);
    await this.#exclusive(() => this.#current.advance(wanted.settleSeconds));
  }

  #endCompare(): void {
    const other = this.#follower;
    if (!other) return;
    this.#follower = null;
    this.#pacer.forget(other.#host);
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

function fail(page: PageView, id: number, message: string): void {
  page.post({ type: 'failed', id, message });
}

/** Returns true if the call controls time, which the sides of a comparison share. */
function isTimeCall({ call }: PageCall): boolean {
  return call === 'advance' || call === 'wait-for' || call === 'step' || call === 'look' || call === 'stop-at';
}
