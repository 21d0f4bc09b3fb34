// @module-tag slow
/** Built-in content holds no text of the user's, so Share asks nothing about it. */
import { test } from 'vitest';
import { generate } from '../../tooling/generate/built-in-values.ts';
import { expectCurrent } from '../fixtures/expect-current.ts';

test('the built-in values are those of the content', async () => expectCurrent(await generate()));
