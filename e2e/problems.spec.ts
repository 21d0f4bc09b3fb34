/** The count beside the caption, the problem list that it opens, and the findings in Why. */
import AxeBuilder from '@axe-core/playwright';
import { expect, type Locator } from '@playwright/test';
import { expectCleanLayout, phoneSize } from './support/layout-checks.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const LONG_NAME = 'shop_production_recommendation-cache-eu-west-with-a-long-name';

const countOf = ({ page }: SwarmPage): Locator =>
  page.getByRole('button', { name: /^(\d+ (problems?|in progress|notes?)|No problems)$/ });
const listOf = ({ page }: SwarmPage): Locator => page.getByRole('region', { name: 'Problem list' });
const entryOf = (within: Locator, name: string | RegExp): Locator => within.getByRole('article', { name });
const button = (within: Locator, name: string): Locator => within.getByRole('button', { name, exact: true });

async function createCrashLoop(swarm: SwarmPage): Promise<void> {
  await swarm.run('node1', 'docker service create -d --name db postgres');
  await swarm.advance(30);
}

async function createUnplaceable(swarm: SwarmPage, name: string): Promise<void> {
  await swarm.run('node1', `docker service create -d --name ${name} --constraint node.labels.disk==ssd redis`);
  await swarm.advance(5);
}

test('the count moves nothing, and its list gives symptom, age, cause, command and remedy', async ({ swarm }) => {
  const { caption, stage } = swarm;
  await swarm.open();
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

test('effects stand under their cause, and a command runs on the host that shows it @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.page.evaluate(() => window.swarmscope.fault('port-close', 'node4', 4789, 'udp'));
  await swarm.advance(20);
  await swarm.more('Problem list');
  const group = listOf(swarm).getByRole('listitem').first();
  await expect(group.getByRole('article').first()).toContainText('4789');
  await expect(group.getByRole('list', { name: 'As a result' })).toContainText(/requests to web/i);
  await swarm.page.evaluate(() => window.swarmscope.time.play());
  await group.getByRole('button', { name: /iptables.* on node4$/ }).click();
  await swarm.terminal('node4').expectText('--dport 4789');
});

test('a note has a quiet label, and the keyboard opens and closes the list @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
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

test('a command for any manager does not run on one that is cut off @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.page.evaluate(() => window.swarmscope.fault('partition', 'node1'));
  await swarm.advance(60);
  await swarm.more('Problem list');
  await button(entryOf(listOf(swarm), 'node1 is marked Down.'), 'docker node ls').click();
  await swarm.terminal('node2').expectText('Unreachable');
});

test('Why on a service starts from its finding, and leads to the finding that caused it @long', async ({ swarm }) => {
  const { inspector } = swarm;
  await swarm.open();
  await swarm.page.evaluate(() => window.swarmscope.fault('power-off', 'node4'));
  await swarm.advance(5);
  await swarm.more('Problem list');
  await button(entryOf(listOf(swarm), 'web has 5 of 6 tasks running.'), 'Why?').click();
  await expect(inspector.getByRole('tabpanel')).toHaveText(/^web has 5 of 6 tasks running\./);
  await expect(inspector.getByRole('list', { name: 'Chain of causes' })).toContainText('You powered off node4');
  await button(inspector, 'node4 is powered off.').click();
  await expect(inspector.getByRole('tabpanel')).toHaveText(/^node4 is powered off\./);
});

test('a long list is shown a page at a time @long', async ({ swarm }) => {
  await swarm.open();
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

test('without a terminal, a click copies the command @long', async ({ swarm, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await swarm.open('./?embed=time');
  await createCrashLoop(swarm);
  await countOf(swarm).click();
  await button(listOf(swarm), 'docker service logs db').click();
  await expect(listOf(swarm)).toContainText('Copied');
  expect(await swarm.page.evaluate(() => navigator.clipboard.readText())).toBe('docker service logs db');
});

test('an incident hides the count, the list and Why until its cause is named @long', async ({ swarm }) => {
  const { page } = swarm;
  const lesson = new LessonColumn(swarm);
  await lesson.open('incident-3-data-port-closed');
  await expect(lesson.button('Name the cause')).toBeEnabled();
  await swarm.advance(20);
  await swarm.clickOn(`service:${(await swarm.snapshot()).services[0]!.id}`);
  await expect(swarm.inspector).toBeVisible();
  await expect(countOf(swarm)).toHaveCount(0);
  await expect(page.getByRole('article')).toHaveCount(0);

  await lesson.button('Name the cause').click();
  await page.getByRole('radio', { name: 'A firewall blocks overlay traffic' }).check();
  await lesson.button('Check').click();
  await countOf(swarm).click();
  await expect(listOf(swarm)).toContainText('4789');
  await expect(button(listOf(swarm), 'How to fix')).toHaveCount(0);
});

test('a test hides the remedies, in the list, in Why and in the terminal @long', async ({ swarm }) => {
  const { inspector } = swarm;
  const column = new LessonColumn(swarm);
  await column.open('test-shipping');
  // The cluster appears with the challenge.
  for (let question = 1; question <= 5; question++) {
    await expect(column.region).toContainText(`Step ${question} of`);
    await column.answer((await column.button('Submit answer').isVisible()) ? [0, 1] : [0]);
    await column.next.press('Enter');
  }
  await expect(column.goals).toBeVisible();
  await column.advanceUntil(async () => (await column.region.locator('[data-busy]').count()) === 0);
  await createUnplaceable(swarm, 'cache');
  await swarm.more('Problem list');
  await button(entryOf(listOf(swarm), /^cache\.1 stays Pending/), 'Why?').click();
  await expect(entryOf(inspector, /^cache\.1 stays Pending/)).toBeVisible();
  await expect(inspector).toContainText('No node is eligible');
  await expect(swarm.page.getByRole('button', { name: /How to fix|What would fix this/ })).toHaveCount(0);

  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker node lss');
  await swarm.advance(1);
  await terminal.waitForPrompt();
  // Once F1 has its answer, the terminal's explanations have loaded.
  await terminal.press('F1');
  await expect(swarm.page.getByRole('tooltip')).toBeVisible();
  await expect(swarm.page.locator('[data-wrong-word]')).toHaveCount(0);
  await expect(swarm.page.getByRole('button', { name: /repaired line/ })).toHaveCount(0);
});

for (const size of [{ width: 1366, height: 650 }, phoneSize])
  test(`long names do not overlap, get cut off or fail axe at ${size.width} px @long`, async ({ swarm }) => {
    const { page } = swarm;
    await page.setViewportSize(size);
    await swarm.open();
    await createUnplaceable(swarm, LONG_NAME);
    await swarm.more('Problem list');
    await expect(entryOf(listOf(swarm), LONG_NAME)).toBeVisible();
    await expectCleanLayout(listOf(swarm), 'the problem list', { mayScroll: true });
    const { violations } = await new AxeBuilder({ page }).include('main').analyze();
    expect(violations.map(({ id }) => id)).toEqual([]);
  });

test('a refusal that takes no time is explained while time is paused, with its command set as code @long', async ({
  swarm,
}) => {
  await swarm.open();
  await swarm.advance(5);
  await expect(swarm.caption).toContainText('A swarm of');
  await swarm.page.evaluate(() => window.swarmscope.run('node4', 'docker service ls'));
  await expect(swarm.caption).toContainText('worker');
  await expect(swarm.caption.locator('code').first()).toHaveText('docker service ls');
});
