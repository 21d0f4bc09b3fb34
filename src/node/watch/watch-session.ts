/**
 * Serves the pages that show a watched swarm, with the same messages as for a simulation. Each page has its own
 * position: it follows the present or rewinds through the recorded history. Calls that only a simulation can answer are
 * rejected with a message.
 */

import type { ApiRequest } from '../../protocol/api.ts';
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { NO_OUTAGES } from '../../protocol/outage-span.ts';
import type { Snapshot, SnapshotDelta } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import { text } from '../../protocol/untrusted.ts';
import type {
  PageCall,
  PageCallResult,
  PageMessage,
  TimeState,
  WorkerMessage,
} from '../../protocol/worker-messages.ts';
import { TerminalSession } from '../../shell/terminal-session.ts';
import { diffSnapshots, isTimeOnlyDelta } from '../../worker/playback/snapshot-delta.ts';
import type { PageConnection } from '../../worker/session/session.ts';
import { createApiProxy } from './api-proxy.ts';
import type { DaemonClient } from './daemon-client.ts';
import { mergeDeltas, SnapshotHistory } from './snapshot-history.ts';
import type { SwarmState } from './swarm-state.ts';
import type { WallClock } from './wall-clock.ts';
import { completers, watchShell } from './watch-shell.ts';

/** The minimum interval between a page's snapshots. */
const SNAPSHOT_MS = 30;
/** The number of past events that a new page receives. */
const MAX_EVENTS = 2000;
/**
 * The most deltas that wait for a page to draw. Browsers throttle hidden tabs, so beyond this the page is updated
 * anyway.
 */
const MOST_WAITING = 300;
/** The maximum interval between snapshots, which keeps the page's clock running. */
const CLOCK_MS = 1000;

export interface WatchOptions {
  swarm: SwarmState;
  daemon: DaemonClient;
  wall: WallClock;
  /** The page may change the swarm, after confirming each change. */
  allowWrite: boolean;
  /** The page gets no logs. */
  withholdsLogs?: boolean;
  /** The address of the watched daemon, for display. */
  title: string;
}

export class WatchSession {
  readonly #options: WatchOptions;
  readonly #pages = new Set<WatchPage>();
  #record: SnapshotHistory | null = null;
  #lastAdded = Number.NEGATIVE_INFINITY;
  #timerIsSet = false;

  constructor(options: WatchOptions) {
    this.#options = options;
  }

  /** Called when the swarm's state may have changed. */
  changed(): void {
    if (this.#timerIsSet) return;
    this.#timerIsSet = true;
    const wait = Math.max(0, this.#lastAdded + SNAPSHOT_MS - this.#options.wall.now());
    this.#options.wall.later(() => {
      this.#timerIsSet = false;
      this.#publish();
    }, wait);
  }

  /** Starts the timer for the pages' clocks. Returns a function that stops it. */
  run(): () => void {
    let stop = () => {};
    const again = () => {
      this.#options.swarm.setTime(this.#options.wall.now());
      this.#publish();
      stop = this.#options.wall.later(again, CLOCK_MS);
    };
    again();
    return () => stop();
  }

