// @module-tag slow
/** Outages, against daemons on loopback. The clock is fake, and moves only while no answer is on its way. */
import { createServer, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { connectDaemon, type DaemonClient } from './daemon-client.ts';
import { Follower } from './follower.ts';
import { ManagerPool } from './manager-pool.ts';
import { SwarmState } from './swarm-state.ts';
import type { WallClock } from './wall-clock.ts';

const NO_LEADER =
  "rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online.";
const DEADLINE = 'rpc error: code = DeadlineExceeded desc = context deadline exceeded';

const manager = (ID: string, Reachability = 'reachable') => ({
  ID,
  Spec: { Role: 'manager', Availability: 'active' },
  Description: { Hostname: ID },
  Status: { State: 'ready' },
  ManagerStatus: { Leader: ID === 'm1', Reachability },
});
const worker = (ID: string, State: string) => ({ ID, Spec: { Role: 'worker' }, Status: { State } });
const service = (ID: string, Replicas = 0) => ({ ID, Spec: { Name: ID, Mode: { Replicated: { Replicas } } } });

/** Requests that a daemon has neither answered nor decided to leave hanging. */
let travelling = 0;

class FakeDaemon {
  nodes: { ID: string }[] = [manager('m1'), manager('m2'), manager('m3'), worker('w1', 'ready')];
  services = [service('web')];
  clusterId = 'cluster1';
  loginMs = 0;
  /** `hanging` still answers pings, `frozen` answers nothing, and `off` drops every connection. */
  mode: 'up' | 'hanging' | 'frozen' | 'off' | { error: string } = 'up';
  readonly asked: string[] = [];
  readonly hanging: ServerResponse[] = [];
  /** Streams that get events. A stream that is taken out stays open. */
  streams: ServerResponse[] = [];
  readonly server: Server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '', 'http://docker');
    this.asked.push(pathname);
    const [, kind, id] = pathname.split('/');
    if (this.mode === 'off') return void request.socket.destroy();
    if (kind === 'events') {
      response.writeHead(200, { 'content-type': 'application/json' }).flushHeaders();
      this.streams.push(response);
      return this.onArrival(pathname);
    }
    if (this.mode === 'frozen' || (this.mode === 'hanging' && kind !== '_ping')) {
      this.hanging.push(response);
      return this.onArrival(pathname);
    }
    if (kind === '_ping') return void response.end('OK');
    const Cluster = { ID: this.mode === 'up' ? this.clusterId : '' };
    if (kind === 'info') return answer(response, 200, { Name: this.nodeId, Swarm: { NodeID: this.nodeId, Cluster } });
    if (typeof this.mode === 'object') return answer(response, 503, { message: this.mode.error });
    const rows = kind === 'nodes' ? this.nodes : kind === 'services' ? this.services : [];
    const found = id === undefined ? rows : rows.find(({ ID }) => ID === id);
    answer(response, found ? 200 : 404, found ?? { message: 'not found' });
  });
  readonly nodeId: string;
  /** The callback that ends the wait for each pending request, by path. */
  readonly #waits: { path: string; end: () => void }[] = [];
  #onEvent: () => void = () => {};

  constructor(nodeId: string) {
    this.nodeId = nodeId;
  }

  onArrival(path: string): void {
    this.#waits.find((wait) => wait.path === path)?.end();
  }

  /** Returns a real client that also counts what is on its way. */
  async connect(): Promise<DaemonClient> {
    await new Promise<void>((resolve) => this.server.listen(0, '127.0.0.1', resolve));
    const { port } = this.server.address() as AddressInfo;
    const client = connectDaemon({ kind: 'tcp', host: '127.0.0.1', port, tls: null });
    return {
      ...client,
      loginMs: () => this.loginMs,
      get: (path, query) => this.#track(path, client.get(path, query)),
      stream: (request, read) => {
        const stream = client.stream(request, read);
        this.#track(request.path, Promise.all([stream.response, stream.done]));
        return stream;
      },
      events: (query, onEvent) => {
        const stream = client.events(query, (event) => {
          onEvent(event);
          this.#onEvent();
        });
        this.#track('/events', stream.ended);
        return stream;
      },
    };
  }

  #track<Value>(path: string, result: Promise<Value>): Promise<Value> {
    const end = () => {
      if (!this.#waits.includes(wait)) return;
      this.#waits.splice(this.#waits.indexOf(wait), 1);
      travelling -= 1;
    };
    const wait = { path, end };
    this.#waits.push(wait);
    travelling += 1;
    result.then(end, end);
    return result;
  }

  /** Resolves when the watcher has received the event. */
  emit(event: object): Promise<void> {
    return new Promise((resolve) => {
      this.#onEvent = resolve;
      for (const stream of this.streams) stream.write(`${JSON.stringify(event)}\n`);
    });
  }
}

