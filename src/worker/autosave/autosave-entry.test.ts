/** Stored batches add up to the original inputs, branches included, and damaged entries are rejected. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { rulesOfVersion } from '../../protocol/earlier-rules.ts';
import { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import type { Start } from '../../protocol/start.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import {
  type AutosaveBatch,
  type AutosaveHead,
  commonInputs,
  joinBatches,
  readSavedShells,
  sessionOf,
} from './autosave-entry.ts';

const start: Start = {
  name: 'test',
  title: 'One manager',
  seed: 7,
  profile: 'docker',
  hosts: [{ name: 'node1', address: '192.168.99.101' }],
  managers: 1,
  workers: 0,
  services: [],
};

const input = (at: number): RecordedInput => ({ at, after: 0, kind: 'cancel', id: at });
const batch = (number: number, from: number, ...inputs: RecordedInput[]): AutosaveBatch => ({
  id: 'a',
  number,
  from,
  inputs,
  ...(number === 0 && { start }),
});
const head = (inputs: number, more: Partial<AutosaveHead> = {}): AutosaveHead => ({
  id: 'a',
  form: 1,
  title: 'One manager',
  at: 100,
  executed: 3,
  inputs,
  hash: 'abc',
  shown: null,
  playing: true,
  speed: 1,
  shells: { files: {}, screens: {} },
  view: { [SAVED_VIEW_KEY]: 'raft' },
  savedAt: 0,
  ...more,
});

describe('batches', () => {
  test('are appended in order, and a branch truncates the inputs after its fork', () => {
    const [a, b, c, d] = [input(1), input(2), input(3), input(2)];
    expect(joinBatches([batch(0, 0, a, b), batch(1, 2, c), batch(2, 1, d)])).toEqual([a, d]);
  });

  test('compare inputs by identity, not by content', () => {
    const [a, b, c] = [input(1), input(2), input(2)];
    expect(commonInputs([a, b], [a, b, input(3)])).toBe(2);
    expect(commonInputs([a, b], [a, c])).toBe(1);
    expect(commonInputs([a, b], [a])).toBe(1);
    expect(commonInputs([], [a])).toBe(0);
  });
});

describe('an autosave entry', () => {
  test('restores the saved session', () => {
    expect(sessionOf(head(1), [batch(0, 0, input(5))])).toEqual({
      swarmscope: 2,
      earlier: rulesOfVersion(1),
      start,
      inputs: [input(5)],
      at: 100,
      executed: 3,
      hash: 'abc',
      [SAVED_VIEW_KEY]: 'raft',
    });
  });

  test.each([
    ['an input is missing', head(2), [batch(0, 0, input(5))], /inputs are missing/],
    ['the start is missing', head(0), [], /incomplete/],
    ['an input makes no sense', head(1), [batch(0, 0, { kind: 'nonsense' } as never)], /is invalid/],
    ['it is of a newer form', head(0, { form: 3 as never }), [batch(0, 0)], /newer version/],
  ])('is rejected when %s', (_, broken, batches, words) => {
    expect(() => sessionOf(broken, batches)).toThrow(words);
  });

  test("keeps the shells' directories and variables, unless they are damaged", () => {
    const shells = JSON.parse(readFileSync('src/testing/testdata/saved-sheets/shells.json', 'utf8'));
    expect(readSavedShells(shells)).toEqual(shells);
    expect(readSavedShells({ states: { node1: { cwd: 7 } } })).toEqual({ files: {}, screens: {} });
  });

  test("keeps the terminals' history, unless it is damaged", () => {
    const shells = JSON.parse(readFileSync('src/testing/testdata/saved-sheets/shell-history.json', 'utf8'));
    expect(readSavedShells(shells)).toEqual(shells);
    expect(readSavedShells({ history: [7] })).toEqual({ files: {}, screens: {} });
  });

  test('keeps only valid files and screens', () => {
    const whole = { files: { '/a': { text: 'x', modifiedMs: 1 } }, directories: { '/': 1 } };
    const shells = {
      files: { node1: whole, node2: { files: { '/a': 5 }, directories: {} } },
      screens: { node1: 'hi', node2: 7 },
    };
    expect(readSavedShells(shells)).toEqual({ files: { node1: whole }, screens: { node1: 'hi' } });
    expect(readSavedShells(null)).toEqual({ files: {}, screens: {} });
  });
});
