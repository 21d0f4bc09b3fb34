import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import type { QuorumView } from '../../protocol/snapshot.ts';
import { limitOf, limitsIn, type PaceReason } from './pace-limit.ts';
import { Pacer } from './pacer.ts';

const quorum: QuorumView = {
  members: ['node1', 'node2', 'node3'].map((machine) => ({ machine, reachable: true, leader: false })),
  needed: 2,
  leader: 'node1',
  term: 2,
  leaderlessSince: null,
};
const leaderless: QuorumView = { ...quorum, leader: null, leaderlessSince: 5 };

/** The limit for a snapshot whose first `running` managers are up. */
function limitFor(snapshot, running = 3, shownMessages = 'sessions') {
  const machines = (snapshot.quorum?.members ?? []).map(({ machine: name }, index) => ({
    name,
    power: index < running,
    cable: true,
    closedPorts: [],
    daemon: 'running',
    containers: [],
    raft: { term: 2 },
    isLeader: name === snapshot.quorum.leader,
  }));
  const limits = limitsIn({ nodes: [], services: [], tasks: [], ...snapshot, machines }, { shownMessages });
  return limits.sort((a, b) => a.rate - b.rate)[0] ?? { mood: 'calm' };
}
const highlight = (topic, more = {}) => ({ topic, id: 1, stretch: 1, from: 0, until: 320, share: 1, ...more });

describe('the pace reason', () => {
  test.each([
    ['without a swarm', null, [], 'sessions', 'calm'],
    ['without a leader', leaderless, [], 'sessions', 'leaderless'],
    ['while votes fly', leaderless, ['vote'], 'none', 'voting'],
    ['with a late vote', quorum, ['vote'], 'sessions', 'raft message'],
    ['with entries that the view leaves out', quorum, ['append'], 'sessions', 'calm'],
    ['with entries in the Raft view', quorum, ['append'], 'raft', 'raft message'],
    ['with an assignment', quorum, ['assignment'], 'sessions', 'deciding'],
    ['with an assignment that the view leaves out', quorum, ['assignment'], 'raft', 'calm'],
  ])('%s', (_name, view, topics, shown, mood) => {
    const highlights = topics.map((topic) => highlight(topic));
    expect(limitFor({ now: 0, quorum: view, highlights }, 3, shown).mood).toBe(mood);
  });

  test('is calm without a quorum, because no election can succeed', () => {
    expect(limitFor({ now: 0, quorum: leaderless, messages: [] }, 1).mood).toBe('calm');
  });

  test.each([300, 100_000])('lets a vote that travels for %d us take more than a second', (arrives) => {
    const highlights = [highlight('vote', { until: arrives })];
    expect(arrives / 1e6 / limitFor({ now: 0, quorum: leaderless, highlights }).rate).toBeCloseTo(1.25);
  });
});

describe('the rate', () => {
  test.each<[number, boolean, PaceReason, number, string | null]>([
    [1, true, 'calm', 1, null],
    [100, true, 'calm', 100, null],
    [100, true, 'leaderless', 1, 'no leader'],
    [100, false, 'leaderless', 100, null],
    [0.1, true, 'leaderless', 0.1, null],
    [1, true, 'voting', 0.5, 'election'],
    [5000, true, 'calm', 1000, null],
    [0, true, 'calm', 0.001, null],
  ])('at speed %d, slowing %s, %s: %d', (speed, autoSlow, mood, rate, slowed) => {
    const pacer = new Pacer();
    pacer.speed = speed;
    pacer.autoSlow = autoSlow;
    pacer.setLimits(mood === 'calm' ? [] : [limitOf(mood)]);
    expect(pacer.state(7)).toMatchObject({ now: 7, rate, slowed });
  });
});

