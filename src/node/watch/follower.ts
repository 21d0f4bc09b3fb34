/**
 * Mirrors a real swarm. After one full read, it rereads the objects that events name, and polls what has no event: the
 * tasks of changing services, and the managers' reachability and leader. If the daemon is lost, the last state is kept
 * and marked stale, and the follower reconnects with backoff.
 * Source: Engine API 1.41, `/events` (scope swarm: node, service) and the list endpoints.
 */

import { fieldsOf, idOf, inner, text } from '../../protocol/untrusted.ts';
import { type DaemonClient, DaemonError } from './daemon-client.ts';
import { readNetworks, readNode, readService, readTask, versionOf } from './swarm-rows.ts';
import type { SwarmState } from './swarm-state.ts';

export interface WallClock {
  /** Unix milliseconds. */
  now(): number;
  /** Calls back after `ms` milliseconds. Returns a function that cancels the timer. */
  later(callback: () => void, ms: number): () => void;
}

/** The polling intervals for the tasks of a changing service and of a steady one. */
const RESTLESS_MS = 400;
const QUIET_MS = 10_000;
/** The polling interval for managers while their reachability disagrees with their nodes' states. */
const RESTLESS_MANAGERS_MS = 1000;
/** A service counts as changing for this long after an event, because its tasks may not have reacted yet. */
const WATCHFUL_MS = 4_000;
/** The total polling rate. When many services are changing, each is polled less often. */
const READS_PER_SECOND = 100;
/** An implausible response is checked again after this long. */
const DOUBT_MS = 1000;
/** The most concurrent requests. */
const AT_ONCE = 6;
/** Events and responses within this time are handled in one pass. */
const WAKE_MS = 5;
const FIRST_PAUSE_MS = 500;
const LONGEST_PAUSE_MS = 30_000;

export class Follower {
  readonly #daemon: DaemonClient;
  readonly #swarm: SwarmState;
  readonly #wall: WallClock;
  /** Called whenever the state may have changed. */
  onChange: () => void = () => {};
  /** When the tasks of each service are to be read again (Unix ms); 0: now. */
  readonly #due = new Map<string, number>();
  /** When the managers are to be read again (Unix ms). */
  #managersDue = 0;
  /** Until when each service is polled as changing because of a recent event (Unix ms). */
  readonly #watchful = new Map<string, number>();
  /** Services whose task list has come back empty once. */
  readonly #doubted = new Set<string>();
  /** Objects that events have named and that have not been read yet. */
  readonly #nodes = new Set<string>();
  readonly #services = new Set<string>();
  readonly #working = new Set<string>();
  #pause = FIRST_PAUSE_MS;
  /** Numbers the connections, so that responses on an earlier one are ignored. */
  #connection = 0;
  #stream: { close(): void } | null = null;
  #forgetTimer: () => void = () => {};
  /** Services that are read often. */
  readonly #changing = new Set<string>();
  #networksDue = false;
  #wakes = false;
  /** True from the end of this connection's full read until it is lost. Nothing is polled outside that time. */
  #isConnected = false;
  #isOver = false;

  constructor(daemon: DaemonClient, swarm: SwarmState, wall: WallClock) {
    this.#daemon = daemon;
    this.#swarm = swarm;
    this.#wall = wall;
  }

  /** Begins to follow; resolves after the first full reading, or the first failure. */
  async start(): Promise<void> {
    await this.#connect();
  }

  close(): void {
    this.#isOver = true;
    this.#connection += 1;
    this.#stream?.close();
    this.#forgetTimer();
  }

  async #connect(): Promise<void> {
    const connection = ++this.#connection;
    this.#nodes.clear();
    this.#services.clear();
    this.#working.clear();
    try {
      // Subscribes to events first, so that changes during the full read are not missed.
      const stream = this.#daemon.events(
        { filters: JSON.stringify({ type: ['node', 'service', 'container', 'network'] }) },
        (event) => {
          if (connection === this.#connection) this.#receiveEvent(event);
        },
      );
      this.#stream = stream;
      void stream.ended.then((reason) => this.#lost(connection, reason));
      await this.#readAll(connection);
    } catch (error) {
      if (!(error instanceof DaemonError)) throw error;
      this.#lost(connection, error.message);
    }
  }

