/**
 * Runs programs in the simulation's virtual time. Programs wait for daemon responses and for timers. The driver
 * advances to whichever comes first, delivers it, lets the programs react, and only then continues. So a command sends
 * its next request at the exact time of the last response, at any playback speed.
 */

import { t } from '@lingui/core/macro';
import type { AdvanceOptions } from '../../engine/cluster.ts';
import type { ApiChunk, ApiClient, ApiReply, ApiRequest, ApiResponse, CancelSignal } from '../../protocol/api.ts';
import { ConnectionError, StreamError, type VirtualClock } from '../../protocol/api.ts';
import type { CommandReport } from '../../protocol/command-report.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Fault, FaultResult } from '../../protocol/faults.ts';
import type { HostFileChange } from '../../protocol/host-files.ts';
import type {
  CallOrigin,
  CallRequest,
  CallResult,
  ClientConnection,
  LoadOrder,
  LookUpResult,
  NetworkCall,
  NetworkClient,
  NetworkReply,
  WorldReply,
} from '../../protocol/network-call.ts';
import type { HistoryLimit } from './history-limit.ts';
import { Polling } from './polling.ts';
import { applyInput, type SessionInput } from './recording.ts';
import type { World } from './world.ts';

/** An input from a program. `id` identifies the request. */
export type DriverInput =
  | { kind: 'request'; id: number; host: string; request: ApiRequest }
  | { kind: 'cancel'; id: number }
  | { kind: 'input'; id: number; text: string | null }
  | { kind: 'connect'; id: number; origin: CallOrigin; call: NetworkCall }
  | { kind: 'disconnect'; id: number }
  | { kind: 'files'; host: string; change: HostFileChange }
  | { kind: 'report'; host: string; report: CommandReport }
  | { kind: 'fault'; fault: Fault };

export interface WorldDriverOptions {
  /** Waits for one turn of the event loop, after which every promise that can make progress has done so. */
  turn(): Promise<void>;
  /** See `SessionPlatform.loadPrograms`. A write may start any program, so it is sent when they are all there. */
  loadPrograms?(): Promise<unknown> | null;
  /** Called before an input. It may replace the simulation (see `rebind`). */
  beforeInput?(): void;
  /** Returns the moment that the user sees, which may be earlier than the programs' simulation. */
  shown?(): World;
  /** Refuses inputs for which the history has no room. */
  limit?: HistoryLimit | undefined;
  /** Receives every input. */
  onInput?(input: SessionInput): void;
  /** Called after each slice of time. */
  onAdvanced?(): void;
}

/** A higher rate of a load generator would starve the rest of the worker. */
const MAX_PER_SECOND = 1000;

/** The id of a request that was never sent. */
const REFUSED = -1;

interface Waiting {
  resolve(response: ApiResponse): void;
  reject(error: Error): void;
  stream: { onChunk(chunk: ApiChunk): void; resolve(): void; reject(error: Error): void } | null;
}

/** The callbacks of a pending connection or DNS lookup. */
interface Listening {
  answered(result: CallResult): void;
  lookedUp(result: LookUpResult): void;
  pushed(body: string): void;
  closed(): void;
  /** The connection stays open after the response. */
  hold: boolean;
}

interface Timer {
  at: Micros;
  fire(): void;
}

export class WorldDriver {
  /** The simulation halts after a matching event, and `stop` then decides whether to continue. */
  stopOn: AdvanceOptions['stopOn'] | undefined;
  #world: World;
  readonly clock: Required<VirtualClock>;
  /** It also halts when this has become true. */
  stopWhen: AdvanceOptions['stopWhen'];
  #options: WorldDriverOptions;
  #waiting = new Map<number, Waiting>();
  #listening = new Map<number, Listening>();
  /** Earliest first; equal times in the order they were set. */
  #timers: Timer[] = [];
  /** Something was delivered that programs have not acted on yet. */
  #delivered = false;
  #advancing = false;
  readonly #polling = new Polling();
  /** Real asynchronous work, such as loading code, for which virtual time waits. */
  readonly #held = new Set<Promise<unknown>>();

  constructor(world: World, options: WorldDriverOptions) {
    this.#world = world;
    this.#options = options;
    this.clock = {
      now: () => this.#world.epochMs + this.#world.now / 1000,
      sleep: (ms, signal) => this.#sleep(ms, signal),
      standStillFor: (work) => this.#standStillFor(work),
    };
  }

  /** The simulation that the programs run in. */
  get world(): World {
    return this.#world;
  }

  get limit(): HistoryLimit | undefined {
    return this.#options.limit;
  }

