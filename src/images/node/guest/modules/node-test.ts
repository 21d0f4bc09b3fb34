/** `node:test`. Simplified: tests run one after another, and the report has no times. */

import assert from 'node:assert';
import { inspect } from '../core/errors.ts';
import { fillGaps, gap } from '../gaps.ts';
import output from './console.ts';
import { createMockTracker } from './node-test-mock.ts';

type Body = (context: object, done: (error?: unknown) => void) => unknown;
type Hook = 'before' | 'after' | 'beforeEach' | 'afterEach';

interface Options {
  skip?: unknown;
  todo?: unknown;
  timeout?: number;
}

/** A suite, a test with its subtests, or the file. */
class Scope {
  readonly hooks: Record<Hook, Body[]> = { before: [], after: [], beforeEach: [], afterEach: [] };
  readonly errors: unknown[] = [];
  /** Its children run in this chain. */
  queue: Promise<void> = Promise.resolve();
  hasFailedChild = false;
  readonly name: string;
  readonly parent: Scope | null;
  readonly options: Options;

  constructor(name: string, parent: Scope | null, options: Options) {
    this.name = name;
    this.parent = parent;
    this.options = options;
  }

  get ancestors(): Scope[] {
    return this.parent ? [...this.parent.ancestors, this.parent] : [];
  }

  /** Runs the bodies until one fails. */
  async attempt(bodies: readonly Body[], context: object = {}): Promise<void> {
    const timeout = [...this.ancestors, this].findLast(({ options }) => options.timeout)?.options.timeout ?? Infinity;
    for (const body of bodies) {
      let timer: ReturnType<typeof setTimeout> | undefined;
      try {
        await new Promise((resolve, reject) => {
          if (Number.isFinite(timeout)) timer = setTimeout(reject, timeout, `test timed out after ${timeout}ms`);
          const result = body(context, (error) => (error ? reject(error) : resolve(undefined)));
          if (body.length < 2) Promise.resolve(result).then(resolve, reject);
        });
      } catch (error) {
        return void this.errors.push(error);
      } finally {
        clearTimeout(timer);
      }
    }
  }

  async drained(): Promise<void> {
    for (let last: Promise<void> | undefined; last !== this.queue; await last) last = this.queue;
  }

  report(): void {
    const { skip, todo } = this.options;
    const hasFailed = (this.errors.length > 0 || this.hasFailedChild) && !todo;
    const indent = '  '.repeat(Math.max(0, this.ancestors.length - 1));
    output.log(
      `${indent}${skip ? '\ufe63' : hasFailed ? '✖' : '✔'} ${this.name}${skip ? ' # SKIP' : todo ? ' # TODO' : ''}`,
    );
    for (const error of this.errors) output.log(inspect(error).replace(/^/gm, `${indent}  `));
    if (!hasFailed) return;
    if (this.parent) this.parent.hasFailedChild = true;
    else process.exitCode = 1;
  }
}

const root = new Scope(process.argv[1] ?? '', null, {});
/** The suite whose body is being read. */
let current = root;
const running = new Set<Scope>();
let hasBegun = false;

function begin(): void {
  if (hasBegun) return;
  hasBegun = true;
  root.queue = new Promise((resolve) => setImmediate(resolve));
  void (async () => {
    await root.drained();
    await root.attempt(root.hooks.after);
  })();
  process.on('exit', () => {
    for (const scope of [...running].reverse()) {
      scope.errors.push('It has not ended, but nothing is left to wait for.');
      scope.report();
    }
    if (root.errors.length > 0 || root.hasFailedChild) root.report();
  });
}

function declare(parent: Scope, args: readonly unknown[], preset: Options): [Scope, Body | undefined] {
  begin();
  const body = args.find((one) => typeof one === 'function') as Body | undefined;
  const options = { ...(args.find((one) => typeof one === 'object') as object), ...preset };
  for (const name of ['plan', 'expectFailure']) if (name in options) gap(`the option ${name} of a test`);
  return [new Scope(typeof args[0] === 'string' ? args[0] : body?.name || '<anonymous>', parent, options), body];
}

/** Runs a child in its turn, after the hooks that have yet to run before it. */
function enqueue(scope: Scope, run: () => Promise<void>): Promise<void> {
  const parent = scope.parent!;
  parent.queue = parent.queue.then(async () => {
    running.add(scope);
    await parent.attempt(parent.hooks.before.splice(0));
    if (parent.errors.length > 0) scope.errors.push('It was cancelled, because its parent has failed.');
    else if (!scope.options.skip) await run();
    running.delete(scope);
    scope.report();
  });
  return parent.queue;
}

const hooksOf = (scopeOf: () => Scope): Record<Hook, (body: Body) => void> => {
  const adder = (hook: Hook) => (body: Body) => void scopeOf().hooks[hook].push(body);
  return {
    before: adder('before'),
    after: adder('after'),
    beforeEach: adder('beforeEach'),
    afterEach: adder('afterEach'),
  };
};

function addTest(parent: Scope, args: readonly unknown[], preset: Options = {}): Promise<void> {
  const [scope, body] = declare(parent, args, preset);
  const mock = createMockTracker();
  const context = {
    mock,
    ...hooksOf(() => scope),
    name: scope.name,
    assert,
    test: (...inner: unknown[]) => addTest(scope, inner),
    diagnostic: (message: string) => output.log(`ℹ ${message}`),
    skip: () => void Object.assign(scope.options, { skip: true }),
    todo: () => void Object.assign(scope.options, { todo: true }),
  };
  fillGaps(context, 'test context.', 'plan runOnly signal waitFor');
  const inherited = (hook: Hook): Body[] => scope.ancestors.flatMap(({ hooks }) => hooks[hook]);
  return enqueue(scope, async () => {
    await scope.attempt([...inherited('beforeEach'), ...(body ? [body] : [])], context);
    await scope.drained();
    await scope.attempt([...inherited('afterEach').reverse(), ...scope.hooks.after], context);
    mock.reset();
  });
}

function addSuite(parent: Scope, args: readonly unknown[], preset: Options = {}): Promise<void> {
  const [scope, body] = declare(parent, args, preset);
  const turn = Promise.withResolvers<void>();
  scope.queue = turn.promise;
  current = scope;
  const declared = scope.attempt(body && !scope.options.skip ? [body] : []);
  current = parent;
  return enqueue(scope, async () => {
    await declared;
    turn.resolve();
    await scope.drained();
    await scope.attempt(scope.hooks.after);
  });
}

/** Without `--test-only`, `only` has no effect. */
function withVariants(add: typeof addTest): (...args: unknown[]) => Promise<void> {
  const variant =
    (preset: Options) =>
    (...args: unknown[]): Promise<void> =>
      add(current, args, preset);
  return Object.assign(variant({}), {
    skip: variant({ skip: true }),
    todo: variant({ todo: true }),
    only: variant({}),
  });
}

const [test, suite] = [withVariants(addTest), withVariants(addSuite)];

export default Object.assign(
  test,
  hooksOf(() => current),
  { test, it: test, suite, describe: suite, mock: createMockTracker() },
);
