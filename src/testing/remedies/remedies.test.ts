// @module-tag slow
import { expect, test } from 'vitest';
import { experiment } from './experiment.ts';

async function expectWorkingRemedies(from: number, count: number): Promise<void> {
  let followed = 0;
  for (let seed = from; seed < from + count; seed++) {
    const { script, remedies, violations } = await experiment(seed);
    expect(violations, `seed ${seed}: ${script.join('; ')}`).toEqual([]);
    followed += remedies;
  }
  expect(followed).toBeGreaterThanOrEqual(count);
}

test('the remedies work as printed, on 6 seeds', () => expectWorkingRemedies(1, 6));

test('the remedies work as printed, on 94 more seeds', { tags: ['long'] }, () => expectWorkingRemedies(7, 94));
