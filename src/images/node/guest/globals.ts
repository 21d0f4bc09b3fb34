/** Node's globals. The large ones are compiled on first use. */

import { Buffer } from 'node:buffer';
import { inspect } from './core/errors.ts';
import { library, majorVersion, native } from './core/host.ts';
import { defineLazily } from './core/lazy.ts';
import console from './modules/console.ts';
import process from './modules/process.ts';
import { timerFunctions } from './modules/timers.ts';
import { fillRealNames } from './real-names.ts';
import './web/locales.ts';

/** The globals that each entry of the library provides. */
const PROVIDED: Readonly<Record<string, readonly string[]>> = {
  'part/clone': ['structuredClone'],
  'part/events': ['AbortController', 'AbortSignal', 'Event', 'EventTarget'],
  'part/fetch': ['fetch', 'Headers', 'Request', 'Response'],
  'part/text': ['TextDecoder', 'TextEncoder'],
  'part/url': ['URL', 'URLSearchParams'],
  perf_hooks: ['performance'],
};

function provide(entry: string, names: readonly string[]): Record<string, unknown> {
  const untouched = names.filter((name) => Object.getOwnPropertyDescriptor(globalThis, name)?.get);
  // A polyfill asks for all of its globals while it loads.
  for (const name of untouched) Reflect.set(globalThis, name, undefined);
  const values = library<Record<string, unknown>>(entry);
  for (const name of untouched) Reflect.set(globalThis, name, values[name]);
  return values;
}

Object.assign(globalThis, timerFunctions, {
  global: globalThis,
  Buffer,
  console: fillRealNames('console', console),
  process: fillRealNames('process', process),
});

for (const [entry, names] of Object.entries(PROVIDED))
  for (const name of names) defineLazily(globalThis, { [name]: () => provide(entry, names)[name] });
defineLazily(globalThis, {
  crypto: () => library<typeof import('node:crypto')>('crypto').webcrypto,
  navigator: () => ({
    get userAgent() {
      return `Node.js/${majorVersion()}`;
    },
    language: 'en-US',
  }),
});
fillRealNames('globalThis', globalThis);

// The inspector cannot look into a promise by itself.
Object.defineProperty(Promise.prototype, Symbol.for('nodejs.util.inspect.custom'), {
  value(this: Promise<unknown>): string {
    const state = native.promiseState(this);
    if (state === 'pending') return 'Promise { <pending> }';
    return `Promise { ${state === 'rejected' ? '<rejected> ' : ''}${inspect(native.promiseResult(this))} }`;
  },
});
