// @module-tag slow
import { describe, expect, it } from 'vitest';
import { ACTIVE_MUTATION, REACHED_MUTATIONS, withCoverage, withMutations } from './instrument.ts';

/** Returns the result of `f` without a mutation, followed by its result with each one. */
function results(code: string, ...args: unknown[]): unknown[] {
  const { code: changed, mutations } = withMutations(code);
  const active = new Int32Array(1);
  Object.assign(globalThis, { [ACTIVE_MUTATION]: active });
  const run = new Function(`${changed}\nreturn f;`)() as (...args: unknown[]) => unknown;
  return [null, ...mutations].map((_, mutation) => {
    active[0] = mutation;
    return run(...args);
  });
}

describe('generated mutations', () => {
  it('flip comparisons, including nested ones, and drop operands', () => {
    const { mutations } = withMutations('const f = (a, b) => a < b || a === 1;');
    expect(mutations.map(({ before, after }) => `${before} => ${after}`)).toEqual([
      'a < b => a <= b',
      'a === 1 => a !== 1',
      'a < b || a === 1 => a < b',
      'a < b || a === 1 => a === 1',
    ]);
    expect(results('const f = (a, b) => a < b || a === 1;', 1, 1)).toEqual([true, true, false, false, true]);
  });

  it('skip early returns, statements and increments without detaching else branches', () => {
    const code = `function f(n) {
      if (n > 5) return 'big';
      let sum = n + 1;
      if (n) sum *= 10;
      else sum = 7;
      return sum;
    }`;
    expect(results(code, 6)).toEqual(['big', 70, 'big', 'big', 'big', 'big']);
    expect(results(code, 0)).toEqual([7, 7, 7, 7, 7, 1]);
  });

  it('do not shadow names in the code', () => {
    const code = 'const f = (mutation, mutations, tried) => mutation < mutations + tried;';
    expect(results(code, 2, 1, 1)).toEqual([false, true]);
    expect(new Function(`${withCoverage(code)}\nreturn f;`)()(1, 1, 1)).toBe(true);
  });

  it('report their line and skip template literals', () => {
    const { mutations } = withMutations('let x = 0;\nfail(`${x + 1}`);\nx = 2;\n');
    expect(mutations).toEqual([{ line: 3, before: 'x = 2;', after: '' }]);
  });

  it('are recorded as reached only if they could change the result', () => {
    const code = `const f = (a, seen) => {
      if (a > 5) return a;
      seen.push(a);
      return a < 5 || seen.pop() === a;
    }`;
    const reached = new Set<number>();
    Object.assign(globalThis, { [REACHED_MUTATIONS]: reached });
    const f = new Function(`${withCoverage(code)}\nreturn f;`)() as (a: number, seen: number[]) => unknown;
    const { mutations } = withMutations(code);
    const describeReached = () =>
      mutations.filter((_, i) => reached.has(i + 1)).map(({ before, after }) => `${before} => ${after}`);
    expect(f(3, [])).toBe(true);
    // Code with side effects cannot be evaluated twice, so it always counts as reached.
    expect(describeReached()).toEqual([
      'seen.push(a); => ',
      'a < 5 || seen.pop() === a => a < 5',
      'a < 5 || seen.pop() === a => seen.pop() === a',
    ]);
    expect(f(5, [])).toBe(true);
    expect(describeReached()).toContain('a > 5 => a >= 5');
    expect(describeReached()).not.toContain('a > 5 => false');
  });
});
