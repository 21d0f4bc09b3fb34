import { expect, it } from 'vitest';
import { recordLesson } from '../../course/playtest/record-lesson.ts';
import { isReadable, readableLessons, readableSteps } from '../../course/reading/readable.ts';
import { replaySavedSession } from '../../sandbox/replay/replay-session.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { platform } from '../fixtures/lesson-player.ts';
import { courseLessons } from './course-files.ts';

const lessons = new Map(courseLessons().map((lesson) => [lesson.id, lesson]));

it('keeps tests, puzzles, incidents and the final project from being read', () => {
  const scored = [...lessons.values()].filter(({ pass, steps }) => pass || steps.some(({ puzzle }) => puzzle));
  expect(scored.length).toBeGreaterThan(10);
  expect(scored.flatMap(readableSteps)).toEqual([]);
  expect(['final-project', 'incident-1', 'drain'].filter(isReadable)).toEqual(['drain']);
});

it('plays nothing from the first challenge on', () => {
  const played = readableSteps(lessons.get('voting-by-hand')).filter(({ isPlayed }) => isPlayed);
  expect(played.map(({ number }) => number)).toEqual([1, 2]);
});

it('records a run that has the printed ids, and not the solution of the challenge', async () => {
  const { link, steps } = await recordLesson(lessons.get('init-and-join'), platform);
  const { world } = await replaySavedSession(await decodeLink(link), platform, () => {});
  const { nodes } = world.snapshot();
  expect(nodes.map(({ machine }) => machine).sort()).toEqual(['node1', 'node4']);
  expect(steps[1].solution[0].output[0]).toContain(nodes.find(({ machine }) => machine === 'node1').id);
  expect(steps[3].solution[0].move.command).toContain('--token SWMTKN-');
});

it('refuses to record a step whose solution fails', async () => {
  const lesson = lessons.get('init-and-join');
  const steps = [{ ...lesson.steps[1], solution: ['wait 1'] }];
  await expect(recordLesson({ ...lesson, steps }, platform)).rejects.toThrow('does not meet the goal');
});

it.each(readableLessons)('the recording of %s replays exactly', { tags: ['long'] }, async (id) => {
  const { link, steps } = await recordLesson(lessons.get(id), platform);
  const asked = lessons.get(id).steps.slice(0, steps.length);
  expect(steps.map(({ request }) => Boolean(request))).toEqual(asked.map(({ follow }) => Boolean(follow)));
  const session = await decodeLink(link);
  const { world } = await replaySavedSession(session, platform, () => {});
  expect(world.eventHash).toBe(session.hash);
});