function answer(response: ServerResponse, status: number, body: unknown): void {
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}

const turn = () => new Promise((resolve) => setImmediate(resolve));
async function until(isDone: () => boolean): Promise<void> {
  do await turn();
  while (!isDone());
}

const cleanups: (() => void)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) cleanup();
  await until(() => travelling === 0);
});

async function watch(...daemons: FakeDaemon[]) {
  let now = 0;
  const timers = new Set<{ at: number; callback: () => void }>();
  const wall: WallClock = {
    now: () => now,
    later(callback, ms) {
      const timer = { at: now + ms, callback };
      timers.add(timer);
      return () => void timers.delete(timer);
    },
  };
  const pass = async (ms: number) => {
    const end = now + ms;
    for (;;) {
      await until(() => travelling === 0);
      const [next] = [...timers].filter(({ at }) => at <= end).sort((a, b) => a.at - b.at);
      now = next?.at ?? end;
      if (!next) return;
      timers.delete(next);
      next.callback();
    }
  };
  const managers = await Promise.all(
    daemons.map(async (one) => ({ address: one.nodeId, client: await one.connect() })),
  );
  const pool = new ManagerPool(managers, wall);
  const swarm = new SwarmState(0);
  const follower = new Follower(pool, swarm, wall);
  cleanups.push(() => {
    follower.close();
    pool.client.close();
    for (const { server } of daemons) server.close().closeAllConnections();
  });
  const started = follower.start();
  await pass(0);
  /** The daemon that a command in the terminal reaches. */
  const commanded = async () => (await pool.client.request({ method: 'GET', path: '/info' })).body;
  return { swarm, pass, started, commanded, stale: () => swarm.snapshot().stale };
}

describe('the event stream', () => {
  it('may die silently: the next listing catches up and replaces it', async () => {
    const daemon = new FakeDaemon('m1');
    const { swarm, pass } = await watch(daemon);
    daemon.streams = [];
    daemon.services = [service('api')];
    daemon.nodes[3] = worker('w1', 'down');
    await pass(16_000);
    const { services, nodes, stale } = swarm.snapshot();
    expect(services.map(({ name }) => name)).toEqual(['api']);
    expect([nodes.find(({ id }) => id === 'w1')?.state, stale]).toEqual(['down', null]);
    expect(daemon.streams).toHaveLength(1);
    daemon.services = [service('api', 3)];
    await daemon.emit({ Type: 'service', Action: 'update', Actor: { ID: 'api' } });
    await pass(100);
    expect(swarm.snapshot().services[0]?.desired).toBe(3);
  });

  it('is replaced after a silent minute, without an outage', async () => {
    const daemon = new FakeDaemon('m1');
    const { swarm, pass } = await watch(daemon);
    await pass(59_000);
    expect(daemon.streams).toHaveLength(1);
    await pass(2000);
    expect(daemon.streams).toHaveLength(2);
    expect(swarm.takeEvents().map(({ kind }) => kind)).toEqual(['watch.began']);
  });

  it.each([
    ['exec_create: /bin/sh -c true', 0],
    ['exec_start: /bin/sh -c true', 0],
    ['exec_die', 0],
    ['health_status: unhealthy', 1],
  ])('answers "%s" with %i reads of tasks', async (Action, reads) => {
    const daemon = new FakeDaemon('m1');
    const { pass } = await watch(daemon);
    daemon.asked.length = 0;
    const Actor = { ID: 'c1', Attributes: { 'com.docker.swarm.service.id': 'web' } };
    await daemon.emit({ Type: 'container', Action, Actor });
    await pass(100);
    expect(daemon.asked).toEqual(Array(reads).fill('/tasks'));
  });
});

