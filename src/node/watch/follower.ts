/**
 * Mirrors a real swarm. After one full read, it rereads the objects that events name, and polls what has no event: the
 * tasks of changing services, and the managers' reachability and leader. A periodic listing catches what the event
 * stream has missed. If the swarm cannot be read, the last state is kept and marked stale until a manager answers.
 * Source: Engine API 1.41, `/events` (scope swarm: node, service) and the list endpoints.
 */

import { fieldsOf } from '../../protocol/fields-of.ts';
import { idOf, inner, text } from '../../protocol/untrusted.ts';
import { type DaemonClient, DaemonError } from './daemon-client.ts';
import type { ManagerPool } from './manager-pool.ts';
import { lostQuorumIn, type Outage, outageOf } from './outage.ts';
import { readNetworks, readNode, readService, readTask, versionOf } from './swarm-rows.ts';
import type { SwarmState } from './swarm-state.ts';
import type { WallClock } from './wall-clock.ts';

/** The polling intervals for the tasks of a changing service and of a steady one. */
const CHANGING_POLL_MS = 400;
const STEADY_POLL_MS = 10_000;
/** The polling interval for managers. This request also shows whether the swarm still answers. */
const MANAGERS_MS = 3000;
/** The interval between listings, and the time that one may take. Together they bound the age of unmarked data. */
const LISTING_MS = 15_000;
/** A silent event stream is replaced after this long, because it cannot be told from a dead one. */
const SILENT_STREAM_MS = 60_000;
/** The polling interval for managers while their reachability disagrees with their nodes' states. */
const CHANGING_MANAGERS_MS = 1000;
/** A service counts as changing for this long after an event, because its tasks may not have reacted yet. */
const WATCHFUL_MS = 4_000;
/** The total polling rate. When many services are changing, each is polled less often. */
const READS_PER_SECOND = 100;
/** A task list that is unexpectedly empty is read again after this long. */
const DOUBT_MS = 1000;
const MAX_REQUESTS = 6;
/** Events and responses within this time are handled in one pass. */
const WAKE_MS = 5;
/** The pause before a reconnection, which doubles up to the longest. */
const FIRST_PAUSE_MS = 500;
const LONGEST_PAUSE_MS = 10_000;

export class Follower {
  readonly #pool: ManagerPool;
  readonly #daemon: DaemonClient;
  readonly #swarm: SwarmState;
  readonly #wall: WallClock;
  /** Called whenever the state may have changed. */
  onChange: () => void = () => {};
  /** When the tasks of each service are to be read again (Unix ms); 0: now. */
  readonly #tasksDue = new Map<string, number>();
  /** When the managers are to be read again (Unix ms). */
  #managersDue = 0;
  /** When the nodes, services and networks are to be listed again (Unix ms). */
  #listingDue = 0;
  /** When the event stream was opened or last delivered an event (Unix ms). */
  #heardAt = 0;
  /** When the swarm last answered (Unix ms). */
  #lastGoodAt: number | null = null;
  /** Until when each service is polled as changing because of a recent event (Unix ms). */
  readonly #watchfulUntil = new Map<string, number>();
  /** Services whose task list has come back empty once. */
  readonly #doubted = new Set<string>();
  /** Objects that events have named and that have not been read yet. */
  readonly #nodesToRead = new Set<string>();
  readonly #servicesToRead = new Set<string>();
  /** The names of the running requests, such as `tasks ID`, so that none is sent twice at a time. */
  readonly #inFlight = new Set<string>();
  #reconnectPauseMs = FIRST_PAUSE_MS;
  /** Numbers the connections, so that responses on an earlier one are ignored. */
  #connection = 0;
  #stream: { close(): void } | null = null;
  #cancelTimer: () => void = () => {};
  /** Cancel the search for a manager, and the time limits of running requests. */
  readonly #cancels = new Set<() => void>();
  /** Resolves `start`. */
  #onSettled: () => void = () => {};
  /** Services whose tasks are polled often, because they are changing. */
  readonly #changing = new Set<string>();
  #networksDue = false;
  #isPassScheduled = false;
  /** True from the end of this connection's full read until it is lost. Nothing is polled outside that time. */
  #isConnected = false;

