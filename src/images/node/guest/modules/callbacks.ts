import { requireFunction } from '../core/errors.ts';
import { later } from '../core/loop.ts';

export const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom');

/** Any function. */
export type Operation = (...args: never[]) => unknown;

/** Returns the form of an operation that takes a callback last. `spread` turns its result into the callback's values. */
export function withCallback(operation: Operation, spread = (result: unknown): unknown[] => [result]): Operation {
  return (...args: unknown[]) => {
    const callback = args.pop() as (error: unknown, ...values: unknown[]) => void;
    requireFunction(callback, 'cb');
    Promise.try(operation, ...(args as never[])).then(
      (result) => later(() => callback(null, ...spread(result))),
      (error) => later(() => callback(error)),
    );
  };
}

/** Returns the form of an operation whose promise settles in the event loop's next round. */
export function withPromise(operation: Operation): Operation {
  return (...args) => Promise.try(operation, ...args).finally(() => new Promise<void>(later));
}
