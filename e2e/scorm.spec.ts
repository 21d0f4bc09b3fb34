/** A teacher exports a SCORM package, and students take it on a platform that runs `scorm-again`. */
import { readFileSync } from 'node:fs';
import { expect, type Frame, type Locator, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { type LearningPlatform, startPlatform } from './support/learning-platform.ts';
import { SwarmPage, test } from './support/swarm-page.ts';

const question = (number: number): string => `## Question ${number}

Think first.

\`\`\`predict
question: Is this question ${number}?
answers:
  - { say: It is, right: true, feedback: So it is. }
  - { say: It is not, feedback: But it is. }
\`\`\`
`;

/** Two questions and a challenge: 5 points. */
const LESSON = `---
title: Scaling
cluster: { managers: 1, workers: 1, services: [{ name: web, image: "nginx:1.26", replicas: 1 }] }
---

${question(1)}
## Scale

\`\`\`step
kind: challenge
\`\`\`

Run three tasks.

\`\`\`goals
- { say: Three tasks run, check: { service: web, running: 3 } }
\`\`\`

\`\`\`hints
- say: Use docker service scale.
\`\`\`

\`\`\`solution
node1: docker service scale -d web=3
\`\`\`

${question(2)}`;

const ADA = 'Lovelace, Ada';
const TITLE = 'Week 1 & 2';

async function openExport(swarm: SwarmPage): Promise<Locator> {
  const { page } = swarm;
  await page.addInitScript(
    (text) => location.hostname === 'localhost' && localStorage.setItem('swarmscope.own-assignments', text),
    JSON.stringify({ 'week-1': { title: TITLE, items: [{ id: 'own-scaling', source: LESSON }] } }),
  );
  await swarm.open();
  await page.getByRole('button', { name: 'Teach', exact: true }).click();
  await page.getByRole('button', { name: `Share ${TITLE}` }).click();
  await page.getByRole('button', { name: 'SCORM package' }).click();
  return page.getByRole('dialog', { name: 'SCORM package' });
}

async function download(dialog: Locator): Promise<Buffer> {
  const downloaded = dialog.page().waitForEvent('download');
  await dialog.getByRole('button', { name: 'Download package' }).click();
  expect((await downloaded).suggestedFilename()).toBe('week-1-2-scorm.zip');
  return readFileSync(await (await downloaded).path());
}

let platform: LearningPlatform;
test.afterEach(() => platform?.close());

/** The package, as a student uses it. */
class Activity {
  readonly assignment: Locator;
  readonly lesson: Locator;
  readonly frame: Frame;

  constructor(frame: Frame) {
    this.frame = frame;
    this.assignment = frame.getByRole('dialog', { name: TITLE });
    this.lesson = frame.getByRole('region', { name: 'Lesson', exact: true });
  }

  static async enter(page: Page, student: string, how?: 'moodle'): Promise<Activity> {
    await page.goto(platform.player(student, how));
    return new Activity(page.frame('sco')!);
  }

  async press(name: string): Promise<void> {
    await this.frame.getByRole('button', { name, exact: true }).click();
  }

  async answer(index: number): Promise<void> {
    await this.lesson.locator(`[data-answer="${index}"]`).click();
  }

  async solve(): Promise<void> {
    await expect(this.lesson.getByRole('button', { name: /^(Hint|Show me)/ }).last()).toBeEnabled();
    await this.frame.evaluate(() => window.swarmscope.run('node1', 'docker service scale -d web=3'));
    const isSolved = async (): Promise<boolean> => {
      await this.frame.evaluate(() => window.swarmscope.time.advance(2));
      return this.lesson.getByRole('button', { name: 'Next', exact: true }).isEnabled();
    };
    await expect.poll(isSolved).toBe(true);
  }

  /** Unloads the package, and waits until the platform has the end of the session. */
  async leave(): Promise<void> {
    const page = this.frame.page();
    const finished = page.waitForResponse(/\/commit/);
    await this.frame.goto('about:blank');
    await finished;
    const { calls, errors } = await page.evaluate(() => window.scormLog);
    expect(errors).toEqual([]);
    expect(calls.filter((call) => /Initialize|Finish/.test(call))).toEqual(['LMSInitialize', 'LMSFinish']);
    expect(calls.at(-1)).toBe('LMSFinish');
  }
}

function core(student: string): Record<string, string | undefined> {
  const value = (name: string): string | undefined => platform.records.get(student)?.[`cmi.core.${name}`];
  const score = ['raw', 'min', 'max'].map((name) => value(`score.${name}`)).join();
  return { status: value('lesson_status'), score, exit: value('exit') };
}

test('a student does a part, resumes in another browser and finishes', async ({ swarm, page, browser }) => {
  const dialog = await openExport(swarm);
  await expect(dialog).toContainText("The platform gets the score that the student's page computes");
  const zip = await download(dialog);
  expect(Object.keys(unzipSync(zip))).not.toContain('sw.js');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'SCORM package' })).toBeFocused();
  platform = await startPlatform(zip);

  const first = await Activity.enter(page, ADA);
  await expect(first.assignment).toContainText(ADA);
  expect(core(ADA)).toEqual({ status: 'incomplete', score: '0,0,100', exit: 'suspend' });
  await first.press('Start');
  await first.answer(0);
  await expect.poll(() => core(ADA).score).toBe('20,0,100');
  await first.press('Next');
  await first.lesson.getByRole('button', { name: /^Hint/ }).click();
  await expect(first.lesson).toContainText('Use docker service scale.');
  await first.leave();
  expect(core(ADA)).toEqual({ status: 'incomplete', score: '20,0,100', exit: 'suspend' });
  expect(platform.records.get(ADA)!['cmi.core.session_time']).toMatch(/^00:0\d:(?!00$|00\.00)\d\d/);

  const context = await browser.newContext({ serviceWorkers: 'allow' });
  const elsewhere = new SwarmPage(await context.newPage());
  const origins = new Set<string>();
  context.on('request', (request) => origins.add(new URL(request.url()).origin));
  const second = await Activity.enter(elsewhere.page, ADA);
  await expect(second.assignment).toContainText('Points: 1 of 5');
  await second.press('Continue');
  await expect(second.lesson).toContainText('Use docker service scale.');
  await second.solve();
  expect(core(ADA)).toEqual({ status: 'incomplete', score: '70,0,100', exit: 'suspend' });
  await second.press('Next');
  await second.answer(1);
  await second.press('Finish');
  await second.leave();
  expect(core(ADA)).toEqual({ status: 'completed', score: '70,0,100', exit: '' });

  const left = await elsewhere.page.evaluate(async () => ({
    workers: (await navigator.serviceWorker.getRegistrations()).length,
    databases: (await indexedDB.databases()).length,
    settings: localStorage.length + sessionStorage.length,
  }));
  expect(left).toEqual({ workers: 0, databases: 0, settings: 0 });
  expect([...origins]).toEqual([new URL(platform.launchPage).origin]);
  expect([...platform.missing, ...elsewhere.errors]).toEqual([]);
  await context.close();
});

