// @module-tag slow
import { beforeEach, describe, expect, it } from 'vitest';
import type { ApiRequest, ApiResponse } from '../../protocol/api.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import { type DaemonClient, DaemonError, type DaemonStream } from './daemon-client.ts';
import { Follower } from './follower.ts';
import { ManagerPool } from './manager-pool.ts';
import type { BytesReader } from './stream-chunks.ts';
import { SwarmState } from './swarm-state.ts';
import type { WallClock } from './wall-clock.ts';

const NODE1 = 'n1aaaaaaaaaaaaaaaaaaaaaaa';
const NODE2 = 'n2bbbbbbbbbbbbbbbbbbbbbbb';
const WEB = 'swebaaaaaaaaaaaaaaaaaaaaa';

/** A fake clock whose timers run when the test advances it. */
class TestWall implements WallClock {
  #now = 1_000_000;
  #timers: { at: number; callback: () => void }[] = [];
  now = () => this.#now;
  later(callback: () => void, ms: number): () => void {
    const timer = { at: this.#now + ms, callback };
    this.#timers.push(timer);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== timer);
    };
  }
  async pass(ms: number): Promise<void> {
    const end = this.#now + ms;
    for (;;) {
      await settled();
      const next = this.#timers.filter(({ at }) => at <= end).sort((a, b) => a.at - b.at)[0];
      if (!next) break;
      this.#timers = this.#timers.filter((timer) => timer !== next);
      this.#now = Math.max(this.#now, next.at);
      next.callback();
    }
    this.#now = end;
    await settled();
  }
}

/** Lets pending promises settle. */
async function settled(): Promise<void> {
  for (let turn = 0; turn < 40; turn++) await Promise.resolve();
}

/** A daemon whose objects the test changes. */
class TestDaemon implements DaemonClient {
  readonly close = (): void => {};
  nodes = new Map<string, object>();
  services = new Map<string, object>();
  tasks = new Map<string, { ServiceID: string }>();
  networks: object[] = [];
  isUp = true;
  readonly asked: string[] = [];
  #listeners = new Set<{ hear: (event: unknown) => void; end: (reason: string) => void }>();

