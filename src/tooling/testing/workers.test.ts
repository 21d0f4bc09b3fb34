import { expect, test } from 'vitest';
import { workersFor } from './workers.mjs';

test.each([
  [2, 24, 2],
  [16, 8, 4],
  [4, 2, 1],
])('%i cores and %i GiB run %i workers', (cores, gib, workers) => {
  expect(workersFor(cores, gib * 2 ** 30)).toBe(workers);
});