  async #readAll(connection: number): Promise<void> {
    const [info, nodes, services, tasks, networks] = await Promise.all([
      this.#getOrGone('/info'),
      this.#daemon.get('/nodes'),
      this.#daemon.get('/services'),
      this.#daemon.get('/tasks'),
      this.#daemon.get('/networks'),
    ]);
    if (connection !== this.#connection) return;
    const swarm = this.#swarm;
    swarm.setTime(this.#wall.now());
    swarm.setHere(idOf(inner(fieldsOf(info), 'Swarm'), 'NodeID'));
    swarm.setNodes(rowsOf(nodes, readNode));
    this.#planManagers();
    swarm.setNetworks(readNetworks(networks));
    swarm.setServices(rowsOf(services, readService));
    const byService = new Map<string, unknown[]>(swarm.serviceIds().map((id) => [id, []]));
    byService.set('', []);
    for (const task of Array.isArray(tasks) ? tasks : []) {
      const service = idOf(fieldsOf(task), 'ServiceID') ?? '';
      // A task of a service that has just been removed goes with it.
      byService.get(service)?.push(task);
    }
    for (const [id, those] of byService) this.#take(id, those);
    swarm.setStale(null);
    swarm.firstReadingDone();
    this.#pause = FIRST_PAUSE_MS;
    this.#isConnected = true;
    this.onChange();
    this.#work();
  }

  #receiveEvent(event: unknown): void {
    const fields = fieldsOf(event);
    const actor = inner(fields, 'Actor');
    const id = idOf(actor);
    const kind = text(fields, 'Type');
    if (kind === 'service' && id !== null) {
      this.#services.add(id);
      this.#pollSoon(id, 0);
    } else if (kind === 'node' && id !== null) {
      this.#nodes.add(id);
      // Its tasks may be orphaned or rescheduled at once.
      for (const service of this.#swarm.serviceIds()) this.#pollSoon(service, 200);
    } else if (kind === 'network') {
      // Every container that starts or stops connects or disconnects; only the swarm's own events change the list.
      if (text(fields, 'scope') !== 'swarm') return;
      this.#networksDue = true;
    } else if (kind === 'container') {
      const service = idOf(inner(actor, 'Attributes'), 'com.docker.swarm.service.id');
      if (service === null) return;
      this.#pollSoon(service, 20);
    }
    this.#wake();
  }

  /** Schedules a read of the service's tasks within `ms`. */
  #pollSoon(service: string, ms: number): void {
    const soon = this.#wall.now() + ms;
    this.#watchful.set(service, soon + WATCHFUL_MS);
    if ((this.#due.get(service) ?? Number.POSITIVE_INFINITY) > soon) this.#due.set(service, soon);
  }

  /** Schedules a pass, so that a burst of events causes only one. */
  #wake(): void {
    if (this.#wakes) return;
    this.#wakes = true;
    this.#wall.later(() => {
      this.#wakes = false;
      this.#work();
    }, WAKE_MS);
  }

