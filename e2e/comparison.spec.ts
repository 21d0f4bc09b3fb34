/** Two clusters side by side: one clock, differences listed and marked, and actions applied to both. */
import AxeBuilder from '@axe-core/playwright';
import { expect, type Frame } from '@playwright/test';
import type { Snapshot } from '../src/protocol/snapshot.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const panel = (swarm: SwarmPage) => swarm.page.getByRole('region', { name: 'Comparison', exact: true });
const marks = (place: SwarmPage['page'] | Frame) =>
  place.getByTestId('difference-marks').getAttribute('data-marks').then(Number);

/** Returns the frame that shows the other side. */
async function otherSide({ page }: SwarmPage): Promise<Frame> {
  await expect.poll(() => page.frame({ url: /beside/ })).not.toBeNull();
  const frame = page.frame({ url: /beside/ })!;
  await frame.waitForFunction(() => 'swarmscope' in window);
  await frame.evaluate(() => window.swarmscope.ready);
  return frame;
}

async function both(swarm: SwarmPage): Promise<[left: Snapshot, right: Snapshot]> {
  const frame = await otherSide(swarm);
  return [await swarm.snapshot(), await frame.evaluate(() => window.swarmscope.snapshot())];
}

async function find({ page }: SwarmPage, words: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Search' }).getByRole('combobox').fill(words);
  await page.getByRole('option', { name: words }).filter({ hasText: 'Compare' }).click();
}

/** Finds a row in the list of differences. */
const line = (swarm: SwarmPage, what: string) =>
  panel(swarm)
    .getByRole('row')
    .filter({ has: swarm.page.getByRole('rowheader', { name: what, exact: true }) })
    .getByRole('cell');

test('3 vs. 4 managers: in the same partition, three keep a leader and four do not', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await find(swarm, '3 vs. 4 managers');
  await expect(panel(swarm)).toBeVisible();
  await swarm.page.evaluate(() => window.swarmscope.time.pause());
  await expect(line(swarm, 'node4')).toHaveText(['worker', 'manager']);
  const frame = await otherSide(swarm);
  await expect.poll(() => marks(page)).toBe(1);
  await expect.poll(() => marks(frame)).toBe(1);

  await panel(swarm).getByRole('button', { name: 'Partition node1 and node2 from the rest' }).click();
  await swarm.advance(45);
  const [left, right] = await both(swarm);
  expect(left.now).toBe(right.now);
  expect(left.quorum!.leader).toMatch(/node[12]/);
  expect(right.quorum!.leader).toBeNull();
  await expect(line(swarm, 'Leader')).toHaveText([left.quorum!.leader!, 'none']);
  await expect(panel(swarm).getByRole('heading', { level: 3 })).toContainText('differences');
  // The time controls of either side drive both.
  await frame.evaluate(() => window.swarmscope.time.advance(5));
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(left.now + 5e6);
  await page.keyboard.press('Alt+<');
  await expect.poll(async () => (await swarm.snapshot()).now).toBeLessThan(left.now);
  await expect.poll(async () => new Set((await both(swarm)).map(({ now }) => now)).size).toBe(1);

  await swarm.view('Network').click();
  await expect(frame.getByRole('tab', { name: 'Hop table' })).toBeVisible();
  await panel(swarm).getByRole('button', { name: 'End the comparison' }).click();
  await expect(panel(swarm)).toBeHidden();
  expect(page.frame({ url: /beside/ })).toBeNull();
});

test('stop-first loses requests where start-first loses none @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.more('Compare side by side');
  await swarm.page.getByRole('button', { name: /^stop-first vs. start-first/ }).click();
  await expect(panel(swarm)).toBeVisible();
  await swarm.page.evaluate(() => window.swarmscope.time.pause());
  await panel(swarm)
    .getByRole('button', { name: /^Send 10 requests per second/ })
    .click();
  await swarm.advance(3);
  await panel(swarm).getByRole('button', { name: 'Update web to nginx:1.27' }).click();
  await expect
    .poll(async () => (await both(swarm)).map((side) => side.services[0]!.image))
    .toEqual(['nginx:1.27', 'nginx:1.27']);
  await swarm.advance(20);
  const lost = (await both(swarm)).map((side) => side.network!.loads[0]!.failed);
  expect(lost[0]).toBeGreaterThan(5);
  expect(lost[1]).toBe(0);
  await expect(line(swarm, 'Failed requests').first()).toContainText('(No running task)');
  await expect(line(swarm, 'Failed requests').last()).toContainText(/^0 of \d+/);
});

