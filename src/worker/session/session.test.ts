// @module-tag slow
import { describe, expect, test } from 'vitest';
import type { Cluster } from '../../engine/cluster.ts';
import { createCluster, formingCluster } from '../../images/clusters.ts';
import { applyDelta } from '../../protocol/apply-delta.ts';
import type { NetworkView } from '../../protocol/network-view.ts';
import { type NetworkTable, networkKeys, type Snapshot } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import type { PageCall, PageCallResult, SnapshotPace, WorkerMessage } from '../../protocol/worker-messages.ts';
import { createMessageTurn } from '../../sandbox/simulation/message-turn.ts';
import { Replayer, type SessionText } from '../../sandbox/simulation/recording.ts';
import { Screen } from '../../shell/text/screen.ts';
import * as commands from '../commands.ts';
import type { SessionPlatform } from '../platform.ts';
import { diffSnapshots } from '../playback/snapshot-delta.ts';
import { type PageConnection, Session } from './session.ts';

// Loads the tools up front, because the fake clock does not wait for imports.
await commands.fetchTools();

const start: Start = {
  name: 'test',
  title: 'Three managers',
  seed: 7,
  profile: 'docker',
  hosts: [1, 2, 3].map((number) => ({ name: `node${number}`, address: `192.168.99.10${number}` })),
  managers: 3,
  workers: 0,
  services: [{ name: 'web', image: 'nginx:1.26', replicas: 3 }],
};

/** Sorts the network's rows by key, because deltas do not carry the position of new rows. */
function inOrder(snapshot: Snapshot): Snapshot {
  const network: Record<string, unknown> = { ...snapshot.network };
  for (const [table, keyOf] of Object.entries(networkKeys) as [NetworkTable, (row: unknown) => string][])
    network[table] = [...(network[table] as object[])].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  return { ...snapshot, network: network as unknown as NetworkView };
}

/** A page at the other end, with a wall clock that the test moves. */
class Page {
  readonly session: PageConnection;
  readonly received: WorkerMessage[] = [];
  snapshot: Snapshot | null = null;
  draws = true;
  world: Cluster | null = null;
  pace: SnapshotPace | undefined;
  #wall = 0;
  #timers: { at: number; callback: () => void }[] = [];
  #turn = createMessageTurn();
  #nextCall = 1;

  constructor(change: Partial<SessionPlatform> = {}) {
    this.session = new Session({
      wallNow: () => this.#wall,
      later: (callback, ms) => void this.#timers.push({ at: this.#wall + ms, callback }),
      turn: this.#turn,
      createWorld: (given) => {
        this.world = createCluster(given);
        return this.world;
      },
      startNamed: (name) => (name === 'test' ? start : null),
      loadCommands: async () => commands,
      ...change,
    }).attach((message) => this.#receive(message));
  }

  static async open(): Promise<Page> {
    const page = new Page();
    await page.call({ call: 'load', start: 'test' });
    return page;
  }

  #receive(message: WorkerMessage): void {
    this.received.push(message);
    if (message.type === 'world') this.snapshot = message.snapshot;
    if (message.type === 'delta') {
      this.snapshot = applyDelta(this.snapshot!, message.delta);
      if (this.draws) this.session.receive({ type: 'drawn', sequence: message.sequence, pace: this.pace });
    }
  }

  of<Type extends WorkerMessage['type']>(type: Type): Extract<WorkerMessage, { type: Type }>[] {
    return this.received.filter((message) => message.type === type) as Extract<WorkerMessage, { type: Type }>[];
  }

  /** Lets wall time pass in small steps, running timers that are due. */
  async wall(ms: number): Promise<void> {
    const end = this.#wall + ms;
    while (this.#wall < end) {
      this.#wall = Math.min(end, this.#wall + 4);
      for (let round = 0; round < 5; round++) {
        const due = this.#timers.filter((timer) => timer.at <= this.#wall);
        this.#timers = this.#timers.filter((timer) => timer.at > this.#wall);
        for (const timer of due) timer.callback();
        await this.#turn();
      }
    }
  }

  async call<Kind extends PageCall['call']>(call: Extract<PageCall, { call: Kind }>) {
    const id = this.#nextCall++;
    this.session.receive({ type: 'call', id, call });
    for (let i = 0; i < 4000; i++) {
      const answer = this.received.find(
        (message) => (message.type === 'result' || message.type === 'failed') && message.id === id,
      );
      if (answer?.type === 'failed') throw new Error(answer.message);
      if (answer?.type === 'result') return answer.result as Extract<PageCallResult, { call: Kind }>;
      await this.wall(4);
    }
    throw new Error(`no answer to ${call.call}`);
  }

