/** Commands while time is paused or the past is shown. The rules are tested in `playhead-route.test.ts`. */

import { expect, type Locator, type Page } from '@playwright/test';
import { LessonColumn } from './support/lesson-column.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';
import { TEACHER, UsedProfile } from './support/used-profile.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const button = (scope: Page | Locator, name: string): Locator => scope.getByRole('button', { name, exact: true });
const waitNotice = (page: Page): Locator => page.getByRole('status').filter({ hasText: 'This command is waiting' });
const now = async (swarm: SwarmPage): Promise<number> => (await swarm.snapshot()).now;

test('docker node ls answers in each chapter of a failover, which plays on to its recap', async ({ swarm }) => {
  const { page, timeBar } = swarm;
  await swarm.open('./?paused');
  const terminal = await swarm.openTerminal('node2');
  await button(page, 'Kill the leader').click();
  await expect(timeBar.locator('[aria-current=step]')).toHaveText('Leader fails');
  const answers = new Map<string, string>();
  for (;;) {
    const { story, now: before } = await swarm.snapshot();
    const phase = story.phase.is;
    if (!answers.has(phase)) {
      await terminal.press('Control+l');
      await expect.poll(() => terminal.text()).toBe(terminal.prompt);
      await terminal.enter('docker node ls');
      await terminal.expectText(/does not have a leader|node5/);
      await terminal.waitForPrompt();
      answers.set(phase, await terminal.text());
      expect(await now(swarm)).toBe(before);
    }
    if (phase === 'recap') break;
    await button(timeBar, 'Step forward').click();
    await expect.poll(() => now(swarm)).toBeGreaterThan(before);
  }
  expect(answers.size).toBeGreaterThan(4);
  expect([...answers.values()][0]).toContain('The swarm does not have a leader');
  expect(answers.get('recap')).toMatch(/node[23] .*Leader/);
});

test('a suggestion in Step by step and a command from the search answer @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.openRunning();
  const terminal = swarm.terminal('node2');
  await swarm.toggleStepByStep();
  await button(page, 'Kill the leader').click();
  await expect(button(page, 'Play')).toBeVisible();
  const before = await now(swarm);
  await button(page, 'docker node ls').click();
  await terminal.expectText('does not have a leader');
  await button(page, 'curl localhost').click();
  await terminal.expectText(/<\/html>|curl: \(/);
  await swarm.blur();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('docker network inspect -f is-{{.Driver}} bridge');
  await page
    .getByRole('option', { name: /docker network inspect -f/ })
    .filter({ hasText: 'Run' })
    .click();
  await terminal.expectText('is-bridge');
  expect(await now(swarm)).toBe(before);
});

test('a command that needs time says so, until Ctrl-C or Play @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./?paused');
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('sleep 60');
  await expect(waitNotice(page)).toBeVisible();
  await terminal.press('Control+c');
  await expect(waitNotice(page)).toBeHidden();
  await terminal.enter('docker service scale -d web=7');
  await button(waitNotice(page), 'Play to continue').click();
  await terminal.expectText('web scaled to 7');
  await expect(waitNotice(page)).toBeHidden();
  await expect(terminal.input).toBeFocused();
});

test('in the past, a read keeps the history, and a change shows the way back @long', async ({ swarm }) => {
  const { page, timeBar } = swarm;
  await swarm.open('./?paused');
  const terminal = await swarm.openTerminal('node1');
  await swarm.advance(20);
  await terminal.enter('docker service scale -d web=2');
  await swarm.advance(20);
  const end = await now(swarm);
  await timeBar.getByRole('slider', { name: 'Playhead' }).press('Home');
  await expect(button(timeBar, 'Back to now')).toBeVisible();
  await terminal.enter('docker service ls | grep web');
  await terminal.expectText('6/6');
  await expect(button(timeBar, 'Back to now')).toBeVisible();

  await terminal.enter('docker service rm web');
  const wayBack = button(timeBar, 'Back to branch 1');
  await expect(wayBack).toBeVisible();
  await swarm.advance(60);
  await page.reload();
  await wayBack.click();
  await expect(wayBack).toBeHidden();
  expect(await now(swarm)).toBe(end);
  expect(await swarm.desiredTasks('web')).toHaveLength(2);
});

const LESSON = `---
title: Look
images: []
cluster: { managers: 1, workers: 1 }
---

~~~setup
node1: docker service create --name web -p 80:80 nginx:1.26
~~~

## List

List the nodes.

~~~do
node1: docker node ls
~~~

~~~goals
- say: The nodes are listed
  check: { printed: MANAGER STATUS }
~~~

## Ask

Send a request.

~~~goals
- say: web has answered
  check: { answerers: { min: 1 }, of: web }
~~~
`.replaceAll('~~~', '```');

test("a paused lesson's goals see a button's output, and a request after Play @long", async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await lesson.openOwn(LESSON);
  await button(swarm.timeBar, 'Pause').click();
  const before = await now(swarm);
  await lesson.region.getByRole('button', { name: /docker node ls/ }).click();
  await expect(lesson.next).toBeEnabled();
  expect(await now(swarm)).toBe(before);

  await lesson.next.click();
  await expect(lesson.step).toHaveText('Ask');
  await button(swarm.timeBar, 'Pause').click();
  await swarm.terminal('node1').enter('curl localhost');
  await button(waitNotice(swarm.page), 'Play to continue').click();
  await expect(lesson.next).toBeEnabled();
});

const PAUSED_BY_THE_PAGE: Record<string, (swarm: SwarmPage) => Promise<unknown>> = {
  "a lesson's step": (swarm) =>
    new LessonColumn(swarm).openOwn(LESSON.replace('## List\n', '## List\n\n```step\ntime: paused\n```\n')),
  async 'a scene'(swarm) {
    await swarm.openRunning('./?scene=leader-dies');
    await expect(swarm.page.locator('[aria-label="Presenter"]')).toHaveAttribute('aria-busy', 'false');
  },
};

for (const [pauser, open] of Object.entries(PAUSED_BY_THE_PAGE))
  test(`time that ${pauser} has paused stands during a read, and runs for a change @long`, async ({ swarm }) => {
    await open(swarm);
    const terminal = swarm.terminal('node1');
    await terminal.waitForPrompt();
    const before = await now(swarm);
    await terminal.enter('docker service ls');
    await terminal.expectText('replicated');
    await terminal.waitForPrompt();
    expect(await now(swarm)).toBe(before);
    await terminal.enter('docker service scale web=2');
    await expect.poll(() => now(swarm)).toBeGreaterThan(before + 1e6);
  });

test("a sheet's button starts paused time only if its command needs that @long", async ({ context }) => {
  const profile = new UsedProfile(context);
  profile.files['lab.md'] += '\nList them:\n\n```bash\ndocker config ls\n```\n';
  const tab = await profile.open(`./?sheet=${TEACHER}lab.md`);
  const before = await now(tab.swarm);
  await tab.runBlock('config ls');
  expect(await now(tab.swarm)).toBe(before);
  await tab.runBlock('first');
  await expect(button(tab.page, 'Pause')).toBeVisible();
});
