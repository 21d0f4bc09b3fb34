/** The Raft exercises, solved with the controls of the Raft view. */
import AxeBuilder from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { HomeworkPage } from './support/homework-page.ts';
import { KeepPage } from './support/keep-page.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const button = ({ page }: SwarmPage, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const link = (from: number, to: number) => [new RegExp(`, from node${from} to node${to}`), 'Deliver'];

async function press(swarm: SwarmPage, ...names: (string | RegExp)[]) {
  for (const name of names) {
    await button(swarm, name).click();
    await swarm.painted();
  }
}

async function open(swarm: SwarmPage, id: string) {
  const column = new LessonColumn(swarm);
  await column.open(id);
  return column;
}

test('the first three puzzles are solved by mouse, while time stands still @long', async ({ swarm }) => {
  test.slow();
  const { region, next } = await open(swarm, 'puzzle-elect');
  await expect(region.getByRole('img', { name: 'node3, Leader, Term 3.' })).toBeVisible();
  await expect(region).toContainText('Moves: 0 Best known: 3');
  const { now } = await swarm.snapshot();
  await press(swarm, 'Time out node3', ...link(3, 2));
  await expect(region).toContainText('Moves: 2');
  expect((await new AxeBuilder({ page: swarm.page }).include('[data-lesson]').analyze()).violations).toEqual([]);
  await press(swarm, ...link(2, 3));
  await expect(region).toContainText('Solved in 3 moves');
  expect((await swarm.snapshot()).now - now).toBeLessThan(50_000);
  await press(swarm, 'Undo');
  await expect(next).toBeDisabled();
  await press(swarm, 'Deliver all', 'Next', 'Finish', 'Next: Split the vote');

  await expect(region.getByRole('button', { name: 'Hint' })).toBeEnabled();
  await press(swarm, 'Time out node2', 'Time out node5', 'Deliver all');
  await expect(region).toContainText('Three votes are a majority');
  await press(swarm, 'Undo', ...link(2, 3), ...link(5, 4));
  await expect(region).toContainText('Solved in 4 moves');
  await press(swarm, 'Next', 'Finish', 'Next: Two leaders at once');

  await expect(region.getByRole('button', { name: 'Hint' })).toBeEnabled();
  await press(swarm, '+10 s', 'Time out node3', ...link(3, 2), ...link(2, 3));
  await expect(region).toContainText('Solved in 4 moves');
});

test('a puzzle is solved by keyboard', async ({ swarm }) => {
  const { region } = await open(swarm, 'puzzle-lose-entry');
  for (const name of ['+10 s', 'Time out node3', ...link(3, 2), 'Deliver all', 'Deliver all']) {
    while (!(await button(swarm, name).evaluate((element) => element === document.activeElement)))
      await swarm.page.keyboard.press('Tab');
    await swarm.page.keyboard.press('Enter');
    await swarm.painted();
  }
  await expect(region).toContainText('Solved in 5 moves');
});

test('the count and the met goals follow Undo, a reload and Restart @long', async ({ swarm }) => {
  const { region, goals } = await open(swarm, 'puzzle-committed');
  const rules = goals.getByText('Stopped:');
  await press(swarm, 'Deliver all', 'Deliver all', 'Kill node2', 'Kill node3');
  await expect(rules).toHaveCount(2);
  await press(swarm, 'Undo');
  await expect(rules).toHaveCount(1);
  // A command's output waits until the cluster is saved.
  await swarm.run('node1', 'true');
  await swarm.page.reload();
  await expect(region).toContainText('Moves: 3');
  await expect(rules).toHaveCount(1);
  await press(swarm, 'Undo', 'Undo', 'Undo');
  await expect(region).toContainText('Moves: 0');
  await expect(rules).toHaveCount(0);
  await press(swarm, 'Deliver all', 'Hold messages');
  await expect(region).toContainText('only if the messages are held');
  await region.getByText('Restart the step', { exact: true }).click();
  await expect(region).toContainText('Moves: 0');
});

test('Show me starts over and names each move @long', async ({ swarm }) => {
  const column = await open(swarm, 'puzzle-elect');
  await press(swarm, 'Time out node2', 'Hint', 'Show me');
  await expect(column.region).toContainText('Next: Deliver from node3 to node2');
  await expect(column.region).toContainText('Solved in 3 moves');
});

test('a kept lesson has the moves that were not undone @long', async ({ swarm }) => {
  await swarm.open('./?lens=raft&start=3+0');
  await press(swarm, 'Hold messages', 'Time out node2', 'Undo', 'Time out node3');
  const keep = new KeepPage(swarm);
  await keep.open();
  await keep.expectSameEnd();
  await expect(keep.chapter.getByLabel('Commands')).toHaveText('# Hold messages# Time out node3');
  await keep.button('Make it an exercise').click();
  await expect(keep.chapter).toContainText('node3 is a candidate');
});

test('an assigned puzzle earns its points, also after Undo @long', async ({ swarm }) => {
  const homework = new HomeworkPage(swarm);
  await homework.open('---\nassignment: week-1\ntitle: Week 1\nlessons: [puzzle-elect]\n---\n');
  await homework.enterName('Ada Lovelace');
  await homework.take('Elect node3');
  await press(swarm, 'Time out node2', 'Undo', 'Time out node3', 'Deliver all', 'Deliver all');
  await expect(homework.lesson.region).toContainText('Solved in 3 moves');
  await homework.next();
  await homework.finish();
  await expect(homework.item('Elect node3')).toContainText('3 of 3');
});
