/**
 * Like `seeds.test.ts`, for the other profiles: failing programs, exhausted addresses, role changes, unusual settings
 * and the Raft stress tests. It is a separate file so that both run in parallel.
 */
import { describe, expect, it } from 'vitest';
import { runSeeds } from './run-seeds.ts';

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

describe('profile calm: one fault at a time', { tags: ['long'] }, () => {
  it('30 seeds', () => {
    const { failures, faults } = runSeeds(1, 30, 'calm');
    expect(failures).toEqual([]);
    expect(faults).toBeGreaterThan(500);
  });
});
