import { describe, expect, test } from 'vitest';
import { answerOrder } from '../steps/answer-order.ts';
import { addWork, firstUnfinishedStep, pointsOf, scoreOf } from './score.ts';

const one = { predict: { right: 1 } };
const several = { predict: { right: [0, 2] } };
const challenge = { kind: 'challenge' };
const lesson = { pass: 80, steps: [one, several, {}, challenge, { kind: 'recap' }] };

describe('a score', () => {
  test.each([
    [one, { answer: [1] }, 1],
    [one, { answer: [0] }, 0],
    [one, {}, 0],
    [several, { answer: [2, 0] }, 1],
    [several, { answer: [0] }, 0],
    [several, { answer: [0, 1, 2] }, 0],
    [challenge, { solved: true }, 3],
    [challenge, { solved: true, hints: 3 }, 1.5],
    [challenge, { solved: true, hints: 9 }, 1],
    [challenge, { solved: true, shown: true }, 0],
    [challenge, {}, 0],
  ])('gives %j with %j the points %d', (step, work, points) => expect(pointsOf(step, work)).toBe(points));

  test('passes at the mark, and not just below it', () => {
    const work = { 0: { answer: [1] }, 1: { answer: [1] }, 3: { solved: true } };
    expect(scoreOf(lesson, work)).toEqual({ points: 4, total: 5, percent: 80, isPassed: true });
    expect(scoreOf(lesson, { ...work, 3: { solved: true, hints: 1 } }).isPassed).toBe(false);
    expect(scoreOf({ pass: 67, steps: [one, one, one] }, { 0: work[0], 1: work[0] }).isPassed).toBe(false);
    expect(scoreOf({ steps: lesson.steps }, {}).isPassed).toBe(true);
  });

  test('keeps the first answer and all help, until the challenge is solved', () => {
    const work = { 0: { answer: [0] }, 1: { hints: 2, shown: true }, 2: { solved: true } };
    const later = { 0: { answer: [1] }, 1: { hints: 1, solved: true }, 2: { hints: 1, shown: true } };
    expect(addWork(work, later)).toEqual({ ...work, 1: { hints: 2, shown: true, solved: true } });
  });

  test('is open from the first step without a result', () => {
    const answered = { 0: { answer: [0] }, 1: { answer: [0] } };
    const works = [{}, answered, { ...answered, 3: { solved: true } }];
    expect(works.map((work) => firstUnfinishedStep(lesson, work))).toEqual([0, 3, 5]);
  });
});

test('the order of answers is stable within an attempt, and even over many', () => {
  const orderIn = (attempt) => answerOrder(3, { lesson: 'test-why', attempt, step: 2 }).join('');
  expect(orderIn(4)).toBe(orderIn(4));
  const orders = Array.from({ length: 1200 }, (_, attempt) => orderIn(attempt));
  for (const order of ['012', '021', '102', '120', '201', '210'])
    expect(Math.abs(orders.filter((other) => other === order).length - 200)).toBeLessThan(45);
});
