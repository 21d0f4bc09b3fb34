import { expect, test } from 'vitest';
import { rejectionText } from './reasons.ts';
import { memorySize } from './wording.ts';

const MIB = 2 ** 20;

test.each([
  [0, '0 MiB'],
  [1023.5, '1023.5 MiB'],
  [1024, '1 GiB'],
  [1536, '1.5 GiB'],
  [9_216_000, '8.79 TiB'],
  [2 ** 31, '2 PiB'],
])('%d MiB of memory are written as %s', (mebibytes, text) => expect(memorySize(mebibytes * MIB)).toBe(text));

test('a reservation that just does not fit is not rounded to the free memory', () => {
  expect(rejectionText({ code: 'memory', neededBytes: 2049 * MIB, freeBytes: 2048 * MIB })).toBe(
    'The task reserves 2049 MiB of memory, but only 2048 MiB is unreserved.',
  );
});
