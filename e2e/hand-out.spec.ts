/** Handing out a teacher's lesson: its link, web page, handout, scene, embed and video. */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { seriousFindings } from './support/axe.ts';
import { openFile, openText } from './support/open.ts';
import { PresenterBar } from './support/presenter-bar.ts';
import { SwarmPage, test } from './support/swarm-page.ts';
import { readVideo } from './support/video-file.ts';

const LESSON = readFileSync(join(import.meta.dirname, 'testdata/week-7.lesson.md'), 'utf8');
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

const students: SwarmPage[] = [];
test.afterEach(() => Promise.all(students.splice(0).map(({ page }) => page.context().close())));

/** Another browser profile, which has none of the teacher's work. */
async function student(browser: Browser, offline = false): Promise<SwarmPage> {
  students.push(new SwarmPage(await (await browser.newContext({ offline })).newPage()));
  return students.at(-1)!;
}

async function playFirstChapter(swarm: SwarmPage): Promise<void> {
  const lesson = swarm.page.getByRole('region', { name: 'Lesson' });
  await expect(lesson).toContainText('Remember </script> is only text here.');
  await lesson.getByRole('button', { name: /docker service create/ }).click();
  await swarm.advanceUntil('web runs', ({ tasks }) => tasks.filter(({ state }) => state === 'running').length === 2);
}

test('the link opens the lesson for a student, and its QR code fills the window', async ({ swarm, browser }) => {
  const { page } = swarm;
  await handOut(swarm, 'Share with the class');
  const share = dialog(page, `Share ${TITLE}`);
  const code = await share.getByRole('img', { name: 'QR code of the link' }).boundingBox();
  expect(Math.min(code!.width, code!.height)).toBe(page.viewportSize()!.height);
  await expect(share).toContainText('It leads to this computer');
  await expect(share).not.toContainText('too dense');
  expect(await seriousFindings(swarm, 'dialog')).toEqual([]);
  const link = await share.getByLabel('Link to this lesson').inputValue();
  await share.getByLabel('Address of your hosted Swarmscope').fill('https://example.org/swarm/?start=blank');
  await expect(share.getByLabel('Link to this lesson')).toHaveValue(`https://example.org/swarm/${new URL(link).hash}`);
  await expect(share).not.toContainText('It leads to this computer');

  const other = await student(browser);
  await other.openRunning(link);
  await playFirstChapter(other);
  await expect(other.page.getByRole('region', { name: 'Lesson' })).not.toContainText('RECORDED OUTPUT');
  expect(other.errors).toEqual([]);
});

test('a link that is pasted opens, and one that was cut says so @long', async ({ swarm, page }) => {
  await handOut(swarm, 'Share with the class');
  const link = await page.getByLabel('Link to this lesson').inputValue();
  await page.goto('about:blank');
  await swarm.open(link.slice(0, -40));
  await expect(dialog(page, 'The link could not be opened')).toContainText('This link is incomplete');
  await openText(page, `Here is today's lesson: ${link}.`);
  await playFirstChapter(swarm);
});

/** Each word adds about ten characters to the link. */
function lessonWithNoise(words: number): string {
  const noise = Array.from({ length: words }, (_, index) =>
    Math.sin(index + 1)
      .toString(36)
      .slice(3, 11),
  );
  return `${LESSON}\n## Notes\n\n${noise.join('\n\n')}\n`;
}

test('a QR code says that it is too dense for the back of a room @long', async ({ swarm, page }) => {
  await handOut(swarm, 'Share with the class', lessonWithNoise(80));
  const share = dialog(page, `Share ${TITLE}`);
  await expect(share.getByRole('img', { name: 'QR code of the link' })).toBeVisible();
  await expect(share.getByText('too dense to scan from the back of a room')).toBeInViewport();
});

test('a long lesson says what its link is too long for @long', async ({ swarm, page }) => {
  await handOut(swarm, 'Share with the class', lessonWithNoise(450));
  const share = dialog(page, `Share ${TITLE}`);
  await expect(share).toContainText('too long for a QR code');
  await expect(share).toContainText('Some chat programs cut a link after 2,000 characters');
  await expect(button(share, 'Save as a web page')).toBeVisible();
});

test('a password of the author is listed, and leaves as written @long', async ({ swarm, page, browser }) => {
  await handOut(swarm, 'Share with the class', LESSON.replace('--replicas 2', '-e DB_PASSWORD=Zq8vLk2x --replicas 2'));
  const shownTo = async (): Promise<Locator> => {
    const other = await student(browser);
    await other.openRunning(await page.getByLabel('Link to this lesson').inputValue());
    return other.page.getByRole('region', { name: 'Lesson' });
  };
  await expect(page.getByRole('region', { name: /with these values/ })).toContainText('Variable DB_PASSWORDZq8vLk2x');
  await expect(await shownTo()).toContainText('DB_PASSWORD=Zq8vLk2x');
});