describe('a missing leader', () => {
  it('is marked while requests hang, named when the manager names it, and over when a leader answers', async () => {
    const daemon = new FakeDaemon('m1');
    const { pass, stale } = await watch(daemon);
    await pass(3000);
    daemon.mode = 'hanging';
    await pass(5000);
    expect(stale()).toMatchObject({ cause: 'stalled', since: 8e6, lastGoodAt: 3e6, manager: 'm1' });
    await pass(8000);
    daemon.mode = { error: NO_LEADER };
    await pass(5000);
    expect(stale()).toMatchObject({ cause: 'no-leader', reason: NO_LEADER, since: 8e6, lastGoodAt: 3e6 });
    await pass(60_000);
    expect(stale()?.cause).toBe('no-leader');
    daemon.mode = 'up';
    await pass(3000);
    expect(stale()).toBeNull();
  });

  it("is not concluded from the daemon's deadline error", async () => {
    const daemon = new FakeDaemon('m1');
    const { swarm, pass } = await watch(daemon);
    daemon.mode = 'hanging';
    await pass(25_000);
    for (const response of daemon.hanging.splice(0)) answer(response, 504, { message: DEADLINE });
    await pass(10_000);
    expect(swarm.takeEvents().filter(({ kind }) => kind === 'watch.lost')).toMatchObject([
      { data: { cause: 'stalled' } },
    ]);
  });

  it('stays the cause while further requests hang', async () => {
    const daemon = new FakeDaemon('m1');
    const { pass, stale } = await watch(daemon);
    daemon.mode = { error: NO_LEADER };
    await pass(5000);
    daemon.mode = 'hanging';
    await pass(10_000);
    expect(stale()?.cause).toBe('no-leader');
  });

  it('stays the cause while answers are late, until the manager has been silent for long', async () => {
    const daemon = new FakeDaemon('m1');
    const { pass, stale } = await watch(daemon);
    daemon.mode = { error: NO_LEADER };
    await pass(5000);
    daemon.mode = 'frozen';
    await pass(10_000);
    expect(stale()?.cause).toBe('no-leader');
    await pass(20_000);
    expect(stale()?.cause).toBe('unreachable');
  });

  it('is probed over the connections that are open', async () => {
    const daemon = new FakeDaemon('m1');
    const { pass, stale } = await watch(daemon);
    let connections = 0;
    daemon.server.on('connection', () => connections++);
    daemon.mode = { error: NO_LEADER };
    await pass(60_000);
    expect([stale()?.cause, connections]).toEqual(['no-leader', 0]);
  });

  it('is not suspected while a request may be waiting for a slow login', async () => {
    const daemon = new FakeDaemon('m1');
    daemon.loginMs = 3000;
    const { pass, stale } = await watch(daemon);
    daemon.mode = 'frozen';
    await pass(7900);
    expect(stale()).toBeNull();
    await pass(100);
    expect(stale()).toMatchObject({ cause: 'unreachable', reason: 'no answer for 5 s' });
  });

  it('keeps its cause while old probes run out of time', async () => {
    const daemon = new FakeDaemon('m1');
    const { swarm, pass } = await watch(daemon);
    daemon.mode = 'hanging';
    await pass(60_000);
    expect(swarm.takeEvents().filter(({ kind }) => kind === 'watch.lost')).toHaveLength(1);
  });

  it('is a lost quorum if that shows in the node list of a leader that has not stepped down yet', async () => {
    const daemon = new FakeDaemon('m1');
    const { swarm, pass, stale } = await watch(daemon);
    daemon.nodes = [manager('m1'), manager('m2', 'unreachable'), manager('m3')];
    await pass(3000);
    expect(stale()).toBeNull();
    daemon.nodes[2] = manager('m3', 'unreachable');
    await pass(10_000);
    expect(stale()).toMatchObject({ cause: 'lost-quorum', reason: 'the leader reaches only 1 of 3 managers' });
    daemon.mode = { error: NO_LEADER };
    await pass(10_000);
    expect(stale()?.cause).toBe('lost-quorum');
    expect(swarm.takeEvents().filter(({ kind }) => kind === 'watch.lost')).toHaveLength(1);
  });

  it.each([
    ['frozen', 'unreachable'],
    ['off', 'unreachable'],
    [{ error: 'This node is not a swarm manager.' }, 'refused'],
    [{ error: 'rpc error: code = Unavailable desc = connection error' }, 'stalled'],
  ] as const)('is not blamed when the daemon is %j', async (mode, cause) => {
    const daemon = new FakeDaemon('m1');
    const { pass, stale } = await watch(daemon);
    daemon.mode = mode;
    await pass(5000);
    expect(stale()?.cause).toBe(cause);
    await pass(10_000);
    expect(stale()?.cause).toBe(cause);
  });

  it('does not hold up the start', async () => {
    const daemon = new FakeDaemon('m1');
    daemon.mode = 'hanging';
    const { pass, stale, started } = await watch(daemon);
    await pass(5000);
    await started;
    expect(stale()).toMatchObject({ cause: 'stalled', lastGoodAt: null });
  });
});

