/** A teacher exports a SCORM package, and students take it on a platform that runs `scorm-again`. */

import { readFileSync } from 'node:fs';
import { expect, type Frame, type Locator, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { type LearningPlatform, startPlatform } from '../support/learning-platform.ts';
import { SwarmPage, test } from '../support/swarm-page.ts';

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

  static async enter(page: Page, student: string): Promise<Activity> {
    await page.goto(platform.player(student));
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
    // Only a student's files may stay, which no platform holds.
    settings: Object.keys({ ...localStorage, ...sessionStorage }).filter((key) => !key.endsWith('.files')).length,
  }));
  expect(left).toEqual({ workers: 0, databases: 0, settings: 0 });
  expect([...origins]).toEqual([new URL(platform.launchPage).origin]);
  expect([...platform.missing, ...elsewhere.errors]).toEqual([]);
  await context.close();
});

test('work that was left offline reaches the platform at the next launch of that student', async ({ swarm, page }) => {
  platform = await startPlatform(await download(await openExport(swarm)));
  const kept = (): Promise<string[]> =>
    page.evaluate(() => Object.keys(localStorage).filter((key) => !key.endsWith('.files')));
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
