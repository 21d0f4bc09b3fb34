import { expect, it } from 'vitest';
import type { RankedNode } from '../../../../protocol/event-payloads.ts';
import { choiceReasons, rankTexts } from './ranking.ts';

const node = (name: string, own: number, total: number): RankedNode => [name, 0, own, total];

it('names the figure by which each node lost', () => {
  const ranking = [node('a', 0, 3), node('b', 0, 4), node('c', 1, 1)];
  expect(ranking.slice(1).map((one) => rankTexts(one, ranking, 'allTasks', 'db')[0])).toEqual([
    'has 4 tasks',
    '1 task of db',
  ]);
});

it.each([
  ['fewest tasks', [node('b', 0, 4)]],
  ['had 3 tasks', [node('b', 0, 4), node('c', 1, 1)]],
  ['had no db task', [node('c', 1, 1)]],
  [undefined, []],
])('gives "%s" as the reason for a choice', (text, others) => {
  const chosen = node('a', 0, 3);
  expect(choiceReasons(chosen, [chosen, ...others], 'db')[0]).toBe(text);
});
