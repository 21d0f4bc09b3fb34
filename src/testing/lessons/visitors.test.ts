// @module-tag slow
/** What the lessons and talks say about their visitors is true, and graded challenges do not depend on them. */
import { expect, test } from 'vitest';
import { solutionOf } from '../../course/format/lesson.ts';
import { parseMove } from '../../course/format/move.ts';
import { challengeOf, gradedSteps } from '../../course/grading/challenge.ts';
import { Student } from '../classroom/student.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';
import { complaintsOf } from '../fixtures/visited.ts';
import { playScene } from '../talks/play-scene.ts';
import { shippedTalks } from '../talks/shipped.ts';
import { courseLessons } from './course-files.ts';

const lessonWithId = (wanted) => courseLessons().find(({ id }) => id === wanted);
const complaints = ({ visitors }) => complaintsOf(visitors.applications);

/** The steps that have visitors, and their complaints 20 s after the solution. */
const NOTICED = {
  'voting-by-hand': { Recap: [] },
  'voting-stack': { 'Maintenance day': expect.anything(), 'Running, and wrong': ['votes lost'] },
  blog: { 'Ready for the next release': [], 'Exercise: release version 2': [], Recap: [] },
  shop: { 'Names hold it together': [], Recap: [] },
  'shop-bad-day': {
    'A node dies': expect.arrayContaining(['Invoicing fails']),
    'The node returns': [],
    'Exercise: release version 2': [],
    Recap: [],
  },
  'drupal-and-postgres': {
    'The site is up': [],
    'Only where it is needed': [],
    'Exercise: add a cache': [],
    Recap: [],
  },
};

test.each(Object.keys(NOTICED))('the visitors of %s notice what it says', async (id) => {
  const lesson = lessonWithId(id);
  const player = await LessonPlayer.begin(lesson);
  const noticed = {};
  for (const step of lesson.steps) {
    player.watch(step);
    for (const move of [...(step.run ?? []).map(parseMove), ...solutionOf(step)]) await player.play(move);
    await player.pass(20);
    const snapshot = player.world.snapshot();
    if (snapshot.visitors?.mode === 'visiting') noticed[step.title] = complaints(snapshot);
  }
  expect(noticed).toEqual(NOTICED[id]);
});

test.each(Object.keys(NOTICED))('the challenges of %s begin as they would without visitors', async (id) => {
  const lesson = lessonWithId(id);
  const steps = lesson.steps.map((step) => (step.run?.[0].startsWith('visitors') ? { ...step, run: undefined } : step));
  const prepared = async (from) => {
    const challenge = challengeOf(from, gradedSteps(from).at(-1));
    return (await new Student(challenge).call({ call: 'prepare-challenge', challenge, seed: 1 })).file;
  };
  expect(await prepared(lesson)).toBe(await prepared({ ...lesson, steps }));
});

test.each(shippedTalks())('in $id, the votes wait without the worker, and are counted later', async ({ stops }) => {
  const { scene } = stops.find(({ scene }) => scene?.setup?.includes('visitors 2'));
  const played = await playScene(scene);
  expect(complaints(played[0].before)).toEqual([]);
  expect(played.slice(-3).map(({ after }) => complaints(after))).toEqual([[], ['votes uncounted'], []]);
});
