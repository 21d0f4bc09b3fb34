// @module-tag slow
/** Two simulations side by side: one clock drives both, each evolves by itself, and inputs are mirrored. */

import { describe, expect, test } from 'vitest';
import { hostsNamed } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import type { PageCall, PageCallResult, WorkerMessage } from '../../protocol/worker-messages.ts';
import { createMessageTurn } from '../../sandbox/simulation/message-turn.ts';
import * as commands from '../commands.ts';
import { type PageConnection, Session } from './session.ts';

// The pages' clock does not wait for code to load.
await Promise.all([
  commands.fetchTools(),
  import('../sharing/exits.ts'),
  import('../sharing/readers.ts'),
  import('./session-what-if.ts'),
]);

const start = (managers: number, seed = 7): Start => ({
  name: 'test',
  title: `${managers} managers`,
  seed,
  profile: 'docker',
  hosts: hostsNamed(5),
  managers,
  workers: 5 - managers,
  services: [{ name: 'web', image: 'nginx:1.26', replicas: 4 }],
});

/** A page per side, and a wall clock that runs by itself. */
class Pages {
  readonly #session: Session;
  readonly received: WorkerMessage[] = [];
  left: PageConnection;
  right: PageConnection | null = null;
  #wall = 0;
  #timers: { at: number; callback: () => void }[] = [];
  #turn = createMessageTurn();
  #last = 0;

  constructor() {
    this.#session = new Session({
      wallNow: () => this.#wall,
      later: (callback, ms) => void this.#timers.push({ at: this.#wall + ms, callback }),
      turn: this.#turn,
      createWorld: (given) => createCluster(given),
      startNamed: () => null,
      loadCommands: async () => commands,
    });
    this.left = this.#session.attach((message) => this.received.push(message));
  }

  static async of(wanted: Start): Promise<Pages> {
    const pages = new Pages();
    await pages.call({ call: 'load', start: wanted });
    pages.left.receive({ type: 'time', playing: false });
    await pages.wall(20);
    return pages;
  }

  async wall(ms: number): Promise<void> {
    const end = this.#wall + ms;
    while (this.#wall < end) {
      this.#wall = Math.min(end, this.#wall + 4);
      const due = this.#timers.filter((timer) => timer.at <= this.#wall);
      this.#timers = this.#timers.filter((timer) => timer.at > this.#wall);
      for (const timer of due) timer.callback();
      for (let round = 0; round < 4; round++) await this.#turn();
    }
  }

  async call<Kind extends PageCall['call']>(
    call: Extract<PageCall, { call: Kind }>,
    side: 'left' | 'right' = 'left',
  ): Promise<Extract<PageCallResult, { call: Kind }>> {
    const id = ++this.#last;
    (side === 'left' ? this.left : this.right!).receive({ type: 'call', id, call });
    // The call may first have to import its code, which takes real time.
    for (;;) {
      const answer = this.received.find(
        (message) => (message.type === 'result' || message.type === 'failed') && message.id === id,
      );
      if (answer?.type === 'failed') throw new Error(answer.message);
      if (answer?.type === 'result') return answer.result as Extract<PageCallResult, { call: Kind }>;
      await this.wall(4);
    }
  }

  async compare(wanted: Extract<PageCall, { call: 'compare' }>['with']): Promise<void> {
    await this.call({ call: 'compare', with: wanted });
    this.right = this.#session.attachToFollower((message) => this.received.push(message));
  }

  /** Compares two new clusters, each of which has run for ten seconds. */
  async compareScenarios(left: Start, right: Start): Promise<void> {
    await this.call({ call: 'load', start: right, paused: true });
    const { link } = await this.call({ call: 'share', view: '' });
    await this.call({ call: 'load', start: left, paused: true });
    await this.compare({ link });
    await this.call(advance(10));
  }

  watch(run: number): void {
    this.right = this.#session.attachToFollower((message) => this.received.push(message), run);
  }

  async both(): Promise<[left: Snapshot, right: Snapshot]> {
    return [
      (await this.call({ call: 'snapshot' })).snapshot,
      (await this.call({ call: 'snapshot' }, 'right')).snapshot,
    ];
  }

  async hashes(): Promise<string[]> {
    return [
      (await this.call({ call: 'share', view: '' })).hash,
      (await this.call({ call: 'share', view: '' }, 'right')).hash,
    ];
  }
}