  time(change: { playing?: boolean; speed?: number; autoSlow?: boolean }): void {
    this.session.receive({ type: 'time', ...change });
  }

  /** Returns the lines on a host's terminal. */
  terminal(host: string): string[] {
    const screen = new Screen(100, 30);
    for (const message of this.of('terminal-output')) if (message.host === host) screen.write(message.data);
    return screen.rows();
  }
}

describe('time', () => {
  test('follows the wall clock, multiplied by the speed', async () => {
    const page = await Page.open();
    const from = page.world!.now;
    await page.wall(1000);
    expect((page.world!.now - from) / 1e6).toBeCloseTo(1, 1);
    page.time({ speed: 10 });
    const later = page.world!.now;
    await page.wall(1000);
    expect((page.world!.now - later) / 1e6).toBeCloseTo(10, 0);
  });

  test('can be paused, which also stops snapshots', async () => {
    const page = await Page.open();
    page.time({ playing: false });
    await page.wall(100);
    const { now } = page.world!;
    const deltas = page.of('delta').length;
    await page.wall(2000);
    expect(page.world!.now).toBe(now);
    expect(page.of('delta')).toHaveLength(deltas);
    expect(page.of('delta').at(-1)!.time.playing).toBe(false);
  });

  test('skips the wait for a dead node, and ends the skip the moment it is marked Down', async () => {
    const page = await Page.open();
    const victim = page.snapshot!.machines.find(({ isLeader }) => !isLeader)!.name;
    await page.call({ call: 'fault', fault: { kind: 'power-off', machine: victim } });
    await page.wall(1000);
    expect(page.of('delta').at(-1)!.time).toMatchObject({ rate: 1, skipping: null });
    await page.wall(7000);
    expect(page.of('delta').some(({ time }) => time.rate > 1 && time.skipping !== null)).toBe(true);
    const down = page
      .of('delta')
      .flatMap(({ events }) => events)
      .find(({ kind, data }) => kind === 'node.state' && data?.state === 'down')!;
    const seen = page.of('delta').find(({ events }) => events.some(({ id }) => id === down.id))!;
    expect(seen.time.now - down.at).toBeLessThan(100_000);
    expect(seen.time.rate).toBeLessThanOrEqual(1);
  });

  test('outside a story, slows down for a scheduling decision', async () => {
    const page = await Page.open();
    const run = (command) => page.call({ call: 'run', host: 'node1', command });
    await run('docker node update --availability drain node2');
    await run('docker service create -d --name agent --mode global nginx');
    await page.call({ call: 'advance', seconds: 30 });
    await run('docker node update --availability active node2');
    await page.wall(300);
    expect(page.of('delta').at(-1)!.time).toMatchObject({ rate: expect.closeTo(0, 3), slowed: 'scheduling' });
    await page.wall(4000);
    expect(page.of('delta').at(-1)!.time.rate).toBe(1);
  });

  test('can be advanced by hand, and the page sees where it got to', async () => {
    const page = await Page.open();
    page.time({ playing: false });
    await page.wall(50);
    const from = page.world!.now;
    const { result } = await page.call({ call: 'advance', seconds: 30 });
    expect(result.virtualSeconds).toBe(30);
    expect(result.events).toBeGreaterThan(100);
    await page.wall(50);
    expect(page.snapshot!.now).toBe(from + 30e6);
  });

  test('steps to the next event and stops there', async () => {
    const page = await Page.open();
    page.time({ playing: false });
    await page.wall(50);
    await page.call({ call: 'fault', fault: { kind: 'power-off', machine: page.snapshot!.quorum!.leader! } });
    const { event } = await page.call({ call: 'step' });
    expect(event!.at).toBe(page.world!.now);
  });

  test('steps past a queue event that is due at this very moment', async () => {
    const page = new Page();
    const published = { ...start, services: [{ ...start.services[0], publish: [{ published: 80, target: 80 }] }] };
    await page.call({ call: 'load', start: published, paused: true, clients: true });
    const from = page.world!.now;
    expect(page.world!.nextEventAt).toBe(from);
    await page.call({ call: 'step' });
    expect(page.world!.now).toBeGreaterThan(from);
  });

  test('advances a little if no event is coming', async () => {
    const page = await Page.open();
    page.time({ playing: false });
    await page.call({ call: 'advance', seconds: 60 });
    const from = page.world!.now;
    expect((await page.call({ call: 'step' })).event).toBeNull();
    expect(page.world!.now - from).toBe(10e6);
  });

  test('slows down while there is no leader, and nearly stops while votes are in flight', async () => {
    const page = await Page.open();
    page.time({ speed: 50 });
    const { leader } = page.snapshot!.quorum!;
    await page.call({ call: 'fault', fault: { kind: 'power-off', machine: leader! } });
    const seen = new Set<number>();
    for (let i = 0; i < 600 && page.snapshot!.quorum?.leader === leader; i++) await page.wall(20);
    for (let i = 0; i < 3000 && !page.snapshot!.quorum?.leader; i++) {
      await page.wall(20);
      seen.add(page.of('delta').at(-1)!.time.rate);
    }
    expect(page.snapshot!.quorum!.leader).not.toBe(leader);
    expect(seen).toContain(1);
    expect(Math.min(...seen)).toBeLessThan(0.001);
    await page.wall(2000);
    expect(page.of('delta').at(-1)!.time).toMatchObject({ rate: 50, slowed: null });
  });
});

