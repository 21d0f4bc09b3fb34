import types from 'node:util/types';
import { requireFunction } from '../core/errors.ts';
import { library } from '../core/host.ts';
import { defineLazily } from '../core/lazy.ts';
import { type Operation, PROMISIFIED, withCallback } from './callbacks.ts';
import { format } from './console.ts';
import { isDeepEqual } from './deep-equal.ts';

type Util = typeof import('node:util');

const inspector = (): Util => library('part/inspect');

function promisify(original: Operation & { [PROMISIFIED]?: Operation }): Operation {
  requireFunction(original, 'original');
  return (
    original[PROMISIFIED] ??
    function (this: unknown, ...args: unknown[]) {
      return new Promise((resolve, reject) => {
        const callback = (error: unknown, value: unknown): void => (error ? reject(error) : resolve(value));
        Reflect.apply(original, this, [...args, callback]);
      });
    }
  );
}

function inherits(child: { prototype: object }, parent: { prototype: object }): void {
  Object.defineProperty(child, 'super_', { value: parent, writable: true, configurable: true });
  Object.setPrototypeOf(child.prototype, parent.prototype);
}

function deprecate(original: Operation, message: string): Operation {
  let hasWarned = false;
  return function (this: unknown, ...args) {
    if (!hasWarned) process.emitWarning(message, 'DeprecationWarning');
    hasWarned = true;
    return original.apply(this, args);
  };
}

/** Packages take this function when they load, and rarely call it. */
const inspect = defineLazily(
  Object.assign((...args: Parameters<Util['inspect']>): string => inspector().inspect(...args), {
    custom: Symbol.for('nodejs.util.inspect.custom'),
  }),
  { defaultOptions: () => inspector().inspect.defaultOptions },
);

/** Like Node's, it styles only what goes to a terminal. */
function styleText(
  format: string | string[],
  text: string,
  { validateStream = true, stream = process.stdout } = {},
): string {
  const codes = [format]
    .flat()
    .filter((name) => name !== 'none')
    .map((name) => {
      const pair = inspector().inspect.colors[name as keyof Util['inspect']['colors']];
      if (pair) return pair;
      throw Object.assign(new TypeError(`The argument 'format' is invalid. Received '${name}'`), {
        code: 'ERR_INVALID_ARG_VALUE',
      });
    });
  if (validateStream && !stream.isTTY) return text;
  return codes.reduceRight((inner, [on, off]) => `\x1b[${on}m${inner}\x1b[${off}m`, text);
}

export default defineLazily(
  {
    format,
    inspect,
    inherits,
    deprecate,
    styleText,
    types,
    promisify: Object.assign(promisify, { custom: PROMISIFIED }),
    callbackify: (original: Operation): Operation => withCallback(original),
    isDeepStrictEqual: (a: unknown, b: unknown): boolean => isDeepEqual(a, b, true),
  },
  {
    formatWithOptions: () => inspector().formatWithOptions,
    stripVTControlCharacters: () => inspector().stripVTControlCharacters,
    // Node's parser follows this package.
    parseEnv: () => library<typeof import('dotenv')>('dotenv').parse,
    TextEncoder: () => TextEncoder,
    TextDecoder: () => TextDecoder,
  },
);
