/** Whole lectures become lessons, and a kept lesson leaves in every way. Each person has a browser profile of their own. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, expect, type Locator, type Page } from '@playwright/test';
import { dsvFormat } from 'd3-dsv';
import { LECTURES, type Lecture } from '../src/testing/gallery/lectures.ts';
import { ClassResultsPage, dropPaths } from './support/class-results.ts';
import { HomeworkPage } from './support/homework-page.ts';
import { endOf, KeepPage } from './support/keep-page.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { PresenterBar } from './support/presenter-bar.ts';
import { SwarmPage, test } from './support/swarm-page.ts';
import { readVideo } from './support/video-file.ts';

test.use({ viewport: { width: 1280, height: 720 }, actionTimeout: 30_000 });
test.beforeEach(() => test.slow());

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });

const students: SwarmPage[] = [];
test.afterEach(async () => {
  const all = students.splice(0);
  await Promise.all(all.map(({ page }) => page.context().close()));
  expect(all.flatMap(({ errors }) => errors)).toEqual([]);
});

async function student(browser: Browser, address: string): Promise<SwarmPage> {
  const context = await browser.newContext({ offline: address.startsWith('file:') });
  const swarm = new SwarmPage(await context.newPage());
  students.push(swarm);
  await swarm.openRunning(address);
  return swarm;
}

/** Every fifth `docker` line is mistyped first. */
async function give(swarm: SwarmPage, { start, host: first, lines }: Lecture): Promise<void> {
  const { page } = swarm;
  await swarm.open(`./?start=${start}`);
  let host = first;
  const enter = async (line: string, seconds: number): Promise<void> => {
    await swarm.terminal(host).input.focus();
    await page.keyboard.insertText(line);
    await page.keyboard.press('Enter');
    await swarm.advance(seconds);
    const isFree = async (): Promise<boolean> => /\$$/.test(await swarm.terminal(host).lastLine());
    // A line can switch off its own host, whose terminal then closes.
    while ((await swarm.terminal(host).box.isVisible()) && !(await isFree())) await swarm.advance(2);
  };
  for (const [index, { type, on = host, seconds }] of lines.entries()) {
    host = on;
    if (!(await swarm.terminal(host).box.isVisible())) {
      await swarm.hostButton.click();
      await page.getByRole('menuitemradio', { name: host, exact: true }).click();
    }
    if (index % 5 === 2 && type.startsWith('docker ')) await enter(type.replace(' ', ' x'), 3);
    await enter(type, seconds);
  }
}

/** These are the first two of the three clicks. */
async function keepIt(swarm: SwarmPage): Promise<KeepPage> {
  const keep = new KeepPage(swarm);
  await keep.open();
  await keep.expectSameEnd();
  return keep;
}

async function playAll(swarm: SwarmPage): Promise<void> {
  const column = new LessonColumn(swarm);
  const play = column.button('Play this step');
  for (;;) {
    await expect(column.button('Restore the cluster')).toBeEnabled({ timeout: 60_000 });
    await play.click();
    while (await play.isDisabled()) await swarm.advance(5);
    if (await column.button('Finish').isVisible()) return;
    const title = await column.region.textContent();
    await column.next.click();
    await expect(column.region).not.toHaveText(title!);
  }
}