describe('several managers', () => {
  it.each(['off', 'frozen', 'hanging', { error: NO_LEADER }] as const)(
    'take over from one that is %j, for commands too',
    async (mode) => {
      const [first, second] = [new FakeDaemon('m1'), new FakeDaemon('m2')];
      const { swarm, pass, stale, commanded } = await watch(first, second);
      expect([await commanded(), second.asked]).toMatchObject([{ Name: 'm1' }, []]);
      first.mode = mode;
      second.services = [service('web', 2)];
      await pass(6000);
      expect([stale(), swarm.watchedHost, swarm.snapshot().services[0]?.desired]).toEqual([null, 'm2', 2]);
      expect(await commanded()).toMatchObject({ Name: 'm2' });
    },
  );

  it('start with the first that answers, without an outage', async () => {
    const [first, second] = [new FakeDaemon('m1'), new FakeDaemon('m2')];
    first.mode = 'off';
    const { swarm } = await watch(first, second);
    expect([swarm.watchedHost, swarm.takeEvents().map(({ kind }) => kind)]).toEqual(['m2', ['watch.began']]);
  });

  it('report the missing leader that a survivor sees, rather than the dead daemon', async () => {
    const [first, second] = [new FakeDaemon('m1'), new FakeDaemon('m2')];
    const { pass, stale } = await watch(first, second);
    first.mode = 'off';
    second.mode = { error: NO_LEADER };
    await pass(10_000);
    expect(stale()).toMatchObject({ cause: 'no-leader', manager: 'm2' });
  });

  it.each(['up', { error: NO_LEADER }] as const)('exclude a manager of another swarm that is %j', async (mode) => {
    const [first, other] = [new FakeDaemon('m1'), new FakeDaemon('x1')];
    Object.assign(other, { clusterId: 'cluster2', services: [service('other')], mode });
    const { swarm, pass, stale, commanded } = await watch(first, other);
    first.mode = 'off';
    await pass(20_000);
    expect(stale()).toMatchObject({ cause: 'unreachable', manager: 'm1' });
    expect(swarm.snapshot().services.map(({ name }) => name)).toEqual(['web']);
    await expect(commanded()).rejects.toThrow();
    first.mode = 'up';
    await pass(11_000);
    expect(stale()).toBeNull();
  });

  it('send no command to an address that another swarm has taken over', async () => {
    const [first, second] = [new FakeDaemon('m1'), new FakeDaemon('m2')];
    const { pass, commanded } = await watch(first, second);
    first.mode = second.mode = 'off';
    await pass(4000);
    Object.assign(first, { clusterId: 'cluster2', mode: 'up' });
    await pass(11_000);
    await expect(commanded()).rejects.toThrow('another swarm');
  });
});
