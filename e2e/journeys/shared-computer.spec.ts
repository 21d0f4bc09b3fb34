/** No click costs a student their files or points, or gives them those of another student. */
import { expect } from '@playwright/test';
import { HomeworkPage } from '../support/homework-page.ts';
import { LessonColumn } from '../support/lesson-column.ts';
import { showOpen } from '../support/open.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';

const LESSON = `---
title: Scaling
cluster:
  managers: 1
  workers: 1
  services:
    - { name: web, image: "nginx:1.26", replicas: 2 }
---

## Scale

~~~step
kind: challenge
~~~

~~~run
node1: echo given > stack.yml
~~~

~~~goals
- { say: Three tasks run, check: { service: web, running: 3 } }
~~~

~~~hints
- say: Services can be scaled.
- say: Use docker service scale.
~~~

~~~solution
node1: echo solved > stack.yml
node1: docker service scale -d web=3
~~~
`.replaceAll('~', '`');

/** A plain lesson begins with a practice run. */
async function beginHomework(swarm: SwarmPage): Promise<HomeworkPage> {
  const homework = new HomeworkPage(swarm);
  await homework.open(LESSON);
  await expect(homework.lesson.button('Hint')).toBeEnabled();
  await swarm.run('node1', 'echo practised > practice');
  await homework.lesson.button('Start as an assignment').click();
  await homework.enterName('Ada Lovelcae');
  await homework.take('Scaling');
  return homework;
}

async function expectFiles(swarm: SwarmPage, paths: string, texts: string[]): Promise<void> {
  await expect.poll(async () => (await swarm.run('node1', `cat ${paths}`)).screen.split('\n')).toEqual(texts);
}

test("restoring, restarting and Show me keep the student's files", async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await lesson.openOwn(LESSON);
  await expect(lesson.button('Hint')).toBeEnabled();
  await swarm.run('node1', 'echo own > own.yml; echo first > stack.yml; docker service rm web');
  await lesson.button('Restore the cluster').dblclick();
  await expect(lesson.region).toContainText('node1:~/my-files/stack.yml');
  await expectFiles(swarm, 'own.yml stack.yml my-files/*', ['own', 'given', 'first']);

  await swarm.run('node1', 'echo second > stack.yml');
  await lesson.button('Restart the step').click();
  await expect(lesson.region).toContainText('node1:~/my-files/stack.yml.2');
  await swarm.run('node1', 'echo third > stack.yml');
  for (const name of ['Hint', 'Hint', 'Show me']) await lesson.button(name).click();
  await lesson.advanceUntilDone();
  await expectFiles(swarm, 'own.yml stack.yml my-files/*', ['own', 'solved', 'first', 'second', 'third']);

  await lesson.next.click();
  await lesson.button('Repeat this lesson').click();
  await expect(lesson.region).toContainText('node1:~/my-files/own.yml');
});

test('the next student finds nothing of the previous one, who loses nothing', async ({ swarm, page }) => {
  const homework = await beginHomework(swarm);
  const terminal = await swarm.openTerminal('node1');
  const unsaved = page.getByRole('complementary', { name: 'Unsaved text' });
  const autosaves = page
    .getByRole('region', { name: 'My work' })
    .getByRole('listitem')
    .filter({ hasNotText: 'This tab shows it' });
  await terminal.enter('docker service scale -d web=3 > solution');
  await homework.lesson.advanceUntilDone();
  await terminal.enter('nano draft');
  await page.locator('.cm-content').fill('web=3');
  await homework.lesson.button('Leave the lesson').click();
  await homework.openFromLearn('Scaling');
  await homework.enterName('Grace Hopper');
  await expect(homework.dialog).toContainText('Points: 0 of 3 (0%)');
  await homework.button('Close').click();
  await expect.poll(async () => (await swarm.snapshot()).machines.length).toBe(5);
  await terminal.enter('history; cat solution; touch grace');
  await terminal.expectText('No such file');
  expect(await terminal.text()).not.toContain('web=3');
  await expect(unsaved).toBeHidden();
  await homework.openFromLearn('Scaling');
  await homework.take('Scaling');
  await homework.lesson.button('Leave the lesson').click();
  await showOpen(page);
  await expect(autosaves, 'only the cluster that Grace has just left').toHaveCount(1);
  await page.keyboard.press('Escape');

  await homework.openFromLearn('Scaling');
  await homework.button('Continue as Ada Lovelcae').dblclick();
  await expect(homework.name).toHaveValue('Ada Lovelcae');
  await homework.name.fill('Ada Lovelace');
  await homework.name.press('Enter');
  await homework.button('Correct my name').click();
  const result = JSON.parse((await homework.handIn()).text);
  expect(result).toMatchObject({ name: 'Ada Lovelace', formerNames: ['Ada Lovelcae'], percent: 100 });
  await homework.button('Close').click();
  await expect(unsaved).toContainText('draft');
  await showOpen(page);
  await expect(autosaves).toHaveCount(3);
  await autosaves.nth(1).getByRole('button').first().click();
  await terminal.expectText('Cluster restored');
  await expectFiles(swarm, 'solution', ['web scaled to 3']);

  await page.getByRole('banner').getByRole('button', { name: 'Learn' }).click();
  for (const name of ['Remove Scaling', 'Delete the work']) await page.getByRole('button', { name }).click();
  await expect(async () => {
    await page.keyboard.press('Escape');
    await showOpen(page);
    await expect(autosaves).toHaveCount(1, { timeout: 2000 });
  }).toPass();
  await page.keyboard.press('Escape');
  await expect(unsaved).toBeHidden();
});

