/** The pictures in the guides for students, their own application, teaching and presenting. */
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { ClassResultsPage, dropPaths, SAMPLE_FOLDER } from '../support/class-results.ts';
import { LessonColumn } from '../support/lesson-column.ts';
import { PresenterBar } from '../support/presenter-bar.ts';
import type { SwarmPage } from '../support/swarm-page.ts';

/** Starts on the first screen, and returns the part of the page that the picture shows. */
type Arrange = (swarm: SwarmPage) => Promise<Page | Locator>;

const press = (within: Page | Locator, name: string): Promise<void> =>
  within.getByRole('button', { name, exact: true }).click();

async function openLesson(swarm: SwarmPage, id: string): Promise<LessonColumn> {
  const lesson = new LessonColumn(swarm);
  await swarm.openRunning(`./?lesson=${id}`);
  await lesson.step.waitFor();
  await lesson.region.getByText('Setting up the cluster').waitFor({ state: 'hidden' });
  await swarm.page.locator('.xterm-rows', { hasText: '~$' }).first().waitFor();
  return lesson;
}

export const GUIDE_PICTURES: Record<string, Arrange> = {
  async lesson(swarm) {
    const lesson = await openLesson(swarm, 'create-and-scale');
    await lesson.region.getByRole('button', { name: /docker service create/ }).click();
    await lesson.advanceUntilDone();
    await swarm.advance(10);
    return swarm.page;
  },

  async share(swarm) {
    const { page } = swarm;
    for (const line of [
      'docker service create -d --name pinger -e DB_PASSWORD=hermelin alpine ping docker.com',
      "mkdir hello; cd hello; echo '<h1>Hello class</h1>' > index.html",
      "printf 'FROM nginx:1.27\\nCOPY index.html /usr/share/nginx/html\\n' > Dockerfile; docker build -t hello .",
      'echo marten | docker secret create api-key -',
    ])
      await swarm.run('node1', line);
    await page.getByRole('button', { name: 'Share this moment' }).click();
    await page.getByText("the recipient's services run as yours do").waitFor({ timeout: 120_000 });
    return page.getByRole('dialog');
  },

  async incident(swarm) {
    await openLesson(swarm, 'incident-18-easy');
    return swarm.page;
  },

  async 'my-app'(swarm) {
    await swarm.open('./?start=my-app');
    await press(swarm.page, 'Build and deploy');
    await swarm.advanceUntil(
      'the stack',
      ({ services }) => services.filter(({ running }) => running).length === 3,
      200,
    );
    await swarm.advance(30);
    await swarm.page.getByRole('button', { name: 'Store it on NFS', exact: true }).waitFor({ timeout: 120_000 });
    await swarm.page.getByText('Trying remedies').waitFor({ state: 'hidden', timeout: 120_000 });
    return swarm.page;
  },

  async assignment({ page }) {
    await press(page, 'Teach');
    await page.getByLabel('Title of a new assignment').fill('Homework 2');
    await press(page, 'Make an assignment');
    const editor = page.getByRole('dialog', { name: 'Edit the assignment' });
    for (const title of ['The leader dies', 'Test: Raft consensus']) {
      await editor.getByLabel('Find a lesson or test').fill(title);
      await press(editor, `Add ${title}`);
    }
    await editor.getByLabel('Find a lesson or test').fill('raft');
    await editor.getByLabel('Id of an exercise').fill('incident-18-easy');
    await press(editor, 'Add the exercise');
    await editor.getByRole('button', { name: 'Remove Troubleshooting 18' }).waitFor();
    return editor;
  },

  async grading({ page }) {
    const results = new ClassResultsPage(page);
    await dropPaths(page, join(SAMPLE_FOLDER, 'assignment.md'), join(SAMPLE_FOLDER, 'results'));
    await results.row('Student 02').getByText('Replayed').waitFor({ timeout: 120_000 });
    // A taller window would show an answer from one of the course's tests.
    await page.setViewportSize({ width: 1366, height: 375 });
    return page;
  },

  async 'what-if'(swarm) {
    await swarm.page.evaluate(() => window.swarmscope.fault('power-off', 'node5'));
    await swarm.advance(30);
    await press(swarm.page, 'What if…');
    await swarm.page.getByRole('button', { name: 'Watch side by side' }).waitFor({ timeout: 90_000 });
    return swarm.page;
  },

  async scene(swarm) {
    await swarm.openRunning('./?scene=worker-dies');
    const { bar, band } = new PresenterBar(swarm.page);
    await bar.getByText(/1\/\d+$/).waitFor();
    await swarm.page.keyboard.press('Space');
    await band.getByText('?').waitFor();
    return swarm.page;
  },

  async 'your-turn'(swarm) {
    await swarm.openRunning('./?talk=class-45&stop=6');
    await new PresenterBar(swarm.page).slide.getByRole('img', { name: /QR code/ }).waitFor();
    return swarm.page;
  },
};
