/**
 * Applies inputs to a session's simulation: commands, buttons, API requests, faults and client traffic. While time is
 * paused, an input advances it only as far as it needs. During a comparison (two clusters on one clock), all but the
 * requests are mirrored to the other side.
 */

import { t } from '@lingui/core/macro';
import type { ApiChunk, ApiClient, ApiRequest, ApiResponse } from '../../protocol/api.ts';
import { isPreflight } from '../../protocol/browser-request.ts';
import type { ButtonRequest } from '../../protocol/buttons.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Micros } from '../../protocol/events.ts';
import type { FaultResult } from '../../protocol/faults.ts';
import type { CallResult, ConnectCall } from '../../protocol/network-call.ts';
import type { UserAction } from '../../protocol/undo.ts';
import type { AnswerOf, PageCall, RunResult } from '../../protocol/worker-messages.ts';
import { MomentCopies } from '../../sandbox/copy/moment-copies.ts';
import { restoreWorld, type World } from '../../sandbox/simulation/world.ts';
import { isRead, WorldDriver } from '../../sandbox/simulation/world-driver.ts';
import { sparingRegistry } from '../../stacks/clients/service-roles.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import type { PageView } from '../playback/page-view.ts';
import type { SessionContext } from './session-context.ts';

/** A script's command gets Ctrl-C after this much virtual time, unless it has a timeout of its own. */
const RUN_SECONDS = 600;

/** The virtual time that a request may take while paused. A read is immediate, but a write may need the leader. */
const READ_LIMIT: Micros = 20_000;
const WRITE_LIMIT: Micros = 30_000_000;

/** While time is paused, a button may take this much of it. A new node has to boot first. */
const BUTTON_LIMIT: Record<ButtonRequest['kind'], Micros> = { command: 1_000_000, 'add-node': 10_000_000 };

const DEFAULT_COLUMNS = 120;

export class SessionInputs {
  readonly #context: SessionContext;
  /** Returns the other side of a comparison, or null if inputs are not mirrored. */
  readonly #mirror: () => SessionInputs | null;
  /** The other side's load generators, by the id of their counterpart on this side. */
  readonly #mirroredLoads = new Map<number, number | null>();

  constructor(context: SessionContext, mirror: () => SessionInputs | null) {
    this.#context = context;
    this.#mirror = mirror;
  }

