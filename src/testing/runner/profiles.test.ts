// @module-tag medium
/**
 * Like `seeds.test.ts`, for the other profiles: failing programs, exhausted addresses, role changes, unusual settings
 * and the Raft stress tests. It is a separate file so that both run in parallel.
 */
import { describe, expect, it } from 'vitest';
import { createCluster } from '../../images/clusters.ts';
import { Replayer } from '../../sandbox/simulation/recording.ts';
import { waitedFor } from '../../worker/playback/idle-wait.ts';
import { LiveInvariants } from '../../worker/playback/live-invariants.ts';
import { limitsIn } from '../../worker/playback/pace-limit.ts';
import { optionsOfSeed } from '../simulation/options.ts';
import { runSeeds, simulate } from './run-seeds.ts';

describe('profile failures: programs use up their restart attempts, and managers are lost permanently', {
  tags: ['long'],
}, () => {
  it('12 seeds', () => {
    const { failures, commands } = runSeeds(1, 12, 'failures');
    expect(failures).toEqual([]);
    expect(commands).toBeGreaterThan(400);
  });
});

describe('profile crowded: addresses and ports run out', { tags: ['long'] }, () => {
  it('20 seeds', () => {
    const { failures, commands } = runSeeds(1, 20, 'crowded');
    expect(failures).toEqual([]);
    expect(commands).toBeGreaterThan(1000);
  });
});

describe('profile roles: nodes are promoted, demoted, removed and joined', { tags: ['long'] }, () => {
  it('15 seeds', () => {
    const { failures, commands } = runSeeds(1, 15, 'roles');
    expect(failures).toEqual([]);
    expect(commands).toBeGreaterThan(600);
  });
});

describe('profile settings: no setting keeps its default', { tags: ['long'] }, () => {
  it('12 seeds', () => {
    const { failures, commands } = runSeeds(1, 12, 'settings');
    expect(failures).toEqual([]);
    expect(commands).toBeGreaterThan(1000);
  });
});

describe('profile elections: leaders fail right after they are elected', { tags: ['long'] }, () => {
  it.each([1, 26])('25 seeds from %i', (from) => {
    const { failures, elections } = runSeeds(from, 25, 'elections');
    expect(failures).toEqual([]);
    expect(elections).toBeGreaterThan(2500);
  });
});

describe('profile members: Raft membership changes during faults', { tags: ['long'] }, () => {
  it.each([1, 26])('25 seeds from %i', (from) => {
    const { failures, faults } = runSeeds(from, 25, 'members');
    expect(failures).toEqual([]);
    expect(faults).toBeGreaterThan(500);
  });
});

describe('profile races: short windows are stretched until operations overlap', { tags: ['long'] }, () => {
  it('20 seeds', () => {
    const { failures, elections } = runSeeds(1, 20, 'races');
    expect(failures).toEqual([]);
    expect(elections).toBeGreaterThan(500);
  });
});

describe('profile by-hand: the user delivers the messages', () => {
  it('seeds 2 to 4, which have the other sizes and timings', { tags: ['long'] }, () => {
    const { failures, overwrites } = runSeeds(2, 3, 'by-hand');
    expect(failures).toEqual([]);
    expect(overwrites).toBeGreaterThan(3);
  });

  it('40 seeds', { tags: ['long'] }, () => {
    const { failures, leaders, overwrites } = runSeeds(5, 40, 'by-hand');
    expect(failures).toEqual([]);
    expect(leaders).toBeGreaterThan(300);
    expect(overwrites).toBeGreaterThan(80);
  });

  it('during a hold, the page reports no violation and slows time only for a message', { tags: ['long'] }, () => {
    let withTwoLeaders = 0;
    // The page cannot replay the seeds that send entries one by one.
    for (const seed of [1, 2, 3, 7, 8, 9, 10, 14, 15, 16]) {
      const { start, inputs } = simulate(optionsOfSeed(seed, 'by-hand'));
      const replayer = new Replayer(createCluster(start), inputs);
      const checks = new LiveInvariants();
      for (const at of new Set(inputs.map((input) => input.at))) {
        replayer.playTo(at);
        const snapshot = replayer.world.snapshot();
        expect(checks.look(snapshot).filter(({ state }) => state === 'broken')).toEqual([]);
        const limits = limitsIn(snapshot, { shownMessages: 'raft' });
        if (snapshot.raftHold)
          expect([waitedFor(snapshot), limits.filter(({ highlight }) => !highlight)]).toEqual([null, []]);
        if (snapshot.machines.filter(({ raft }) => raft?.role === 'leader').length > 1) withTwoLeaders++;
      }
    }
    expect(withTwoLeaders).toBeGreaterThan(20);
  });
});

describe('profile calm: one fault at a time', { tags: ['long'] }, () => {
  it('30 seeds', () => {
    const { failures, faults } = runSeeds(1, 30, 'calm');
    expect(failures).toEqual([]);
    expect(faults).toBeGreaterThan(500);
  });
});
