// @module-tag slow
import { expect, it } from 'vitest';
import { plainText, textsOf } from '../../course/format/blocks.ts';
import { readInline } from '../../course/format/markdown/read-inline.ts';
import { recordLesson } from '../../course/playtest/record-lesson.ts';
import { isReadable, readableLessons, readableSteps } from '../../course/reading/readable.ts';
import { CONTROL_LABELS } from '../../course/steps/control-labels.ts';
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

/** Restates what counts as operating the simulator: a gesture, or the bold label of a control that changes something. */
const LABELS = ['moves', 'faults', 'send', 'history', 'tools', 'scale'].flatMap((part) =>
  Object.entries(CONTROL_LABELS[part]).flat(),
);
const GESTURE =
  /\b(press|click|tap|drag|hover|button|menu|drücke|klicke|rechtsklick|tippe|ziehe am|knopf|menü)\b|\btype (it|your)\b|\benter a\b|\bgib einen titel\b/i;
const operates = ({ kind, text }) =>
  kind === 'strong' ? LABELS.includes(text) : kind !== 'code' && GESTURE.test(text);

it.each(['en', 'de'])('sends the reader to the simulator before asking for one of its controls: %s', (language) => {
  const unmarked = [];
  let count = 0;
  for (const lesson of courseLessons(language))
    for (const { number, title, kind, blocks, predict } of readableSteps(lesson)) {
      const leadsThere = ({ url }) => url === `../?lesson=${lesson.id}&step=${number}`;
      const texts = blocks.flatMap(textsOf);
      const { question = '', answers = [], because = '', feedback = [] } = predict ?? {};
      const others = [lesson.about, title, question, ...answers, because, ...feedback].map(readInline);
      // An exercise says it once, at its start.
      const parts = kind === 'challenge' ? [texts.flat(), ...others] : [...texts, ...others];
      for (const text of parts.filter((one) => one.some(operates))) {
        count++;
        if (!text.slice(0, text.findIndex(operates)).some(leadsThere))
          unmarked.push(`${lesson.id}: ${plainText(text)}`);
      }
    }
  expect(count).toBeGreaterThan(20);
  expect(unmarked).toEqual([]);
});

it('marks the same steps in both languages, at the sentence that needs it', () => {
  const markedIn = (language) =>
    courseLessons(language)
      .flatMap(readableSteps)
      .flatMap(({ blocks }) => blocks.flatMap(textsOf).flat())
      .flatMap(({ url }) => (url?.startsWith('../') ? url : []));
  expect(markedIn('de')).toEqual(markedIn('en'));
  const [paragraph] = readableSteps(lessons.get('ten-minutes'))[7].blocks.flatMap(textsOf);
  expect(plainText(paragraph)).toContain('the same swarm. In the simulator: Click Send a request, and');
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

it.each(readableLessons)('the recording of %s replays exactly', async (id) => {
  const { link, steps } = await recordLesson(lessons.get(id), platform);
  const asked = lessons.get(id).steps.slice(0, steps.length);
  expect(steps.map(({ request }) => Boolean(request))).toEqual(asked.map(({ follow }) => Boolean(follow)));
  const session = await decodeLink(link);
  const { world } = await replaySavedSession(session, platform, () => {});
  expect(world.eventHash).toBe(session.hash);
});