test('a lecture becomes an assignment, which is solved, half solved and graded @long', async ({
  swarm,
  page,
  browser,
}) => {
  const [title, exercises] = ['Week 7', ['The service web', 'web scales to 8']] as const;
  await give(swarm, LECTURES.concepts);
  const keep = await keepIt(swarm);
  await keep.screen.getByLabel('Lesson title').fill(title);
  for (const chapter of exercises) {
    await keep.show(chapter);
    await button(keep.chapter, 'Make it an exercise').click();
    await expect(keep.chapter).toContainText('Your solution meets the goals.', { timeout: 60_000 });
  }
  await keep.expectSameEnd();
  await keep.button('Close').click();
  await button(page, 'Teach').click();
  await button(page, 'Share as an assignment').click();
  const link = await page.getByLabel('Link to this assignment').inputValue();

  const folder = test.info().outputPath('class');
  mkdirSync(folder, { recursive: true });
  const attempts = {
    'Student 1': 'docker service update -d --replicas 8 web',
    'Student 2': 'docker service scale -d web=5',
  };
  for (const [name, scaling] of Object.entries(attempts)) {
    const own = await student(browser, link);
    const homework = new HomeworkPage(own);
    const { lesson } = homework;
    await homework.enterName(name);
    await homework.take(title);
    while ((await lesson.step.textContent()) !== exercises[0]) await homework.next();
    await expect(lesson.region).not.toContainText('docker service create');
    // The port is missing.
    await own.run('node1', 'docker service create --name web --replicas 3 nginx:1.26');
    await own.advance(10);
    await expect(lesson.next).toBeDisabled();
    await homework.solve('node1', 'docker service update -d --publish-add 80:80 web');
    await homework.next();
    await own.run('node1', scaling);
    if (scaling.includes('8')) await lesson.advanceUntilDone();
    else await own.advance(20);
    await homework.show();
    writeFileSync(join(folder, `${name}.json`), (await homework.handIn()).text);
    await own.page.close();
  }

  await button(page, 'Back to Teach').click();
  await button(page, `Grade ${title}`).click();
  const results = new ClassResultsPage(page);
  await expect(results.dialog).toBeVisible();
  await dropPaths(page, folder);
  await expect(results.status).toContainText('2 results', { timeout: 60_000 });
  const rows = dsvFormat(',').parse((await results.downloadCsv()).slice(1));
  expect(rows.map((row) => ['Name', 'Score (%)', 'Passed challenges', 'Check'].map((column) => row[column]))).toEqual([
    ['Student 1', '100', '2', 'Replayed'],
    ['Student 2', '50', '1', 'Replayed'],
  ]);
});

const GOSSIP = /knows \d+ tasks/;

/** Keeps two chapters. The second one has the gossip layer switched on. */
async function keepShortLecture(swarm: SwarmPage): Promise<{ keep: KeepPage; inClass: unknown }> {
  const lines = [{ type: 'docker service scale web=8', seconds: 20 }];
  await give(swarm, { start: 'first-swarm', host: 'node1', lines });
  await swarm.blur();
  // From off over automatic to on.
  for (let press = 0; press < 2; press++) await swarm.page.keyboard.press('Alt+Shift+Digit6');
  await swarm.terminal('node1').enter('docker node update --availability drain node5');
  await swarm.advance(20);
  const inClass = endOf(await swarm.snapshot());
  const keep = await keepIt(swarm);
  await keep.screen.getByLabel('Lesson title').fill('Week 7');
  return { keep, inClass };
}

test('the web page of a kept lesson works offline from a disk @long', async ({ swarm, page, browser }) => {
  const { keep, inClass } = await keepShortLecture(swarm);
  const [download] = await Promise.all([page.waitForEvent('download'), keep.button('Save as a web page').click()]);
  expect(download.suggestedFilename()).toBe('week-7.html');
  const path = test.info().outputPath('week-7.html');
  await download.saveAs(path);
  await page.close();
  const other = await student(browser, pathToFileURL(path).href);
  await playAll(other);
  expect(endOf(await other.snapshot())).toEqual(inClass);
  await expect(other.page.getByText(GOSSIP).first()).toBeAttached();
});

test('a kept lesson is printed, embedded, filmed and presented @long', async ({ swarm, page }) => {
  const { keep, inClass } = await keepShortLecture(swarm);
  const dialog = (name: string): Locator => page.getByRole('dialog', { name, exact: true });
  await keep.show('Draining node5');
  await expect(keep.chapter.frameLocator('iframe').getByText(GOSSIP).first()).toBeAttached({ timeout: 60_000 });

  await keep.button('Print').click();
  await expect(dialog('Print')).toContainText('The handout is ready', { timeout: 90_000 });
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('[data-printed] section')).toHaveText([
    /^1\. web scales to 8.*docker service scale web=8.*web was scaled from 6 to 8 replicas\./,
    /^2\. Draining node5.*--availability drain node5/,
  ]);
  await expect(page.locator('[data-printed] section img')).toHaveCount(2);
  await expect(keep.screen).toBeHidden();
  await page.emulateMedia({ media: 'screen' });
  await page.keyboard.press('Escape');

  await keep.button('Embed').click();
  await expect(page.getByLabel('Embed code')).toHaveValue(/title="Week 7"/);
  const preview = page.frameLocator('iframe[title="Preview"]');
  await expect(preview.getByRole('region', { name: 'Scene' })).toContainText('node5', { timeout: 60_000 });
  await page.keyboard.press('Escape');

  await keep.button('Video').click();
  const coming = page.waitForEvent('download', { timeout: 200_000 });
  await button(page, 'Save a video').click();
  expect((await coming).suggestedFilename()).toBe('week-7-2.mp4');
  const { frames, perSecond } = await readVideo(readFileSync(await (await coming).path()));
  expect(frames / perSecond).toBeGreaterThan(8);
  await page.keyboard.press('Escape');

  await keep.button('Present').click();
  const presenter = new PresenterBar(page);
  await presenter.expectAt(1);
  await expect(keep.screen).toBeHidden();
  const positions = Number(/ 1\/(\d+)/.exec((await presenter.bar.textContent())!)![1]);
  for (let position = 2; position <= positions; position++) {
    await presenter.skipToNext();
    await presenter.expectAt(position);
  }
  expect(endOf(await swarm.snapshot())).toEqual(inClass);
});

