// @module-tag slow
import { expect, test } from 'vitest';
import { seeds } from '../fixtures/seeds.ts';
import { experiment } from './experiment.ts';

test('the remedies work as printed', async () => {
  const tried = seeds(12);
  let followed = 0;
  for (const seed of tried) {
    const { script, remedies, violations } = await experiment(seed);
    expect(violations, `seed ${seed}: ${script.join('; ')}`).toEqual([]);
    followed += remedies;
  }
  expect(followed).toBeGreaterThanOrEqual(tried.length);
});
