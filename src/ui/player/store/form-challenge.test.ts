import { expect, test } from 'vitest';
import { scenarios } from '../../../content/scenarios/scenarios.ts';
import { buttonsOf, type Lesson, type Step } from '../../../course/format/lesson.ts';
import { lessonFileOf, readLessonFile } from '../../../course/format/lesson-formats.ts';
import { gradedSteps } from '../../../course/grading/challenge.ts';
import { draftProblem, normalizeLesson, readStoredLessons, storedForm } from './user-lessons.ts';

const step: Step = {
  title: 'Scale',
  kind: 'challenge',
  text: ['Run two tasks of `web`.', '[node1: docker service scale -d web=2]', '[wait 5]'],
  goals: [{ say: 'Two tasks run', check: { service: 'web', running: 2 } }],
};
const recorded: Lesson = { id: 'own-a', title: 'Mine', about: '', start: scenarios[0]!, steps: [step] };

test('a challenge of a draft survives the storage', () => {
  expect(readStoredLessons(JSON.stringify({ 'own-a': storedForm(recorded) }))).toEqual([recorded]);
});

test('its file is graded and shows no buttons', () => {
  const { text, extension } = lessonFileOf(normalizeLesson(recorded));
  const opened = readLessonFile(text, 'own-a');
  expect(extension).toBe('md');
  expect(gradedSteps(opened)).toEqual([0]);
  expect(buttonsOf(opened.steps[0]!)).toEqual([]);
  expect(opened.steps[0]!.solution).toEqual(['node1: docker service scale -d web=2', 'wait 5']);
});

test('a challenge without a goal or with an invalid button is reported', () => {
  expect(draftProblem({ ...recorded, steps: [{ ...step, goals: [] }] })).toContain('Step 1 is an exercise');
  expect(draftProblem({ ...recorded, steps: [{ ...step, text: ['[oops]'] }] })).toContain('not a valid button');
});
