import { test } from 'vitest';
import { generate } from '../../tooling/generate/manual-lists.ts';
import { expectCurrent } from '../fixtures/expect-current.ts';

test('the manual has the lists of the code', () => expectCurrent(generate()));