test('ingress answers on every node, host mode only where a task runs @long', async ({ swarm }) => {
  await swarm.open();
  await find(swarm, 'ingress vs. host');
  await expect(panel(swarm)).toBeVisible();
  await swarm.page.evaluate(() => window.swarmscope.time.pause());
  await panel(swarm)
    .getByRole('button', { name: /^Send 10 requests per second/ })
    .click();
  await panel(swarm).getByRole('button', { name: 'Scale web to 6' }).click();
  await expect.poll(async () => (await both(swarm)).map((side) => side.services[0]!.desired)).toEqual([6, 6]);
  await swarm.advance(20);
  await expect(line(swarm, 'web')).toHaveText(['6 of 6 running', '5 of 6 running']);
  await expect(line(swarm, 'Failed requests').last()).toContainText('(Port not open)');
  await expect(line(swarm, 'Failed requests').first()).toContainText(/^0 of/);
});

test('differences are marked in every view, on both sides @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await find(swarm, 'ingress vs. host');
  await expect(panel(swarm)).toBeVisible();
  await page.evaluate(() => window.swarmscope.time.pause());
  const frame = await otherSide(swarm);
  // Ingress opens the port and has a load balancer on all five nodes. Host mode opens it only on the three with a task.
  await swarm.view('Network').click();
  await expect(line(swarm, 'Port 80')).toHaveText(['open on every node', /^node\d, node\d, node\d \(host mode\)$/]);
  await expect.poll(() => marks(page)).toBe(10);
  await expect.poll(() => marks(frame)).toBe(3);

  await panel(swarm).getByRole('checkbox', { name: 'Apply my actions to both sides' }).uncheck();
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advance(45);
  const [left] = await both(swarm);
  expect(left.quorum!.leader).not.toBe('node1');
  // The old and the new leader are marked, and the entries that only the left side has.
  await swarm.view('Raft').click();
  await page.getByRole('tab', { name: 'Replicated log' }).click();
  await expect.poll(() => marks(page)).toBe(3);
  await expect.poll(() => marks(frame)).toBe(2);
  await swarm.view('Scheduler').click();
  await expect.poll(() => marks(page)).toBeGreaterThan(0);
  await expect.poll(() => marks(frame)).toBeGreaterThan(0);
});

test('the History compares another branch with the current one @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.advance(10);
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node5'));
  await swarm.advance(30);
  await page.evaluate(() => window.swarmscope.time.look(9));
  await swarm.run('node1', 'docker service scale -d web=3');
  await swarm.openHistory();
  await page.getByRole('button', { name: 'Compare with branch 1' }).click();
  await expect(panel(swarm)).toContainText('Branch 2 vs. branch 1');
  await swarm.advance(30);
  await expect(line(swarm, 'node5')).toHaveText(['worker', 'worker, powered off, down']);
  await expect(line(swarm, 'web')).toHaveText(['3 of 3 running', '6 of 6 running']);
  const [left, right] = await both(swarm);
  expect(left.now).toBe(right.now);
  // With branches, actions apply to one side by default.
  await expect(panel(swarm).getByRole('checkbox', { name: 'Apply my actions to both sides' })).not.toBeChecked();
});

test('the dialog compares the same scenario with another seed @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.more('Compare side by side');
  await page.getByRole('spinbutton', { name: 'Seed' }).fill('77');
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  await expect(panel(swarm)).toContainText('seed 41 vs. seed 77');
  await page.evaluate(() => window.swarmscope.time.pause());
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advance(40);
  const sides = await both(swarm);
  expect(sides.map(({ seed }) => seed)).toEqual([41, 77]);
  expect(sides.map((side) => side.machines[0]!.power)).toEqual([false, false]);
  expect(sides[0].now).toBe(sides[1].now);
});

test('axe finds nothing serious in the dialog and on both sides @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const serious = async () => {
    const { violations } = await new AxeBuilder({ page }).analyze();
    return violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`);
  };
  await swarm.more('Compare side by side');
  expect(await serious()).toEqual([]);
  await page.getByRole('button', { name: /^3 vs. 4 managers/ }).click();
  await expect(line(swarm, 'node4')).toHaveText(['worker', 'manager']);
  await otherSide(swarm);
  expect(await serious()).toEqual([]);
});

test('an unknown comparison in the URL is reported in the list of comparisons @long', async ({ swarm, page }) => {
  await swarm.openRunning('?compare=nonsense');
  const dialog = page.getByRole('dialog', { name: 'Compare side by side' });
  const message = dialog.getByText('There is no comparison “nonsense”.');
  await expect(message).toBeInViewport();
  await page.keyboard.press('Escape');
  await swarm.more('Compare side by side');
  await expect(dialog).toBeVisible();
  await expect(message).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a switch shows one side at a time @long', async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open();
    await find(swarm, '3 vs. 4 managers');
    const right = page.getByRole('tab', { name: '4 managers' });
    await expect(right).toHaveAttribute('aria-selected', 'false');
    await expect(page.getByTitle('The other side: 4 managers')).toBeHidden();
    await right.tap();
    await expect(page.getByTitle('The other side: 4 managers')).toBeVisible();
    await expect(panel(swarm)).toContainText('4 of 4 managers, 3 needed');
  });
});