test('two students share a browser, and the pass mark decides once they have finished @long', async ({
  swarm,
  page,
}) => {
  test.slow();
  const dialog = await openExport(swarm);
  await dialog.getByLabel('Pass mark').fill('60');
  platform = await startPlatform(await download(dialog));

  const ada = await Activity.enter(page, ADA);
  await ada.press('Start');
  await ada.answer(0);
  await ada.press('Next');
  await ada.solve();
  await ada.leave();
  expect(core(ADA)).toMatchObject({ status: 'incomplete', exit: 'suspend' });

  const bob = await Activity.enter(page, 'Bob');
  await expect(bob.assignment).toContainText('Points: 0 of 5');
  await expect(bob.frame.getByText(ADA)).toHaveCount(0);
  await bob.press('Start');
  await bob.answer(1);
  await bob.press('Next');
  await bob.lesson.getByRole('button', { name: /^Hint/ }).click();
  await bob.press('Show me');
  await bob.press('Give up the points');
  await bob.press('Next');
  await bob.answer(0);
  await bob.leave();
  expect(core('Bob')).toEqual({ status: 'failed', score: '20,0,100', exit: '' });

  const again = await Activity.enter(page, ADA);
  await again.press('Continue');
  await again.answer(0);
  expect(core(ADA)).toEqual({ status: 'passed', score: '100,0,100', exit: '' });
  await again.leave();
});

test('the student is told when the platform does not keep their work @long', async ({ swarm, page }) => {
  platform = await startPlatform(await download(await openExport(swarm)));

  await test.step('damaged work stays until the student starts over', async () => {
    const before = {
      'cmi.suspend_data': 'slide=3',
      'cmi.core.score.raw': '80',
      'cmi.core.lesson_status': 'incomplete',
    };
    platform.records.set(ADA, before);
    const cautious = await Activity.enter(page, ADA);
    await expect(cautious.frame.getByRole('dialog', { name: 'Your saved work cannot be opened' })).toContainText(
      'damaged',
    );
    await cautious.leave();
    expect(platform.records.get(ADA)).toMatchObject(before);
  });

  await test.step('a commit fails, and is repeated', async () => {
    const activity = await Activity.enter(page, ADA);
    const button = activity.frame.getByRole('button', { name: 'Start over' });
    for (let presses = 0; presses < 3; presses++) await button.press('Escape');
    await button.click();
    await activity.press('Start');
    platform.isDown = true;
    await activity.answer(0);
    const notice = activity.frame.getByRole('complementary', { name: 'Learning platform' });
    await expect(notice).toContainText('LMSCommit: 101');
    expect(core(ADA).score).toBe('0,0,100');
    platform.isDown = false;
    await activity.press('Save again');
    await expect(notice).toBeHidden();
    expect(core(ADA).score).toBe('20,0,100');
  });
});