  /** Starts as many requests as are allowed, most urgent first, and sets a timer for the next one that is due. */
  #work(): void {
    if (this.#isOver || !this.#isConnected) return;
    this.#forgetTimer();
    const connection = this.#connection;
    const now = this.#wall.now();
    for (const id of this.#nodes) {
      if (this.#working.has(`node ${id}`)) continue;
      if (!this.#begin(connection, `node ${id}`, () => this.#readNode(connection, id))) return;
      this.#nodes.delete(id);
    }
    for (const id of this.#services) {
      if (this.#working.has(`service ${id}`)) continue;
      if (!this.#begin(connection, `service ${id}`, () => this.#readService(connection, id))) return;
      this.#services.delete(id);
    }
    if (this.#networksDue && !this.#working.has('networks')) {
      if (!this.#begin(connection, 'networks', () => this.#readNetworks(connection))) return;
      this.#networksDue = false;
    }
    if (this.#managersDue <= now && !this.#working.has('managers')) {
      if (!this.#begin(connection, 'managers', () => this.#readManagers(connection))) return;
      this.#managersDue = now + QUIET_MS;
    }
    let next = Math.max(now, this.#managersDue);
    for (const [id, due] of this.#due) {
      if (due > now) next = Math.min(next, due);
      else if (!this.#working.has(`tasks ${id}`)) {
        // Moves the service to the back of the queue, so that none starves.
        this.#due.delete(id);
        this.#due.set(id, now + QUIET_MS);
        if (!this.#begin(connection, `tasks ${id}`, () => this.#readTasks(connection, id))) {
          this.#due.set(id, due);
          return;
        }
      }
    }
    this.#forgetTimer = this.#wall.later(() => this.#work(), Math.max(10, next - now));
  }

  /** Returns false if too many requests are running. Each finished request starts another pass. */
  #begin(connection: number, name: string, ask: () => Promise<void>): boolean {
    if (this.#working.size >= AT_ONCE) return false;
    this.#working.add(name);
    ask()
      .catch((error: unknown) => {
        if (!(error instanceof DaemonError)) throw error;
        this.#lost(connection, error.message);
      })
      .finally(() => {
        if (connection !== this.#connection) return;
        this.#working.delete(name);
        this.onChange();
        this.#wake();
      });
    return true;
  }

  async #readNode(connection: number, id: string): Promise<void> {
    const value = await this.#getOrGone(`/nodes/${id}`);
    if (connection !== this.#connection) return;
    this.#swarm.setTime(this.#wall.now());
    const row = value === null ? null : readNode(value);
    if (row) this.#swarm.putNode(row);
    else this.#swarm.removeNode(id);
    this.#planManagers();
  }

  async #readManagers(connection: number): Promise<void> {
    const nodes = await this.#daemon.get('/nodes', { filters: JSON.stringify({ id: this.#swarm.managerIds() }) });
    if (connection !== this.#connection) return;
    this.#swarm.setTime(this.#wall.now());
    for (const row of rowsOf(nodes, readNode)) this.#swarm.putNode(row);
    this.#planManagers();
  }

  async #readNetworks(connection: number): Promise<void> {
    const networks = await this.#daemon.get('/networks');
    if (connection !== this.#connection) return;
    this.#swarm.setTime(this.#wall.now());
    this.#swarm.setNetworks(readNetworks(networks));
  }

  #planManagers(): void {
    const pause = this.#swarm.areManagersChanging() ? RESTLESS_MANAGERS_MS : QUIET_MS;
    this.#managersDue = this.#wall.now() + pause;
  }

  async #readService(connection: number, id: string): Promise<void> {
    const value = await this.#getOrGone(`/services/${id}`);
    if (connection !== this.#connection) return;
    this.#swarm.setTime(this.#wall.now());
    const row = value === null ? null : readService(value);
    if (row) this.#swarm.putService(row);
    else {
      this.#swarm.removeService(id);
      this.#due.delete(id);
      this.#watchful.delete(id);
      this.#doubted.delete(id);
      this.#changing.delete(id);
    }
  }

  async #readTasks(connection: number, id: string): Promise<void> {
    const tasks = await this.#getOrGone('/tasks', { filters: JSON.stringify({ service: [id] }) });
    if (connection !== this.#connection) return;
    this.#swarm.setTime(this.#wall.now());
    // The service has just been removed. Reading it confirms that and removes its tasks.
    if (tasks === null) return void this.#services.add(id);
    const those = Array.isArray(tasks) ? tasks : [];
    if (this.#isDoubtful(id, those)) return void this.#due.set(id, this.#wall.now() + DOUBT_MS);
    this.#take(id, those);
    // Only the service shows whether an update is still running, and its end has no event.
    if (this.#swarm.isChanging(id)) this.#services.add(id);
  }

  /** A stopping leader briefly returns no tasks at all, so an empty list is only believed the second time. */
  #isDoubtful(id: string, tasks: readonly unknown[]): boolean {
    const wasDoubted = this.#doubted.delete(id);
    if (tasks.length > 0 || wasDoubted || !this.#swarm.hasTasks(id)) return false;
    this.#doubted.add(id);
    return true;
  }

  /** Stores a service's tasks, and schedules the next read by whether they are changing. */
  #take(id: string, values: readonly unknown[]): void {
    const { epochMs } = this.#swarm;
    const read = (value: unknown) => {
      const known = this.#swarm.taskRow(id, idOf(fieldsOf(value)) ?? '');
      // Reuses unchanged rows, because few of a service's tasks change at a time.
      return known && known.version !== '' && known.version === versionOf(value) ? known : readTask(value, epochMs);
    };
    this.#swarm.setTasks(id, rowsOf(values, read));
    if (id === '') return;
    const now = this.#wall.now();
    const moves = this.#swarm.isChanging(id) || (this.#watchful.get(id) ?? 0) > now;
    if (moves) this.#changing.add(id);
    else this.#changing.delete(id);
    const pause = Math.max(RESTLESS_MS, (this.#changing.size * 1000) / READS_PER_SECOND);
    this.#due.set(id, now + (moves ? Math.min(pause, QUIET_MS) : QUIET_MS));
  }

  /** Resolves to null if the object no longer exists. */
  async #getOrGone(path: string, query?: Readonly<Record<string, string>>): Promise<unknown> {
    try {
      return await this.#daemon.get(path, query);
    } catch (error) {
      if (error instanceof DaemonError && error.status === 404) return null;
      throw error;
    }
  }

  #lost(connection: number, reason: string): void {
    if (connection !== this.#connection || this.#isOver) return;
    this.#connection += 1;
    this.#isConnected = false;
    this.#stream?.close();
    this.#forgetTimer();
    this.#swarm.setTime(this.#wall.now());
    this.#swarm.setStale({ cause: 'unreachable', reason, lastGoodAt: null, manager: '' });
    this.onChange();
    this.#forgetTimer = this.#wall.later(() => void this.#connect(), this.#pause);
    this.#pause = Math.min(LONGEST_PAUSE_MS, this.#pause * 2);
  }
}

function rowsOf<Row>(values: unknown, read: (value: unknown) => Row | null): Row[] {
  return (Array.isArray(values) ? values : []).map(read).filter((row) => row !== null);
}
