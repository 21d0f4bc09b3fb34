// @module-tag slow
/** Built-in content holds no private value, so sharing it changes nothing, even without the lesson beside it. */
import { expect, test } from 'vitest';
import { scenarios } from '../../content/scenarios/scenarios.ts';
import { generate } from '../../tooling/generate/built-in-values.ts';
import { playedLesson } from '../../tooling/generate/played-lesson.ts';
import { valuesOf } from '../../worker/sharing/masked-work.ts';
import { expectCurrent } from '../fixtures/expect-current.ts';
import { shippedScenes } from '../talks/shipped.ts';
import { courseLessons } from './course-files.ts';

const replacedIn = (work: Parameters<typeof valuesOf>[0]): string[] => valuesOf(work, undefined).listedIn(work);

test('the built-in values are those of the content', async () => expectCurrent(await generate()));

test('every scenario', () => {
  expect(scenarios.flatMap((start) => replacedIn({ start, inputs: [] }))).toEqual([]);
});

// A talk is made of scenes.
for (const [index, lesson] of [...courseLessons(), ...shippedScenes()].entries())
  test(`${lesson.id} (${index})`, async () => {
    expect(replacedIn(await playedLesson(lesson))).toEqual([]);
  });