describe('a decision', () => {
  const pacerAt = (speed: number) => {
    const pacer = new Pacer();
    pacer.speed = speed;
    return pacer;
  };

  const decision = limitFor({ now: 0, quorum, highlights: [highlight('decision')] });

  test.each([
    [1, 0.0002],
    [10, 0.002],
    [100, 100],
    [0.01, 0.0002],
  ])('at speed %d: %d', (speed, rate) => {
    const pacer = pacerAt(speed);
    pacer.setLimits([decision]);
    expect(pacer.rate).toBeCloseTo(rate, 8);
  });

  test('ends a slice, so that the pace is decided anew', () => {
    const pacer = pacerAt(1);
    pacer.setLimits([decision]);
    expect(pacer.slice(100, 315, 99_000)).toBe(5);
  });

  test('is not slowed while a real client polls', () => {
    const pacer = pacerAt(1);
    pacer.setLimits([decision]);
    pacer.notePoll(0);
    pacer.tick(900);
    expect(pacer.rate).toBe(1);
    pacer.tick(1100);
    expect(pacer.rate).toBeLessThan(0.001);
  });

  test('is not watched when that is turned off, and the others still are', () => {
    const pacer = pacerAt(1);
    pacer.pace = { ...pacer.pace, scheduling: false };
    pacer.setLimits([decision]);
    expect(pacer.state(5)).toMatchObject({ rate: 1, slowed: null });
    pacer.setLimits([limitOf('voting')]);
    expect(pacer.state(5)).toMatchObject({ rate: 0.5, slowed: 'election' });
  });
});

describe('waiting', () => {
  const waiting = (quietMs: number, speed = 1) => {
    const pacer = new Pacer();
    pacer.speed = speed;
    pacer.noteEvent(1000);
    pacer.noteWaiting('The leader waits.');
    pacer.tick(1000 + quietMs);
    return pacer;
  };

  test.each<[number, number, number]>([
    [1000, 1, 1],
    [1300, 1, 10],
    [1300, 5, 50],
    [1300, 50, 100],
    [1300, 500, 500],
  ])('for %d ms at speed %d: %d', (quietMs, speed, rate) => {
    expect(waiting(quietMs, speed).rate).toBe(rate);
  });

  test('names its reason, ends with an event, and can be turned off', () => {
    const pacer = waiting(1300);
    expect(pacer.state(0)).toMatchObject({ rate: 10, slowed: null, skipping: 'The leader waits.' });
    pacer.noteEvent(2300);
    expect(pacer.state(0)).toMatchObject({ rate: 1, skipping: null });
    const other = waiting(1300);
    other.pace = { ...other.pace, waiting: false };
    expect(other.rate).toBe(1);
  });

  test('is not skipped while there is something to watch', () => {
    const pacer = waiting(1300);
    pacer.setLimits([limitOf('leaderless')]);
    expect(pacer.state(0)).toMatchObject({ rate: 1, slowed: null, skipping: null });
  });
});

describe('a tick', () => {
  test('follows the wall clock, but does not leap after a suspension', () => {
    const pacer = new Pacer();
    expect([0, 16, 32, 90_000].map((wall) => pacer.tick(wall))).toEqual([0, 16, 16, 100]);
  });

  test('catches up on a burst of work and on a stall, but on no more than a second', () => {
    const pacer = new Pacer();
    const play = (wall: number, most = Number.POSITIVE_INFINITY): number => {
      const wanted = pacer.tick(wall);
      pacer.finish(wanted, Math.min(wanted, most));
      return Math.min(wanted, most);
    };
    expect([play(0), play(16, 1), play(32), play(282), play(298), play(314)]).toEqual([0, 1, 31, 100, 100, 82]);
    for (let wall = 400; wall <= 5000; wall += 100) play(wall, 0);
    expect(Array.from({ length: 20 }, () => play(5000)).reduce((sum, played) => sum + played)).toBe(1000);
  });

  test('does not catch up at another speed', () => {
    const pacer = new Pacer();
    pacer.speed = 1000;
    pacer.tick(0);
    pacer.finish(pacer.tick(16), 1);
    pacer.speed = 1;
    expect(pacer.tick(32)).toBe(16);
  });

  test('is empty while paused, and the paused time is not caught up', () => {
    const pacer = new Pacer();
    pacer.tick(0);
    pacer.pause();
    expect(pacer.tick(50)).toBe(0);
    pacer.play();
    expect(pacer.tick(60)).toBe(10);
  });

  test('reports when it falls behind for long', () => {
    const pacer = new Pacer();
    pacer.speed = 1000;
    for (let i = 0; i < 50; i++) pacer.finish(16, 8);
    expect(pacer.state(0)).toMatchObject({ rate: 500, slowed: 'CPU limit' });
  });
});

test('scheduling is not slowed while a task is behind with its requests', () => {
  const snapshot = createCluster(scenarioNamed('1+2')).snapshot();
  const limits = (until) =>
    limitsIn(
      { ...snapshot, highlights: [highlight('decision')], taskLoads: [{ behind: { since: 0, until } }] },
      { shownMessages: 'sessions' },
    );
  expect([limits(null).length, limits(1).length]).toEqual([0, 1]);
});