  /** The simulation that programs look at. An input continues from it. */
  get shown(): World {
    return this.#options.shown?.() ?? this.#world;
  }

  /**
   * Moves the programs to another simulation, such as a new branch. Their pending requests fail, and their timers keep
   * their remaining time.
   */
  rebind(world: World): void {
    const later = world.now - this.#world.now;
    this.#world = world;
    for (const timer of this.#timers) timer.at += later;
    const waiting = [...this.#waiting.values()];
    this.#waiting.clear();
    for (const one of waiting) this.#refuse(one, t`time was rewound`);
    const listening = [...this.#listening.values()];
    this.#listening.clear();
    for (const one of listening) turnBack(one);
    this.#delivered = true;
  }

  /** Returns a host's clock, which may be skewed. Sleeping always uses true virtual time. */
  clockOf(host: string): VirtualClock {
    return { ...this.clock, now: () => this.clock.now() + this.#world.clockAhead(host) / 1000 };
  }

  /** A connection to one host's daemon. */
  client(host: string): ApiClient {
    const send = (request: ApiRequest): Promise<ApiResponse> =>
      this.#poll(host, request) ??
      new Promise((resolve, reject) => this.#send(host, request, { resolve, reject, stream: null }));
    return {
      request: (request) => this.#programsFor(request)?.then(() => send(request)) ?? send(request),
      stream: (request, onChunk) => {
        const open = (): ApiStream => this.#stream(host, request, onChunk);
        const opening = this.#programsFor(request)?.then(open);
        return opening ? laterStream(opening) : open();
      },
    };
  }

  /** Returns null if the request can be sent at once. */
  #programsFor(request: ApiRequest): Promise<unknown> | null {
    const loading = isRead(request) ? null : this.#options.loadPrograms?.();
    return loading ? this.#standStillFor(loading) : null;
  }

  /** Injects a fault for a program, such as `docker-machine stop`. */
  fault(fault: Fault): FaultResult {
    const message = this.#prepareInput();
    if (message !== null) return { ok: false, error: { kind: 'invalid', message } };
    const result = this.world.fault(fault);
    if (result.ok) this.#options.onInput?.({ kind: 'fault', fault });
    if (result.ok) this.world.finishMove();
    this.#delivered = true;
    return result;
  }

  /** Passes on a shell's change to a file that the engine uses too. */
  changeHostFiles(host: string, change: HostFileChange): void {
    this.apply({ kind: 'files', host, change });
  }

  /** Applies and records an input that has no answer. */
  apply(input: SessionInput): void {
    this.#options.beforeInput?.();
    applyInput(this.world, input);
    this.#options.onInput?.(input);
  }

  /** Starts a load generator and returns its id, or null if the order is invalid. */
  startLoad(order: LoadOrder): number | null {
    const { targets, perSecond, timeoutMs, ambient } = order;
    if ((targets.length === 0 && !ambient) || !(perSecond >= 1 && perSecond <= MAX_PER_SECOND) || !(timeoutMs > 0))
      return null;
    if (this.#prepareInput() !== null) return null;
    const id = this.world.startLoad(order);
    this.#options.onInput?.({ kind: 'load-start', order });
    return id;
  }

  /** Passes on a command's report. It changes no event, so it starts no branch while the past is shown. */
  report(host: string, report: CommandReport): void {
    if (this.world.report(host, report)) this.#options.onInput?.({ kind: 'report', host, report });
  }

  /** The network of one host, or of a client outside the cluster. */
  network(origin: CallOrigin): NetworkClient {
    return {
      connect: (call, onPushed) => this.#connect(origin, call, onPushed),
      lookUp: (name) =>
        new Promise((resolve) => {
          this.#open(origin, { kind: 'look-up', name }, { ...DEAF, lookedUp: resolve });
        }),
      facts: () =>
        origin === 'outside'
          ? { interfaces: [], nameserver: '', listening: [] }
          : this.shown.hostNetwork(origin.machine),
    };
  }

  /** Notes that a program has received outside input (a key, a command), so that it reacts before time advances. */
  touch(): void {
    this.#delivered = true;
  }

  /**
   * Advances to `until`, or until `stop` returns true, and returns the number of events. `stop` is called after each
   * delivery and each slice of at most `sliceMicros`.
   */
  async advance(until: Micros, stop?: () => boolean, sliceMicros = Number.POSITIVE_INFINITY): Promise<number> {
    if (this.#advancing) throw new Error('the world is already being advanced');
    this.#advancing = true;
    try {
      return await this.#advance(until, stop, sliceMicros);
    } finally {
      this.#advancing = false;
    }
  }

  async #advance(until: Micros, stop: (() => boolean) | undefined, sliceMicros: number): Promise<number> {
    const { world } = this;
    let events = 0;
    for (;;) {
      this.#deliver();
      while (this.#delivered || this.#held.size > 0) {
        this.#delivered = false;
        await Promise.allSettled(this.#held);
        await this.#options.turn();
        this.#deliver();
      }
      if (world !== this.#world || world.now >= until || stop?.()) return events;
      const target = Math.min(until, this.#timers[0]?.at ?? until, world.now + sliceMicros);
      const stopOnReply = this.#waiting.size > 0 || this.#listening.size > 0;
      const { stopWhen, stopOn } = this;
      events += world.advance(target, { stopOnReply, stopWhen, ...(stopOn && { stopOn }) });
      this.#options.onAdvanced?.();
    }
  }

  /** Advances as far as it takes for `promise` to settle, at most to `limit`. True if it has settled. */
  async settle(promise: Promise<unknown>, limit: Micros): Promise<boolean> {
    let settled = false;
    const note = (): void => {
      settled = true;
    };
    promise.then(note, note);
    this.touch();
    await this.advance(limit, () => settled);
    return settled;
  }

  // --- answers ------------------------------------------------------------------------------------------------------------

  /** Answers polling without making it an input; null if the request has to be sent. */
  #poll(host: string, request: ApiRequest): Promise<ApiResponse> | null {
    // Only a recording needs to be spared.
    if (!this.#options.onInput) return null;
    this.#options.beforeInput?.();
    const peeked = this.#polling.answer(this.world, host, request);
    if (!peeked) return null;
    this.#delivered = true;
    return this.#sleep(peeked.takes / 1000).then(() => {
      if (!peeked.response) throw new ConnectionError(t`the daemon does not answer`);
      return peeked.response;
    });
  }

  /** Returns why the input is refused, or null. */
  #prepareInput(): string | null {
    this.#options.beforeInput?.();
    const refusal = this.limit?.refusal() ?? null;
    if (refusal !== null) this.#delivered = true;
    return refusal;
  }

  #send(host: string, request: ApiRequest, waiting: Waiting): number {
    const refusal = this.#prepareInput();
    if (refusal !== null) {
      this.#refuse(waiting, refusal);
      return REFUSED;
    }
    const id = this.world.request(host, request);
    this.#options.onInput?.({ kind: 'request', id, host, request });
    this.#waiting.set(id, waiting);
    // A refused connection is reported at once.
    this.#delivered = true;
    return id;
  }

  #open(origin: CallOrigin, call: NetworkCall, listening: Listening): number {
    if (this.#prepareInput() !== null) {
      turnBack(listening);
      return REFUSED;
    }
    const id = this.world.openConnection(origin, call);
    this.#options.onInput?.({ kind: 'connect', id, origin, call });
    this.#listening.set(id, listening);
    // A request from a powered-off node fails at once.
    this.#delivered = true;
    return id;
  }

  #connect(
    origin: CallOrigin,
    call: Extract<NetworkCall, { kind: 'connect' }>,
    onPushed: (body: string) => void = () => {},
  ): ClientConnection {
    let id = 0;
    let end: () => void = () => {};
    const closed = new Promise<void>((resolve) => {
      end = resolve;
    });
    const result = new Promise<CallResult>((resolve) => {
      id = this.#open(origin, call, {
        ...DEAF,
        answered: resolve,
        pushed: onPushed,
        closed: end,
        hold: call.hold ?? false,
      });
    });
    const close = (): void => {
      if (!this.#listening.delete(id)) return;
      this.world.closeConnection(id);
      this.#options.onInput?.({ kind: 'disconnect', id });
      end();
    };
    const send = (request: CallRequest): ClientConnection => {
      const isOpen = this.#listening.delete(id);
      return this.#connect(origin, { ...call, request, continues: isOpen ? id : undefined }, onPushed);
    };
    return { result, closed, close, send };
  }

  #deliverNetwork(reply: NetworkReply, listening: Listening): void {
    this.#delivered = true;
    switch (reply.type) {
      case 'answered':
        listening.answered(reply.result);
        if (listening.hold && reply.result.ok) return;
        listening.closed();
        break;
      case 'looked-up':
        listening.lookedUp(reply.result);
        break;
      case 'pushed':
        listening.pushed(reply.body);
        return;
      case 'closed':
        listening.closed();
        break;
    }
    this.#listening.delete(reply.id);
  }

