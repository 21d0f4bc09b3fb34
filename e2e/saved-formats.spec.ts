/** Work saved by earlier releases opens in the page as a user opens it: links, embeds, session, lesson and progress files, and browser storage. */

import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { SAVED_VIEW_KEY } from '../src/protocol/saved-view-key.ts';
import {
  expectedFacts,
  observedFacts,
  progressSamples,
  type SavedSample,
  type ShownFacts,
  savedSamples,
  shownFacts,
} from '../src/testing/saved-work/saved-samples.ts';
import { ActivityPage } from './support/activity-page.ts';
import { openFile } from './support/open.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';
import { TEACHER, UsedProfile } from './support/used-profile.ts';

/** Writes a dump of localStorage and IndexedDB from an empty page, so that the app is not running meanwhile. */
async function restoreStorage(page, dump) {
  await page.route('**/empty', (route) => route.fulfill({ contentType: 'text/html', body: '<title>empty</title>' }));
  await page.goto('./empty');
  await page.evaluate(async (saved) => {
    for (const [name, value] of Object.entries(saved.localStorage)) localStorage.setItem(name, value);
    for (const database of saved.indexedDB) {
      const request = indexedDB.open(database.name, database.version);
      request.onupgradeneeded = () => {
        for (const { name, keyPath, records } of database.stores) {
          const store = request.result.createObjectStore(name, { keyPath });
          for (const record of records) store.put(record);
        }
      };
      await new Promise((resolve, reject) => Object.assign(request, { onsuccess: resolve, onerror: reject }));
      request.result.close();
    }
  }, dump);
}

/** Describes the end of every branch, and then shows the saved one again. */
function branchEnds(page) {
  return page.evaluate(async () => {
    const { swarmscope } = window;
    const saved = (await swarmscope.snapshot()).now;
    const lines: string[] = [];
    let shown = 1;
    for (const { id, from } of swarmscope.branches()) {
      await swarmscope.branch(id);
      const { now, quorum, tasks } = await swarmscope.snapshot();
      if (now === saved) shown = id;
      const running = tasks
        .filter(({ state }) => state === 'running')
        .map((one) => `${one.serviceName}@${one.machine}`);
      const { marks = [] } = JSON.parse((await swarmscope.share()).file);
      lines.push(
        `${id} from ${from ? `${from.branch} at ${from.at}` : 'the start'} to ${now / 1e6}`,
        `${id} led by ${quorum?.leader}`,
        `${id} runs ${running.sort().join(' ')}`,
        ...marks.map(({ at, name }) => `${id} bookmark ${at / 1e6} ${name}`),
      );
    }
    await swarmscope.branch(shown);
    return lines;
  });
}

async function expectOpenLesson(page: Page, facts: SavedSample['facts']): Promise<void> {
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  await expect(lesson.getByRole('heading', { level: 2 })).toHaveText(facts.lessonTitle!);
  await expect(lesson.getByRole('heading', { level: 3 })).toHaveText(facts.stepTitle!);
  for (const phrase of facts.lessonSays ?? []) await expect(lesson).toContainText(phrase);
}

async function expectShown(swarm: SwarmPage, { says = [], ...state }: ShownFacts): Promise<void> {
  for (const phrase of says) await expect(swarm.page.getByText(phrase).first()).toBeVisible();
  await expect.poll(async () => shownFacts(await swarm.snapshot())).toMatchObject(state);
}

/** The teacher's site is offline, so a sheet's address can only open the saved sheet. */
async function takeNextStep(swarm: SwarmPage, next: NonNullable<SavedSample['afterwards']>[number]): Promise<void> {
  if ('press' in next) {
    const { press, ...shown } = next;
    await swarm.page.getByRole('button', { name: new RegExp(press) }).click();
    return expectShown(swarm, shown);
  }
  const { address, ...shown } = next;
  await swarm.page.route(`${TEACHER}**`, (route) => route.abort());
  await swarm.openRunning(`./${address}`);
  await expectShown(swarm, shown);
  const isOffline = (error: string): boolean => error.endsWith('net::ERR_FAILED');
  swarm.errors.splice(0, Infinity, ...swarm.errors.filter((error) => !isOffline(error)));
}

