import { expect, test } from 'vitest';
import { parsePerl } from './perl-parser.ts';

test.each([
  ['[\\p{L}]', '\\p{L}'],
  ['[\\pL]', '\\pL'],
  ['[\\d]', '\\d'],
])('%s has the characters of %s', (bracket, bare) => {
  expect(JSON.stringify(parsePerl(bracket, {}))).toBe(JSON.stringify(parsePerl(bare, {})));
});
