/** The page around a lesson: it has room for what the learner does, and says only what is true. */
import { expect, type Locator } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const boxOf = async (locator: Locator) => (await locator.boundingBox())!;

/** Opens a lesson of one step on the default cluster. */
async function openStep(swarm: SwarmPage, step: string, view = 'overview'): Promise<LessonColumn> {
  const markdown = `---\ntitle: One step\nabout: A test\nminutes: 1\nview: ${view}\nstart: first-swarm\n---\n\n## Try the step\n\n${step}\n`;
  const stored = JSON.stringify({ 'own-step': { markdown } });
  await swarm.page.addInitScript((text) => localStorage.setItem('swarmscope.own-lessons', text), stored);
  const lesson = new LessonColumn(swarm);
  await lesson.open('own-step');
  return lesson;
}

const block = (kind: string, text: string): string => `\`\`\`${kind}\n${text}\n\`\`\`\n\n`;
const WATCH = `${block('step', 'panels: []')}Look at the tasks.\n\n`;

test('a step without the terminal folds it, and a listing opens it all the same @long', async ({ swarm }) => {
  await openStep(swarm, WATCH);
  await expect(swarm.dock).toHaveAttribute('data-dock', 'folded');
  const stage = await swarm.stage.boundingBox();
  await swarm.page.keyboard.type('docker service ps web\n');
  await expect(swarm.dock).toHaveAttribute('data-dock', 'raised');
  await swarm.terminal('node1').expectText(/^ID +NAME[\s\S]*web\.6/m);
  expect(await swarm.stage.boundingBox()).toEqual(stage);
});

test('the terminal grows for a command that ran before it had loaded @long', async ({ swarm }) => {
  const release = await swarm.holdBack(/\/xterm-view-[^/]*\.js$/);
  await openStep(swarm, WATCH);
  await swarm.page.keyboard.type('docker service ps web\n');
  await swarm.run('node2', 'true');
  await swarm.advance(1);
  release();
  await swarm.terminal('node1').expectText(/^ID +NAME[\s\S]*web\.6/m);
});

test('a command that fails gets no tick @long', async ({ swarm }) => {
  const lesson = await openStep(swarm, block('do', 'node1: docker service create -d --name db redis'));
  const command = lesson.region.locator('[data-move]');
  const tick = command.locator('.lucide-check');
  await command.click();
  await lesson.advanceUntil(() => tick.isVisible());
  await command.click();
  await lesson.advanceUntil(() => command.getByText('Failed with exit status 1').isVisible());
  await expect(tick).toBeHidden();
});

test('the caption counts no requests while the clients are hidden @long', async ({ swarm }) => {
  const lesson = await openStep(swarm, WATCH + block('do', '!container-crash node4 web 137'));
  await lesson.region.locator('[data-move]').click();
  await lesson.advanceUntil(async () => (await swarm.caption.innerText()).includes('Replacing it took'));
  await expect(swarm.caption).not.toContainText('request');
});

test('the focus goes to Next when a key in the picture has met the goals @long', async ({ swarm }) => {
  const goals = block('goals', '- say: node5 is off\n  check: { machine: node5, power: false }');
  const lesson = await openStep(swarm, WATCH + goals);
  await swarm.stage.getByRole('button', { name: 'Kill node5', exact: true }).press('Enter');
  await expect(lesson.next).toBeFocused();
});

