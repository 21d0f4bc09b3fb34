import { describe, expect, it } from 'vitest';
import { lessonAfter, lessonStatusOf, lessonToContinue, pathProgress, stepToContinue } from './course-progress.ts';
import { readProgress } from './progress.ts';

const lessons = ['stack', 'drain', 'routing-mesh'].map((id, index) => ({
  id,
  title: id,
  about: '',
  minutes: 5 + index,
}));
const saved = (progress: object) => readProgress(JSON.stringify(progress));

describe('the standing in the course', () => {
  it('counts saved progress in merged lessons once', () => {
    const progress = saved({
      done: ['no-rebalancing', 'incident-1-x'],
      steps: { 'one-port-one-service': 2, stack: 0 },
    });
    expect(lessons.map(({ id }) => lessonStatusOf(id, progress))).toEqual(['new', 'done', 'started']);
    expect(pathProgress(lessons, progress)).toEqual({ done: 1, total: 3, minutes: 18, minutesLeft: 12 });
    expect(pathProgress(lessons, saved({ done: ['no-rebalancing', 'drain'] })).done).toBe(1);
  });

  it.each<[object, string | undefined]>([
    [{}, 'stack'],
    [{ done: ['stack'] }, 'drain'],
    [{ last: 'drain' }, 'drain'],
    [{ last: 'drain', done: ['drain'] }, 'routing-mesh'],
    [{ last: 'routing-mesh', done: ['routing-mesh'] }, 'stack'],
    [{ last: 'unknown' }, 'stack'],
    [{ done: ['stack', 'drain', 'routing-mesh'] }, undefined],
  ])('continues after %j with %s', (progress, id) => {
    expect(lessonToContinue(lessons, saved(progress))?.id).toBe(id);
  });
});

it.each([
  ['the lesson opened last', { steps: { drain: 7 }, last: 'drain' }, 7],
  ['progress in format 1, whose lessons had other steps', { steps: { drain: 7 } }, 0],
  ['a step beyond the last', { steps: { drain: 9 }, last: 'drain' }, 0],
  ['a negative step', { steps: { drain: -1 }, last: 'drain' }, 0],
  ['a completed lesson', { done: ['drain'], steps: { drain: 8 }, last: 'drain' }, 0],
])('finds the step to continue at for %s', (_, progress, step) => {
  expect(stepToContinue('drain', 9, saved(progress))).toBe(step);
});

it.each<[string, string[], string | undefined]>([
  ['stack', [], 'drain'],
  ['stack', ['drain'], 'routing-mesh'],
  ['routing-mesh', ['stack'], 'drain'],
  ['routing-mesh', ['stack', 'drain'], undefined],
  ['stack', ['stack', 'drain', 'routing-mesh'], 'drain'],
])('after %s, with %j done, offers %s', (id, done, next) => {
  expect(lessonAfter(id, lessons, saved({ done }))?.id).toBe(next);
});