  attach(post: (message: WorkerMessage) => void): PageConnection {
    // Publishes first, because the new page's snapshot already contains the pending changes.
    this.#publish();
    const page = new WatchPage(this.#options, this.record, post);
    this.#pages.add(page);
    page.begin(this.#start());
    return {
      receive: (message) => page.receive(message),
      close: () => {
        page.close();
        this.#pages.delete(page);
      },
    };
  }

  get record(): SnapshotHistory {
    if (!this.#record) {
      this.#options.swarm.takeDelta();
      this.#record = new SnapshotHistory(this.#options.swarm.snapshot());
    }
    return this.#record;
  }

  #publish(): void {
    const { swarm, wall } = this.#options;
    this.#lastAdded = wall.now();
    const { record } = this;
    const events = swarm.takeEvents();
    const delta = swarm.takeDelta();
    record.add(delta, events);
    for (const page of this.#pages) page.note(delta, events);
  }

  #start(): Start {
    const { title, allowWrite } = this.#options;
    const terminal = terminalHost(this.#options.swarm);
    return {
      name: 'watched',
      title,
      seed: 0,
      profile: 'docker',
      hosts: [],
      managers: 0,
      workers: 0,
      services: [],
      watched: { terminal, allowWrite },
    };
  }
}

/** Commands go to the daemon that is watched: the terminal is that of its machine. */
const terminalHost = (swarm: SwarmState): string => swarm.watchedHost ?? 'manager';

class WatchPage {
  readonly #options: WatchOptions;
  readonly #record: SnapshotHistory;
  readonly #post: (message: WorkerMessage) => void;
  #terminal: TerminalSession | null = null;
  /** The page knows the terminal by the name of its first host. */
  #terminalName = '';
  /** The manager that gets the terminal's commands. */
  #manager = '';
  #size = { columns: 120, rows: 30 };
  /** Deltas that have not been sent yet. Empty while the past is shown. */
  #waiting: SnapshotDelta[] = [];
  /** The earlier snapshot that is shown, or null for the present. */
  #past: Snapshot | null = null;
  #lastSent: Micros = 0;
  /** The numbers of the last delta that was sent, and of the last that the page has drawn. */
  #sequence = 0;
  #drawn = 0;
  #events: TraceEvent[] = [];
  #outages = NO_OUTAGES;
  /** A pending confirmation of a change. The next key answers it. */
  #question: ((answer: boolean) => void) | null = null;

  constructor(options: WatchOptions, record: SnapshotHistory, post: (message: WorkerMessage) => void) {
    this.#options = options;
    this.#record = record;
    this.#post = post;
  }

  begin(start: Start): void {
    this.#terminalName = start.watched?.terminal ?? '';
    this.#manager = this.#terminalName;
    this.#post({ type: 'world', snapshot: this.#options.swarm.snapshot(), time: this.#time(), start });
    const { now } = this.#record;
    this.#events = this.#record.events({ limit: MAX_EVENTS });
    this.note({ now, eventCount: this.#events.at(-1)?.id ?? 0 }, []);
  }

  /** Queues a delta and its events. */
  note(delta: SnapshotDelta, events: readonly TraceEvent[]): void {
    this.#followManager();
    this.#events.push(...events);
    const outages = this.#options.swarm.outages.spans;
    if (outages !== this.#outages) this.#post({ type: 'outages', outages });
    this.#outages = outages;
    if (this.#past) return;
    this.#waiting.push(delta);
    this.#send();
  }

  close(): void {
    this.#question?.(false);
    // Ends any followed log, which nobody would read any more.
    this.#terminal?.close();
  }

  receive(message: PageMessage): void {
    switch (message.type) {
      case 'call':
        void this.#answer(message.id, message.call);
        return;
      case 'drawn':
        this.#drawn = message.sequence;
        this.#send();
        return;
      case 'time':
        if (message.playing !== undefined) this.#showTime(message.playing ? null : this.#shownAt);
        return;
      case 'terminal-open':
      case 'terminal-resize':
        this.#size = { columns: message.columns, rows: message.rows };
        this.#openTerminal().resize(message.columns, message.rows);
        return;
      case 'terminal-input':
        this.#input(message.data);
        return;
      case 'terminal-type':
        this.#openTerminal().type(message.command);
        return;
      default:
        // Notes of faults and the browser window belong to a simulation.
        return;
    }
  }

  async #answer(id: number, call: PageCall): Promise<void> {
    try {
      const result = await this.#call(call);
      if (result) this.#post({ type: 'result', id, result });
      else this.#post({ type: 'failed', id, message: 'A real swarm is watched: only a simulated one can do this.' });
    } catch (error) {
      this.#post({ type: 'failed', id, message: error instanceof Error ? error.message : String(error) });
    }
  }

  /** Resolves to null for a call that a real swarm cannot answer. */
  async #call(call: PageCall): Promise<PageCallResult | null> {
    switch (call.call) {
      case 'snapshot':
        return { call: 'snapshot', snapshot: this.#snapshot() };
      // Private values are masked before they reach the page.
      case 'mask':
        return { call: 'mask', value: call.value };
      case 'moment': {
        const { now, eventCount } = this.#snapshot();
        return { call: 'moment', now, eventCount };
      }
      case 'events':
        return { call: 'events', events: this.#record.events(call) };
      case 'look':
        return { call: 'look', at: this.#seek(call.target) };
      case 'play-frame': {
        const next = this.#shownAt + call.ms * 1000;
        return { call: 'play-frame', at: this.#seek({ at: Math.min(next, call.until ?? next) }) };
      }
      case 'stop-at':
        return call.conditions.length === 0 ? { call: 'stop-at' } : null;
      case 'request': {
        // The inspector's requests are read-only, even if writing is enabled.
        const proxy = createApiProxy({ daemon: this.#options.daemon, confirm: null, names: this.#names });
        return { call: 'request', response: await proxy.request(call.request) };
      }
      default:
        return null;
    }
  }

  /** Shows the target, and returns its time. `back` and `command` both mean the previous event. */
  #seek(target: PageCall<'look'>['target']): Micros {
    const record = this.#record;
    const moment = this.#shownAt;
    const events = record.events({ limit: Number.POSITIVE_INFINITY });
    if (target === 'now') this.#showTime(null);
    else if (target === 'back' || target === 'command')
      this.#showTime(events.findLast(({ at }) => at < moment)?.at ?? record.from);
    else if ('at' in target) this.#showTime(target.at);
    else if ('event' in target) this.#showTime(record.event(target.event)?.at ?? moment);
    else this.#showTime((record.event(target.before)?.at ?? moment) - 1);
    return this.#shownAt;
  }

  /** Shows the recorded swarm at this time, or with null the present. */
  #showTime(moment: Micros | null): void {
    const record = this.#record;
    if (this.#waiting.length > 0) this.#postDelta(mergeDeltas(this.#waiting));
    this.#waiting = [];
    const before = this.#snapshot();
    this.#past = moment !== null && moment < record.now ? record.at(moment) : null;
    this.#postDelta(diffSnapshots(before, this.#snapshot()));
  }

  get #shownAt(): Micros {
    return (this.#past ?? this.#record).now;
  }

  readonly #names = (): string[] => {
    const { services, machines, networks = [] } = this.#options.swarm.snapshot();
    const aliases = services.flatMap(({ name }) => name.slice(name.indexOf('_') + 1));
    return [...[...services, ...machines, ...networks].map(({ name }) => name), ...aliases];
  };

  /** Returns the snapshot that the page should show. */
  #snapshot(): Snapshot {
    return this.#past ?? this.#options.swarm.snapshot();
  }

  /** Sends the pending changes if the page has drawn the previous ones. */
  #send(): void {
    const waitsForPage = this.#drawn < this.#sequence && this.#waiting.length < MOST_WAITING;
    if (waitsForPage || this.#waiting.length === 0) return;
    const delta = this.#waiting.length === 1 ? this.#waiting[0]! : mergeDeltas(this.#waiting);
    // A delta that brings only the time waits for 90 % of a clock tick, here in microseconds.
    if (this.#events.length === 0 && isTimeOnlyDelta(delta) && delta.now - this.#lastSent < CLOCK_MS * 900) return;
    this.#postDelta(delta);
    this.#waiting = [];
  }

  #postDelta(delta: SnapshotDelta): void {
    this.#sequence += 1;
    this.#lastSent = delta.now;
    const events = this.#events;
    this.#events = [];
    this.#post({ type: 'delta', sequence: this.#sequence, delta, events, time: this.#time() });
  }

  #time(): TimeState {
    const isLive = this.#past === null;
    return {
      now: this.#shownAt,
      playing: isLive,
      speed: 1,
      rate: 1,
      slowed: null,
      skipping: null,
      autoSlow: false,
      pace: { elections: false, scheduling: false, waiting: false },
      newest: isLive ? null : this.#record.now,
    };
  }

  // --- the terminal ---------------------------------------------------------------------------------------------------------

  #followManager(): void {
    const manager = terminalHost(this.#options.swarm);
    if (manager === this.#manager) return;
    this.#manager = manager;
    this.#terminal?.note(`Commands now go to the manager ${manager}.`);
  }

  #openTerminal(): TerminalSession {
    if (this.#terminal) return this.#terminal;
    const { daemon, allowWrite, withholdsLogs, wall } = this.#options;
    const write = (data: string) => this.#post({ type: 'terminal-output', host: this.#terminalName, data });
    const confirm = (change: ApiRequest) =>
      new Promise<boolean>((resolve) => {
        write(`\r\nThis changes a real swarm: ${this.#describe(change)}. Go on? [y/N] `);
        this.#question = resolve;
      });
    const api = createApiProxy({ daemon, confirm: allowWrite ? confirm : null, withholdsLogs, names: this.#names });
    const shell = watchShell(() => this.#manager, api, wall);
    this.#terminal = new TerminalSession(shell, completers, write, this.#size.columns, this.#size.rows);
    return this.#terminal;
  }

  /** Describes a request, such as `update service web`. */
  #describe({ method, path, body }: ApiRequest): string {
    const [, kind = '', ref = ''] = path.split('/');
    const { services, nodes } = this.#options.swarm.snapshot();
    const service = kind === 'services' ? services.find(({ id }) => id === ref) : undefined;
    const name = service?.name ?? nodes.find(({ id }) => id === ref)?.machine ?? ref;
    const object = kind.slice(0, -1);
    if (ref === 'create') return `create ${object} ${text(fieldsOf(body), 'Name')}`;
    return `${method === 'DELETE' ? 'remove' : 'update'} ${object} ${name}`;
  }

  #input(data: string): void {
    const question = this.#question;
    if (!question) {
      this.#openTerminal().input(data);
      return;
    }
    this.#question = null;
    const yes = /^y/i.test(data);
    this.#post({ type: 'terminal-output', host: this.#terminalName, data: `${yes ? 'y' : 'n'}\r\n` });
    question(yes);
    // Ctrl-C at the question ends the command, too.
    if (data === '\u0003') this.#terminal?.input(data);
  }
}
