/** Two clusters side by side: one clock, differences listed and marked, and actions applied to both. */
import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { expect, type Frame } from '@playwright/test';
import type { Snapshot } from '../src/protocol/snapshot.ts';
import { SwarmPage, test } from './support/swarm-page.ts';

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

/** Compares the default cluster, in branch 2, with branch 1, in which a command has run. */
async function compareWithChange(swarm: SwarmPage, command: string): Promise<void> {
  const { page } = swarm;
  await swarm.open();
  await swarm.advance(3);
  await swarm.run('node1', command);
  await swarm.advance(20);
  await page.evaluate(() => window.swarmscope.time.look(2));
  await swarm.run('node1', 'docker node update --label-add a=b node1');
  await swarm.advance(40);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Search' }).getByRole('combobox').fill('Compare with branch 1');
  await page.getByRole('option', { name: 'Compare with branch 1' }).click();
  await expect(panel(swarm)).toBeVisible();
}

const FOUR_MANAGERS = 'docker node promote node4';

/** Finds a row in the list of differences. */
const line = (swarm: SwarmPage, what: string) =>
  panel(swarm)
    .getByRole('row')
    .filter({ has: swarm.page.getByRole('rowheader', { name: what, exact: true }) })
    .getByRole('cell');

test('3 vs. 4 managers: in the same partition, three keep a leader and four do not', async ({ swarm }) => {
  const { page } = swarm;
  await compareWithChange(swarm, FOUR_MANAGERS);
  await expect(line(swarm, 'node4')).toHaveText(['worker', 'manager']);
  const frame = await otherSide(swarm);
  await expect.poll(() => marks(page)).toBe(1);
  await expect.poll(() => marks(frame)).toBe(1);

  await panel(swarm).getByRole('checkbox', { name: 'Apply my actions to both sides' }).check();
  await page.evaluate(() => window.swarmscope.fault('partition', 'node1', 'node2'));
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

test('a link and a picture of a comparison have both sides', async ({ swarm, browser }) => {
  const { page } = swarm;
  await compareWithChange(swarm, FOUR_MANAGERS);
  await otherSide(swarm);
  const { address } = await page.evaluate(() => window.swarmscope.share());
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save a picture' }).click();
  const png = readFileSync(await (await saved).path());
  const sides = (await page.locator('#compared-sides').boundingBox())!;
  expect(png.readUInt32BE(16) / 2).toBeCloseTo(sides.width, -1);

  const reader = new SwarmPage(await browser.newPage());
  await reader.openRunning(address);
  await expect(panel(reader)).toContainText('Branch 2 vs. branch 1');
  await expect(line(reader, 'node4')).toHaveText(['worker', 'manager']);
  await reader.page.close();
});

test('differences are marked in every view, on both sides @long', async ({ swarm }) => {
  const { page } = swarm;
  // Two updates, because the routing mesh holds the port for as long as a task of the old version runs.
  const update = 'docker service update --update-parallelism 0 web';
  const hostMode = `${update} --publish-add mode=host,published=80,target=80`;
  await compareWithChange(swarm, `${update} --replicas 3 --publish-rm 80 && ${hostMode}`);
  const frame = await otherSide(swarm);
  // Ingress opens the port and has a load balancer on all five nodes. Host mode opens it only on the three with a task.
  await swarm.view('Network').click();
  await expect(line(swarm, 'Port 80')).toHaveText(['open on every node', /^node\d, node\d, node\d \(host mode\)$/]);
  // Every task is marked too, since the updates have moved or removed each.
  await expect.poll(() => marks(page)).toBe(5 + 5 + 6);
  await expect.poll(() => marks(frame)).toBe(3 + 3);

  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advance(45);
  const [left] = await both(swarm);
  expect(left.quorum!.leader).not.toBe('node1');
  // The old and the new leader are marked, and the entries that only the right side has.
  await swarm.view('Raft').click();
  for (const side of [page, frame]) await side.getByRole('tab', { name: 'Replicated log' }).click();
  await expect.poll(() => marks(page)).toBe(2);
  await expect.poll(() => marks(frame)).toBe(3);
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

test('axe finds nothing serious on both sides @long', async ({ swarm }) => {
  const { page } = swarm;
  await compareWithChange(swarm, FOUR_MANAGERS);
  const serious = async () => {
    const { violations } = await new AxeBuilder({ page }).analyze();
    return violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`);
  };
  await expect(line(swarm, 'node4')).toHaveText(['worker', 'manager']);
  await otherSide(swarm);
  expect(await serious()).toEqual([]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a switch shows one side at a time @long', async ({ swarm }) => {
    const { page } = swarm;
    await compareWithChange(swarm, FOUR_MANAGERS);
    const right = page.getByRole('tab', { name: 'Branch 1' });
    await expect(right).toHaveAttribute('aria-selected', 'false');
    await expect(page.getByTitle('The other side: Branch 1')).toBeHidden();
    await right.tap();
    await expect(page.getByTitle('The other side: Branch 1')).toBeVisible();
    await expect(panel(swarm)).toContainText('4 of 4 managers, 3 needed');
  });
});
