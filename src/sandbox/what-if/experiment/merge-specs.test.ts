import { expect, test } from 'vitest';
import { mergeSpecs } from './merge-specs.ts';

test.each([
  ['different fields', { a: 1, b: 1 }, { a: 2, b: 1 }, { a: 1, b: 2 }, { a: 2, b: 2 }],
  ['a field that the action removes', { a: 1 }, {}, { a: 1, b: 2 }, { b: 2 }],
  ['the same field', { Replicas: 6 }, { Replicas: 9 }, { Replicas: 3 }, { Replicas: 9 }],
  [
    'the same policy',
    {},
    { UpdateConfig: { Delay: 1, Monitor: 1 } },
    { UpdateConfig: { Delay: 9 } },
    { UpdateConfig: { Delay: 9, Monitor: 1 } },
  ],
])('merges %s', (_, base, sent, changed, merged) => {
  expect(mergeSpecs(base, sent, changed)).toEqual(merged);
});