const openers = {
  link: (swarm, { text }) => swarm.openRunning(`./${text}`),
  async embed(swarm, { text }) {
    await swarm.openRunning(`./${text}`);
    await expect(swarm.page.getByRole('button', { name: 'Share this moment' })).toHaveCount(0);
  },
  async session(swarm, { path }) {
    await swarm.open();
    await openFile(swarm.page, path);
  },
  async lesson(swarm, { path, facts }) {
    const { page } = swarm;
    await swarm.open();
    await openFile(page, path, 'Take the lesson');
    await expectOpenLesson(page, facts);
    // A lesson's clock runs, so go back to where it began.
    await expect.poll(async () => (await swarm.snapshot()).now / 1e6).toBeGreaterThanOrEqual(facts.seconds);
    await page.evaluate(async (seconds) => {
      await window.swarmscope.time.pause();
      await window.swarmscope.time.look(seconds);
    }, facts.seconds);
  },
  async storage(swarm, { text, facts }) {
    const { page } = swarm;
    await restoreStorage(page, JSON.parse(text));
    await swarm.openRunning();
    if (facts.lessonTitle) await expectOpenLesson(page, facts);
    await page.getByRole('button', { name: 'Learn' }).click();
    await expect(page.getByRole('region', { name: 'Your progress' })).toBeVisible();
    if (facts.ownLessonIsListed)
      await expect(page.getByRole('dialog')).toContainText(facts.ownLessonTitle ?? 'Less, and then a loss');
    await page.keyboard.press('Escape');
    expect(await page.evaluate(() => JSON.parse(localStorage['swarmscope.lessons'] ?? '{}'))).toMatchObject(
      facts.progress,
    );
  },
};

/** The unit tests replay every sample. The page adds only the way in, except for the browser's storage and a lab sheet, which it reads itself. */
const isShort = (sample) =>
  sample.kind === 'storage' || sample.shown?.says || sample === savedSamples.find(({ kind }) => kind === sample.kind);

/** What the unit tests do not check: lessons, bookmarks, branches, and the steps that follow the opening. */
const needsPage = ({ kind, facts, afterwards }) =>
  kind === 'lesson' || facts.bookmarks.length > 0 || facts.branches > 1 || facts.branchEnds || afterwards;

for (const sample of savedSamples.filter((one) => isShort(one) || needsPage(one))) {
  test(`${sample.fixture} opens at the state that was saved${isShort(sample) ? '' : ' @long'}`, async ({
    swarm,
    page,
  }) => {
    const { facts } = sample;
    await openers[sample.kind](swarm, sample);
    await expect.poll(async () => (await swarm.snapshot()).now / 1e6).toBe(facts.seconds);
    await swarm.painted();
    const { [SAVED_VIEW_KEY]: view, marks = [] } = JSON.parse(
      (await page.evaluate(() => window.swarmscope.share())).file,
    );
    expect(view).toBe(facts[SAVED_VIEW_KEY]);
    expect(marks.map(({ at, name }) => `${at / 1e6} ${name}`)).toEqual(facts.bookmarks);
    expect((await page.evaluate(() => window.swarmscope.branches())).length).toBeGreaterThanOrEqual(
      facts.branches ?? 1,
    );
    if (facts.branchEnds) expect(await branchEnds(page)).toEqual(facts.branchEnds);
    if (sample.shown) await expectShown(swarm, sample.shown);
    const observed = await observedFacts(sample, await swarm.snapshot(), (host, command) => swarm.run(host, command));
    expect(observed).toEqual(expectedFacts(sample));
    for (const next of sample.afterwards ?? []) await takeNextStep(swarm, next);
  });
}

for (const { fixture, path, facts } of progressSamples) {
  test(`${fixture} is imported whole`, async ({ swarm, page }) => {
    await swarm.open();
    await openFile(page, path);
    await expect(page.getByRole('dialog')).toContainText('Progress merged');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Learn' }).click();
    const progress = page.getByRole('region', { name: 'Your progress' });
    const download = page.waitForEvent('download');
    await progress.getByRole('button', { name: 'Export progress' }).click();
    const { done, steps, points, last } = JSON.parse(readFileSync(await (await download).path(), 'utf8'));
    expect({ done: done.toSorted(), steps, points, last }).toEqual(facts.progress);
  });
}