  get #loaded(): LoadedWorld {
    return this.#context.current().loaded;
  }

  /** Begins an action that Undo can take back, unless this input `continues` the previous one. */
  #announce(action: UserAction, continues = false): void {
    if (!continues) this.#loaded.actions.announce(action);
    if (action.kind !== 'command' && action.kind !== 'add-node') this.#loaded.notes.noteClick();
  }

  async run({
    host,
    command,
    columns = DEFAULT_COLUMNS,
    timeout = RUN_SECONDS,
    isTyped = false,
  }: PageCall<'run'>): Promise<RunResult> {
    const loaded = this.#loaded;
    if (!loaded.hasHost(host)) throw new CallError(t`no host is named "${host}"`);
    const runner = await loaded.unlessReplaced(loaded.commands());
    loaded.beforeInput();
    loaded.actions.announce({ kind: 'command', host, command });
    const end = loaded.noteCommand(host, command);
    if (!this.#context.pacer.playing) {
      const mirrored = this.mirrorCommand(host, command, timeout, isTyped);
      const result = await this.#context.exclusive(() => runner.run(host, command, columns, timeout, { isTyped }));
      end(result.exit);
      await mirrored;
      return { ...result, screen: result.screen.join('\n') };
    }
    this.mirrorCommand(host, command, timeout, isTyped);
    const running = runner.start(host, command, columns, timeout, { isTyped })!;
    this.#context.wake();
    const result = await this.#withoutSlowMotion(running.ended);
    end(result.exit);
    return { ...result, screen: result.screen.join('\n') };
  }

  /**
   * Runs a command line on the other side at the same virtual time. A script's command has a `timeout`, and paused time
   * advances there until it has ended.
   */
  async mirrorCommand(host: string, command: string, timeout?: number, isTyped = true): Promise<void> {
    const other = this.#mirror();
    if (!other) return;
    const loaded = other.#loaded;
    if (!loaded.hasHost(host)) return;
    const runner = await loaded.commands();
    const shell = timeout === undefined ? loaded.routes?.beginMirroredLine(host) : undefined;
    if (!shell) loaded.beforeInput();
    loaded.actions.announce({ kind: 'command', host, command });
    const ended =
      timeout !== undefined && !this.#context.pacer.playing
        ? other.#context.exclusive(() => runner.run(host, command, DEFAULT_COLUMNS, timeout, { isTyped }))
        : runner.start(host, command, DEFAULT_COLUMNS, timeout, { isTyped, ownShell: shell })!.ended;
    other.#context.wake();
    const { exit, screen } = await ended;
    this.#context.post({ type: 'ran-beside', host, command, exit, screen: screen.join('\n') });
  }

  /** While time is paused, it advances only as far as the button needs; work that takes longer goes on with the clock. */
  async pressButton(call: PageCall<'button'>, isMirrored = false): Promise<AnswerOf<'button'>> {
    const loaded = this.#loaded;
    const { driver } = loaded;
    const { request, continues } = call;
    if (!loaded.buttons) await loaded.unlessReplaced(loaded.commands());
    const other = isMirrored ? null : this.#mirror();
    if (other) void other.#repeatButton(call, this);
    loaded.beforeInput();
    this.#context.pacer.noteCommand();
    const done = loaded.buttons!.press(request, () => this.#announce(actionOf(request), continues));
    driver.touch();
    this.#context.wake();
    const skip = request.kind === 'command' ? Math.round((request.skipsSeconds ?? 0) * 1e6) : 0;
    if (skip > 0 || !this.#context.pacer.playing)
      await this.#context.exclusive(() => driver.settle(done, driver.world.now + (skip || BUTTON_LIMIT[request.kind])));
    this.#context.wake();
    const result = await loaded.unlessReplaced(done);
    return { result, eventCount: driver.world.lastEventId };
  }

  /** Presses a button of the other side of a comparison here too, and reports to that side how it ended. */
  async #repeatButton(call: PageCall<'button'>, origin: SessionInputs): Promise<void> {
    const { request } = call;
    try {
      const { exit, output } = (await this.pressButton(call, true)).result;
      if (request.kind === 'command')
        origin.#context.post({
          type: 'ran-beside',
          host: request.host,
          command: request.command,
          exit,
          screen: output,
        });
    } catch (error) {
      // A `CallError` means that the comparison ended in the meantime.
      if (!(error instanceof CallError)) this.#context.crash(error);
    }
  }

  /** While paused, time advances only as far as the response needs. */
  async request(host: string, request: ApiRequest): Promise<ApiResponse> {
    const loaded = this.#loaded;
    const { driver, travel } = loaded;
    if (!loaded.hasHost(host)) throw new CallError(t`no host is named "${host}"`);
    if (travel.isPast && isRead(request))
      return this.#context.exclusive(() => this.#askPast(travel.shown, host, request));
    loaded.beforeInput();
    if (!isRead(request)) this.#announce({ kind: 'request', method: request.method, path: request.path });
    const { world } = driver;
    const answer = driver.client(host).request(request).catch(refuse);
    if (!this.#context.pacer.playing)
      await this.#context.exclusive(() => driver.settle(answer, world.now + pausedTimeLimitOf(request)));
    else this.#context.wake();
    return this.#withoutSlowMotion(answer);
  }

  #withoutSlowMotion<Answer>(pending: Promise<Answer>): Promise<Answer> {
    const answer = this.#loaded.unlessReplaced(pending);
    this.#context.pacer.noteCaller(answer);
    return answer;
  }

  /** Answers a read in the past from a copy, so that the read does not change history. */
  async #askPast(past: World, host: string, request: ApiRequest): Promise<ApiResponse> {
    const copy = restoreWorld(past.checkpoint());
    const driver = new WorldDriver(copy, { turn: () => this.#context.platform.turn() });
    const answer = driver.client(host).request(request);
    await driver.settle(answer, copy.now + READ_LIMIT);
    return answer.catch(refuse);
  }

  /** Sends a real client's request to a host's daemon. */
  openStream(host: string, request: ApiRequest, onChunk: (chunk: ApiChunk) => void): ReturnType<ApiClient['stream']> {
    const playback = this.#context.current();
    playback.seekToLive();
    const { driver } = playback.loaded;
    const { world } = driver;
    playback.alignClock();
    const stream = driver.client(host).stream(request, onChunk);
    this.#context.pacer.notePoll(this.#context.platform.wallNow());
    void this.#withoutSlowMotion(stream.response);
    const limit = world.now + pausedTimeLimitOf(request);
    if (this.#context.pacer.playing) this.#context.wake();
    else
      this.#context
        .exclusive(() => driver.settle(stream.response, limit))
        .catch((error: unknown) => this.#context.crash(error));
    const thenWake =
      <Args extends unknown[]>(act: (...args: Args) => void) =>
      (...args: Args): void => {
        act(...args);
        driver.touch();
        this.#context.wake();
      };
    return { ...stream, cancel: thenWake(stream.cancel), send: thenWake(stream.send) };
  }

  /** A browser request does not advance paused time. It continues when playback does. */
  browse({ network }: PageView, channel: number, connect: ConnectCall): Promise<CallResult | null> {
    const loaded = this.#loaded;
    if (!network) throw new CallError(t`no cluster has been loaded yet`);
    const { method, path } = connect.request;
    if (!isRead({ method }) && !isPreflight(connect.request)) this.#announce({ kind: 'request', method, path });
    // A page that the Browser loads must not disturb a lecture's recording, in which time may stand still.
    const isOnCopy = loaded.lecture?.hasLeft === false && 'User-Agent' in connect.request.headers;
    if (!isOnCopy) loaded.lecture?.leave();
    const { platform, crash } = this.#context;
    const copied = isOnCopy ? new MomentCopies(platform, crash).connect(loaded.travel.shown, 'outside', connect) : null;
    const answer = network.browse(channel, connect, copied);
    this.#context.wake();
    return loaded.unlessReplaced(answer);
  }

  fault(call: PageCall<'fault'>, isMirrored = false): FaultResult {
    const { fault, continues } = call;
    const other = isMirrored ? null : this.#mirror();
    if (other) other.fault(call, true);
    this.#announce({ kind: 'fault', fault }, continues);
    const { driver, terminals } = this.#loaded;
    const result = driver.fault(fault);
    if (result.ok && fault.kind === 'machine-create') this.#loaded.machineCreated(fault.machine, fault.address);
    terminals?.powerMayHaveChanged();
    this.#context.current().processEvents();
    return result;
  }

  startLoad({ order: given, continues, beginsRushHour }: PageCall<'load-start'>): number {
    const order = given.ambient ? sparingRegistry(given, this.#loaded.travel.shown.snapshot()) : given;
    const other = this.#mirror();
    const { perSecond, visitors, rushHour } = order;
    const action: UserAction =
      beginsRushHour && rushHour
        ? { kind: 'rush-hour', service: rushHour.service }
        : { kind: 'clients', perSecond, ...(visitors !== undefined && { visitors }) };
    for (const side of [this, other]) if (side) side.#announce(action, continues);
    const id = this.#loaded.driver.startLoad(order);
    if (id === null)
      throw new CallError(t`a load generator needs a target, 1 to 1000 requests per second and a time limit`);
    if (other) this.#mirroredLoads.set(id, other.#loaded.driver.startLoad(order));
    return id;
  }

  stopLoad(id: number, continues = false): void {
    if (!this.#context.hasWorld()) return;
    const other = this.#mirror();
    for (const side of [this, other]) if (side) side.#announce({ kind: 'clients', perSecond: 0 }, continues);
    this.#loaded.driver.apply({ kind: 'load-stop', id });
    if (!other) return;
    // A cluster's background ("ambient") clients may predate the comparison, so `#mirroredLoads` does not pair them.
    const ambientOf = (side: SessionInputs) =>
      side.#loaded.driver.world.snapshot().network?.loads.find(({ ambient }) => ambient)?.id;
    const twin = (id === ambientOf(this) ? ambientOf(other) : this.#mirroredLoads.get(id)) ?? null;
    if (twin !== null) other.#loaded.driver.apply({ kind: 'load-stop', id: twin });
  }
}

function actionOf(request: ButtonRequest): UserAction {
  if (request.kind === 'add-node') return { kind: 'add-node', role: request.role };
  return { kind: 'command', host: request.host, command: request.command };
}

function pausedTimeLimitOf(request: ApiRequest): number {
  return isRead(request) ? READ_LIMIT : WRITE_LIMIT;
}

const refuse = ({ message }: Error): Promise<never> => Promise.reject(new CallError(message));
