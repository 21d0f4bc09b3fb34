import { readdirSync } from 'node:fs';
import { sep } from 'node:path';
import { expect, test } from 'vitest';
import { SLOW_UNITS } from './selection.mjs';
import { workersFor } from './workers.mjs';

const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((file) => /\.test\.tsx?$/.test(file))
  .map((file) => `src/${file.replaceAll(sep, '/')}`);

test('every slow path has tests', () => {
  const matches = (path) => files.some((file) => (path.endsWith('/') ? file.startsWith(path) : file === path));
  expect(SLOW_UNITS.filter((path) => !matches(path))).toEqual([]);
});

test('npm test has unit tests of every part', () => {
  const parts = (paths) => new Set(paths.map((path) => path.split('/')[1]));
  expect(parts(files.filter((file) => !SLOW_UNITS.some((path) => file.startsWith(path))))).toEqual(parts(files));
});

test.each([
  [2, 24, 2],
  [16, 8, 4],
  [4, 2, 1],
])('%i cores and %i GiB run %i workers', (cores, gib, workers) => {
  expect(workersFor(cores, gib * 2 ** 30)).toBe(workers);
});