  #stream(host: string, request: ApiRequest, onChunk: (chunk: ApiChunk) => void): ReturnType<ApiClient['stream']> {
    let id = 0;
    let finish: () => void = () => {};
    let fail: (error: Error) => void = () => {};
    const done = new Promise<void>((resolve, reject) => {
      finish = resolve;
      fail = reject;
    });
    const response = new Promise<ApiResponse>((resolve, reject) => {
      id = this.#send(host, request, { resolve, reject, stream: { onChunk, resolve: finish, reject: fail } });
    });
    const cancel = (): void => {
      if (!this.#waiting.delete(id)) return;
      this.world.cancelRequest(id);
      this.#options.onInput?.({ kind: 'cancel', id });
      finish();
    };
    const send = (text: string | null): void => {
      if (!this.#waiting.has(id)) return;
      this.world.requestInput(id, text);
      this.#options.onInput?.({ kind: 'input', id, text });
      this.#delivered = true;
    };
    return { response, done, cancel, send };
  }

  /** Delivers the responses that have arrived and the timers that are due. */
  #deliver(): void {
    for (const reply of this.world.takeReplies()) {
      if (isOfNetwork(reply)) {
        const listening = this.#listening.get(reply.id);
        if (listening) this.#deliverNetwork(reply, listening);
        continue;
      }
      const waiting = this.#waiting.get(reply.id);
      // A cancelled request is no longer listed.
      if (waiting) this.#deliverReply(reply, waiting);
    }
    while (this.#timers.length > 0 && this.#timers[0]!.at <= this.world.now) {
      this.#delivered = true;
      this.#timers.shift()!.fire();
    }
  }