  constructor(pool: ManagerPool, swarm: SwarmState, wall: WallClock) {
    this.#pool = pool;
    this.#daemon = pool.client;
    this.#swarm = swarm;
    this.#wall = wall;
  }

  /** Begins to follow; resolves after the first full reading, or the first failure. */
  start(): Promise<void> {
    return new Promise((resolve) => {
      this.#onSettled = resolve;
      this.#search(null);
    });
  }

  close(): void {
    this.#disconnect();
  }

  /** Looks for a manager to connect to. `lost` is why the previous one was given up, or null at the start. */
  #search(lost: Outage | null): void {
    const cancel = this.#pool.search(lost, {
      isManager: (id) => this.#swarm.managerIds().includes(id),
      onOutage: (outage, address) => this.#markStale(outage, address),
      onFound: (nodeId) => void this.#connect(nodeId),
    });
    this.#cancels.add(cancel);
  }

  async #connect(nodeId: string | null): Promise<void> {
    this.#disconnect();
    const connection = this.#connection;
    this.#nodesToRead.clear();
    this.#servicesToRead.clear();
    this.#inFlight.clear();
    try {
      // Subscribes to events first, so that changes during the full read are not missed.
      this.#subscribe(connection);
      await this.#readAll(connection, nodeId);
    } catch (error) {
      this.#lost(connection, outageOf(error));
    }
  }

  /** Opens the event stream, in place of the previous one. */
  #subscribe(connection: number): void {
    const previous = this.#stream;
    const stream = this.#daemon.events(
      { filters: JSON.stringify({ type: ['node', 'service', 'container', 'network'] }) },
      (event) => {
        if (connection === this.#connection) this.#receiveEvent(event);
      },
    );
    this.#stream = stream;
    this.#heardAt = this.#wall.now();
    previous?.close();
    void stream.ended.then((reason) => {
      if (stream === this.#stream) this.#lost(connection, { cause: 'unreachable', reason });
    });
  }

  async #readAll(connection: number, nodeId: string | null): Promise<void> {
    const [nodes, services, tasks, networks] = await Promise.all([
      this.#daemon.get('/nodes'),
      this.#daemon.get('/services'),
      this.#daemon.get('/tasks'),
      this.#daemon.get('/networks'),
    ]);
    if (connection !== this.#connection) return;
    const swarm = this.#swarm;
    swarm.setTime(this.#wall.now());
    swarm.setWatchedNode(nodeId);
    swarm.setNodes(rowsOf(nodes, readNode));
    this.#planManagers();
    swarm.setNetworks(readNetworks(networks));
    swarm.setServices(rowsOf(services, readService));
    const byService = new Map<string, unknown[]>(swarm.serviceIds().map((id) => [id, []]));
    // The empty id collects the tasks that have no service.
    byService.set('', []);
    for (const task of Array.isArray(tasks) ? tasks : []) {
      const service = idOf(fieldsOf(task), 'ServiceID') ?? '';
      // A task of a service that has just been removed goes with it.
      byService.get(service)?.push(task);
    }
    for (const [id, serviceTasks] of byService) this.#storeTasks(id, serviceTasks);
    swarm.setStale(null);
    swarm.firstReadingDone();
    this.#reconnectPauseMs = FIRST_PAUSE_MS;
    this.#isConnected = true;
    this.#lastGoodAt = this.#wall.now();
    this.#listingDue = this.#wall.now() + LISTING_MS;
    this.onChange();
    this.#onSettled();
    this.#runPass();
  }

  #receiveEvent(event: unknown): void {
    this.#heardAt = this.#wall.now();
    const fields = fieldsOf(event);
    // Every run of a health check emits three of these, and none changes a task.
    if (text(fields, 'Action').startsWith('exec_')) return;
    const actor = inner(fields, 'Actor');
    const id = idOf(actor);
    const kind = text(fields, 'Type');
    if (kind === 'service' && id !== null) {
      this.#noteService(id);
    } else if (kind === 'node' && id !== null) {
      this.#noteNodes([id]);
    } else if (kind === 'network') {
      // Every container that starts or stops connects or disconnects; only the swarm's own events change the list.
      if (text(fields, 'scope') !== 'swarm') return;
      this.#networksDue = true;
    } else if (kind === 'container') {
      const service = idOf(inner(actor, 'Attributes'), 'com.docker.swarm.service.id');
      if (service === null) return;
      this.#pollSoon(service, 20);
    }
    this.#schedulePass();
  }

  #noteService(id: string): void {
    this.#servicesToRead.add(id);
    this.#pollSoon(id, 0);
  }

  #noteNodes(ids: readonly string[]): void {
    if (ids.length === 0) return;
    for (const id of ids) this.#nodesToRead.add(id);
    // Their tasks may be orphaned or rescheduled at once.
    for (const service of this.#swarm.serviceIds()) this.#pollSoon(service, 200);
  }

  /** Schedules a read of the service's tasks within `ms`. */
  #pollSoon(service: string, ms: number): void {
    const soon = this.#wall.now() + ms;
    this.#watchfulUntil.set(service, soon + WATCHFUL_MS);
    if ((this.#tasksDue.get(service) ?? Number.POSITIVE_INFINITY) > soon) this.#tasksDue.set(service, soon);
  }

  /** Schedules a pass, so that a burst of events causes only one. */
  #schedulePass(): void {
    if (this.#isPassScheduled) return;
    this.#isPassScheduled = true;
    this.#wall.later(() => {
      this.#isPassScheduled = false;
      this.#runPass();
    }, WAKE_MS);
  }

  /** Starts as many requests as are allowed, most urgent first, and sets a timer for the next one that is due. */
  #runPass(): void {
    if (!this.#isConnected) return;
    this.#cancelTimer();
    const connection = this.#connection;
    const now = this.#wall.now();
    // These two never wait for other requests, which may hang.
    if (this.#managersDue <= now) {
      this.#managersDue = now + MANAGERS_MS;
      if (!this.#inFlight.has('managers')) this.#run(connection, 'managers', () => this.#readManagers(connection));
    }
    if (this.#listingDue <= now) {
      this.#listingDue = now + LISTING_MS;
      if (!this.#inFlight.has('listing')) this.#run(connection, 'listing', () => this.#list(connection));
    }
    const next = Math.min(this.#managersDue, this.#listingDue, this.#startReads(connection, now));
    this.#cancelTimer = this.#wall.later(() => this.#runPass(), Math.max(10, next - now));
  }

  /** Starts the reads that are due. Returns when the next is due, or infinity if that depends on a running request. */
  #startReads(connection: number, now: number): number {
    let next = Number.POSITIVE_INFINITY;
    for (const id of this.#nodesToRead) {
      if (this.#inFlight.has(`node ${id}`)) continue;
      if (!this.#tryRun(connection, `node ${id}`, () => this.#readNode(connection, id))) return next;
      this.#nodesToRead.delete(id);
    }
    for (const id of this.#servicesToRead) {
      if (this.#inFlight.has(`service ${id}`)) continue;
      if (!this.#tryRun(connection, `service ${id}`, () => this.#readService(connection, id))) return next;
      this.#servicesToRead.delete(id);
    }
    if (this.#networksDue && !this.#inFlight.has('networks')) {
      if (!this.#tryRun(connection, 'networks', () => this.#readNetworks(connection))) return next;
      this.#networksDue = false;
    }
    for (const [id, due] of this.#tasksDue) {
      if (due > now) next = Math.min(next, due);
      else if (!this.#inFlight.has(`tasks ${id}`)) {
        // Moves the service to the back of the queue, so that none starves.
        this.#tasksDue.delete(id);
        this.#tasksDue.set(id, now + STEADY_POLL_MS);
        if (!this.#tryRun(connection, `tasks ${id}`, () => this.#readTasks(connection, id))) {
          this.#tasksDue.set(id, due);
          return next;
        }
      }
    }
    return next;
  }

  /** Returns false if too many requests are running. Each finished request starts another pass. */
  #tryRun(connection: number, name: string, ask: () => Promise<void>): boolean {
    if (this.#inFlight.size >= MAX_REQUESTS) return false;
    this.#run(connection, name, ask);
    return true;
  }

  #run(connection: number, name: string, ask: () => Promise<void>): void {
    this.#inFlight.add(name);
    ask()
      .catch((error: unknown) => this.#lost(connection, outageOf(error)))
      .finally(() => {
        if (connection !== this.#connection) return;
        this.#inFlight.delete(name);
        this.onChange();
        this.#schedulePass();
      });
  }

  /** Awaits a request, and then cancels its time limit. */
  async #within<Value>(cancelLimit: () => void, request: Promise<Value>): Promise<Value> {
    this.#cancels.add(cancelLimit);
    try {
      return await request;
    } finally {
      if (this.#cancels.delete(cancelLimit)) cancelLimit();
    }
  }

  /**
   * Lists nodes, services and networks. What differs from the mirror is read again as if an event had named it, because
   * the listing may be older than a read that overtook it.
   */
  async #list(connection: number): Promise<void> {
    if (this.#wall.now() - this.#heardAt >= SILENT_STREAM_MS) this.#subscribe(connection);
    const reason = `a listing took more than ${LISTING_MS / 1000} s`;
    const [nodes, services] = await this.#within(
      this.#wall.later(() => this.#lost(connection, { cause: 'stalled', reason }), LISTING_MS),
      Promise.all([this.#daemon.get('/nodes'), this.#daemon.get('/services'), this.#readNetworks(connection)]),
    );
    if (connection !== this.#connection) return;
    const swarm = this.#swarm;
    const changedNodes = differing(rowsOf(nodes, readNode), swarm.nodeIds(), (row) => swarm.hasNode(row));
    const changedServices = differing(rowsOf(services, readService), swarm.serviceIds(), (row) =>
      swarm.hasService(row),
    );
    const isUnannounced =
      changedNodes.some((id) => !this.#nodesToRead.has(id) && !this.#inFlight.has(`node ${id}`)) ||
      changedServices.some((id) => !this.#servicesToRead.has(id) && !this.#inFlight.has(`service ${id}`));
    // A change without an event means that the stream is dead, although its connection is open.
    if (isUnannounced) this.#subscribe(connection);
    this.#noteNodes(changedNodes);
    for (const id of changedServices) this.#noteService(id);
  }

  async #readNode(connection: number, id: string): Promise<void> {
    const value = await this.#getOrGone(`/nodes/${id}`);
    if (connection !== this.#connection) return;
    this.#swarm.setTime(this.#wall.now());
    const row = value === null ? null : readNode(value);
    if (row) this.#swarm.putNode(row);
    else this.#swarm.removeNode(id);
    if (this.#swarm.areManagersChanging())
      this.#managersDue = Math.min(this.#managersDue, this.#wall.now() + CHANGING_MANAGERS_MS);
  }

  async #readManagers(connection: number): Promise<void> {
    const nodes = await this.#within(
      this.#pool.timeRequest((outage) => this.#lost(connection, outage)),
      this.#daemon.get('/nodes', { filters: JSON.stringify({ id: this.#swarm.managerIds() }) }),
    );
    if (connection !== this.#connection) return;
    this.#swarm.setTime(this.#wall.now());
    for (const row of rowsOf(nodes, readNode)) this.#swarm.putNode(row);
    this.#lastGoodAt = this.#wall.now();
    this.#planManagers();
    const minority = lostQuorumIn(nodes);
    if (minority) this.#lost(connection, minority);
  }

  async #readNetworks(connection: number): Promise<void> {
    const networks = await this.#daemon.get('/networks');
    if (connection !== this.#connection) return;
    this.#swarm.setTime(this.#wall.now());
    this.#swarm.setNetworks(readNetworks(networks));
  }

  #planManagers(): void {
    const pause = this.#swarm.areManagersChanging() ? CHANGING_MANAGERS_MS : MANAGERS_MS;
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
      this.#tasksDue.delete(id);
      this.#watchfulUntil.delete(id);
      this.#doubted.delete(id);
      this.#changing.delete(id);
    }
  }

  async #readTasks(connection: number, id: string): Promise<void> {
    const tasks = await this.#getOrGone('/tasks', { filters: JSON.stringify({ service: [id] }) });
    if (connection !== this.#connection) return;
    this.#swarm.setTime(this.#wall.now());
    // The service has just been removed. Reading it confirms that and removes its tasks.
    if (tasks === null) return void this.#servicesToRead.add(id);
    const listed = Array.isArray(tasks) ? tasks : [];
    if (this.#isDoubtful(id, listed)) return void this.#tasksDue.set(id, this.#wall.now() + DOUBT_MS);
    this.#storeTasks(id, listed);
    // Only the service shows whether an update is still running, and its end has no event.
    if (this.#swarm.isChanging(id)) this.#servicesToRead.add(id);
  }

  /** A stopping leader briefly returns no tasks at all, so an empty list is only believed the second time. */
  #isDoubtful(id: string, tasks: readonly unknown[]): boolean {
    const wasDoubted = this.#doubted.delete(id);
    if (tasks.length > 0 || wasDoubted || !this.#swarm.hasTasks(id)) return false;
    this.#doubted.add(id);
    return true;
  }

  /** Stores a service's tasks, and schedules the next read by whether they are changing. */
  #storeTasks(id: string, values: readonly unknown[]): void {
    const { epochMs } = this.#swarm;
    const read = (value: unknown) => {
      const known = this.#swarm.taskRow(id, idOf(fieldsOf(value)) ?? '');
      // Reuses unchanged rows, because few of a service's tasks change at a time.
      return known && known.version !== '' && known.version === versionOf(value) ? known : readTask(value, epochMs);
    };
    this.#swarm.setTasks(id, rowsOf(values, read));
    if (id === '') return;
    const now = this.#wall.now();
    const isChanging = this.#swarm.isChanging(id) || (this.#watchfulUntil.get(id) ?? 0) > now;
    if (isChanging) this.#changing.add(id);
    else this.#changing.delete(id);
    const pause = Math.max(CHANGING_POLL_MS, (this.#changing.size * 1000) / READS_PER_SECOND);
    this.#tasksDue.set(id, now + (isChanging ? Math.min(pause, STEADY_POLL_MS) : STEADY_POLL_MS));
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

  #lost(connection: number, outage: Outage): void {
    if (connection !== this.#connection) return;
    this.#disconnect();
    this.#markStale(outage, this.#pool.address);
    this.#cancelTimer = this.#wall.later(() => this.#search(outage), this.#reconnectPauseMs);
    this.#reconnectPauseMs = Math.min(LONGEST_PAUSE_MS, this.#reconnectPauseMs * 2);
  }

  #disconnect(): void {
    this.#connection += 1;
    this.#isConnected = false;
    this.#stream?.close();
    this.#stream = null;
    this.#cancelTimer();
    for (const cancel of this.#cancels) cancel();
    this.#cancels.clear();
  }

  #markStale(outage: Outage, manager: string): void {
    const swarm = this.#swarm;
    const lastGoodAt = this.#lastGoodAt === null ? null : Math.round((this.#lastGoodAt - swarm.epochMs) * 1000);
    swarm.setTime(this.#wall.now());
    swarm.setStale({ ...outage, lastGoodAt, manager });
    this.onChange();
    this.#onSettled();
  }
}

/** Returns the ids of the rows that are new or changed, and the known ids that are not listed. */
function differing<Row extends { id: string }>(
  rows: readonly Row[],
  knownIds: readonly string[],
  isKnown: (row: Row) => boolean,
): string[] {
  const listed = new Set(rows.map(({ id }) => id));
  return [...rows.filter((row) => !isKnown(row)).map(({ id }) => id), ...knownIds.filter((id) => !listed.has(id))];
}

function rowsOf<Row>(values: unknown, read: (value: unknown) => Row | null): Row[] {
  return (Array.isArray(values) ? values : []).map(read).filter((row) => row !== null);
}
