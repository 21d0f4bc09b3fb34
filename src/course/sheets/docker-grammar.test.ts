import { test } from 'vitest';
import { expectCurrent } from '../../testing/fixtures/expect-current.ts';
import { generate } from '../../tooling/generate/docker-grammar.ts';

test("the table is the command line's own", () => expectCurrent(generate()));
