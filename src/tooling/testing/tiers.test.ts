import { readdirSync, readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { expect, test } from 'vitest';
import { FILE_TAGS, fileTagsOf, mayPass } from './tiers.mjs';

const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((file) => /\.test\.tsx?$/.test(file))
  .map((file) => `src/${file.replaceAll(sep, '/')}`);
const read = (file) => readFileSync(file, 'utf8');

test('npm test has unit tests of every part', () => {
  const parts = (paths) => new Set(paths.map((path) => path.split('/')[1]));
  expect(parts(files.filter((file) => !fileTagsOf(read(file)).includes('slow')))).toEqual(parts(files));
});

// Otherwise a test could be in no tier, because `test:rest` would not import its file.
test('the tags for whole files stand on no single test, and in no other kind of comment', () => {
  const names = FILE_TAGS.join('|');
  const misplaced = new RegExp(`tags:[^}]*'(${names})'|(?<!^// )@module-tag\\s+(${names})`, 'm');
  expect(files.filter((file) => misplaced.test(read(file)))).toEqual([]);
});

test.each([
  [[], '!slow', true],
  [['medium'], '!slow', true],
  [['slow'], '!slow', false],
  [[], 'slow', false],
  [['slow'], 'slow', true],
  [['slow'], 'long', true],
  [['slow'], '!long', true],
  [[], 'slow || long', true],
])('a file tagged %j is imported for the filter %s: %s', (tags, filter, isImported) => {
  expect(mayPass(tags, filter)).toBe(isImported);
});
