/** The `mock` of `node:test`, for functions and methods. */
import { fillGaps, gap } from '../gaps.ts';

type Callable = (this: unknown, ...args: unknown[]) => unknown;

function mocked(original: Callable, given: Callable, putBack: () => void): Callable & { mock: { restore(): void } } {
  let implementation = given;
  let calls: object[] = [];
  const once = new Map<number, Callable>();
  const mock = {
    get calls() {
      return [...calls];
    },
    callCount: () => calls.length,
    mockImplementation(next: Callable) {
      implementation = next;
    },
    mockImplementationOnce: (next: Callable, onCall = calls.length) => void once.set(onCall, next),
    resetCalls() {
      calls = [];
    },
    restore() {
      implementation = original;
      putBack();
    },
  };
  function record(args: unknown[], self: unknown, run: (body: Callable) => unknown): unknown {
    const call = { arguments: args, error: undefined as unknown, result: undefined as unknown, this: self };
    const body = once.get(calls.length) ?? implementation;
    once.delete(calls.length);
    try {
      call.result = run(body);
      return call.result;
    } catch (error) {
      call.error = error;
      throw error;
    } finally {
      calls.push(call);
    }
  }
  return new Proxy(original, {
    apply: (_, self, args) => record(args, self, (body) => body.apply(self, args)),
    construct: (_, args, target) => record(args, undefined, (body) => Reflect.construct(body, args, target)) as object,
    get: (target, key) => (key === 'mock' ? mock : Reflect.get(target, key)),
  }) as ReturnType<typeof mocked>;
}

export function createMockTracker(): { reset(): void } {
  const mocks: { restore(): void }[] = [];
  function track(original: Callable, rest: readonly unknown[], putBack = (): void => {}): Callable {
    if (rest.some((one) => typeof one === 'object')) gap('the options of a mock');
    const made = mocked(original, (rest[0] as Callable | undefined) ?? original, putBack);
    mocks.unshift(made.mock);
    return made;
  }
  const tracker = {
    fn: (original: Callable | object = () => {}, ...rest: unknown[]) =>
      typeof original === 'function' ? track(original as Callable, rest) : gap('the options of a mock'),
    method(object: Record<string, unknown>, name: string, ...rest: unknown[]) {
      const original = object[name];
      if (typeof original !== 'function')
        throw new TypeError(`The argument 'methodName' must be a method. Received ${String(original)}`);
      object[name] = track(original as Callable, rest, () => Reflect.set(object, name, original));
      return object[name];
    },
    restoreAll() {
      for (const mock of mocks) mock.restore();
    },
    reset() {
      for (const mock of mocks.splice(0)) mock.restore();
    },
  };
  fillGaps(tracker, 'mock.', 'getter module property setter timers');
  return tracker;
}
