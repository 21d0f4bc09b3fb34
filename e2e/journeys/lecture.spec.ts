/** A lecture is typed in Presentation mode, kept as a lesson, and handed out. */

import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, expect, type Locator, type Page } from '@playwright/test';
import { dsvFormat } from 'd3-dsv';
import { ClassResultsPage, dropPaths } from '../support/class-results.ts';
import { HomeworkPage } from '../support/homework-page.ts';
import { KeepPage } from '../support/keep-page.ts';
import { openFile } from '../support/open.ts';
import { PresenterBar } from '../support/presenter-bar.ts';
import { SwarmPage, test } from '../support/swarm-page.ts';

const LESSON = readFileSync(join(import.meta.dirname, '../testdata/week-7.lesson.md'), 'utf8');

const TITLE = 'Week 7, <scaling> & failures';

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });

const dialog = (page: Page, name: string): Locator => page.getByRole('dialog', { name, exact: true });

async function handOut(swarm: SwarmPage, way: string, text = LESSON): Promise<void> {
  const { page } = swarm;
  await swarm.open();
  await openFile(page, { name: 'week-7.md', text }, 'Add it to Teach');
  await button(page, 'Hand out').click();
  await button(dialog(page, `Hand out ${TITLE}`), way).click();
}

/** Another browser profile, which has none of the teacher's work. */
const student = async (browser: Browser, offline = false): Promise<SwarmPage> =>
  new SwarmPage(await (await browser.newContext({ offline })).newPage());

async function playFirstChapter(swarm: SwarmPage): Promise<void> {
  const lesson = swarm.page.getByRole('region', { name: 'Lesson' });
  await expect(lesson).toContainText('Remember </script> is only text here.');
  await lesson.getByRole('button', { name: /docker service create/ }).click();
  await swarm.advanceUntil('web runs', ({ tasks }) => tasks.filter(({ state }) => state === 'running').length === 2);
}

/** Saves the next download, and returns its address on the disk. */
async function savedPage(page: Page, save: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download', { timeout: 100_000 }), save()]);
  expect(download.suggestedFilename()).toBe('week-7-scaling-failures.html');
  const path = test.info().outputPath(randomUUID(), download.suggestedFilename());
  await download.saveAs(path);
  return pathToFileURL(path).href;
}

test.describe('on a projector', () => {
  test.use({ viewport: { width: 1920, height: 1080 } });

  test('a lecture is typed without controls in sight, and a listing takes height from the nodes', async ({
    swarm,
    page,
  }) => {
    const presenter = new PresenterBar(page);
    const terminal = page.getByRole('region', { name: 'Terminals' });
    const boxes = async () => ({
      node: (await swarm.card('node5').boundingBox())!,
      dock: (await terminal.boundingBox())!,
    });
    await swarm.open();
    await page.keyboard.press('Alt+v');
    await swarm.terminal('node1').waitForPrompt();
    const resting = await boxes();
    await page.keyboard.type('docker service ps web\n');
    await expect(presenter.command).toContainText('node1 $ docker service ps web');
    for (const row of [/^ID\s+NAME/, 'web.6']) await presenter.expectOutput(row);
    await expect.poll(() => presenter.shownControls()).toEqual([]);
    const { node, dock } = await boxes();
    expect(node).toMatchObject({ x: resting.node.x, width: resting.node.width });
    expect(node.height).toBeLessThan(resting.node.height);
    expect(node.y + node.height).toBeLessThan(dock.y);

    await swarm.card('node4').hover({ position: { x: 200, y: 250 } });
    await expect
      .poll(() => presenter.shownControls())
      .toEqual(expect.arrayContaining(['Undo', 'Volumes', 'Kill node4']));
    expect(await presenter.shownControls()).not.toContain('Kill node5');
    await page.keyboard.press('Escape');
    await expect.poll(boxes).toEqual(resting);

    await test.step("the managers' layer comes and goes with the story of the leader", async () => {
      const raft = page.locator('[data-raft-title]');
      await expect(raft).toBeHidden();
      await page.keyboard.type('docker-machine kill node1\n');
      await expect(presenter.command).toContainText('docker-machine kill node1');
      await swarm.advance(3);
      await expect(raft).toBeVisible();
      await swarm.advance(90);
      await expect(raft).toBeHidden();
      await page.keyboard.press('Alt+Shift+Digit2');
      await expect(raft).toBeVisible();
    });
  });
});

test('a lecture with a What if is kept, shared, solved and graded', async ({ swarm, page }) => {
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=8');
  await swarm.advance(10);
  await swarm.run('node1', 'docker-machine kill node5');
  await swarm.advance(30);
  await button(page, 'What if…').press('Enter');
  await expect(page.getByRole('dialog')).toContainText(/would be back about \d+ s sooner/, { timeout: 90_000 });
  await page.keyboard.press('Escape');
  await expect(button(page, 'What if…')).toBeFocused();

  const keep = new KeepPage(swarm);
  await keep.open();
  await expect(keep.chapters).toHaveText([/web scales to 8/, /node5 loses power/, /What if the heartbeat period/]);
  await keep.screen.getByLabel('Lesson title').fill('Week 7');
  await keep.button('Make it an exercise').click();
  await expect(keep.chapter).toContainText('Your solution meets the goals.', { timeout: 90_000 });
  await keep.expectSameEnd();
  await keep.button('Close').click();
  for (const name of ['Teach', 'Share as an assignment', 'Try as a student']) await button(page, name).click();

  const homework = new HomeworkPage(swarm);
  await homework.enterName('Student 1');
  await homework.take('Week 7');
  await homework.solve('node1', 'docker service update -d --replicas 8 web');
  await homework.show();
  const file = test.info().outputPath('result.json');
  writeFileSync(file, (await homework.handIn()).text);
  await homework.button('Close').click();

  for (const name of ['Teach', 'Grade Week 7']) await button(page, name).click();
  const results = new ClassResultsPage(page);
  await expect(results.dialog).toBeVisible();
  await dropPaths(page, file);
  await expect(results.status).toContainText('1 result');
  const [row] = dsvFormat(',').parse((await results.downloadCsv()).slice(1));
  expect(row).toMatchObject({ Name: 'Student 1', 'Passed challenges': '1', Check: 'Replayed' });
});

