// @module-tag slow
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { playCase } from './terminal-case.ts';

const folder = join(import.meta.dirname, '../../testdata/cases');

describe.each(readdirSync(folder))('%s', (file) => {
  for (const testCase of JSON.parse(readFileSync(join(folder, file), 'utf8')))
    it(testCase.id, async () => expect(await playCase(testCase)).toBeNull());
});
