/** The inspector with Why, the problem list, and the search. */
import type { Locator } from '@playwright/test';
import { axeFindings } from '../support/axe.ts';
import { expectCleanLayout, phoneSize } from '../support/layout-checks.ts';
import { button, expect, test, type WarmPage } from './warm-page.ts';

/** The time at which the default cluster has formed, in seconds. Earlier moments cannot be shown. */
const FORMED = 4.95;

const question = ({ inspector }) => inspector.getByRole('heading', { level: 3 });

const chain = ({ inspector }) => inspector.getByRole('list', { name: 'Chain of causes' });

const tab = ({ inspector }, name) => inspector.getByRole('tab', { name, exact: true });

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

test('details come first, and their links lead from a task to its service, network and node', async ({ swarm }) => {
  const { inspector, selected } = swarm;
  await swarm.show();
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
  await swarm.show({ size: { width: 1366, height: 650 } });
  const lost = (await swarm.desiredTasks()).find(({ machine }) => machine === 'node5');
  await swarm.fault('container-crash', 'node5', lost.containerId, 3);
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

for (const size of [{ width: 1280, height: 600 }, phoneSize])
  test(`no tab overlaps, cuts off text or fails axe at ${size.width} px`, async ({ swarm }) => {
    const { inspector } = swarm;
    await swarm.show({ size });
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
      expect(await axeFindings(swarm, '[data-selection]')).toEqual([]);
    }
  });

test('a Pending task lists the rejected nodes, and a remedy is tested before it is applied', async ({ swarm }) => {
  const { page, inspector } = swarm;
  await swarm.show();
  await swarm.run('node1', 'docker service create -d --name big --constraint node.labels.zone==b nginx:1.26');
  await swarm.advance(3);
  const findTask = async () => (await swarm.snapshot()).tasks.find(({ serviceName }) => serviceName === 'big');
  await swarm.clickOn(`task:${(await findTask()).id}`);
  await expect(inspector).toContainText('no suitable node (scheduling constraints not satisfied on 5 nodes)');
  await inspector.getByRole('tab', { name: 'Why' }).click();
  const decision = inspector.getByRole('region', { name: "The scheduler's decision" });
  await expect(decision).toContainText('Eligible nodes: 0 of 5.');
  await expect(decision.getByRole('row', { name: /node3/ })).toContainText(
    'The task requires node.labels.zone==b, but the node has no such value.',
  );

  const before = (await swarm.snapshot()).now;
  await decision.getByRole('button', { name: 'What would fix this?' }).click();
  await page.getByRole('menuitem', { name: 'Why not on node3?' }).click();
  await expect(decision).toContainText('Add the label zone=b to node3.');
  await expect(decision).toContainText('In a test, big.1 was assigned to node3');
  expect((await swarm.snapshot()).now).toBe(before);
  expect((await findTask()).machine).toBeNull();
  await swarm.play();
  await decision.getByRole('button', { name: 'Apply' }).click();
  await expect.poll(async () => (await findTask()).machine, { timeout: 20_000 }).toBe('node3');
});

/** A row of the inspector's Details tab, by its name. */
const detail = (swarm: WarmPage, name: string) =>
  swarm.inspector
    .locator('dt')
    .filter({ hasText: new RegExp(`^${name}$`) })
    .locator('xpath=following-sibling::dd[1]');

test("a command changes the swarm's settings, and a root CA rotation reaches every node", async ({ swarm }) => {
  await swarm.show({ start: '3+2' });
  await swarm.more('Quorum and swarm settings');
  await expect(detail(swarm, 'Heartbeat period')).toHaveText('5.0 s');
  await swarm.run('node2', 'docker swarm update --dispatcher-heartbeat 10s --cert-expiry 720h');
  await swarm.advance(1);
  await expect(detail(swarm, 'Heartbeat period')).toHaveText('10 s');
  await expect(detail(swarm, 'Certificate expiry')).toHaveText('30 days');
  const root = await detail(swarm, 'Root CA digest').textContent();
  await swarm.run('node1', 'docker swarm ca --rotate --detach');
  await expect(detail(swarm, 'Root CA rotation')).toHaveText(/^Certificates renewed: \d of 5$/);
  await swarm.advance(15);
  await expect(detail(swarm, 'Root CA rotation')).toHaveCount(0);
  await expect(detail(swarm, 'Root CA digest')).not.toHaveText(root ?? '');
});

const countOf = ({ page }: WarmPage): Locator =>
  page.getByRole('button', { name: /^(\d+ (problems?|in progress|notes?)|No problems)$/ });

const listOf = ({ page }: WarmPage): Locator => page.getByRole('region', { name: 'Problem list' });

const entryOf = (within: Locator, name: string | RegExp): Locator => within.getByRole('article', { name });

async function createCrashLoop(swarm: WarmPage): Promise<void> {
  await swarm.run('node1', 'docker service create -d --name db postgres');
  await swarm.advance(30);
}

async function createUnplaceable(swarm: WarmPage, name: string): Promise<void> {
  await swarm.run('node1', `docker service create -d --name ${name} --constraint node.labels.disk==ssd redis`);
  await swarm.advance(5);
}

test('the count moves nothing, and its list gives symptom, age, cause, command and remedy', async ({ swarm }) => {
  const { caption, stage } = swarm;
  await swarm.show();
  await expect(countOf(swarm)).toHaveCount(0);
  const before = await stage.boundingBox();
  await createCrashLoop(swarm);
  await expect(countOf(swarm), 'the caption tells the only problem').toHaveCount(0);
  await createUnplaceable(swarm, 'cache');
  await expect(countOf(swarm)).toHaveAccessibleName('2 problems');
  expect(await stage.boundingBox()).toEqual(before);

  await countOf(swarm).click();
  await expect(caption).toContainText(/db\.1|cache\.1/);
  const entry = entryOf(listOf(swarm), 'db.1 keeps exiting with code 1.');
  await expect(entry).toContainText('superuser password is not specified');
  await expect(entry).toContainText(/began 3\d s ago/);
  await swarm.advance(10);
  await expect(entry).toContainText(/began 4\d s ago/);

  await expect(entry).not.toContainText('Set the environment variable');
  await button(entry, 'How to fix').click();
  await expect(entry).toContainText('Set the environment variable');
  await button(entryOf(listOf(swarm), /^cache/), 'docker service ps --no-trunc cache').click();
  const terminal = swarm.terminal('node1');
  await terminal.expectText('no suitable node');

  await terminal.enter('docker service rm db cache');
  await swarm.advanceUntil('the services are gone', ({ services }) => services.length === 1);
  await expect(listOf(swarm)).toContainText('No problems were found.');
});

test('a note has a quiet label, and the keyboard opens and closes the list', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.run('node1', 'docker node update --availability drain node5');
  await swarm.advance(30);
  await swarm.more('Problem list');
  await expect(countOf(swarm)).toHaveAccessibleName('1 note');
  await expect(listOf(swarm)).toBeFocused();
  await expect(listOf(swarm).getByRole('list', { name: 'Notes' })).toContainText('node5 is drained.');
  await button(listOf(swarm), 'Why?').press('Enter');
  await expect(swarm.selected).toHaveText(/^node5/);
  await page.keyboard.press('Escape');
  await expect(listOf(swarm)).toBeHidden();
  // The count has gone with its list, so its neighbour has the focus.
  await expect(page.getByRole('main').getByRole('button', { name: 'Faults' })).toBeFocused();
  await expect(entryOf(swarm.inspector, 'node5 is drained.')).toBeVisible();
});

