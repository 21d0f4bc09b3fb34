import { expect, test } from 'vitest';
import { latestSubject, subjectsOf } from './repeatable.ts';

const action = (from, effect, overlaps = false) => ({
  subject: { is: 'history', from, to: from + 1 },
  effects: [effect],
  overlaps,
});
const history = [
  action(4, 'service update web'),
  action(3, 'power-off node5', true),
  action(2, 'power-off node4', true),
  action(1, 'power-off node1'),
  action(0, 'service update web'),
];
const span = (subject) => subject && `${subject.from}-${subject.to}`;

test('faults that overlap are offered together, and then each alone', () => {
  expect(subjectsOf(history).map(span)).toEqual(['4-5', '1-4', '3-4', '2-3', '1-2', '0-1']);
  expect(span(latestSubject(history.slice(1)))).toBe('1-4');
  expect(subjectsOf(history.slice(1, 2)).map(span)).toEqual(['3-4']);
});

test.each([
  [['power-off node4'], '2-3'],
  [['power-off node4', 'power-off node1'], '1-3'],
  [['service update web'], '4-5'],
  [['power-off node4', 'power-off node2'], undefined],
])("a lesson's question about %j finds its own action, or none", (effects, expected) => {
  expect(span(latestSubject(history, effects))).toBe(expected);
});