describe('a violated invariant', () => {
  /** Two leaders in one term, which the engine never produces. */
  function fakeTwoLeaders(world: Cluster): void {
    const real = world.snapshot.bind(world);
    world.snapshot = () => {
      const snapshot = real();
      const machines = snapshot.machines.map((machine) =>
        machine.raft ? { ...machine, raft: { ...machine.raft, role: 'leader' as const } } : machine,
      );
      return { ...snapshot, machines };
    };
  }

  test.each([true, false])('is logged once by a server, and time goes on (a page draws: %s)', async (draws) => {
    const logged: string[] = [];
    const page = new Page({ logViolation: (message) => logged.push(message) });
    await page.call({ call: 'load', start: 'test' });
    page.draws = draws;
    await page.wall(500);
    fakeTwoLeaders(page.world!);
    await page.wall(2500);
    expect(logged).toEqual([
      expect.stringMatching(/^Invariant violated: A term has at most one leader .*; seed 7, at /),
    ]);
    const { now } = page.world!;
    await page.wall(500);
    expect(page.world!.now).toBeGreaterThan(now);
    expect(page.of('stopped')).toEqual([]);
  });

  test('stops time in the browser, once', async () => {
    const page = await Page.open();
    await page.wall(100);
    expect(page.of('stopped')).toEqual([]);
    fakeTwoLeaders(page.world!);
    await page.wall(500);
    const [stopped] = page.of('stopped');
    expect(stopped!.condition).toMatch(/^Invariant violated: A term has at most one leader \(term \d+ has two/);
    expect(page.snapshot!.checks![0]).toMatchObject({ id: 'one-leader', state: 'broken' });
    const { now } = page.world!;
    await page.wall(500);
    expect(page.world!.now).toBe(now);
    page.time({ playing: true });
    await page.wall(500);
    expect(page.world!.now).toBeGreaterThan(now);
    expect(page.of('stopped')).toHaveLength(1);
  });
});

describe('deltas', () => {
  test('add up to the snapshot', async () => {
    const page = await Page.open();
    await page.call({ call: 'run', host: 'node1', command: 'docker service scale -d web=5' });
    page.time({ playing: false });
    await page.call({ call: 'advance', seconds: 20 });
    await page.wall(50);
    const { recentMessages, recentRequests, checks, story, findings, surprises, earlyCalls, lastAction } =
      page.snapshot!;
    const added = { recentMessages, recentRequests, checks, story, findings, surprises, earlyCalls, lastAction };
    expect(inOrder(page.snapshot!)).toEqual({ ...inOrder(page.world!.snapshot()), ...added });
    expect(checks!.map(({ state }) => state)).not.toContain('broken');
    expect(page.snapshot!.services[0]).toMatchObject({ desired: 5, running: 5 });
  });

  test('list only new and removed messages, and show short-lived ones once', () => {
    const message = (id: number, change = {}) => ({
      id,
      from: 'a',
      to: 'b',
      departs: 0,
      arrives: 9,
      kind: 'x',
      ...change,
    });
    const picture = (messages: Snapshot['messages']) => ({ messages }) as Snapshot;
    const lost = { dropped: { at: 5, reasonCode: { code: 'packet-loss' } } };
    const after = picture([message(2), message(3, lost), message(4)]);
    expect(diffSnapshots(picture([message(1), message(2), message(3)]), after)).toMatchObject({
      messages: [message(3, lost), message(4)],
      removedMessages: [1],
    });
  });

  test('come ten times a second while only the clock runs', async () => {
    const page = await Page.open();
    page.time({ speed: 0.001 });
    await page.wall(200);
    const count = page.of('delta').length;
    await page.wall(1000);
    expect(page.of('delta').length - count).toBeLessThanOrEqual(11);
    expect(page.of('delta').length - count).toBeGreaterThanOrEqual(8);
  });

  test('wait for the page to have drawn the last one', async () => {
    const page = await Page.open();
    await page.wall(100);
    page.draws = false;
    await page.wall(100);
    const count = page.of('delta').length;
    await page.wall(1000);
    expect(page.of('delta')).toHaveLength(count);
    page.draws = true;
    page.session.receive({ type: 'drawn', sequence: page.of('delta').at(-1)!.sequence });
    await page.wall(100);
    expect(page.snapshot!.now).toBeGreaterThan(page.world!.now - 100_000);
  });

  test("keep the page's pace without losing a message", async () => {
    const [eager, calm] = [await Page.open(), await Page.open()];
    calm.pace = { routineMs: 2000, clockMs: 2000 };
    for (const page of [eager, calm]) {
      await page.call({ call: 'load', start: { ...start, profile: 'paper', managers: 3, workers: 0 } });
      await page.wall(5500);
      page.time({ playing: false });
      await page.wall(50);
    }
    const messages = (page: Page) =>
      new Set(page.of('delta').flatMap(({ delta }) => delta.recentMessages?.map(({ id }) => id) ?? []));
    expect(calm.of('delta').length).toBeLessThan(eager.of('delta').length / 5);
    expect(messages(calm).size).toBeGreaterThan(0);
    expect(messages(calm)).toEqual(messages(eager));
    expect(calm.snapshot!.now).toBe(calm.world!.now);
  });

  test('gather a routine change with those that follow it, and deliver it within the pace', async () => {
    const page = await Page.open();
    page.pace = { routineMs: 100, clockMs: 600 };
    await page.wall(10_000);
    const before = page.of('delta').length;
    await page.wall(20_000);
    const withMessages = page
      .of('delta')
      .slice(before)
      .flatMap(({ delta: { now, recentMessages } }) =>
        recentMessages?.length ? now - Math.min(...recentMessages.map(({ departs }) => departs)) : [],
      );
    expect(withMessages.length).toBeGreaterThanOrEqual(20);
    expect(withMessages.filter((age) => age >= 100_000).length).toBeGreaterThan(withMessages.length / 2);
    expect(Math.max(...withMessages)).toBeLessThan(150_000);
  });

  test('are not held back from a page that has made a call, even if it confirms an earlier one late', async () => {
    const page = await Page.open();
    await page.wall(3000);
    page.draws = false;
    await page.wall(300);
    const { now } = await page.call({ call: 'moment' });
    const { sequence } = page.of('delta').at(-1)!;
    page.session.receive({ type: 'drawn', sequence, pace: { routineMs: 2000, clockMs: 2000 } });
    await page.wall(150);
    expect(page.snapshot!.now).toBeGreaterThanOrEqual(now);
  });

  test('are not held back by the pace while time runs fast', async () => {
    const page = await Page.open();
    page.pace = { routineMs: 2000, clockMs: 2000 };
    page.time({ speed: 20 });
    await page.wall(1000);
    expect(page.snapshot!.now).toBeGreaterThan(page.world!.now - 2e6);
  });

  test('omit unchanged rows', async () => {
    const page = await Page.open();
    const before = page.world!.snapshot();
    expect(diffSnapshots(before, page.world!.snapshot())).toEqual({ now: before.now, eventCount: before.eventCount });
  });
});

describe('commands', () => {
  test('of a script give their screen and exit status', async () => {
    const page = await Page.open();
    const run = async (command: string) => (await page.call({ call: 'run', host: 'node1', command })).result;
    expect((await run('docker service ls')).screen).toMatch(/web +replicated +3\/3/);
    expect(await run('docker node ls -q | wc -l')).toMatchObject({ exit: 0, screen: '3' });
    expect(await run('nosuch')).toMatchObject({ exit: 127, screen: 'bash: nosuch: command not found' });
  });

  test('of a script take the time they need while paused', async () => {
    const page = await Page.open();
    page.time({ playing: false });
    await page.wall(50);
    const from = page.world!.now;
    expect((await page.call({ call: 'run', host: 'node1', command: 'sleep 5; echo up' })).result.screen).toBe('up');
    expect(page.world!.now - from).toBe(5e6);
  });

  test('on a host that does not exist are refused', async () => {
    const page = await Page.open();
    await expect(page.call({ call: 'run', host: 'node9', command: 'date' })).rejects.toThrow(
      'no host is named "node9"',
    );
  });

  test('of the page go through the Engine API', async () => {
    const page = await Page.open();
    const get = { method: 'GET', path: '/nodes' } as const;
    const { response } = await page.call({ call: 'request', host: 'node2', request: get });
    expect(response.status).toBe(200);
    expect(response.body).toHaveLength(3);
  });

  test('typed in a terminal show there', async () => {
    const page = await Page.open();
    page.session.receive({ type: 'terminal-open', host: 'node1', columns: 100, rows: 30 });
    page.session.receive({ type: 'terminal-input', host: 'node1', data: 'docker node ls -q | wc -l\r' });
    await page.wall(300);
    expect(page.terminal('node1')).toEqual(['docker@node1:~$ docker node ls -q | wc -l', '3', 'docker@node1:~$']);
  });

  test('of a button are typed there, with notes for faults', async () => {
    const page = await Page.open();
    page.session.receive({ type: 'terminal-note', host: 'node2', text: '# cable out: node2' });
    page.session.receive({ type: 'terminal-type', host: 'node2', command: 'echo hi' });
    await page.wall(100);
    expect(page.terminal('node2')).toEqual(['# cable out: node2', 'docker@node2:~$ echo hi', 'hi', 'docker@node2:~$']);
  });

  test('complete names of objects', async () => {
    const page = await Page.open();
    page.session.receive({ type: 'terminal-open', host: 'node1', columns: 100, rows: 30 });
    page.session.receive({ type: 'terminal-input', host: 'node1', data: 'docker service ps w\t' });
    await page.wall(100);
    expect(page.terminal('node1')).toEqual(['docker@node1:~$ docker service ps web']);
  });
});

test('help lists examples, and explains one command', async () => {
  const page = await Page.open();
  const run = async (data: string) => {
    page.session.receive({ type: 'terminal-input', host: 'node1', data });
    await page.wall(500);
    return page.terminal('node1').join('\n');
  };
  expect(await run('help\r')).toMatch(/^docker node ls +List the nodes/m);
  expect(await run('help docker service\r')).toContain('Usage:  docker service COMMAND');
  expect(await run('help nonsense\r')).toContain('No manual entry for nonsense');
});

describe('a terminal without power', () => {
  const power = (page: Page, on: boolean) =>
    page.call({ call: 'fault', fault: { kind: on ? 'power-on' : 'power-off', machine: 'node2' } });

  const off = 'node2 is powered off. Start it to get a prompt.';
  const type = (page: Page, data: string) => page.session.receive({ type: 'terminal-input', host: 'node2', data });

  test('answers typing, runs nothing, and has the typed text at its next prompt', async () => {
    const page = await Page.open();
    type(page, 'echo before\r');
    await page.wall(50);
    await power(page, false);
    type(page, 'echo later\r');
    await page.wall(50);
    const dark = ['docker@node2:~$ echo before', 'before', 'docker@node2:~$', off, off];
    expect(page.terminal('node2')).toEqual(dark);
    await power(page, true);
    await page.wall(50);
    expect(page.terminal('node2')).toEqual([...dark, 'docker@node2:~$ echo later']);
    type(page, '\x1b[A');
    await page.wall(50);
    expect(page.terminal('node2').at(-1)).toBe('docker@node2:~$ echo before');
  });

  test('hands the unfinished line and late keys to the next host, which does not run them', async () => {
    const page = await Page.open();
    type(page, 'docker sw');
    await page.wall(50);
    await power(page, false);
    type(page, 'arm le');
    page.session.receive({ type: 'terminal-move', host: 'node3', from: 'node2', note: 'moved' });
    type(page, 'ave -f\x1b[D\r');
    await page.wall(50);
    expect(page.terminal('node3')).toEqual(['moved', 'docker@node3:~$ docker swarm leave -f']);
  });

  test('keeps the lines that were typed apart', async () => {
    const page = await Page.open();
    await power(page, false);
    for (const key of '\recho one\r\recho two\r') type(page, key);
    page.session.receive({ type: 'terminal-move', host: 'node3', from: 'node2', note: 'moved' });
    for (const keys of ['echo three', '\r', 'echo four\rpwd']) type(page, keys);
    await page.wall(50);
    expect(page.terminal('node3').at(-1)).toBe('docker@node3:~$ echo one; echo two; echo three; echo four; pwd');
  });

  test('loses the command that ran, but no note', async () => {
    const page = await Page.open();
    page.session.receive({ type: 'terminal-input', host: 'node2', data: 'echo runs; sleep 30; echo never\r' });
    await page.wall(50);
    page.session.receive({ type: 'terminal-note', host: 'node2', text: 'power off: node2' });
    await power(page, false);
    await page.call({ call: 'advance', seconds: 60 });
    await power(page, true);
    await page.wall(50);
    expect(page.terminal('node2')).toEqual([
      'docker@node2:~$ echo runs; sleep 30; echo never',
      'runs',
      'power off: node2',
      '',
      'node2 is powered off. Start it to get a prompt.',
      'docker@node2:~$',
    ]);
  });

  test('says so from the beginning', async () => {
    const page = await Page.open();
    await power(page, false);
    page.session.receive({ type: 'terminal-open', host: 'node2', columns: 100, rows: 30 });
    await page.wall(50);
    expect(page.terminal('node2')).toEqual(['node2 is powered off. Start it to get a prompt.']);
  });
});

describe('clusters', () => {
  test('that do not exist are refused', async () => {
    const page = await Page.open();
    await expect(page.call({ call: 'load', start: 'nowhere' })).rejects.toThrow('there is no start named "nowhere"');
  });

  test('that start paused are deterministic, however late the shells load', async () => {
    const hashes: string[] = [];
    for (const turns of [0, 100]) {
      const nextTurn = createMessageTurn();
      const loadCommands = async () => {
        for (let turn = 0; turn < turns; turn++) await nextTurn();
        return commands;
      };
      const page = new Page({ loadCommands });
      const { now } = await page.call({ call: 'load', start: 'test', paused: true });
      await page.wall(40 + turns);
      expect(page.world!.now).toBe(now);
      page.session.receive({ type: 'terminal-type', host: 'node1', command: 'docker service scale -d web=6' });
      await page.call({ call: 'advance', seconds: 5 });
      expect(page.world!.snapshot().services[0]!.desired).toBe(6);
      hashes.push(page.world!.eventHash);
    }
    expect(hashes[1]).toBe(hashes[0]);
  });

  test('replace one another, and pending calls to the old one are rejected', async () => {
    const page = await Page.open();
    const owed = page.call({ call: 'run', host: 'node1', command: 'sleep 1000' });
    const refused = expect(owed).rejects.toThrow('another cluster has been loaded');
    await page.call({ call: 'load', start: { ...start, seed: 8 } });
    await refused;
    expect(page.snapshot!.seed).toBe(8);
  });

  test('stop on an internal error and offer the session for download', async () => {
    const page = await Page.open();
    page.world!.advance = () => {
      throw new Error('assertion failed');
    };
    await page.wall(100);
    const [crash] = page.of('crashed');
    expect(crash!.message).toContain('assertion failed');
    expect(JSON.parse(crash!.session)).toMatchObject({ version: 1, start: { seed: 7 } });
    await expect(page.call({ call: 'snapshot' })).rejects.toThrow('the simulation has stopped');
  });

  test('have the same events when replayed from their session', async () => {
    const page = await Page.open();
    page.time({ speed: 5 });
    await page.call({ call: 'run', host: 'node1', command: 'docker service create -q --name db redis:7' });
    await page.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node3' } });
    await page.call({ call: 'run', host: 'node2', command: 'docker service scale -d web=6; docker node ls' });
    await page.wall(2000);
    page.world!.advance = () => {
      throw new Error('enough');
    };
    const { now, eventHash } = page.world!;
    await page.wall(100);
    const session = JSON.parse(page.of('crashed')[0]!.session) as SessionText;
    const again = createCluster(session.start);
    new Replayer(again, session.inputs).playTo(now);
    expect([again.now, again.eventHash]).toEqual([now, eventHash]);
  });
});

describe('rewinding', () => {
  async function atThirty(): Promise<{ page: Page; from: number }> {
    const page = await Page.open();
    page.time({ playing: false });
    const from = page.world!.now;
    await page.call({ call: 'advance', seconds: 10 });
    await page.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node3' } });
    await page.call({ call: 'advance', seconds: 20 });
    await page.wall(50);
    return { page, from };
  }
  const power = (page: Page) => page.snapshot!.machines[2]!.power;
  const time = (page: Page) => page.of('delta').at(-1)!.time;

  test('shows an earlier time, and returns to the live end', async () => {
    const { page, from } = await atThirty();
    expect(power(page)).toBe(false);
    await page.call({ call: 'look', target: { at: from + 5e6 } });
    await page.wall(50);
    expect(power(page)).toBe(true);
    expect(page.snapshot!.now).toBe(from + 5e6);
    expect(time(page)).toMatchObject({ now: from + 5e6, newest: from + 30e6, playing: false });
    await page.call({ call: 'look', target: 'now' });
    await page.wall(50);
    expect(time(page)).toMatchObject({ now: from + 30e6, newest: null });
    expect(power(page)).toBe(false);
  });

  test('starts over at an earlier time, without repeating what followed', async () => {
    const { page, from } = await atThirty();
    await page.call({ call: 'look', target: { at: from + 5e6 }, startsOver: true });
    await page.call({ call: 'advance', seconds: 10 });
    await page.wall(50);
    expect(time(page)).toMatchObject({ now: from + 15e6, newest: null });
    expect(power(page)).toBe(true);
  });

  test('replays the past up to the live end, and continues', async () => {
    const { page, from } = await atThirty();
    await page.call({ call: 'look', target: { at: from + 28e6 } });
    page.time({ playing: true });
    await page.wall(1000);
    expect(page.snapshot!.now).toBeLessThan(from + 30e6);
    expect(time(page).newest).toBe(from + 30e6);
    await page.wall(3000);
    expect(time(page).newest).toBeNull();
    expect(page.snapshot!.now).toBeGreaterThan(from + 31e6);
  });

  test('steps back by commands and by events', async () => {
    const { page, from } = await atThirty();
    const { at } = await page.call({ call: 'look', target: 'command' });
    await page.wall(50);
    expect(at).toBe(from + 10e6);
    expect(power(page)).toBe(true);
    await page.call({ call: 'look', target: { at: from + 28e6 } });
    await page.wall(50);
    const { eventCount } = page.snapshot!;
    await page.call({ call: 'look', target: 'back' });
    await page.wall(50);
    expect(page.snapshot!.eventCount).toBeLessThan(eventCount);
    await page.call({ call: 'step' });
    await page.wall(50);
    expect(page.snapshot!.eventCount).toBe(eventCount);
  });

  test('a read in the past is answered from the past and starts no branch', async () => {
    const { page, from } = await atThirty();
    await page.call({ call: 'look', target: { at: from + 5e6 } });
    const { response } = await page.call({
      call: 'request',
      host: 'node3',
      request: { method: 'GET', path: '/containers/json' },
    });
    expect(response.status).toBe(200);
    expect(page.of('branches')).toEqual([]);
  });

  test('an input in the past starts a branch, and the original stays available', async () => {
    const { page, from } = await atThirty();
    await page.call({ call: 'look', target: { at: from + 5e6 } });
    await page.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node2' } });
    expect(page.of('branches').at(-1)).toMatchObject({
      current: 2,
      branches: [
        { id: 1, from: null, end: from + 30e6 },
        { id: 2, from: { branch: 1, at: from + 5e6 } },
      ],
    });
    await page.call({ call: 'advance', seconds: 10 });
    await page.wall(50);
    expect(page.snapshot!.machines.map((machine) => machine.power)).toEqual([true, false, true]);
    await page.call({ call: 'branch', id: 1 });
    await page.wall(50);
    expect(page.snapshot!.machines.map((machine) => machine.power)).toEqual([true, true, false]);
    const onProgress = page.of('branches').at(-1)!;
    const off = onProgress.events.find(({ kind, data }) => kind === 'input.fault' && data?.kind === 'power-off');
    expect(off?.machine).toBe('node3');
    expect(onProgress.events[0]!.id).toBe(onProgress.keep + 1);
  });

  test('a change typed in the past runs there, and ends the command that ran at the live end', async () => {
    const { page, from } = await atThirty();
    page.time({ playing: true });
    page.session.receive({ type: 'terminal-type', host: 'node1', command: 'docker events' });
    await page.wall(500);
    await page.call({ call: 'look', target: { at: from + 5e6 } });
    page.session.receive({ type: 'terminal-open', host: 'node2', columns: 100, rows: 30 });
    page.session.receive({ type: 'terminal-type', host: 'node2', command: 'docker volume create v; docker node ls' });
    page.time({ playing: true });
    await page.wall(1500);
    expect(page.of('branches').at(-1)!.current).toBe(2);
    expect(page.terminal('node2').join('\n')).toMatch(/node3\s+Ready/);
    expect(page.terminal('node1').join('\n')).toContain('branch 2');
    expect(page.terminal('node1').at(-1)).toBe('docker@node1:~$');
  });

  test("a script's command in the past runs there too", async () => {
    const { page, from } = await atThirty();
    await page.call({ call: 'look', target: { at: from + 5e6 } });
    const { result } = await page.call({ call: 'run', host: 'node1', command: 'docker service scale -d web=5' });
    expect(result.exit).toBe(0);
    await page.call({ call: 'advance', seconds: 10 });
    await page.wall(50);
    expect(page.snapshot!.services[0]).toMatchObject({ desired: 5, running: 5 });
    expect(power(page)).toBe(true);
  });
});

describe('breakpoints', () => {
  test('time stops at the matching event at any speed, live and in the past', async () => {
    const page = await Page.open();
    await page.call({ call: 'stop-at', conditions: ['node node3 down'] });
    page.time({ speed: 100 });
    await page.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node3' } });
    await page.wall(1000);
    const [stopped] = page.of('stopped');
    expect(stopped).toMatchObject({ condition: 'node node3 down', event: { kind: 'node.state' } });
    expect(page.world!.now).toBe(stopped!.event.at);
    expect(page.of('delta').at(-1)!.time.playing).toBe(false);
    const { result } = await page.call({ call: 'advance', seconds: 60 });
    expect(result.virtualSeconds).toBe(60);

    await page.call({ call: 'look', target: { at: stopped!.event.at - 5e6 } });
    page.time({ playing: true });
    await page.wall(1000);
    expect(page.of('stopped')).toHaveLength(2);
    expect(page.snapshot!.now).toBe(stopped!.event.at);
  });

  test('an invalid condition is rejected with the list of valid ones', async () => {
    const page = await Page.open();
    await expect(page.call({ call: 'stop-at', conditions: ['when it rains'] })).rejects.toThrow(
      'leader changes, election starts',
    );
  });
});

describe('forming a cluster', () => {
  test('reports progress if it is slow, and then loads', async () => {
    // Each reading of the clock is much later than the last.
    let wall = 0;
    const page = new Page({
      wallNow: () => (wall += 300),
      formWorld: (given) => formingCluster(given),
    });
    await page.call({ call: 'load', start: 'test' });
    const worlds = page.of('opening').map(({ world }) => world);
    const shares = worlds.flatMap((world) => (world ? [world.share] : []));
    expect(shares.length).toBeGreaterThan(2);
    expect(shares).toEqual([...shares].sort((a, b) => a - b));
    expect(shares.at(-1)).toBe(1);
    expect(worlds.at(-1)).toBeNull();
  });

  /** A page whose clusters form slowly. `meanwhile` runs once, after the first step of the scenario named `other`. */
  function slowPage(meanwhile: (page: Page) => void): Page {
    let wall = 0;
    const page: Page = new Page({
      wallNow: () => wall,
      startNamed: (name) => ({ ...start, name }),
      *formWorld(given) {
        wall += 1000;
        yield 0;
        if (given.name === 'other') meanwhile(page);
        return yield* formingCluster(given);
      },
    });
    return page;
  }

  test('keeps the previous cluster if it is cancelled, and can be tried again', async () => {
    const page = slowPage(({ session }) => session.receive({ type: 'open-stop' }));
    await page.call({ call: 'load', start: 'test', paused: true });
    await page.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node3' } });
    const before = await page.call({ call: 'snapshot' });
    await expect(page.call({ call: 'load', start: 'other' })).rejects.toThrow('Creating the cluster was cancelled.');
    expect(await page.call({ call: 'snapshot' })).toEqual(before);
    expect(page.of('opening').at(-1)?.world).toBeNull();
    await page.call({ call: 'load', start: 'third' });
    expect(page.of('world').map((world) => world.start.name)).toEqual(['test', 'third']);
  });

  test('loads the default scenario if the first cluster is cancelled', async () => {
    const page = slowPage(({ session }) => session.receive({ type: 'open-stop' }));
    await page.call({ call: 'load', start: 'other' });
    expect(page.of('world').map((world) => world.start.name)).toEqual(['first-swarm']);
  });

  test('holds other calls until the cluster is there', async () => {
    let early: Promise<unknown> | undefined;
    const page = slowPage((page) => {
      early = page.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node3' } });
    });
    await page.call({ call: 'load', start: 'other', paused: true });
    expect(await early).toMatchObject({ result: { ok: true } });
  });

  test('reports no progress if it is fast', async () => {
    expect((await Page.open()).of('opening')).toEqual([]);
  });
});