  request(): Promise<ApiResponse> {
    throw new Error('a follower only reads');
  }
  stream({ path, query }: ApiRequest, read: BytesReader): DaemonStream {
    const done = this.get(path, query).then((body) => read(Buffer.from(JSON.stringify(body))));
    return { response: done.then(() => ({ status: 200, headers: {}, body: null })), done, close: () => {} };
  }
  async get(path: string, query: Readonly<Record<string, string>> = {}): Promise<unknown> {
    this.asked.push(path);
    if (!this.isUp) throw new DaemonError('connect ECONNREFUSED');
    if (path === '/info') return { Swarm: { NodeID: NODE2 } };
    if (path === '/networks') return this.networks;
    const [, kind, id] = path.split('/');
    const table: Map<string, object> = { nodes: this.nodes, services: this.services, tasks: this.tasks }[
      kind as 'nodes'
    ];
    if (id !== undefined) {
      const found = table.get(id);
      if (!found) throw new DaemonError('not found', 404);
      return found;
    }
    const unknown = (JSON.parse(query.filters ?? '{}') as { service?: string[] }).service?.find(
      (service) => !this.services.has(service),
    );
    if (unknown !== undefined) throw new DaemonError(`service ${unknown} not found`, 404);
    const services = query.filters ? (JSON.parse(query.filters) as { service: string[] }).service : null;
    return [...table.values()].filter(
      (one) => !services || services.includes((one as { ServiceID: string }).ServiceID),
    );
  }
  events(_: unknown, hear: (event: unknown) => void) {
    let end: (reason: string) => void = () => {};
    const ended = new Promise<string>((resolve) => {
      end = resolve;
    });
    const listener = { hear, end };
    this.#listeners.add(listener);
    return { ended, close: () => this.#listeners.delete(listener) };
  }
  tell(event: unknown): void {
    for (const { hear } of this.#listeners) hear(event);
  }
  die(): void {
    this.isUp = false;
    for (const { end } of this.#listeners) end('the stream of events ended');
    this.#listeners.clear();
  }
}

const node = (id: string, hostname: string, state = 'ready') => ({
  ID: id,
  Spec: { Role: 'manager', Availability: 'active' },
  Description: { Hostname: hostname, Resources: { NanoCPUs: 2e9, MemoryBytes: 4e9 } },
  Status: { State: state, Addr: '10.0.0.1' },
  ManagerStatus: { Leader: hostname === 'm1', Reachability: 'reachable' },
});
const service = (replicas: number) => ({
  ID: WEB,
  Version: { Index: replicas },
  CreatedAt: '2026-01-01T00:00:00Z',
  Spec: {
    Name: 'web',
    TaskTemplate: { ContainerSpec: { Image: 'nginx:1@sha256:00' } },
    Mode: { Replicated: { Replicas: replicas } },
  },
});
let born = 0;
const task = (id: string, slot: number, state: string, desired = 'running', nodeId = NODE1) => ({
  ID: id,
  ServiceID: WEB,
  Slot: slot,
  NodeID: nodeId,
  CreatedAt: new Date(Date.UTC(2026, 0, 1) + ++born * 1000).toISOString(),
  Status: { State: state },
  DesiredState: desired,
});
const serviceEvent = { Type: 'service', Action: 'update', Actor: { ID: WEB } };

describe('following a swarm', () => {
  let daemon: TestDaemon;
  let wall: TestWall;
  let swarm: SwarmState;
  let follower: Follower;

  beforeEach(async () => {
    daemon = new TestDaemon();
    daemon.nodes.set(NODE1, node(NODE1, 'm1'));
    daemon.nodes.set(NODE2, node(NODE2, 'm2'));
    daemon.services.set(WEB, service(1));
    daemon.tasks.set('t1', task('t1', 1, 'running'));
    wall = new TestWall();
    swarm = new SwarmState(wall.now());
    follower = new Follower(new ManagerPool([{ address: 'm2', client: daemon }], wall), swarm, wall);
    await follower.start();
  });
  const services = () => swarm.snapshot().services.map(({ name, running, desired }) => `${name} ${running}/${desired}`);
  const tasks = () => swarm.snapshot().tasks.map(({ id, state, machine }) => `${id} ${state} on ${machine}`);
  const told = () => swarm.takeEvents().map(({ kind, objects }) => `${kind} ${objects[0] ?? ''}`);

  it('reads everything once, and emits no events for existing objects', () => {
    expect(swarm.snapshot().nodes.map(({ machine }) => machine)).toEqual(['m1', 'm2']);
    expect(swarm.snapshot().quorum).toMatchObject({ leader: 'm1', needed: 2 });
    expect(swarm.watchedHost).toBe('m2');
    expect([services(), tasks()]).toEqual([['web 1/1'], ['t1 running on m1']]);
    expect(told()).toEqual(['watch.began ']);
  });

  it('follows the networks of the swarm, and which of them a service is on', async () => {
    const IPAM = { Config: [{ Subnet: '10.0.1.0/24' }] };
    daemon.networks = [
      { Id: 'b1', Name: 'bridge', Driver: 'bridge', Scope: 'local' },
      { Id: 'f1', Name: 'frontend', Driver: 'overlay', Scope: 'swarm', IPAM },
    ];
    const web = service(1);
    const Mounts = [{ Type: 'volume', Source: 'data', Target: '/data' }];
    const TaskTemplate = { ContainerSpec: { Mounts }, Networks: [{ Target: 'f1', Aliases: ['www', 7] }] };
    daemon.services.set(WEB, { ...web, Spec: { ...web.Spec, TaskTemplate } });
    daemon.tell({ Type: 'network', Action: 'create', scope: 'swarm', Actor: { ID: 'f1' } });
    daemon.tell(serviceEvent);
    await wall.pass(100);
    expect(swarm.takeDelta()).toMatchObject({
      networks: [{ id: 'f1', name: 'frontend', subnet: '10.0.1.0/24', ingress: false }],
      services: [{ networks: [{ id: 'f1', aliases: ['www'] }], mounts: [{ type: 'volume', source: 'data' }] }],
    });
  });

  it('polls rarely while nothing happens', async () => {
    daemon.asked.length = 0;
    await wall.pass(60_000);
    // The managers every 3 s, the service's tasks every 10 s, and three lists every 15 s.
    expect(daemon.asked.length).toBeLessThanOrEqual(20 + 6 + 12);
  });

  it('follows a scaling to its end', async () => {
    swarm.takeEvents();
    daemon.services.set(WEB, service(2));
    daemon.tell(serviceEvent);
    await wall.pass(100);
    expect(services()).toEqual(['web 1/2']);
    daemon.tasks.set('t2', task('t2', 2, 'preparing', 'running', NODE2));
    await wall.pass(1000);
    daemon.tasks.set('t2', task('t2', 2, 'running', 'running', NODE2));
    await wall.pass(1000);
    expect([services(), tasks()]).toEqual([['web 2/2'], ['t1 running on m1', 't2 running on m2']]);
    expect(told()).toEqual([
      'service.updated service:swebaaaaaaaaaaaaaaaaaaaaa',
      'task.created task:t2',
      'task.state task:t2',
      'task.state task:t2',
    ]);
  });

  it('reports the current image as a string with every update', async () => {
    swarm.takeEvents();
    daemon.services.set(WEB, service(2));
    daemon.tell(serviceEvent);
    await wall.pass(100);
    const [updated] = swarm.takeEvents();
    expect(updated.data).toEqual({
      name: 'web',
      image: expect.stringContaining('nginx'),
      replicas: { from: 1, to: 2 },
    });
  });

  it('names causes: the service for a new task, the task before for its successor', async () => {
    daemon.tasks.set('t1', task('t1', 1, 'failed', 'shutdown'));
    daemon.tell({
      Type: 'container',
      Action: 'die',
      Actor: { ID: 'c', Attributes: { 'com.docker.swarm.service.id': WEB } },
    });
    await wall.pass(500);
    daemon.tasks.set('t9', task('t9', 1, 'running'));
    await wall.pass(1000);
    const events = swarm.takeEvents();
    const failed = events.find(({ kind, data }) => kind === 'task.state' && data?.state === 'failed');
    const created = events.find(({ kind, objects }) => kind === 'task.created' && objects[0] === 'task:t9');
    expect(failed).toBeDefined();
    expect(created?.cause).toBe(failed?.id);
    expect(swarm.snapshot().tasks.find(({ id }) => id === 't1')?.successor).toBe('t9');
  });

  it('names the last of several tasks as the cause of the next one', async () => {
    daemon.tasks.set('t0', task('t0', 1, 'shutdown', 'shutdown'));
    daemon.tasks.set('t1', task('t1', 1, 'running'));
    daemon.tell(serviceEvent);
    await wall.pass(500);
    daemon.tasks.set('t1', {
      ...daemon.tasks.get('t1')!,
      ...{ Status: { State: 'failed' }, DesiredState: 'shutdown' },
    });
    daemon.tasks.set('t2', task('t2', 1, 'ready', 'ready'));
    await wall.pass(5000);
    const events = swarm.takeEvents();
    const failed = events.find(({ kind, data }) => kind === 'task.state' && data?.state === 'failed');
    const created = events.find(({ kind, objects }) => kind === 'task.created' && objects[0] === 'task:t2');
    expect([created?.cause, failed?.objects[0]]).toEqual([failed?.id, 'task:t1']);
  });

  it('keeps the time at which a task entered its state when the agent reports it again', async () => {
    const dated = (Timestamp: string) => ({ ...task('t1', 1, 'running'), Status: { State: 'running', Timestamp } });
    const since: (number | undefined)[] = [];
    for (const at of ['2026-01-01T00:00:00Z', '2026-01-01T00:00:09Z']) {
      daemon.tasks.set('t1', dated(at));
      daemon.tell(serviceEvent);
      await wall.pass(1000);
      since.push(swarm.snapshot().tasks[0]?.since);
    }
    expect(since[1]).toBe(since[0]);
  });

  it('reports why a task is pending, whether the reason is known at first or later', async () => {
    const waiting = (id: string, Err?: string) => ({ ...task(id, 1, 'pending'), Status: { State: 'pending', Err } });
    daemon.tasks.set('t1', waiting('t1', 'no suitable node'));
    const other = new SwarmState(wall.now());
    await new Follower(new ManagerPool([{ address: 'm2', client: daemon }], wall), other, wall).start();
    const reasons = (events: TraceEvent[]) => events.map(({ kind, data }) => `${kind} ${data?.err ?? ''}`);
    expect(reasons(other.takeEvents())).toEqual(['watch.began ', 'task.state no suitable node']);
    swarm.takeEvents();
    for (const err of [undefined, 'no suitable node', 'no suitable node']) {
      daemon.tasks.set('t1', waiting('t1', err));
      daemon.tell(serviceEvent);
      await wall.pass(1000);
    }
    expect(reasons(swarm.takeEvents())).toEqual(['task.state ', 'task.state no suitable node']);
  });

  it('distinguishes a task that is not restarted from one whose replacement is coming', async () => {
    const counts = async (...those: ReturnType<typeof task>[]) => {
      daemon.tasks = new Map(those.map((one) => [one.ID, one]));
      daemon.tell(serviceEvent);
      await wall.pass(1000);
      return swarm.snapshot().services[0]?.left;
    };
    const failed = task('t1', 1, 'failed', 'shutdown');
    expect(await counts(failed, task('t2', 1, 'ready', 'ready'))).toBeUndefined();
    expect(await counts(failed)).toBe(1);
  });

  it('parses a task again only if its version has changed', async () => {
    const versioned = (state: string, index: number) => ({ ...task('t1', 1, state), Version: { Index: index } });
    const seen: string[] = [];
    for (const [state, index] of [
      ['running', 5],
      ['failed', 5],
      ['failed', 6],
    ] as const) {
      daemon.tasks.set('t1', versioned(state, index));
      daemon.tell(serviceEvent);
      await wall.pass(1000);
      seen.push(tasks()[0]!);
    }
    expect(seen).toEqual(['t1 running on m1', 't1 running on m1', 't1 failed on m1']);
  });

  it('notices a node that is down, and counts its tasks as docker does', async () => {
    daemon.nodes.set(NODE1, node(NODE1, 'm1', 'down'));
    daemon.tell({ Type: 'node', Action: 'update', Actor: { ID: NODE1 } });
    await wall.pass(100);
    expect(services()).toEqual(['web 1/1']);
    expect(told()).toContain(`node.state node:${NODE1}`);
  });

  it('notices changes in manager reachability, which have no event', async () => {
    const unreachable = (one: ReturnType<typeof node>) => ({
      ...one,
      ManagerStatus: { Leader: false, Reachability: 'unreachable' },
    });
    daemon.nodes.set(NODE2, unreachable(node(NODE2, 'm2', 'down')));
    daemon.tell({ Type: 'node', Action: 'update', Actor: { ID: NODE2 } });
    await wall.pass(100);
    daemon.nodes.set(NODE2, unreachable(node(NODE2, 'm2')));
    daemon.tell({ Type: 'node', Action: 'update', Actor: { ID: NODE2 } });
    await wall.pass(100);
    daemon.nodes.set(NODE2, node(NODE2, 'm2'));
    await wall.pass(1000);
    expect(swarm.snapshot().quorum?.members.map(({ reachable }) => reachable)).toEqual([true, true]);
  });

  it('keeps the last snapshot while the daemon is unreachable, and catches up afterwards', async () => {
    swarm.takeEvents();
    daemon.die();
    await wall.pass(100);
    expect(swarm.snapshot().stale?.reason).toBe('the stream of events ended');
    expect(tasks()).toEqual(['t1 running on m1']);
    daemon.asked.length = 0;
    await wall.pass(120_000);
    expect(daemon.asked.filter((path) => path === '/nodes').length).toBeLessThan(20);
    daemon.isUp = true;
    daemon.tasks.delete('t1');
    daemon.tasks.set('t7', task('t7', 1, 'running', 'running', NODE2));
    await wall.pass(31_000);
    expect(swarm.snapshot().stale).toBeNull();
    expect([services(), tasks()]).toEqual([['web 1/1'], ['t7 running on m2']]);
    expect(told()).toEqual([
      'watch.lost ',
      'task.removed task:t1',
      'task.created task:t7',
      'task.state task:t7',
      'watch.returned ',
    ]);
  });

  it('reconnects although work was pending when the stream ended', async () => {
    daemon.tell(serviceEvent);
    daemon.die();
    daemon.isUp = true;
    await wall.pass(31_000);
    expect(swarm.snapshot().stale).toBeNull();
    daemon.nodes.set(NODE2, node(NODE2, 'm2', 'ready'));
    daemon.tell({ Type: 'node', Action: 'update', Actor: { ID: NODE2 } });
    await wall.pass(100);
    expect(swarm.snapshot().nodes.map(({ state }) => state)).toEqual(['ready', 'ready']);
  });

  it('doubts an empty task list at first, because a stopping leader returns one', async () => {
    swarm.takeEvents();
    const tasksThen = daemon.tasks;
    daemon.tasks = new Map();
    daemon.tell(serviceEvent);
    await wall.pass(500);
    daemon.tasks = tasksThen;
    await wall.pass(2000);
    expect([tasks(), told()]).toEqual([['t1 running on m1'], []]);
    daemon.tasks = new Map();
    daemon.tell(serviceEvent);
    await wall.pass(3000);
    expect(tasks()).toEqual([]);
  });

  it('forgets what is removed', async () => {
    daemon.services.clear();
    daemon.tasks.clear();
    daemon.tell({ ...serviceEvent, Action: 'remove' });
    await wall.pass(100);
    expect([services(), tasks()]).toEqual([[], []]);
    expect(told()).not.toContain('watch.lost ');
  });

  it('does not take a removed service for a daemon failure when its tasks are read first', async () => {
    swarm.takeEvents();
    daemon.services.clear();
    daemon.tasks.clear();
    daemon.tell({ Type: 'container', Actor: { ID: 'c', Attributes: { 'com.docker.swarm.service.id': WEB } } });
    await wall.pass(100);
    expect([services(), tasks()]).toEqual([[], []]);
    expect(told()).toEqual([`service.removed service:${WEB}`, 'task.removed task:t1']);
  });

  it.each([
    ['no object', null],
    ['an id that is markup', { Type: 'node', Actor: { ID: '<img src=x>' } }],
    ['a prototype', JSON.parse('{"Type":"service","Actor":{"ID":"__proto__"}}')],
    ['another type', { Type: 'volume', Actor: { ID: 'x' } }],
  ])('tolerates %s', async (_, event) => {
    daemon.tell(event);
    await wall.pass(1000);
    expect(services()).toEqual(['web 1/1']);
  });

  it('tolerates objects of any shape', async () => {
    daemon.nodes.set('x', { ID: 'x', Spec: 7, Description: { Hostname: 'a\u0000b\u202e'.repeat(500) }, Status: [] });
    daemon.nodes.set('y', { ID: 12 });
    daemon.services.set('z', { ID: 'z', Spec: { Name: null, Mode: 'x' }, Endpoint: { Ports: [null, 3] } });
    daemon.tasks.set('w', { ID: 'w', ServiceID: 'z', Status: { State: 'nonsense' } } as unknown as {
      ServiceID: string;
    });
    await follower.start();
    const { nodes } = swarm.snapshot();
    expect(nodes).toHaveLength(3);
    expect(nodes[2]?.machine.length).toBeLessThan(500);
  });
});
