/** What real Node.js has and we lack. Using it is reported as our gap, even if the program catches the error. */

import { coded } from './core/errors.ts';
import { call } from './core/host.ts';

/** `what` is such as `fs.watch`. */
export function gap(what: string): never {
  throw gapError(what);
}

/** Reports a gap whose error reaches the program through a callback. */
export function gapError(what: string): Error {
  call('gap', what);
  return coded('ERR_NOT_SIMULATED', `Swarmscope does not simulate ${what}. This is not an error in your program.`);
}

/** Stands for a function, class or object. It can be imported and passed around, and any real use reports the gap. */
export function missing(what: string): unknown {
  const report = (): never => gap(what);
  // biome-ignore lint/complexity/useArrowFunction: a proxy can be constructed only if its target can.
  return new Proxy(function () {}, {
    apply: report,
    construct: report,
    get: (target, key) =>
      key !== Symbol.toPrimitive && (typeof key === 'symbol' || key === 'then' || key in target)
        ? Reflect.get(target, key)
        : key === Symbol.toPrimitive
          ? report()
          : missing(`${what}.${String(key)}`),
  });
}

/** Gives `target` a stand-in for each of the real thing's `names`, separated by spaces, that it lacks. */
export function fillGaps(target: object, prefix: string, names: string): void {
  for (const name of names.split(' '))
    if (name !== '' && !(name in target))
      Object.defineProperty(target, name, { value: missing(prefix + name), writable: true, configurable: true });
}
