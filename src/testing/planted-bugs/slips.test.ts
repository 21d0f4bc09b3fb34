/** Small slips, made mechanically: what is in the code with the switch at a number must be the code with that slip and no other. */
import { describe, expect, it } from 'vitest';
import { DIFFERENCES, lookingForSlips, SWITCH, withSlips } from './slips.ts';

/** What the function returns with each slip, the true one first. */
function results(code: string, ...args: unknown[]): unknown[] {
  const { code: changed, slips } = withSlips(code);
  const made = new Int32Array(1);
  Object.assign(globalThis, { [SWITCH]: made });
  const run = new Function(`${changed}\nreturn f;`)() as (...args: unknown[]) => unknown;
  return [null, ...slips].map((_, slip) => {
    made[0] = slip;
    return run(...args);
  });
}

describe('slips', () => {
  it('turn comparisons, inner ones too, and forget conditions', () => {
    const { slips } = withSlips('const f = (a, b) => a < b || a === 1;');
    expect(slips.map(({ before, after }) => `${before} => ${after}`)).toEqual([
      'a < b => a <= b',
      'a === 1 => a !== 1',
      'a < b || a === 1 => a < b',
      'a < b || a === 1 => a === 1',
    ]);
    expect(results('const f = (a, b) => a < b || a === 1;', 1, 1)).toEqual([true, true, false, false, true]);
  });

  it('leave out early returns, calls and steps by one, else branches staying where they are', () => {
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

  it('leave the code its names', () => {
    const code = 'const f = (slip, slips, tried) => slip < slips + tried;';
    expect(results(code, 2, 1, 1)).toEqual([false, true]);
    expect(new Function(`${lookingForSlips(code)}\nreturn f;`)()(1, 1, 1)).toBe(true);
  });

  it('say where they are, and leave words alone', () => {
    const { slips } = withSlips('let x = 0;\nfail(`${x + 1}`);\nx = 2;\n');
    expect(slips).toEqual([{ line: 3, before: 'x = 2;', after: '' }]);
  });

  it('are known to make a difference or none before they are made', () => {
    const code = `const f = (a, seen) => {
      if (a > 5) return a;
      seen.push(a);
      return a < 5 || seen.pop() === a;
    }`;
    const differ = new Set<number>();
    Object.assign(globalThis, { [DIFFERENCES]: differ });
    const f = new Function(`${lookingForSlips(code)}\nreturn f;`)() as (a: number, seen: number[]) => unknown;
    const { slips } = withSlips(code);
    const told = () => slips.filter((_, i) => differ.has(i + 1)).map(({ before, after }) => `${before} => ${after}`);
    expect(f(3, [])).toBe(true);
    // What would change the world when tried may make a difference.
    expect(told()).toEqual([
      'seen.push(a); => ',
      'a < 5 || seen.pop() === a => a < 5',
      'a < 5 || seen.pop() === a => seen.pop() === a',
    ]);
    expect(f(5, [])).toBe(true);
    expect(told()).toContain('a > 5 => a >= 5');
    expect(told()).not.toContain('a > 5 => false');
  });
});