for (const order of ['instead of', 'after'])
  test(`a What if with commands ${order} the action becomes a chapter @long`, async ({ swarm, page, browser }) => {
    const whatIf = (on: Page): Locator => on.getByRole('dialog', { name: 'What if…' });
    const choose = async (menu: string, item: string): Promise<void> => {
      await whatIf(page).getByRole('button', { name: menu }).click();
      await page.getByRole('menuitemradio', { name: item }).click();
    };
    const commands = 'docker node update --availability drain node5';
    await give(swarm, {
      start: 'first-swarm',
      host: 'node1',
      lines: [{ type: 'docker-machine kill node5', seconds: 30 }],
    });
    await button(page, 'What if…').click();
    await choose('the heartbeat period', 'these commands');
    await choose('before', order);
    await whatIf(page).getByRole('textbox', { name: 'Commands' }).fill(commands);
    await page.keyboard.press('Enter');
    await expect(button(page, 'Watch side by side')).toBeVisible({ timeout: 90_000 });
    const heading = (await whatIf(page).getByRole('heading', { level: 2 }).textContent())!;
    await page.keyboard.press('Escape');

    const keep = await keepIt(swarm);
    await expect(keep.chapters).toHaveText([/node5 loses power/, new RegExp(`had been run ${order} `)]);
    await keep.show('What if');
    await expect(keep.chapter).toContainText(commands);
    const link = await keep.share();
    await page.close();
    const other = await student(browser, link);
    const column = new LessonColumn(other);
    await column.button('Next').click();
    await expect(column.region).toContainText(`had been run ${order} `);
    await expect(column.region.getByText('Setting up the cluster')).toBeHidden({ timeout: 60_000 });
    await expect(column.region).toContainText(commands);
    await column.answer([0]);
    await column.button('Try it on many copies').click();
    await expect(whatIf(other.page).getByRole('heading', { level: 2 })).toHaveText(heading);
    await expect(whatIf(other.page).getByRole('textbox', { name: 'Commands' })).toHaveValue(commands);
  });

test('a lecture of 2.0.0 plays as a recording, also its question and after a reload @long', async ({ swarm, page }) => {
  const sample = new URL('../src/testing/testdata/saved-lectures/quorum.lesson-link.txt', import.meta.url);
  await swarm.openRunning(`./#l=${readFileSync(sample, 'utf8').trim().split('#l=')[1]}`);
  const column = new LessonColumn(swarm);
  const [heading, play] = [column.region.getByRole('heading', { level: 3 }), column.button('Play this step')];
  const next = async (title: string): Promise<void> => {
    await column.next.click({ timeout: 90_000 });
    await expect(heading).toHaveText(title, { timeout: 90_000 });
  };
  for (const title of ['A swarm of 5 nodes', 'Promoting node2 and node3', 'The service web', 'web scales to 8'])
    await next(title);
  await swarm.run('node1', 'docker service scale -d web=8');
  await column.advanceUntilDone();
  await next('A container is stopped');
  await expect(column.region).toContainText("You are back on the class's recording.", { timeout: 90_000 });
  await next('A rolling update of web');
  await next('Draining node5');
  await column.answer([0]);
  await expect(column.next).toBeDisabled();
  // On the student's own branch, Next does not wait for the goals, and Play returns to the recording.
  await swarm.run('node1', 'docker service rm web');
  await expect(column.next).toBeEnabled();
  await play.click();
  await expect(column.region).toContainText("You are back on the class's recording.", { timeout: 90_000 });
  await expect(column.next).toBeEnabled({ timeout: 90_000 });
  await page.reload();
  await next('node1 loses power');
  await next('node3 loses power');
  await expect.poll(async () => (await swarm.snapshot()).quorum?.leader, { timeout: 90_000 }).toBe('node2');
});
