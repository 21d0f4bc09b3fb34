// @module-tag slow
import { expect, test } from 'vitest';
import { rush } from './rush.ts';

async function expectRelief(seed: number): Promise<void> {
  const { script, remedies, left } = await rush(seed);
  expect({ left, isOffered: remedies > 0 }, script.join('; ')).toEqual({ left: [], isOffered: true });
}

for (let seed = 1; seed <= 24; seed++)
  test(`the offered remedy ends an overload, on seed ${seed}`, { tags: seed > 3 ? ['long'] : [] }, () =>
    expectRelief(seed),
  );
