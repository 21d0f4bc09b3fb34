/**
 * Routes a shell's requests by the playhead (the time that is shown). While time is paused or the past is shown, reads
 * such as `docker node ls` are answered from that state, and are not recorded as inputs. Everything else goes to the
 * live end (the newest time), and in the past that starts a branch of the history. Each request is routed by itself, so
 * this holds for any pipeline, loop or remote shell.
 */
import { t } from '@lingui/core/macro';
import type { ApiChunk, ApiClient, ApiRequest, CancelSignal, Peeked, VirtualClock } from '../../protocol/api.ts';
import type { CommandReporter } from '../../protocol/command-report.ts';
import type { Micros } from '../../protocol/events.ts';
import type { ClientConnection, ConnectCall, NetworkClient } from '../../protocol/network-call.ts';
import type { LiveReads, TerminalWait } from '../../protocol/terminal-time.ts';
import { readsSwarm, writesSwarm } from '../../sandbox/commands/client-start.ts';
import type { ShellInterceptor } from '../../sandbox/commands/shell-route.ts';
import { MomentCopies } from '../../sandbox/copy/moment-copies.ts';
import type { Trial, TrialPlatform } from '../../sandbox/copy/trial.ts';
import type { TimeTravel } from '../../sandbox/history/time-travel.ts';
import { type ApiStream, isRead } from '../../sandbox/simulation/world-driver.ts';
import { REST_MS } from '../../shell/os/throttle.ts';
import { CommandWaits } from './command-waits.ts';
import { answered, openAfter, replayed } from './prepared-streams.ts';

export interface Playhead {
  readonly travel: Pick<TimeTravel, 'shown' | 'isPast'>;
  readonly pacer: { readonly isMeantToPlay: boolean; readonly isCatchingUp: boolean };
  readonly platform: TrialPlatform;
  /** Schedules a tick. */
  wake(): void;
  /** Prints a remark about the running command. */
  note(text: string): void;
  crash(error: unknown): void;
}

/** A read waits until a hurried story has had no short step for the first time, and at most for the second. */
const SETTLED_AFTER: Micros = 100_000;
const MAX_CATCH_UP: Micros = 2_000_000;

export class PlayheadRoute implements ShellInterceptor {
  readonly #playhead: Playhead;
  readonly #copies: MomentCopies;
  readonly #waits: CommandWaits;
  /** The virtual time of the last keystroke. A command that has outlasted it uses the live end, even while paused. */
  #typedAt: Micros | null = null;
  #liveReads: LiveReads | undefined;
  /** Set while a `docker` command that writes is running. Its reads prepare the write, so they use the live end. */
  #writerSignal: CancelSignal | null = null;
  /** The command line was answered from a copy or a shortcut, so the caption must not explain its failure. */
  #isOffRecord = false;
  /** The time that the line's connections have taken on copies. Its clock includes that, for `time` and `ab`. */
  #copiedMs = 0;

  constructor(playhead: Playhead) {
    this.#playhead = playhead;
    this.#copies = new MomentCopies(playhead.platform, playhead.crash);
    // While the live end plays, ticks come anyway.
    this.#waits = new CommandWaits(() => playhead.pacer.isMeantToPlay || playhead.wake());
  }

  /** Called before the shell gets keys or a command. */
  noteTyping(liveReads?: LiveReads): void {
    this.#typedAt = this.#playhead.travel.shown.now;
    this.#liveReads = liveReads;
  }

  /** Called on each tick. */
  follow(): void {
    this.#copies.keepOnly(this.#playhead.travel.shown);
    this.#waits.check();
  }

  /** The copy of the shown moment on which this terminal's requests have run. */
  get copy(): Trial | null {
    return this.#copies.latest;
  }