test('Moodle gets the grade of work that was finished offline @long', async ({ swarm, page, context }) => {
  platform = await startPlatform(await download(await openExport(swarm)));
  const grade = (): Promise<string> =>
    page.evaluate(() => ['score.raw', 'lesson_status'].map((name) => window.moodleServer[`cmi.core.${name}`]).join());
  const activity = await Activity.enter(page, ADA, 'moodle');
  await activity.press('Start');
  await activity.answer(0);
  await activity.press('Next');
  await activity.solve();
  await activity.press('Next');
  await context.setOffline(true);
  await activity.answer(0);
  const notice = activity.frame.getByRole('complementary', { name: 'Learning platform' });
  await expect.soft(notice).toContainText('The platform cannot be reached.');
  expect(await grade()).toBe('80,incomplete');
  await context.setOffline(false);
  await expect.poll(grade).toBe('100,completed');
  await expect(notice).toBeHidden();
  await activity.press('Finish');
  await activity.frame.goto('about:blank');
  expect(await grade()).toBe('100,completed');
  // Chromium logs each request that finds no connection.
  expect(swarm.errors.splice(0).filter((error) => !error.includes('ERR_INTERNET_DISCONNECTED'))).toEqual([]);
});

test('a preview names the items, and opens none @long', async ({ swarm, page }) => {
  platform = await startPlatform(await download(await openExport(swarm)));
  platform.records.set(ADA, { 'cmi.core.lesson_mode': 'browse' });
  const { frame } = await Activity.enter(page, ADA, 'moodle');
  const preview = frame.getByRole('dialog', { name: `Preview: ${TITLE}` });
  await expect(preview.getByRole('listitem')).toHaveText(['Scaling']);
  for (let presses = 0; presses < 3; presses++) await preview.press('Escape');
  await expect(preview).toBeVisible();
  await expect(frame.getByRole('dialog').getByRole('button')).toHaveCount(0);
  await frame.goto('about:blank');
  expect(await page.evaluate(() => window.moodleServer['cmi.core.lesson_status'])).toBe('browsed');
});

test('a visit that the platform does not record says so @long', async ({ swarm, page }) => {
  platform = await startPlatform(await download(await openExport(swarm)));

  await test.step('a review changes nothing', async () => {
    platform.records.set('Bob', { 'cmi.core.lesson_mode': 'review' });
    const activity = await Activity.enter(page, 'Bob');
    await expect(activity.frame.getByRole('dialog', { name: 'This visit is not recorded' })).toBeVisible();
    await activity.press('Continue');
    await expect(activity.assignment).toContainText('This visit is not recorded, so the platform gets no score.');
    expect(await page.evaluate(() => window.scormLog.calls)).not.toContain('LMSSetValue');
  });

  await test.step('without a platform, the student can hand in a file', async () => {
    await page.goto(platform.launchPage);
    await page.getByRole('button', { name: 'Continue without the platform' }).click();
    await expect(page.getByRole('button', { name: 'Hand in' })).toBeVisible();
  });
});

test('the package finds the platform from a window of its own @long', async ({ swarm, page }) => {
  platform = await startPlatform(await download(await openExport(swarm)));
  await page.goto(platform.player(ADA, 'popup'));
  const opened = page.waitForEvent('popup');
  await page.getByRole('button', { name: 'Enter' }).click();
  const popup = await opened;
  await expect(new Activity(popup.mainFrame()).assignment).toContainText(ADA);
  await popup.evaluate(() => window.close());
  await expect.poll(() => page.evaluate(() => window.scormLog.calls.at(-1))).toBe('LMSFinish');
  expect(await page.evaluate(() => window.scormLog.errors)).toEqual([]);
});

test('the export names a file that the site does not deliver @long', async ({ swarm, page }) => {
  const dialog = await openExport(swarm);
  await page.route(/\.woff2$/, (route) => route.fulfill({ contentType: 'text/html', body: '<p>Not found</p>' }));
  await dialog.getByRole('button', { name: 'Download package' }).click();
  await expect(dialog.getByRole('alert')).toContainText(/The file \S+\.woff2 could not be loaded/);
});

test('work that was left offline reaches the platform at the next launch of that student @long', async ({
  swarm,
  page,
}) => {
  platform = await startPlatform(await download(await openExport(swarm)));
  const kept = (): Promise<string[]> => page.evaluate(() => Object.keys(localStorage));
  const activity = await Activity.enter(page, ADA);
  await activity.press('Start');
  await expect.poll(kept).toEqual([]);
  platform.isDown = true;
  await activity.answer(0);
  await expect(activity.frame.getByRole('complementary', { name: 'Learning platform' })).toContainText('this browser');
  const finished = page.waitForResponse(/\/commit/);
  await activity.frame.goto('about:blank');
  await finished;
  platform.isDown = false;
  expect(core(ADA).score).toBe('0,0,100');

  await (await Activity.enter(page, 'Bob')).press('Start');
  await expect.poll(() => core('Bob').score).toBe('0,0,100');
  await Activity.enter(page, ADA);
  await expect.poll(() => core(ADA).score).toBe('20,0,100');
  await expect.poll(kept).toEqual([]);
  // The page has logged the commit that failed while it closed.
  expect(swarm.errors.splice(0).filter((error) => !error.includes('LMSCommit: 101'))).toEqual([]);
});
