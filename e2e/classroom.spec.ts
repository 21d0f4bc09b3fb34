/** The whole way from a teacher's lesson to the CSV, with each person in a browser of their own. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Browser, expect } from '@playwright/test';
import { dsvFormat } from 'd3-dsv';
import { ClassResultsPage, dropPaths } from './support/class-results.ts';
import { HomeworkPage } from './support/homework-page.ts';
import { KeepPage } from './support/keep-page.ts';
import { SwarmPage, test } from './support/swarm-page.ts';

/** The example that authors are shown. */
const LESSON = /````markdown\n([\s\S]*?\n)````/.exec(readFileSync('docs/writing-lessons.md', 'utf8'))![1]!;
const TITLE = 'Scale a service';

/** Answers the question, leaves the challenge to `solve`, and returns the file that is handed in. */
async function doHomework(
  browser: Browser,
  link: string,
  { name, answer }: { name: string; answer: number },
  solve: (homework: HomeworkPage, swarm: SwarmPage) => Promise<void>,
): Promise<string> {
  const context = await browser.newContext();
  const swarm = new SwarmPage(await context.newPage());
  const homework = new HomeworkPage(swarm);
  await swarm.openRunning(link);
  await homework.enterName(name);
  // The assignment's list opens again by itself.
  await swarm.page.reload();
  await expect(homework.button('Another student')).toBeVisible();
  await homework.take(TITLE);
  await expect(homework.lesson.region).toContainText('This prediction earns no points.');
  await homework.lesson.answer([answer]);
  await homework.solve('node1', 'docker service scale -d web=3');
  await homework.next();
  await solve(homework, swarm);
  const { text } = await homework.handIn();
  expect(swarm.errors).toEqual([]);
  await context.close();
  return text;
}

test('a lesson is written, shared, solved in three ways and graded, and an edited file gains nothing', async ({
  swarm,
  browser,
}) => {
  test.slow();
  const { page } = swarm;
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  await swarm.open();
  await press('Teach');
  await press('Edit a copy');
  await page.getByLabel('Markdown of the lesson').fill(LESSON);
  await press('Save and close the editor');
  await press('Teach');
  await press('Share as an assignment');
  const link = await page.getByLabel('Link to this assignment').inputValue();

  const byScale = await doHomework(browser, link, { name: 'Zoë', answer: 1 }, async (homework) => {
    await homework.solve('node1', 'docker service scale -d web=1');
    await homework.finish();
  });
  const withHint = await doHomework(browser, link, { name: '=1+1', answer: 0 }, async (homework) => {
    await homework.lesson.button('Hint').click();
    await homework.solve('node1', 'docker service update -d --replicas 1 web');
    await homework.finish();
  });
  const unsolved = await doHomework(browser, link, { name: 'Student 3', answer: 1 }, async (homework, own) => {
    await own.run('node1', 'docker service scale -d web=2');
    await own.advance(15);
    await homework.show();
  });

  const forged = JSON.parse(unsolved);
  expect(forged.percent).toBe(0);
  forged.percent = 100;
  for (const item of Object.values<{ work: object }>(forged.items)) Object.assign(item.work, { 1: { solved: true } });
  const folder = test.info().outputPath('class');
  mkdirSync(folder, { recursive: true });
  for (const [index, text] of [byScale, withHint, JSON.stringify(forged)].entries())
    writeFileSync(join(folder, `${index + 1}.json`), text);

  await press('Back to Teach');
  await press(`Grade ${TITLE}`);
  const results = new ClassResultsPage(page);
  await expect(results.dialog).toBeVisible();
  await dropPaths(page, folder);
  await expect(results.status).toContainText('3 results');
  const rows = dsvFormat(',').parse((await results.downloadCsv()).slice(1));
  const columns = ['Name', 'Score (%)', 'Points', 'Right answers', 'Passed challenges', 'Hints', 'Check'];
  expect(rows.map((row) => columns.map((column) => row[column]))).toEqual([
    ["'=1+1", '83', '2.5', '0', '1', '1', 'Replayed'],
    ['Student 3', '0', '0', '0', '0', '0', 'The file claims 100\u00a0%.'],
    ['Zoë', '100', '3', '0', '1', '0', 'Replayed'],
  ]);
});

test('a kept lesson that was handed out alone is graded against the stored one @long', async ({
  swarm,
  page,
  browser,
}) => {
  test.slow();
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=8');
  await swarm.advance(10);
  const keep = new KeepPage(swarm);
  await keep.open();
  await keep.screen.getByLabel('Lesson title').fill('Week 8');
  await keep.button('Make it an exercise').click();
  await expect(keep.chapter).toContainText('Your solution meets the goals.', { timeout: 90_000 });
  const link = await keep.share();

  const student = new SwarmPage(await (await browser.newContext()).newPage());
  const homework = new HomeworkPage(student);
  await student.openRunning(link);
  await expect(homework.lesson.region).toContainText('Work here is practice, and earns no points.');
  await homework.lesson.button('Start as an assignment').click();
  await homework.enterName('Student 1');
  await homework.take('Week 8');
  await homework.solve('node1', 'docker service scale -d web=8');
  await homework.show();
  const file = test.info().outputPath('result.json');
  writeFileSync(file, (await homework.handIn()).text);
  await student.page.context().close();

  await page.keyboard.press('Escape');
  await keep.button('Close').click();
  await dropPaths(page, file);
  const results = new ClassResultsPage(page);
  await results.button('Use this copy').click();
  await expect(results.row('Student 1')).toContainText(/100\s%.*Replayed/);
});

test('a lecture with a What if is kept, shared, solved and graded @medium', async ({ swarm, page }) => {
  test.slow();
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=8');
  await swarm.advance(10);
  await swarm.run('node1', 'docker-machine kill node5');
  await swarm.advance(30);
  await button('What if…').press('Enter');
  await expect(page.getByRole('dialog')).toContainText(/would be back about \d+ s sooner/, { timeout: 90_000 });
  await page.keyboard.press('Escape');
  await expect(button('What if…')).toBeFocused();

  const keep = new KeepPage(swarm);
  await keep.open();
  await expect(keep.chapters).toHaveText([/web scales to 8/, /node5 loses power/, /What if the heartbeat period/]);
  await keep.screen.getByLabel('Lesson title').fill('Week 7');
  await keep.button('Make it an exercise').click();
  await expect(keep.chapter).toContainText('Your solution meets the goals.', { timeout: 90_000 });
  await keep.expectSameEnd();
  await keep.button('Close').click();
  for (const name of ['Teach', 'Share as an assignment', 'Try as a student']) await button(name).click();

  const homework = new HomeworkPage(swarm);
  await homework.enterName('Student 1');
  await homework.take('Week 7');
  await homework.solve('node1', 'docker service update -d --replicas 8 web');
  await homework.show();
  const file = test.info().outputPath('result.json');
  writeFileSync(file, (await homework.handIn()).text);
  await homework.button('Close').click();

  for (const name of ['Teach', 'Grade Week 7']) await button(name).click();
  const results = new ClassResultsPage(page);
  await expect(results.dialog).toBeVisible();
  await dropPaths(page, file);
  await expect(results.status).toContainText('1 result');
  const [row] = dsvFormat(',').parse((await results.downloadCsv()).slice(1));
  expect(row).toMatchObject({ Name: 'Student 1', 'Passed challenges': '1', Check: 'Replayed' });
});
