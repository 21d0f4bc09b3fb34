/**
 * As `simulation.test.ts`, with other shares of what happens: programs that fail, nodes that change their roles, and
 * the raft group by itself, whose leaders are struck, whose members come and go, or which is left in peace. A file of its own, so that
 * both run at once.
 */
import { describe, expect, it } from 'vitest';
import { runSeeds } from './run-seeds.ts';

/** Wall time, generous: test machines are shared. */
const TIMEOUT = 600_000;

describe('programs that fail until their attempts are used up, and managers that are lost for good', () => {
  it('12 seeds', { timeout: TIMEOUT }, () => {
    const { troubles, commands } = runSeeds(1, 12, 'failures');
    expect(troubles).toEqual([]);
    expect(commands).toBeGreaterThan(400);
  });
});

describe('more that want addresses and ports than there are', () => {
  it('20 seeds', { timeout: TIMEOUT }, () => {
    const { troubles, commands } = runSeeds(1, 20, 'crowded');
    expect(troubles).toEqual([]);
    expect(commands).toBeGreaterThan(1000);
  });
});

describe('nodes that are promoted, demoted, taken out and let in', () => {
  it('15 seeds', { timeout: TIMEOUT }, () => {
    const { troubles, commands } = runSeeds(1, 15, 'roles');
    expect(troubles).toEqual([]);
    expect(commands).toBeGreaterThan(600);
  });
});

describe('swarms in which nothing is left at its default', () => {
  it('12 seeds', { timeout: TIMEOUT }, () => {
    const { troubles, commands } = runSeeds(1, 12, 'settings');
    expect(troubles).toEqual([]);
    expect(commands).toBeGreaterThan(1000);
  });
});

describe('storms of elections, where leaders are struck as soon as they are elected', () => {
  it.each([1, 26])('25 seeds from %i', { timeout: TIMEOUT }, (from) => {
    const { troubles, elections } = runSeeds(from, 25, 'elections');
    expect(troubles).toEqual([]);
    expect(elections).toBeGreaterThan(2500);
  });
});

describe('members that are added and taken out while the group is in trouble', () => {
  it.each([1, 26])('25 seeds from %i', { timeout: TIMEOUT }, (from) => {
    const { troubles, faults } = runSeeds(from, 25, 'members');
    expect(troubles).toEqual([]);
    expect(faults).toBeGreaterThan(500);
  });
});

describe('what is over within milliseconds, stretched until something else gets in between', () => {
  it('20 seeds', { timeout: TIMEOUT }, () => {
    const { troubles, elections } = runSeeds(1, 20, 'races');
    expect(troubles).toEqual([]);
    expect(elections).toBeGreaterThan(500);
  });
});

describe('groups in which one thing happens after the other', () => {
  it('30 seeds', { timeout: TIMEOUT }, () => {
    const { troubles, faults } = runSeeds(1, 30, 'calm');
    expect(troubles).toEqual([]);
    expect(faults).toBeGreaterThan(500);
  });
});