test('repeated clicks and keys never give up a challenge', async ({ swarm, page }) => {
  const homework = await beginHomework(swarm);
  const { lesson } = homework;
  await swarm.run('node1', 'echo own > own.yml');
  await lesson.button('Restart the step').dblclick();
  await expect(lesson.region).toContainText('The cluster was restored');
  await lesson.button('Hint').dblclick();
  await expect(lesson.region.getByText('Hint:')).toHaveCount(1);
  for (let presses = 0; presses < 4; presses++) await page.keyboard.press('Enter');
  await page.mouse.down();
  await page.mouse.up();
  await expect(page.getByRole('dialog')).toBeHidden();
  await lesson.button('Show me').dblclick();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  for (let presses = 0; presses < 4; presses++) await page.keyboard.press('Enter');
  await expect(lesson.button('Show me')).toBeFocused();
  await expectFiles(swarm, 'own.yml', ['own']);
  await homework.solve('node1', 'docker service scale -d web=3');
  await expect(lesson.region).toContainText('This exercise has earned 2 of 3 points.');
});

/** Keeps the page's calls of one kind from the worker. The returned function sends them. */
async function holdCalls(swarm: SwarmPage, kind: string): Promise<() => Promise<void>> {
  const gate = await swarm.page.evaluateHandle((held) => {
    const state = { isOpen: false, waiting: [] as (() => void)[] };
    Worker.prototype.postMessage = new Proxy(Worker.prototype.postMessage, {
      apply(post, worker, args) {
        const send = (): void => Reflect.apply(post, worker, args);
        if (state.isOpen || args[0].call?.call !== held) send();
        else state.waiting.push(send);
      },
    });
    return state;
  }, kind);
  return () =>
    gate.evaluate((state) => {
      state.isOpen = true;
      for (const send of state.waiting) send();
    });
}

test('a command that is typed during a restart does not write to the cluster that is left', async ({ swarm, page }) => {
  const { lesson } = await beginHomework(swarm);
  const terminal = await swarm.openTerminal('node1');
  const release = await holdCalls(swarm, 'prepare-challenge');
  await lesson.button('Restart the step').click();
  await expect(lesson.region).toContainText('Setting up the cluster');
  await terminal.input.focus();
  await page.keyboard.type('echo own > own.yml');
  await page.keyboard.press('Enter');
  await release();
  await expect(lesson.button('Hint')).toBeEnabled();
  await expectFiles(swarm, 'own.yml', ['own']);
  await lesson.button('Restart the step').click();
  await expect(lesson.button('Hint')).toBeEnabled();
  await expectFiles(swarm, 'own.yml', ['own']);
});

test('a reload in the middle of a restart keeps the files', async ({ swarm, page }) => {
  const { lesson } = await beginHomework(swarm);
  await swarm.run('node1', 'echo own > own.yml');
  await page.evaluate(() => {
    Worker.prototype.postMessage = new Proxy(Worker.prototype.postMessage, {
      apply(post, worker, message) {
        if (!JSON.stringify(message).includes('return-files')) Reflect.apply(post, worker, message);
      },
    });
  });
  const autosave = (): Promise<string | null> => page.evaluate(() => sessionStorage.getItem('swarmscope.kept'));
  const before = await autosave();
  await lesson.button('Restart the step').click();
  await expect.poll(autosave).not.toBe(before);
  await page.reload();
  await expect(lesson.button('Hint')).toBeEnabled();
  await expectFiles(swarm, 'own.yml', ['own']);
});