const advance = (seconds: number) => ({ call: 'advance', seconds }) as const;
const powerOff = (machine: string) => ({ call: 'fault', fault: { kind: 'power-off', machine } }) as const;

describe('comparing two scenarios', () => {
  test('the sides share one clock, whichever is advanced', async () => {
    const pages = await Pages.of(start(3));
    await pages.compareScenarios(start(3), start(4));
    for (const side of ['left', 'right', 'left'] as const) {
      await pages.call(advance(7), side);
      const [left, right] = await pages.both();
      expect(left.now).toBe(right.now);
    }
    const [left, right] = await pages.both();
    expect(left.now).toBeGreaterThanOrEqual(31e6);
    expect([left.quorum!.members.length, right.quorum!.members.length]).toEqual([3, 4]);
  });

  test('the sides play together, each with its own events', async () => {
    const pages = await Pages.of(start(3));
    await pages.compareScenarios(start(3), start(4));
    const [{ now: from }] = await pages.both();
    pages.right!.receive({ type: 'time', playing: true, speed: 10 });
    await pages.wall(1000);
    pages.left.receive({ type: 'time', playing: false });
    await pages.wall(20);
    const [left, right] = await pages.both();
    expect(left.now - from).toBeGreaterThan(5e6);
    expect(right.now).toBe(left.now);
  });

  test('a fault hits both sides: losing two managers breaks quorum with three and with four', async () => {
    const pages = await Pages.of(start(3));
    await pages.compareScenarios(start(3), start(4));
    await pages.call(powerOff('node1'));
    await pages.call(advance(40));
    const [left, right] = await pages.both();
    expect([left, right].map((side) => side.machines[0]!.power)).toEqual([false, false]);
    expect([left, right].map((side) => side.quorum!.leader !== null)).toEqual([true, true]);
    await pages.call(powerOff('node2'), 'right');
    await pages.call(advance(40));
    const later = await pages.both();
    expect(later.map((side) => side.quorum!.leader)).toEqual([null, null]);
    expect(later.map((side) => side.quorum!.needed)).toEqual([2, 3]);
  });

  test('commands go to both sides, or to one alone', async () => {
    const pages = await Pages.of(start(3));
    await pages.compareScenarios(start(3), start(4));
    await pages.call({ call: 'run', host: 'node1', command: 'docker service scale -d web=7' });
    await pages.call({ call: 'compare-both', on: false });
    await pages.call({ call: 'run', host: 'node1', command: 'docker service create -d --name only nginx' }, 'right');
    await pages.call(advance(10));
    const [left, right] = await pages.both();
    expect(left.now).toBe(right.now);
    expect(left.services.map(({ name, running }) => [name, running])).toEqual([['web', 7]]);
    expect(right.services.map(({ name, running }) => [name, running])).toEqual([
      ['web', 7],
      ['only', 1],
    ]);
    expect(pages.received.find(({ type }) => type === 'ran-beside')).toMatchObject({ exit: 0, host: 'node1' });
  });

  test('the sides rewind together', async () => {
    const pages = await Pages.of(start(3));
    await pages.compareScenarios(start(3), start(4));
    await pages.call(advance(20));
    const { at } = await pages.call({ call: 'look', target: { at: 8e6 } }, 'right');
    expect(at).toBe(8e6);
    expect((await pages.both()).map(({ now }) => now)).toEqual([8e6, 8e6]);
    await pages.call({ call: 'look', target: 'now' });
    const [left, right] = await pages.both();
    expect(left.now).toBe(right.now);
    expect(left.now).toBeGreaterThan(28e6);
  });

  test('runs are deterministic, and the left side is the same as when it runs alone', async () => {
    const course = async (): Promise<string[]> => {
      const pages = await Pages.of(start(3));
      await pages.compareScenarios(start(3), start(4));
      await pages.call(powerOff('node1'));
      await pages.call(advance(30));
      return pages.hashes();
    };
    const [left, right] = await course();
    expect(await course()).toEqual([left, right]);
    const alone = createCluster(start(3));
    const pages = await Pages.of(start(3));
    await pages.compareScenarios(start(3), start(4));
    const [{ now }] = await pages.both();
    alone.advance(now);
    expect((await pages.hashes())[0]).toBe(alone.eventHash);
  });
});