test('the caption and the Raft view fit between a lesson and the inspector @long', async ({ swarm }) => {
  const { page } = swarm;
  await openStep(swarm, `${WATCH}Read the caption.`, 'raft');
  const managers = swarm.stage.locator('[data-ref^="machine:"]');
  await managers.first().click();
  await expect(swarm.inspector).toBeVisible();
  for (const node of ['node1', 'node2']) await swarm.run('node3', `docker-machine kill ${node}`);
  await swarm.advance(60);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  const newest = page.getByRole('region', { name: 'Message sequence chart' }).getByRole('listitem').last();
  await expect.soft(newest).toBeInViewport({ ratio: 0.9 });

  await swarm.enlargeTerminal();
  for (const manager of await managers.all()) await expect.soft(manager).toBeInViewport({ ratio: 0.99 });
  await expect(swarm.caption).toContainText('accepts no changes');
  await expect.poll(() => swarm.caption.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
});

test('the Scheduler view opens on a Pending service, and shows all its nodes above a tall terminal @long', async ({
  swarm,
}) => {
  await swarm.open();
  await swarm.enlargeTerminal();
  await swarm.run('node1', 'docker service create -d --name zcache --constraint node.labels.storage==ssd redis');
  await swarm.advance(5);
  await swarm.view('Scheduler').click();
  await expect(swarm.stage.getByRole('heading', { name: 'Why zcache.1 has no node' })).toBeVisible();
  for (const name of ['node1', 'node5'])
    await expect(swarm.stage.getByRole('group', { name })).toBeInViewport({ ratio: 0.99 });
});

test('on a phone, the intro covers nothing that it asks for @long', async ({ swarm }) => {
  test.slow();
  const { page, stage } = swarm;
  const lesson = new LessonColumn(swarm);
  const move = lesson.region.locator('[data-move]');
  const answer = lesson.region.locator('fieldset [aria-pressed]').first();
  const next = async (...controls: Locator[]): Promise<void> => {
    for (const control of controls) await control.click();
    await lesson.advanceUntilDone();
    const title = await lesson.step.innerText();
    await lesson.next.click();
    await expect(lesson.step).not.toHaveText(title);
  };
  await page.setViewportSize(phoneSize);
  await lesson.open('ten-minutes');
  for (const controls of [[], [], [answer, move], []]) await next(...controls);

  await test.step('Read on stands below the text, and the caption alone narrates', async () => {
    await page.setViewportSize({ ...phoneSize, height: 500 });
    await expect(lesson.button('Read on')).toBeVisible();
    const text = await boxOf(lesson.region.locator('[data-step-text]'));
    expect.soft((await boxOf(lesson.button('Read on'))).y).toBeGreaterThanOrEqual(text.y + text.height - 1);
    await page.setViewportSize(phoneSize);
    await answer.click();
    await expect(move).toBeVisible();
    await move.click();
    await expect(swarm.stage).toContainText('Powered off');
    await expect(lesson.region).not.toContainText('Hint:');
    await lesson.advanceUntilDone();
  });
  for (const controls of [[], [move], [answer]]) await next(...controls);

  await test.step('the whole path of each request is in sight', async () => {
    for (let count = 0; count < 3; count++) {
      await stage.getByRole('button', { name: 'Send a request', exact: true }).click();
      await expect.soft(stage.locator('[data-followed-packet]')).toBeInViewport({ ratio: 0.9 });
      await swarm.advance(3);
      await expect(stage.locator('[data-step-number][style]').first()).toBeAttached();
      for (const number of await stage.locator('[data-step-number][style]').all())
        await expect.soft(number).toBeInViewport({ ratio: 0.99 });
    }
  });
  await next();

  await test.step('a detached command leaves the picture its room', async () => {
    await expect(move).toBeInViewport({ ratio: 0.9 });
    await move.click();
    await swarm.advance(5);
    await expect(lesson.step).toBeVisible();
    for (const node of await stage.locator('[data-node]').all()) await expect(node).toBeInViewport({ ratio: 0.99 });
  });
  await next();

  await test.step('the button that scales stays in sight and in place', async () => {
    const scaleUp = stage.getByRole('button', { name: 'Scale up web' });
    await expect(scaleUp).toBeInViewport({ ratio: 0.99 });
    const box = await boxOf(scaleUp);
    for (const control of [stage.getByRole('button', { name: 'Kill node5', exact: true }), scaleUp, scaleUp]) {
      await control.click();
      await swarm.advance(1);
      expect(Math.abs((await boxOf(scaleUp)).y - box.y)).toBeLessThanOrEqual(2);
    }
  });
});
