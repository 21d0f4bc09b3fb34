/**
 * Takes lessons in the page, pressing each control with the keyboard: those of Essentials, and each further one that
 * uses a part of the page first. `src/testing/lessons/right-path.test.ts` solves every lesson on the page's stores.
 */
import { expect } from '@playwright/test';
import { correctAnswers, type Lesson, type Step, solutionOf } from '../src/course/format/lesson.ts';
import { scoreOf } from '../src/course/grading/score.ts';
import { isEssential, paths } from '../src/course/outline.ts';
import type { Snapshot } from '../src/protocol/snapshot.ts';
import { courseLessons } from '../src/testing/lessons/course-files.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

/**
 * `docker node` reads a node and then writes it. If the leader marks a dead node Down in between, the write fails with
 * "update out of sequence", as in a real swarm. The page plays by the wall clock, so a click could hit that moment.
 */
function couldConflict(commands: readonly string[], { machines, nodes, quorum }: Snapshot): boolean {
  const names = commands
    .filter((one) => /docker node (demote|promote|update) /.test(one))
    .flatMap((one) => one.split(' '));
  const dead = machines.filter(({ name, power }) => !power && names.includes(name)).map(({ name }) => name);
  return Boolean(quorum?.leader) && nodes.some(({ machine, state }) => dead.includes(machine) && state !== 'down');
}

async function takeStep(swarm: SwarmPage, column: LessonColumn, step: Step, isScored: boolean): Promise<void> {
  const advanceWhile = (selector: string): Promise<void> =>
    column.advanceUntil(async () => (await column.region.locator(selector).count()) === 0);
  await expect(column.step).toHaveText(step.title);
  await expect(column.step).toBeFocused();
  if (step.run) await advanceWhile('[data-busy]');
  if (step.predict) await column.answer(correctAnswers(step.predict));
  if (!step.solution) {
    const buttons = column.region.locator('[data-move]');
    await expect(buttons).toHaveCount(solutionOf(step).length);
    const commands = solutionOf(step).flatMap((move) => (move.kind === 'command' ? move.command : []));
    await column.advanceUntil(async () => !couldConflict(commands, await swarm.snapshot()));
    for (const button of await buttons.all()) {
      await button.press('Enter');
      await advanceWhile('[data-move][aria-busy=true]');
    }
  } else if (step.goals) {
    for (const _ of step.clues ?? []) await column.button('Hint').press('Enter');
    await column.button('Show me').press('Enter');
    if (isScored && step.kind === 'challenge') await column.button('Give up the points').press('Enter');
  }
  if (step.puzzle) await expect(column.next).toBeEnabled({ timeout: 60_000 });
  else await column.advanceUntilDone();
  await column.next.press('Enter');
}

/** Names what a lesson asks of the page. A drawing or a panel counts once for each view. */
function partsOf(lesson: Lesson): string[] {
  let view = lesson.view ?? 'cluster';
  return lesson.steps.flatMap((step) => {
    view = step.view ?? view;
    const inView = ['view', ...Object.keys(step.draw ?? {}), ...(step.panels ?? [])];
    return [
      ...inView.map((part) => `${view} ${part}`),
      ...Object.entries(step).flatMap(([key, value]) => (value ? `step ${key}` : [])),
      ...(step.blocks ?? []).map((block) => `block ${block.kind === 'figure' ? block.name : block.kind}`),
      ...solutionOf(step).map(({ kind }) => `move ${kind}`),
      `time ${step.time}`,
      `${step.kind} ${lesson.pass === undefined ? 'practised' : 'scored'}`,
    ];
  });
}

const lessons = courseLessons();
const taken = lessons.filter(({ id }) => isEssential(id));
for (const lesson of lessons) {
  const used = new Set(taken.flatMap(partsOf));
  if (partsOf(lesson).some((part) => !used.has(part))) taken.push(lesson);
}
const orders = paths.map(({ chapters }) => chapters.flatMap((chapter) => chapter.lessons));

for (const lesson of taken) {
  test(`the lesson ${lesson.id} can be finished @long`, async ({ swarm }) => {
    test.slow();
    const column = new LessonColumn(swarm);
    await column.open(lesson.id);
    for (const step of lesson.steps)
      await test.step(step.title, () => takeStep(swarm, column, step, lesson.pass !== undefined));
    // Show me earns no points, so a test is passed only if its questions are enough.
    const work = lesson.steps.map(({ predict }) => (predict ? { answer: correctAnswers(predict) } : {}));
    const { isPassed } = scoreOf(lesson, Object.fromEntries(work.entries()));
    const result = isPassed ? 'Test passed' : 'Test not passed';
    await expect(column.step).toHaveText(lesson.pass === undefined ? 'Lesson complete' : result);
    // The last lesson of a path leads to the first one that was skipped.
    const order = orders.find((ids) => ids.includes(lesson.id))!;
    const next = lessons.find(({ id }) => id === (order[order.indexOf(lesson.id) + 1] ?? order[0]))!;
    if (isPassed) await expect(column.button(`Next: ${next.title}`)).toBeVisible();
  });
}
