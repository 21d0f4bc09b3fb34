// @module-tag slow
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { expectCurrent } from '../../testing/fixtures/expect-current.ts';
import { generate as generateCodes } from '../../tooling/generate/finding-codes.ts';
import { findingFolders, generate as generateTables } from '../../tooling/generate/finding-tables.ts';

test('the table of words lists every folder', () => expectCurrent(generateTables()));

test('the manual lists every code with the first sentence of its rule', () => expectCurrent(generateCodes()));

test('every finding has cases', () => {
  expect(findingFolders.filter((code) => !existsSync(new URL(`./${code}/cases.test.ts`, import.meta.url)))).toEqual([]);
});
