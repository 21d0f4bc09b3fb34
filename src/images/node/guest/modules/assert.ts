/** `node:assert`. Simplified: its messages show both values, where Node.js prints their difference. */

import { inspect } from '../core/errors.ts';
import { library } from '../core/host.ts';
import { defineLazily } from '../core/lazy.ts';
import { isDeepEqual } from './deep-equal.ts';

type Message = string | Error | undefined;

class AssertionError extends Error {
  readonly code = 'ERR_ASSERTION';
}
AssertionError.prototype.name = 'AssertionError';

function fail(message: Message = 'Failed'): never {
  throw message instanceof Error ? message : new AssertionError(message);
}

function ok(value: unknown, message?: Message): void {
  if (!value) fail(message ?? 'The expression evaluated to a falsy value');
}

function comparing(relation: string, holds: (actual: unknown, expected: unknown) => boolean) {
  return (actual: unknown, expected: unknown, message?: Message): void => {
    if (!holds(actual, expected))
      fail(message ?? `Expected values to be ${relation}:\n\n${inspect(actual)}\n${inspect(expected)}\n`);
  };
}

// biome-ignore lint/suspicious/noDoubleEquals: this is what `assert.equal` does.
const isLooselyEqual = (a: unknown, b: unknown): boolean => a == b || Object.is(a, b);

export default defineLazily(
  Object.assign(ok, {
    AssertionError,
    ok,
    fail,
    equal: comparing('loosely equal', isLooselyEqual),
    notEqual: comparing('loosely unequal', (a, b) => !isLooselyEqual(a, b)),
    strictEqual: comparing('strictly equal', Object.is),
    notStrictEqual: comparing('strictly unequal', (a, b) => !Object.is(a, b)),
    deepEqual: comparing('loosely deep-equal', (a, b) => isDeepEqual(a, b, false)),
    deepStrictEqual: comparing('strictly deep-equal', (a, b) => isDeepEqual(a, b, true)),
    notDeepStrictEqual: comparing('not strictly deep-equal', (a, b) => !isDeepEqual(a, b, true)),
    match: comparing('a match', (text, pattern) => (pattern as RegExp).test(text as string)),
    ifError(error: unknown): void {
      if (error !== null && error !== undefined) fail(`ifError got unwanted exception: ${error}`);
    },
  }),
  { strict: () => library('assert/strict') },
  false,
);
