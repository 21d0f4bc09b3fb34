// @module-tag slow
import { expect, test } from 'vitest';
import { seeds } from '../fixtures/seeds.ts';
import { rush } from './rush.ts';

test.each(seeds(4))('the offered remedy ends an overload, on seed %i', async (seed) => {
  const { script, remedies, left } = await rush(seed);
  expect({ left, isOffered: remedies > 0 }, script.join('; ')).toEqual({ left: [], isOffered: true });
});