test('a lesson is handed out as a link with its QR code, and as a web page that works offline', async ({
  swarm,
  page,
  browser,
}) => {
  await handOut(swarm, 'Share with the class');
  const share = dialog(page, `Share ${TITLE}`);
  const code = await share.getByRole('img', { name: 'QR code of the link' }).boundingBox();
  expect(Math.min(code!.width, code!.height)).toBe(page.viewportSize()!.height);
  await expect(share).toContainText('It leads to this computer');
  await expect(share).not.toContainText('too dense');

  const link = await share.getByLabel('Link to this lesson').inputValue();
  await share.getByLabel('Address of your hosted Swarmscope').fill('https://example.org/swarm/?start=blank');
  await expect(share.getByLabel('Link to this lesson')).toHaveValue(`https://example.org/swarm/${new URL(link).hash}`);
  await expect(share).not.toContainText('It leads to this computer');

  const other = await student(browser);
  await other.openRunning(link);
  await playFirstChapter(other);
  await expect(other.page.getByRole('region', { name: 'Lesson' })).not.toContainText('RECORDED OUTPUT');
  expect(other.errors).toEqual([]);
  await other.page.close();

  await test.step('the saved web page works offline from a disk', async () => {
    const address = await savedPage(page, async () => {
      await page.keyboard.press('Escape');
      await button(dialog(page, `Hand out ${TITLE}`), 'Save as a web page').click();
    });
    const other = await student(browser, true);
    const lesson = other.page.getByRole('region', { name: 'Lesson' });
    await other.openRunning(address);
    await playFirstChapter(other);
    await expect(lesson).toContainText('web runs two tasks.');
    await other.page.reload();
    await expect(lesson).toContainText('A service');
    expect(other.errors).toEqual([]);
  });
});

test('a lesson is printed, embedded and presented', async ({ swarm, page }) => {
  await handOut(swarm, 'Print');
  await expect(dialog(page, 'Print')).toContainText('The handout is ready', { timeout: 60_000 });
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('#root')).toBeHidden();
  const chapters = page.locator('[data-printed] section');
  await expect(chapters).toHaveText([
    /^1\. A service.*node1 \$ docker service create.*web runs two tasks\.$/,
    /^2\. Three tasks.*Where does the third task run\?.*docker service scale -d web=3$/,
    /^3\. A look.*docker service ls$/,
    '4. Your turnTake node3 out of service.node3 is drained',
  ]);
  await expect(page.locator('[data-printed] footer')).toHaveText('Answers 2: B');
  const pictures = await chapters
    .locator('img')
    .evaluateAll((all: HTMLImageElement[]) =>
      all.map(({ src, naturalWidth, naturalHeight }) => ({ src, naturalWidth, naturalHeight })),
    );
  expect(pictures.map(({ naturalWidth }) => naturalWidth)).toEqual([1920, 1920, 1920, 1920]);
  // The listing of the third chapter takes no height from its picture.
  expect(pictures[2]!.naturalHeight).toBe(pictures[1]!.naturalHeight);
  expect(pictures[3]!.src).toBe(pictures[2]!.src);
  // The lesson has played in a frame, beside the teacher's cluster.
  expect((await swarm.snapshot()).machines).toHaveLength(5);
  const handOutAgain = async (way: string): Promise<void> => {
    await page.keyboard.press('Escape');
    await button(dialog(page, `Hand out ${TITLE}`), way).click();
  };
  await page.emulateMedia({ media: 'screen' });

  await test.step('an embed shows the chosen chapters', async () => {
    await handOutAgain('Embed');
    await page.getByLabel('First chapter').selectOption('2. Three tasks');
    await page.getByLabel('Last chapter').selectOption('3. A look');
    const preview = page.frameLocator('iframe[title="Preview"]');
    await expect(preview.getByRole('region', { name: 'Scene' })).toContainText('Where does the third task run?');
    await expect(preview.getByRole('complementary', { name: 'Presenter' })).toContainText('1/3');
    await expect(preview.getByRole('button', { name: 'Speaker notes' })).toHaveCount(0);
    await page.getByLabel('Play in a loop').check();
    const code = await page.getByLabel('Embed code').inputValue();
    expect(code).toContain('title="Week 7, &lt;scaling&gt; &amp; failures"');
  });

  await test.step('Present plays the lesson as a scene', async () => {
    await handOutAgain('Present');
    const presenter = new PresenterBar(page);
    await presenter.expectAt(1);
    await presenter.skipToNext();
    await presenter.expectAt(2);
    expect(await swarm.desiredTasks('web')).toHaveLength(2);
  });
});
