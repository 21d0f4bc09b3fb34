import { expect, test } from 'vitest';
import { reaches } from '../measurement.ts';
import { type Target, TimeBudget } from './time-limits.ts';

const row: Target = { what: 'a row', unit: 'ms', better: 'less', aim: 100 };

test('a failed step misses its target and names the cause, and the next step runs', async () => {
  const budget = new TimeBudget(600);
  const [failed] = await budget.measure(60, [row], () => Promise.reject(new Error('page crashed')));
  expect(failed).toMatchObject({ values: [], beside: 'Error: page crashed' });
  expect(reaches(failed!)).toBe(false);
  const [next] = await budget.measure(60, [row], () => [[90, 95, 200]]);
  expect(reaches(next!)).toBe(true);
});

test('no step starts once the budget is spent', async () => {
  const [skipped] = await new TimeBudget(0).measure(60, [row], () => [[1]]);
  expect(skipped).toMatchObject({ values: [], beside: 'Error: no time was left' });
});