test('a lesson whose cluster is damaged can still be read @long', async ({ swarm }) => {
  const { page } = swarm;
  const steps = [{ title: 'First step', text: ['Read me.'] }];
  const file = JSON.stringify({ swarmscopeLesson: 1, title: 'Damaged', moment: '2.AAAA', steps });
  await swarm.open();
  await openFile(page, { name: 'a.lesson.json', text: file }, 'Take the lesson');
  await expect(page.getByRole('dialog', { name: 'The cluster could not be opened' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('region', { name: 'Lesson', exact: true })).toContainText('Read me.');
});

test('an autosave with activities opens at its step, over a cluster that can still undo @long', async ({
  swarm,
  page,
}) => {
  const sample = 'src/testing/testdata/saved-activities/lesson-over-free-play.json';
  await restoreStorage(page, JSON.parse(readFileSync(sample, 'utf8')));
  const activities = new ActivityPage(swarm);
  await swarm.openRunning();
  await expect(activities.lesson.region).toContainText('This is the cluster at the end of this step');
  await expect(activities.lesson.region).toContainText('Step 1 of');
  await activities.leave();
  await expect(activities.undo).toHaveAccessibleName('Undo: kill node3');
  await expect(activities.redo).toHaveAccessibleName('Redo: kill node4');
  expect((await swarm.run('node1', 'cat note.txt')).screen).toBe('mine');
});

test("an autosave keeps how a lesson's buttons have ended @long", async ({ swarm, page }) => {
  const sample = 'src/testing/testdata/saved-activities/lesson-buttons.json';
  await restoreStorage(page, JSON.parse(readFileSync(sample, 'utf8')));
  await swarm.openRunning();
  const buttons = new ActivityPage(swarm).lesson.region.locator('[data-move]');
  await expect(buttons.nth(0).locator('.lucide-check')).toBeVisible();
  await expect(buttons.nth(1)).toContainText('Failed with exit status 1');
});

test('autosaves with the times of their work are listed, and resume by their links @long', async ({
  page,
  context,
}) => {
  await restoreStorage(page, JSON.parse(readFileSync('src/testing/testdata/saved-activities/my-work.json', 'utf8')));
  const tab = await new UsedProfile(context).open('./?lesson=leader-dies');
  expect(await tab.configs()).toEqual(['mine']);
  await expect(await tab.myWork()).toHaveText([/^Lab A/, /^The leader dies/, /^Voting app/]);
});

test("a lesson's link resumes an autosave without those times @long", async ({ page, context }) => {
  const sample = JSON.parse(readFileSync('src/testing/testdata/saved-activities/lesson-over-free-play.json', 'utf8'));
  await restoreStorage(page, sample);
  const { last } = JSON.parse(sample.localStorage['swarmscope.lessons']);
  const tab = await new UsedProfile(context).open(`./?lesson=${last}`);
  await expect(tab.lesson.region).toContainText('This is the cluster at the end of this step');
  await expect(await tab.myWork()).toHaveText([/Lesson, step/, /Cluster.*kill node3/]);
});

test('My work lists the lesson of an earlier release by its title @long', async ({ page, context }) => {
  const sample = 'src/testing/testdata/saved-2dd8a4c0/2-puzzle-autosave.json';
  await restoreStorage(page, JSON.parse(readFileSync(sample, 'utf8')));
  const tab = await new UsedProfile(context).open('./?lesson=drain');
  await expect((await tab.myWork()).filter({ hasNotText: 'This tab shows it' }).first()).toHaveText(/^Split the vote/);
});

test('an autosave keeps the unsaved text of the workspace @long', async ({ swarm, page }) => {
  const sample = 'src/testing/testdata/saved-3.0.0/2-workspace-autosave.json';
  await restoreStorage(page, JSON.parse(readFileSync(sample, 'utf8')));
  await swarm.openRunning();
  await expect(page.locator('.cm-line', { hasText: 'const TITLE' })).toContainText('// Not saved yet');
});
