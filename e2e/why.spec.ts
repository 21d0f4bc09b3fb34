/** The inspector: details, the questions about an object with their chains of causes, and the event log. */
import AxeBuilder from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { expectCleanLayout, phoneSize } from './support/layout-checks.ts';
import { test } from './support/swarm-page.ts';

/** The time at which the default cluster has formed, in seconds. Earlier moments cannot be shown. */
const FORMED = 4.95;

const question = ({ inspector }) => inspector.getByRole('heading', { level: 3 });
const chain = ({ inspector }) => inspector.getByRole('list', { name: 'Chain of causes' });
const tab = ({ inspector }, name) => inspector.getByRole('tab', { name, exact: true });
const fault = ({ page }, ...args) => page.evaluate((all) => window.swarmscope.fault(...all), args);

/** Asks a question from the Details tab. */
async function ask(swarm, words) {
  await tab(swarm, 'Details').click();
  await swarm.inspector.getByRole('region', { name: 'Questions' }).getByRole('button', { name: words }).click();
  await expect(question(swarm)).toHaveText(words);
}

/** Checks the steps of the chain and their order in time, and that the first time leads to its moment. */
async function expectChain(swarm, first, ...later) {
  await expect(chain(swarm).getByRole('listitem').first()).toContainText(first);
  for (const words of later) await expect(chain(swarm)).toContainText(words);
  const buttons = chain(swarm).getByRole('button', { name: /^Go to \d/ });
  const times = await buttons.allTextContents();
  expect(times.length).toBeGreaterThan(1);
  expect(times).toEqual([...times].sort());
  await buttons.first().click();
  const [minutes, seconds] = times[0].split(':').map(Number);
  const moment = Math.max(FORMED, minutes * 60 + seconds);
  await expect.poll(async () => Math.abs((await swarm.snapshot()).now / 1e6 - moment)).toBeLessThan(0.11);
  await swarm.page.evaluate(() => window.swarmscope.time.look('now'));
}

test('details come first, and their links lead from a task to its service, network and node @long', async ({
  swarm,
}) => {
  const { inspector, selected } = swarm;
  await swarm.open();
  const [task] = await swarm.desiredTasks();
  await swarm.clickOn(`task:${task.id}`);
  await expect(tab(swarm, 'Details')).toHaveAttribute('aria-selected', 'true');
  await expect(inspector).toContainText(`Running on ${task.machine}`);
  await inspector.getByRole('button', { name: 'web', exact: true }).click();
  await expect(inspector).toContainText('6 of 6 running');
  await inspector.getByRole('button', { name: 'ingress', exact: true }).press('Enter');
  await expect(selected).toHaveText('ingress');
  await expect(selected).toBeFocused();
  await expect(inspector).toContainText('10.0.0.0/24');
  await expect(inspector.getByRole('button', { name: /^web\.\d \(10\.0\.0\.\d+\)$/ })).toHaveCount(6);
  await tab(swarm, 'JSON').click();
  await expect(inspector).toContainText('"Ingress": true');
  await tab(swarm, 'Details').click();
  await inspector.getByRole('button', { name: 'node5', exact: true }).click();
  await ask(swarm, /^Why does node5 have the address 10\.0\.0\.6\?$/);
  await expectChain(swarm, /node5 was asked to join the swarm/, /node5 has the overlay IP address 10\.0\.0\.6/);
});

test('a task replaced one that crashed', async ({ swarm }) => {
  await swarm.page.setViewportSize({ width: 1366, height: 650 });
  await swarm.open();
  const lost = (await swarm.desiredTasks()).find(({ machine }) => machine === 'node5');
  await fault(swarm, 'container-crash', 'node5', lost.containerId, 3);
  await swarm.advance(12);
  const { successor } = (await swarm.snapshot()).tasks.find(({ id }) => id === lost.id);
  await swarm.clickOn(`task:${successor}`);
  await tab(swarm, 'Why').click();
  await expect(question(swarm)).toHaveText(/^Why is web\.\d on node\d\?$/);
  const answer = swarm.inspector.locator('h3 + [data-answer]');
  await expect(answer).toHaveText(/^The scheduler assigned web\.\d to node\d\. .*fewest/i);
  await expect(answer).toBeInViewport({ ratio: 1 });
  await swarm.inspector.getByRole('region', { name: 'Other questions' }).getByRole('button').click();
  await expect(question(swarm)).toHaveText(/^Why did web\.\d replace an earlier task\?$/);
  await expectChain(swarm, /You crashed the container of web\.\d/, /Exit code: 3/, /It replaces the previous task/);
});

test('a request failed @long', async ({ swarm }) => {
  const { inspector } = swarm;
  await swarm.open();
  await fault(swarm, 'port-close', 'node4', 4789, 'udp');
  for (let turn = 0; turn < 6; turn++) {
    await swarm.run('node2', 'curl -s -m 2 localhost');
    if ((await swarm.snapshot()).network.flows.some(({ state }) => state === 'failed')) break;
  }
  await swarm.openHistory();
  await inspector
    .getByRole('button', { name: /The request failed/ })
    .first()
    .click();
  await expect(question(swarm)).toHaveText('Why did this request fail?');
  await expectChain(swarm, /You blocked port 4789\/udp on node4/, /The request failed/);
});

for (const size of [{ width: 1280, height: 600 }, phoneSize])
  test(`no tab overlaps, cuts off text or fails axe at ${size.width} px @long`, async ({ swarm }) => {
    const { page, inspector } = swarm;
    await page.setViewportSize(size);
    await swarm.open();
    const [task] = await swarm.desiredTasks();
    await swarm.clickOn(`task:${task.id}`);
    await inspector.getByText('More details').click();
    for (const [name, content] of [
      ['Details', 'Task ID'],
      ['Why', 'How Swarm works'],
      ['Events', 'is Running'],
    ]) {
      await tab(swarm, name).click();
      await expect(inspector).toContainText(content);
      await expectCleanLayout(inspector.locator('[data-selection]'), name, {
        mayScroll: true,
        ignore: 'input[type=checkbox]',
      });
      const { violations } = await new AxeBuilder({ page }).include('[data-selection]').analyze();
      expect(violations.map(({ id }) => id)).toEqual([]);
    }
  });

test('the quorum keeps its findings while no manager runs @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.more('Quorum and swarm settings');
  for (const manager of ['node1', 'node2', 'node3']) await fault(swarm, 'power-off', manager);
  await swarm.advance(5);
  await expect(swarm.inspector).toContainText('No manager is running.');
  await expect(swarm.inspector.getByRole('list', { name: 'Its problems' })).toContainText('The swarm has no quorum');
});