  /** Why the running command cannot go on, or null if it can. */
  get wait(): TerminalWait | null {
    const { pacer, travel } = this.#playhead;
    if (this.#liveReads === 'all' || this.#waits.has('copy')) return null;
    if (pacer.isMeantToPlay) return travel.isPast && this.#waits.has('live end') ? 'past' : null;
    return this.#waits.has('live end') || this.#waits.has('playhead') ? 'paused' : null;
  }

  /** Called when the user has entered a line. */
  beginLine(): void {
    this.#waits.forget();
    this.#copiedMs = 0;
    this.#isOffRecord = false;
  }

  get #readsShownState(): boolean {
    const { pacer, travel } = this.#playhead;
    if (this.#liveReads === 'all') return false;
    return travel.isPast || (!pacer.isMeantToPlay && travel.shown.now === this.#typedAt);
  }

  // --- the daemon ---------------------------------------------------------------------------------------------------------

  startClient(command: string, signal: CancelSignal, live: () => Promise<void> | null): Promise<void> | null {
    this.#writerSignal = writesSwarm(command) ? signal : null;
    const { pacer, travel } = this.#playhead;
    const isLive = pacer.isMeantToPlay && !travel.isPast && this.#liveReads !== 'all';
    if (isLive && pacer.isCatchingUp && readsSwarm(command)) return this.#waits.on('live end', this.#catchUp(signal));
    // In the past, skip the wait of `live`: it is for the live end's last write, which has not happened yet.
    const starting = travel.isPast ? null : live();
    return starting && this.#waits.on('live end', starting);
  }

  /** Entering a command has ended a slow motion. Its answer must be about the moment to which the picture now jumps. */
  #catchUp(signal: CancelSignal): Promise<void> {
    const { pacer, travel } = this.#playhead;
    const limit = travel.shown.now + MAX_CATCH_UP;
    let end = travel.shown.now + SETTLED_AFTER;
    return this.#waits.until(() => {
      const { now } = travel.shown;
      if (pacer.isCatchingUp) end = Math.min(limit, now + SETTLED_AFTER);
      return now >= end || !pacer.isMeantToPlay || travel.isPast;
    }, signal);
  }

  client(host: string, live: ApiClient): ApiClient {
    return {
      request: (request) => {
        if (!this.#isReadOfShownState(host, request)) return this.#waits.on('live end', live.request(request));
        const { response, done } = this.#read(host, request, () => {}, live);
        return Promise.race([response, done.then(() => response)]);
      },
      stream: (request, onChunk) =>
        this.#isReadOfShownState(host, request)
          ? this.#read(host, request, onChunk, live)
          : this.#trackStream(live.stream(request, onChunk)),
      reporter: live.reporter && this.#reporter(live.reporter),
    };
  }

  #isReadOfShownState(host: string, request: ApiRequest): boolean {
    if (!this.#readsShownState || !isRead(request)) return false;
    const { isPast, shown } = this.#playhead.travel;
    // In the past, even a writing command reads the shown state if it can, so a mistyped name starts no branch.
    return !this.#writerSignal || this.#writerSignal.aborted || (isPast && shown.peek(host, request) !== null);
  }

  /**
   * Answers a read from the shown state: directly (`peek`) if possible, else from a copy on which time may pass, and
   * else at the live end. A read that never ends, such as `logs -f`, always goes to the live end.
   */
  #read(host: string, request: ApiRequest, onChunk: (chunk: ApiChunk) => void, live: ApiClient): ApiStream {
    const { shown } = this.#playhead.travel;
    const atLiveEnd = (): ApiStream => this.#atLiveEnd(() => live.stream(request, onChunk));
    if (isEndless(request)) return atLiveEnd();
    const peeked = shown.peek(host, request) ?? this.#withoutWaiting(host, request);
    if (peeked) return answered(peeked.response);
    const read = this.#onCopy(this.#copies.read(shown, host, request));
    return openAfter(read, (copied) => (copied ? replayed(copied, onChunk) : atLiveEnd()));
  }

  /**
   * Answers a read that needs a leader, with an error if there is none. Simplified: Docker would wait for a leader, and
   * so answer for a later moment.
   */
  #withoutWaiting(host: string, request: ApiRequest): Peeked | null {
    const peeked = this.#playhead.travel.shown.peek(host, request, { failsWithoutLeader: true });
    if ((peeked?.response?.status ?? 0) < 500) return peeked;
    if (!this.#isOffRecord)
      this.#playhead.note(t`${host} reaches no leader at this time. With time running, Docker would wait up to 20 s.`);
    this.#isOffRecord = true;
    return peeked;
  }

  /** Opens a stream once the live end is shown, because opening it in the past would start a branch. */
  #atLiveEnd(open: () => ApiStream): ApiStream {
    const { travel } = this.#playhead;
    if (!travel.isPast) return this.#trackStream(open());
    const reached = this.#waits.until(() => !travel.isPast);
    return this.#trackStream(openAfter(reached, open));
  }

  #trackStream(stream: ApiStream): ApiStream {
    void this.#waits.on('live end', stream.done);
    return stream;
  }

  #onCopy<Result>(result: Promise<Result>): Promise<Result> {
    this.#isOffRecord = true;
    return this.#waits.on('copy', result);
  }

  /** Wraps the live end's reporter, so that it gets no reports of commands that were answered elsewhere. */
  #reporter(live: CommandReporter): CommandReporter {
    const isReported = (): boolean => !this.#playhead.travel.isPast && !(this.#isOffRecord && this.#readsShownState);
    return {
      ...live,
      ended: (command, line, error) => {
        if (writesSwarm(command)) this.#writerSignal = null;
        if (isReported()) live.ended(command, line, error);
      },
      beginLine: (line) => {
        const end = live.beginLine(line);
        return (error) => isReported() && end(error);
      },
    };
  }

  // --- the network --------------------------------------------------------------------------------------------------------

  network(host: string, live: NetworkClient): NetworkClient {
    const { travel } = this.#playhead;
    return {
      facts: live.facts,
      lookUp: (name) =>
        this.#connectsOnCopy
          ? this.#onCopy(this.#copies.lookUp(travel.shown, host, name))
          : this.#waits.on('live end', live.lookUp(name)),
      connect: (call, onPushed) => {
        if (!this.#connectsOnCopy || !isReadOnlyCall(call)) return this.#trackConnection(live.connect(call, onPushed));
        const connection = this.#copies.connect(travel.shown, { machine: host }, call);
        const began = this.#copiedMs;
        void connection.result.then(({ tookMs }) => {
          this.#copiedMs = Math.max(this.#copiedMs, began + tookMs);
        });
        void this.#onCopy(Promise.race([connection.result, connection.closed]));
        return connection;
      },
    };
  }

  get #connectsOnCopy(): boolean {
    return this.#readsShownState && (this.#playhead.travel.isPast || !this.#liveReads);
  }

  #trackConnection(connection: ClientConnection): ClientConnection {
    void this.#waits.on('live end', connection.closed);
    return connection;
  }

  // --- the clock ----------------------------------------------------------------------------------------------------------

  clock(host: string, live: VirtualClock): VirtualClock {
    const { travel } = this.#playhead;
    return {
      ...live,
      now: () => {
        if (!this.#readsShownState) return live.now();
        const { shown } = travel;
        return shown.epochMs + (shown.now + shown.clockAhead(host)) / 1000 + this.#copiedMs;
      },
      sleep: (ms, signal) => this.#sleep(ms, signal, live),
    };
  }

  #sleep(ms: number, signal: CancelSignal | undefined, live: VirtualClock): Promise<void> {
    const { travel, platform } = this.#playhead;
    // A busy shell sleeps this briefly only to let other work in, so yield instead of waiting for virtual time.
    if (this.#readsShownState && ms <= REST_MS) return platform.turn();
    if (!travel.isPast) return this.#waits.on('live end', live.sleep(ms, signal));
    const end = travel.shown.now + ms * 1000;
    const passed = this.#waits.until(() => travel.shown.now >= end || !travel.isPast, signal);
    return this.#waits.on('playhead', passed).then(() => {
      const left = (end - travel.shown.now) / 1000;
      return left > 0 && !signal?.aborted ? this.#sleep(Math.min(ms, left), signal, live) : undefined;
    });
  }
}

/** Returns true for a read that goes on reporting what happens. */
function isEndless({ path, query = {} }: ApiRequest): boolean {
  const isOn = (value: unknown): boolean => value === '1' || value === 'true';
  if (path.endsWith('/stats')) return isOn(query.stream ?? '1');
  return path.endsWith('/events') ? !query.until : isOn(query.follow);
}

/** Returns true for a plain read. A text protocol's command may write, and a held connection needs time. */
function isReadOnlyCall({ request, hold }: ConnectCall): boolean {
  if (hold && !request.keepAlive) return false;
  return request.protocol === 'http' ? isRead(request) : request.body === '';
}
