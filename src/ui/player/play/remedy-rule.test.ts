import { expect, test } from 'vitest';
import type { LessonState } from '../store/lesson-store.ts';
import { hidesRemedies } from './remedy-rule.ts';

const steps = [{}, { kind: 'challenge' }, { kind: 'recap' }];
const lesson = { id: 'drain', steps };
const chapterTest = { id: 'test-shipping', steps };
const incident = { id: 'incident-1-drained', causes: [], steps: [{}, {}, {}] };

test.each([
  ['outside a lesson', null, 0, false, false],
  ['in an ordinary step', lesson, 0, false, false],
  ['in a challenge, even while an earlier step is shown', lesson, 1, false, true],
  ['in a solved challenge', lesson, 1, true, false],
  ['in any step of a test', chapterTest, 0, true, true],
  ['in the recap of a test', chapterTest, 2, true, false],
  ['after a test', chapterTest, 3, false, false],
  ['while an incident is being repaired', incident, 1, false, true],
  ['once an incident is repaired', incident, 1, true, false],
])('%s', (_, current, reached, isDone, isHidden) => {
  const state = { lesson: current, stepIndex: 0, reached, visits: { [reached]: { isDone } } };
  expect(hidesRemedies(state as unknown as LessonState)).toBe(isHidden);
});
