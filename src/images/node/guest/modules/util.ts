import types from 'node:util/types';
import { requireFunction } from '../core/errors.ts';
import { library, majorVersion } from '../core/host.ts';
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
  function deprecated(this: unknown, ...args: never[]): unknown {
    if (!hasWarned) process.emitWarning(message, 'DeprecationWarning');
    hasWarned = true;
    return new.target ? Reflect.construct(original, args, new.target) : original.apply(this, args);
  }
  return Object.assign(deprecated, original.prototype && { prototype: original.prototype });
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

function debuglog(section: string, onFirstUse?: (log: Operation) => void): Operation {
  const isEnabled = (): boolean =>
    (process.env.NODE_DEBUG ?? '').toUpperCase().split(',').includes(section.toUpperCase());
  const log = (...args: unknown[]): void => {
    if (isEnabled()) process.stderr.write(`${section.toUpperCase()} ${process.pid}: ${format(...args)}\n`);
  };
  onFirstUse?.(log);
  return Object.defineProperty(log, 'enabled', { get: isEnabled });
}

function getCallSites(count = 10): object[] {
  const frames = String(new Error().stack).matchAll(/^ {4}at (?:(.*) \()?(.+):(\d+):(\d+)\)?$/gm);
  return [...frames].slice(0, count).map(([, functionName = '', scriptName, line, column]) => ({
    ...{ functionName, scriptName },
    ...{ lineNumber: Number(line), columnNumber: Number(column) },
  }));
}

/** Node.js 23 has removed these, and old packages use them. */
const REMOVED: Readonly<Record<string, (value: unknown) => boolean>> = {
  isBoolean: (value) => typeof value === 'boolean',
  isBuffer: (value) => Buffer.isBuffer(value),
  isDate: (value) => value instanceof Date,
  isError: (value) => value instanceof Error,
  isFunction: (value) => typeof value === 'function',
  isNull: (value) => value === null,
  isNullOrUndefined: (value) => value === null || value === undefined,
  isNumber: (value) => typeof value === 'number',
  isObject: (value) => typeof value === 'object' && value !== null,
  isRegExp: (value) => value instanceof RegExp,
  isString: (value) => typeof value === 'string',
  isUndefined: (value) => value === undefined,
};

export default defineLazily(
  {
    getCallSites,
    debuglog,
    debug: debuglog,
    isArray: Array.isArray,
    _extend: Object.assign,
    toUSVString: (text: unknown): string => String(text).toWellFormed(),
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
    ...Object.fromEntries(
      Object.entries(REMOVED).map(([name, test]) => [name, () => (majorVersion() < 23 ? test : undefined)]),
    ),
    formatWithOptions: () => inspector().formatWithOptions,
    stripVTControlCharacters: () => inspector().stripVTControlCharacters,
    // Node's parser follows this package.
    parseEnv: () => library<typeof import('dotenv')>('dotenv').parse,
    TextEncoder: () => TextEncoder,
    TextDecoder: () => TextDecoder,
  },
);
