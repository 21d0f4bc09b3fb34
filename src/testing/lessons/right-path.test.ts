// @module-tag slow
/** A student who does it right is never told otherwise, in any frame that the page would show. A mistake gets its hint. */
import { afterEach, beforeAll, expect, test } from 'vitest';
import { isEssential, outline } from '../../course/outline.ts';
import { bundleBarePage } from '../fixtures/bundle-bare-page.mjs';
import { isInSample } from './course-files.ts';
import { PacedLesson } from './paced-lesson.mjs';

let code = '';
let tab: PacedLesson;

beforeAll(async () => {
  code = await bundleBarePage('src/testing/lessons/lesson-page.mjs');
});
afterEach(() => tab?.close());

const ids = outline.flatMap(({ lessons }) => lessons);

for (const id of ids.filter((one, index) => isEssential(one) || isInSample(one, index)))
  test(`the solution of ${id} raises no hint or warning`, async () => {
    tab = await PacedLesson.open(code, id);
    while (tab.page.shown().step) await tab.solveStep();
    expect([...tab.remarks]).toEqual([]);
  });

test.for(ids.filter(isEssential))('in %s, a pause after each story raises none either', async (id) => {
  tab = await PacedLesson.open(code, id);
  while (tab.page.shown().step) await tab.solveStep({ isPatient: true });
  expect([...tab.remarks]).toEqual([]);
});

const CREATE_WEB = 'node1: docker service create --name web --replicas 2 -p 80:80 traefik/whoami';

/** Returns the seconds from the end of the story, or from its getting stuck, until the hint appears. */
async function secondsUntilHint(text: string, since = tab.page.shown().now): Promise<number> {
  await tab.until('the story ends', ({ story }) => story?.phase.is === 'recap' && story.startedAt >= since);
  return tab.until(`the hint “${text}” appears`, ({ hint }) => hint?.includes(text));
}

test.for([
  ['init-and-join', 2, 'node1: docker swarm init --advertise-addr 192.168.99.10', 'wrong address'],
  ['routing-mesh', 6, 'node1: docker service create --name edge --mode global -p 81:80 traefik/whoami', 'mode=host'],
  ['create-and-scale', 1, CREATE_WEB.replace('80:80', '8080:80'), 'first number'],
  ['create-and-scale', 1, CREATE_WEB.replace('80:80', '80:8080'), 'second number'],
  ['create-and-scale', 1, CREATE_WEB.replace('whoami', 'whoai'), 'If the command still waits'],
  ['create-and-scale', 1, `${CREATE_WEB.replace('-p 80:80', '-d')} && watch docker service ls`, 'first number'],
])('in %s, step %i, “%s” gets only its own hint, and soon', async ([id, step, mistake, hint]) => {
  tab = await PacedLesson.open(code, id, step);
  void tab.page.press(mistake);
  expect(await secondsUntilHint(hint)).toBeLessThan(10);
  expect([...tab.remarks]).toEqual([expect.stringContaining(hint)]);
});

test('a hint stays while the student looks around, and goes with the mistake', async () => {
  tab = await PacedLesson.open(code, 'create-and-scale');
  await tab.play(CREATE_WEB.replace('80:80', '80:8080'));
  await secondsUntilHint('second number', 0);
  const hints = new Set();
  tab.page.onChange(() => hints.add(tab.page.shown().hint));
  await tab.play('node1: docker service ls');
  await tab.play('node1: docker service scale web=3');
  await tab.wait(2);
  expect([...hints]).toEqual([expect.stringContaining('second number')]);
  await tab.play('node1: docker service rm web');
  expect(await tab.until('the hint goes', ({ hint }) => hint === null)).toBeLessThan(1);
});

test('a fault that breaks the lesson is named once its story has ended', async () => {
  tab = await PacedLesson.open(code, 'create-and-scale', 2);
  await tab.play('node1: docker service rm web');
  expect(await tab.until('a warning appears', ({ warning }) => warning?.includes('web was removed'))).toBeLessThan(10);
});

test('reaching the recap completes the lesson', async () => {
  tab = await PacedLesson.open(code, 'init-and-join');
  while (tab.page.shown().step.kind !== 'recap') {
    expect(tab.page.shown().done).toEqual([]);
    await tab.solveStep();
  }
  expect(tab.page.shown().done).toEqual(['init-and-join']);
});

test('jumping to the recap does not', async () => {
  tab = await PacedLesson.open(code, 'init-and-join', 8);
  expect(tab.page.shown()).toMatchObject({ step: { kind: 'recap' }, done: [] });
});
