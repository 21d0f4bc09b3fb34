// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { expectCurrent } from '../../testing/fixtures/expect-current.ts';
import { generate } from '../generate/symbol-fonts.ts';
import { generate as cutTypefaces } from '../generate/typefaces.ts';

test('the shipped typefaces are cut from the installed ones', async () => expectCurrent(await cutTypefaces()));

test('the shipped fonts have every character of the texts', async () => expectCurrent(await generate()));

test.each(['tokens.css', 'palette.ts'])("%s prefers the symbols to the system's fonts", (file) => {
  const text = readFileSync(`src/ui/look/${file}`, 'utf8');
  expect(text).toContain('Next Variable", "Symbols",');
  expect(text).toContain('Mono Variable", "Symbols Mono", "Symbols",');
});