/** Saves the next download, and returns its address on the disk. */
async function savedPage(page: Page, save: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download', { timeout: 100_000 }), save()]);
  expect(download.suggestedFilename()).toBe('week-7-scaling-failures.html');
  const path = test.info().outputPath(randomUUID(), download.suggestedFilename());
  await download.saveAs(path);
  return pathToFileURL(path).href;
}

test('the saved web page works offline from a disk', async ({ swarm, browser }) => {
  const address = await savedPage(swarm.page, () => handOut(swarm, 'Save as a web page'));
  const other = await student(browser, true);
  const lesson = other.page.getByRole('region', { name: 'Lesson' });
  await other.openRunning(address);
  await playFirstChapter(other);
  await expect(lesson).toContainText('web runs two tasks.');
  await other.page.reload();
  await expect(lesson).toContainText('A service');
  expect(other.errors).toEqual([]);
});

test('a saved web page can save and print in turn @long', async ({ swarm, browser }) => {
  test.slow();
  const other = await student(browser, true);
  const { page } = other;
  await other.openRunning(await savedPage(swarm.page, () => handOut(swarm, 'Save as a web page')));
  await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('A service');
  await button(page, 'Teach').click();
  await button(page, 'Hand out').click();
  const copy = await savedPage(page, () => button(page, 'Save as a web page').click());
  await page.keyboard.press('Escape');
  await button(page, 'Print').click();
  await expect(dialog(page, 'Print')).toContainText('The handout is ready', { timeout: 60_000 });
  const third = await student(browser, true);
  await third.openRunning(`${copy}?forcedownload=0`);
  await playFirstChapter(third);
  expect(await third.page.evaluate(() => document.lastChild?.textContent)).toContain('\nreact-dom ');
  expect([...other.errors, ...third.errors]).toEqual([]);
});

test('the handout has a picture, the commands and the recap of each chapter', async ({ swarm, page }) => {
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
});

test('Present plays the lesson as a scene @long', async ({ swarm, page }) => {
  await handOut(swarm, 'Present');
  const presenter = new PresenterBar(page);
  await presenter.expectAt(1);
  await presenter.skipToNext();
  await presenter.expectAt(2);
  expect(await swarm.desiredTasks('web')).toHaveLength(2);
});

test('an embed plays its chapters, in a loop if it is asked to', async ({ swarm, page, browser }) => {
  await handOut(swarm, 'Embed');
  await page.getByLabel('First chapter').selectOption('2. Three tasks');
  await page.getByLabel('Last chapter').selectOption('3. A look');
  const preview = page.frameLocator('iframe[title="Preview"]');
  await expect(preview.getByRole('region', { name: 'Scene' })).toContainText('Where does the third task run?');
  await expect(preview.getByRole('complementary', { name: 'Presenter' })).toContainText('1/3');
  await expect(preview.getByRole('button', { name: 'Speaker notes' })).toHaveCount(0);
  await page.getByLabel('Play in a loop').check();
  const code = await page.getByLabel('Embed code').inputValue();
  expect(code).toContain('title="Week 7, &lt;scaling&gt; &amp; failures"');
  await page.close();

  const other = await student(browser);
  await other.page.clock.install();
  await other.openRunning(/src="(.*?)"/.exec(code)![1]!.replaceAll('&amp;', '&'));
  const presenter = new PresenterBar(other.page);
  for (const [position, tasks] of [
    [1, 2],
    [2, 3],
    [3, 3],
    [1, 2],
  ] as const) {
    await presenter.expectAt(position);
    expect(await other.desiredTasks('web')).toHaveLength(tasks);
    await other.page.clock.fastForward(4000);
  }
  expect(other.errors).toEqual([]);
});

test('a video shows one chapter, and is named after the lesson @long', async ({ swarm, page }) => {
  await handOut(swarm, 'Video');
  await page.getByLabel('First chapter').selectOption('3. A look');
  await page.getByLabel('Last chapter').selectOption('3. A look');
  const coming = page.waitForEvent('download', { timeout: 100_000 });
  await button(page, 'Save a video').click();
  expect((await coming).suggestedFilename()).toBe('week-7-scaling-failures-3.mp4');
  const { frames, perSecond } = await readVideo(readFileSync(await (await coming).path()));
  // Two pauses of 4 s, and the chapter's one second.
  expect(frames / perSecond).toBeGreaterThan(8.5);
  expect(frames / perSecond).toBeLessThan(12);
});