test('a long list is shown a page at a time', async ({ swarm }) => {
  await swarm.show();
  const create = 'docker service create -d --name s$n --constraint node.labels.disk==ssd redis';
  await swarm.run('node1', `for n in $(seq 40); do ${create}; done`);
  await swarm.advance(5);
  await expect(countOf(swarm)).toHaveAccessibleName('40 problems');
  await countOf(swarm).click();
  const entries = listOf(swarm)
    .getByRole('listitem')
    .filter({ has: swarm.page.getByRole('article') });
  await expect(entries).toHaveCount(10);
  await button(listOf(swarm), 'Show 25 of 30 more').press('Enter');
  await expect(entries.nth(10)).toBeFocused();
  await button(listOf(swarm), 'Show 5 more').click();
  await expect(entries).toHaveCount(40);
});

test('a refusal that takes no time is explained while time is paused, with its command set as code', async ({
  swarm,
}) => {
  await swarm.show();
  await swarm.advance(5);
  await expect(swarm.caption).toContainText('A swarm of');
  await swarm.page.evaluate(() => window.swarmscope.run('node4', 'docker service ls'));
  await expect(swarm.caption).toContainText('worker');
  await expect(swarm.caption.locator('code').first()).toHaveText('docker service ls');
});

async function search({ page }: WarmPage, query: string, ...keys: string[]): Promise<void> {
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Search' }).getByRole('combobox').fill(query);
  for (const key of keys) await page.keyboard.press(key);
  // A passage opens in a tab of its own, and leaves the search open.
  if (await page.getByRole('dialog', { name: 'Search' }).isVisible()) await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog', { name: 'Search' })).toBeHidden();
}

test('runs an action, sets a breakpoint and goes to a time', async ({ swarm, page }) => {
  await swarm.show();
  await search(swarm, 'stop leader changes', 'Enter');
  await expect(page.getByRole('button', { name: 'Breakpoints: 1' })).toBeVisible();
  await search(swarm, 'kill node node1', 'ArrowDown', 'Enter');
  await swarm.advanceUntil('node1 is off', ({ machines }) => !machines[0].power, 5);
  await swarm.advance(60);
  const stopped = page.getByRole('button', { name: 'Stopped: leader changes' });
  await expect(stopped).toBeVisible();
  expect((await swarm.snapshot()).quorum!.leader).not.toBe('node1');
  await stopped.click();
  await page.getByRole('menuitem', { name: 'leader changes' }).click();
  await expect(stopped).toBeHidden();

  await search(swarm, '0:15', 'Enter');
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(15e6);
});
