import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { packLesson, unpackLesson } from './lesson-link.ts';

const FILE = '---\ntitle: Größe 🐳\n---\n\n## Scale\n\n```do\nnode1: docker service scale web=5\nwait 5\n```\n';

test('any text comes back as it was packed', async () => {
  const texts = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 6000, size: 'max' });
  await fc.assert(
    fc.property(texts, (text) => unpackLesson(packLesson(FILE + text)) === FILE + text),
    { seed: 1, numRuns: 20 },
  );
});

test('a link that is cut anywhere says so', () => {
  const packed = packLesson(FILE);
  for (let length = 0; length < packed.length - 1; length++)
    expect(() => unpackLesson(packed.slice(0, length))).toThrow('This link is incomplete');
});

test('a link of a later format says so', () => {
  expect(() => unpackLesson(packLesson(FILE).replace('1.', '2.'))).toThrow('later version');
});

test('a short link cannot unpack to more than a lesson may hold', () => {
  expect(() => unpackLesson(packLesson('a'.repeat(6_100_000)))).toThrow('too large');
});
