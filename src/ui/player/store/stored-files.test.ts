import { readFileSync } from 'node:fs';
import { beforeEach, expect, test, vi } from 'vitest';
import { readFiles, writeFiles } from './stored-files.ts';

beforeEach(() => {
  let stored = readFileSync('src/testing/testdata/saved-homework/lesson-files.json', 'utf8');
  vi.stubGlobal('localStorage', {
    getItem: () => stored,
    setItem(_key: string, text: string) {
      stored = text;
    },
  });
  return () => vi.unstubAllGlobals();
});

test('stored files belong to one student', () => {
  expect(readFiles({ lesson: 'own-scored', student: 's3' })?.files).toMatchObject([{ text: 'mine\n' }]);
  expect(readFiles({ lesson: 'own-scored', student: null })).toBeUndefined();
});

test('older files make room, but not for those that never fit', () => {
  const sizes = Object.entries({ old: 300_000, recent: 300_000, huge: 600_000 });
  for (const [lesson, size] of sizes)
    writeFiles({ lesson, student: null, step: 0, files: [{ host: 'node1', path: '/tmp/a', text: 'x'.repeat(size) }] });
  expect(sizes.map(([lesson]) => readFiles({ lesson, student: null })?.files === null)).toEqual([true, false, true]);
});
