import { abortError } from '../core/errors.ts';

interface Options {
  signal?: AbortSignal;
  ref?: boolean;
}

function wait<Value>(
  delayMs?: number,
  value?: Value,
  { signal, ref = true }: Options = {},
): Promise<Value | undefined> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) return reject(abortError(signal));
    const abort = (): void => {
      clearTimeout(timer);
      reject(abortError(signal!));
    };
    const timer = setTimeout(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    }, delayMs);
    if (!ref) timer.unref();
    signal?.addEventListener('abort', abort);
  });
}

const immediately = <Value>(value?: Value): Promise<Value | undefined> =>
  new Promise((resolve) => setImmediate(resolve, value));

export default {
  setTimeout: wait,
  setImmediate: immediately,
  async *setInterval<Value>(delayMs?: number, value?: Value, options?: Options): AsyncGenerator<Value | undefined> {
    for (let dueMs = Date.now() + (delayMs ?? 1); ; dueMs += delayMs ?? 1)
      yield await wait(dueMs - Date.now(), value, options);
  },
  scheduler: { wait: (delayMs: number, options?: Options) => wait(delayMs, undefined, options), yield: immediately },
};
