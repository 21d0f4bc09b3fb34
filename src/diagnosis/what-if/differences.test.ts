import { expect, test } from 'vitest';
import { Random, seedStream } from '../../engine/kernel/random.ts';
import { MEASURES } from '../../protocol/outcome.ts';
import type { Run } from '../../protocol/what-if.ts';
import { differencesOf } from './differences.ts';

const variant = (count: number, figures: (index: number) => Run['figures']) => ({
  runs: Array.from({ length: count }, (_, index) => ({ figures: figures(index) }) as Run),
});

test.each([8, 50])('luck alone is called a difference in at most 1 of 20 questions with %i runs', (runs) => {
  const random = new Random(seedStream(runs, 'trials'));
  const draw = (): number | null => (random.chance(0.1) ? null : random.int(12));
  const any = () => variant(runs, () => Object.fromEntries(MEASURES.map((measure) => [measure, draw()])));
  const alarms = Array.from({ length: 400 }).filter(() => differencesOf(any(), any()).length > 0);
  expect(alarms.length).toBeLessThanOrEqual(20);
});

test('the fewest runs show a plain difference', () => {
  const [slow, quick] = [variant(8, (i) => ({ recovered: 15 + i })), variant(8, (i) => ({ recovered: 6 + i }))];
  expect(differencesOf(slow, quick)).toEqual([{ measure: 'recovered', isLess: true, before: 19, after: 10 }]);
});

test('runs that never recover are not averaged away', () => {
  const some = variant(50, (i) => ({ recovered: i < 20 ? null : 10 }));
  const all = variant(50, () => ({ recovered: 10 }));
  expect(differencesOf(all, some)).toEqual([{ measure: 'recovered', isLess: false, before: 10, after: 10 }]);
});

test('a shift that nobody would notice is none', () => {
  const after = (seconds: number) => variant(50, () => ({ recovered: seconds }));
  expect(differencesOf(after(5.4), after(5.41))).toEqual([]);
});