  #deliverReply(reply: ApiReply, waiting: Waiting): void {
    this.#delivered = true;
    const { stream } = waiting;
    switch (reply.type) {
      case 'response':
        waiting.resolve(reply.response);
        if (reply.response.streaming) return;
        stream?.resolve();
        break;
      case 'chunk':
        stream?.onChunk(reply.chunk);
        return;
      case 'end':
        if (reply.error === undefined) stream?.resolve();
        else stream?.reject(new StreamError(reply.error));
        break;
      case 'refused':
        this.#refuse(waiting, t`the daemon does not answer`);
        break;
    }
    this.#waiting.delete(reply.id);
  }

  #refuse(waiting: Waiting, message: string): void {
    const error = new ConnectionError(message);
    waiting.reject(error);
    waiting.stream?.reject(error);
  }

  // --- the clock ------------------------------------------------------------------------------------------------------------

  async #standStillFor<T>(work: Promise<T>): Promise<T> {
    this.#held.add(work);
    try {
      return await work;
    } finally {
      this.#held.delete(work);
      this.#delivered = true;
    }
  }

  #sleep(ms: number, signal?: CancelSignal): Promise<void> {
    if (signal?.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const timer: Timer = { at: this.world.now + Math.max(0, Math.round(ms * 1000)), fire: () => end() };
      const cancel = (): void => {
        this.#timers.splice(this.#timers.indexOf(timer), 1);
        this.#delivered = true;
        end();
      };
      const end = (): void => {
        signal?.removeEventListener('abort', cancel);
        resolve();
      };
      const later = this.#timers.findIndex((other) => other.at > timer.at);
      this.#timers.splice(later < 0 ? this.#timers.length : later, 0, timer);
      signal?.addEventListener('abort', cancel);
    });
  }
}

export type ApiStream = ReturnType<ApiClient['stream']>;

export function isRead({ method }: { method: string }): boolean {
  return method === 'GET' || method === 'HEAD';
}

/** Stands for a stream that is not open yet. */
export function laterStream(opening: Promise<ApiStream>): ApiStream {
  const whenOpen = (use: (stream: ApiStream) => void): void => void opening.then(use);
  return {
    response: opening.then(({ response }) => response),
    done: opening.then(({ done }) => done),
    cancel: () => whenOpen(({ cancel }) => cancel()),
    send: (text) => whenOpen(({ send }) => send?.(text)),
  };
}

const TURNED_BACK: CallResult = {
  ok: false,
  reason: 'connection reset',
  remote: null,
  connected: false,
  flow: 0,
  tookMs: 0,
};

function turnBack({ answered, lookedUp, closed }: Listening): void {
  answered(TURNED_BACK);
  lookedUp({ ok: false, name: '', reason: 'no answer' });
  closed();
}

const DEAF: Listening = { answered: () => {}, lookedUp: () => {}, pushed: () => {}, closed: () => {}, hold: false };

function isOfNetwork(reply: WorldReply): reply is NetworkReply {
  return reply.type === 'answered' || reply.type === 'looked-up' || reply.type === 'pushed' || reply.type === 'closed';
}