test('a page that lags behind gets no event of the branch that it has left', async () => {
  const pages = await Pages.of(start(3));
  await pages.call(advance(10));
  await pages.call(powerOff('node4'));
  const { eventCount } = await pages.call({ call: 'moment' });
  await pages.call(powerOff('node5'));
  await pages.call(advance(30));
  const seen = pages.received.length;
  await pages.call({ call: 'look', target: { before: eventCount + 1 }, startsOver: true });
  pages.left.receive({ type: 'drawn', sequence: Number.MAX_SAFE_INTEGER });
  await pages.wall(20);
  const events = pages.received.slice(seen).flatMap((message) => ('events' in message ? message.events : []));
  expect(events.filter(({ kind }) => kind === 'machine.power-off').map(({ machine }) => machine)).toEqual(['node4']);
});

test.each(['left', 'right'] as const)('a Raft move and its undo on the %s apply to both sides', async (side) => {
  const pages = await Pages.of(start(3));
  await pages.compareScenarios(start(3), start(5));
  const holdOf = async (one) => (await pages.call({ call: 'snapshot' }, one)).snapshot.raftHold;
  const moves = async () => [(await holdOf('left'))?.moves, (await holdOf('right'))?.moves];
  await pages.call({ call: 'fault', fault: { kind: 'raft-hold' } }, side);
  for (const machine of ['node2', 'node3']) {
    await pages.call({ call: 'fault', fault: { kind: 'raft-timeout', machine } }, side);
    expect(await moves()).toEqual([1, 1]);
    await pages.call({ call: 'undo' }, side);
    expect(await moves()).toEqual([0, 0]);
  }
});

describe('comparing two branches', () => {
  test('the sides show the same time, advance together, and can be swapped', async () => {
    const pages = await Pages.of(start(3));
    await pages.call(advance(10));
    await pages.call(powerOff('node5'));
    await pages.call(advance(30));
    await pages.call({ call: 'look', target: { at: 9e6 } });
    await pages.call({ call: 'run', host: 'node1', command: 'docker service scale -d web=2' });
    await pages.compare({ branch: 1 });
    await pages.call({ call: 'compare-both', on: false });
    const power = async () => (await pages.both()).map(({ machines }) => machines[4]!.power);
    const now = async () => (await pages.both()).map((side) => side.now);
    expect(new Set(await now()).size).toBe(1);
    expect(await power()).toEqual([true, true]);
    await pages.call(advance(45));
    expect(new Set(await now()).size).toBe(1);
    expect(await power()).toEqual([true, false]);
    await pages.call({ call: 'branch', id: 1 });
    expect(new Set(await now()).size).toBe(1);
    expect(await power()).toEqual([false, true]);
  });

  test('a branch is not compared with itself', async () => {
    const pages = await Pages.of(start(3));
    await expect(pages.compare({ branch: 1 })).rejects.toThrow('there is no other branch 1');
  });
});

test('a watched run of What if ends as its dot says, and leaves the cluster alone', async () => {
  const pages = await Pages.of(start(3));
  await pages.call(powerOff('node1'));
  const before = await pages.call({ call: 'share', view: '' });
  const question = { changes: [{ name: 'quick', lines: ['docker swarm update --dispatcher-heartbeat 1s'] }], runs: 2 };
  const { answer } = await pages.call({ call: 'what-if', question });
  const dots = [0, 1].map((variant) => ({ variant, run: 1 }));
  const watched = (await pages.call({ call: 'what-if-watch', question, dots })).watched!;
  const [{ span }] = watched as [(typeof watched)[number]];
  for (const { variant, run } of dots) {
    pages.watch(variant);
    if (variant === 0) await pages.call(advance((span.end - span.from) / 1e6), 'right');
    const { events } = await pages.call({ call: 'events', limit: 10_000 }, 'right');
    const { actionAt } = watched[variant]!.span;
    const secondsTo = (kind: string): number => (events.findLast((event) => event.kind === kind)!.at - actionAt) / 1e6;
    const { figures } = answer!.variants[variant]!.runs[run]!;
    expect(secondsTo('input.fault')).toBe(0);
    expect(secondsTo('manager.leader.started')).toBeCloseTo(figures.leaderless!, 2);
    expect(secondsTo('task.state')).toBeCloseTo(figures.recovered!, 1);
  }
  expect((await pages.call({ call: 'share', view: '' })).file).toBe(before.file);
});
