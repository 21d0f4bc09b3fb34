/** The probes that `machine/instrument.ts` puts into the user's files. They change nothing that it does. */

import { native } from './host.ts';
import {
  beginRequest,
  enterFunction,
  type Wait,
  type Watched,
  watchAwait,
  watchCallback,
  watchThrow,
} from './request-lines.ts';
import type { Site } from './sites.ts';
import { addVariables, type Reader } from './variables.ts';

const PROBES = '$$swarmscope';
const resolved = Promise.resolve.bind(Promise);

let result: unknown;

/** The arrays are read by index, since a program may replace their iterator. */
const probes = {
  /** False until the first request, so that other programs pay next to nothing. */
  isServing: false,
  /** The value of the probe that was set last. */
  get result(): unknown {
    const taken = result;
    result = undefined;
    return taken;
  },
  set variables(readers: readonly Reader[]) {
    addVariables(readers);
  },
  set enter(given: Parameters<typeof enterFunction>) {
    enterFunction(given[0], given[1]);
  },
  set callback(given: [site: Site, call: number, holdsUp: boolean, create: (wait: Wait | null) => unknown]) {
    result = given[3](watchCallback(given[0], given[1], given[2]));
  },
  /** `await` would make the same promise of its value. */
  set wait(given: [value: unknown, site: Site]) {
    if (probes.isServing) {
      const promise = resolved(given[0]);
      native.unmetered(() => watchAwait(promise, given[1]));
      result = promise;
    } else result = given[0];
  },
  set threw(given: [error: unknown, site: Site]) {
    watchThrow(given[0], given[1]);
  },
};

// The inserted code can name no variable, so it begins with the literal `0n`.
Object.defineProperty(BigInt.prototype, PROBES, { value: probes });

/** `incoming` and `response` are what its handlers get. */
export function watchRequest(connection: number, incoming: object, response: object): Watched {
  probes.isServing = true;
  return native.unmetered(() => beginRequest(connection, incoming, response));
}

const { apply } = Reflect;
const { toString: sourceOf } = Function.prototype;

/** Each insertion begins with a comment that has its length. */
function withoutProbes(source: string): string {
  const [first = '', ...others] = source.split(`/*${PROBES}`);
  return first + others.map((part) => part.slice(part.indexOf('*/') + 2 + Number.parseInt(part, 10))).join('');
}

Function.prototype.toString = {
  toString(this: unknown): string {
    const source: string = apply(sourceOf, this, []);
    return native.unmetered(() => withoutProbes(source));
  },
}.toString;
