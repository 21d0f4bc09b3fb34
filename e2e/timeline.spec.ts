/** The scrubber with its milestones, and the timeline with its lanes, collapsed idle time and bookmarks. */
import { expect } from '@playwright/test';
import { type SwarmPage, test, viewNames } from './support/swarm-page.ts';

const timeline = ({ page }: SwarmPage) => page.getByRole('img', { name: /^Timeline of events/ });
const time = ({ page }: SwarmPage) => page.getByRole('region', { name: 'Time' });

test('each kind of event has its lane, heartbeats too @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.openTimeline();
  for (const lane of [
    'commands',
    'faults',
    'raft',
    'nodes',
    'scheduler',
    'tasks',
    'network',
    'traffic',
    'heartbeats',
  ]) {
    const name = time(swarm).getByText(new RegExp(`^${lane}$`, 'i'));
    await expect(name).toBeVisible();
    const [own, all] = [(await name.boundingBox())!, (await timeline(swarm).boundingBox())!];
    expect(own.y + own.height, lane).toBeLessThanOrEqual(all.y + all.height + 1);
  }
  const foot = async () => {
    const box = (await timeline(swarm).boundingBox())!;
    return swarm.page.screenshot({
      clip: { x: box.x + 112, y: box.y + box.height - 34, width: box.width - 170, height: 34 },
    });
  };
  await swarm.advance(3);
  const before = await foot();
  await swarm.page.evaluate(() => window.swarmscope.traffic(20, 'node1:80', 'node2:80'));
  for (let second = 0; second < 6; second++) await swarm.advance(1);
  expect((await foot()).equals(before)).toBe(false);
});

test('idle time can be collapsed, and events stay clickable @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.openTimeline();
  await page.evaluate(() => window.swarmscope.fault('cable-cut', 'node5'));
  await swarm.advance(400);
  await page.evaluate(() => window.swarmscope.fault('cable-mend', 'node5'));
  await swarm.advance(1);
  const fold = page.getByRole('button', { name: 'Collapse idle time' });
  await expect(fold).toHaveAttribute('aria-pressed', 'false');
  await fold.click();
  await expect(fold).toHaveAttribute('aria-pressed', 'true');
  await swarm.painted();
  // Without collapsing, the fault would be seven minutes off the left edge. Now it is in view and can be clicked.
  const box = (await timeline(swarm).boundingBox())!;
  const y = box.y + 24 + ((box.height - 24) / 9) * 1.5;
  let found = '';
  for (let x = box.x + 130; x < box.x + box.width - 60 && !found; x += 6) {
    await page.mouse.click(x, y);
    if ((await swarm.selected.count()) > 0) found = (await swarm.selected.first().textContent()) ?? '';
  }
  expect(found).toMatch(/disconnect.*node5|node5.*disconnect/i);
});

test('a named bookmark leads back to its moment on its branch @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.openTimeline();
  await swarm.advance(5);
  const first = (await swarm.snapshot()).now;
  await swarm.blur();
  await page.keyboard.press('Alt+m');
  await page.getByRole('button', { name: 'Bookmarks: 1' }).click();
  await page.getByRole('textbox', { name: /^Name of the bookmark/ }).fill('before the storm');
  await page.keyboard.press('Escape');
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node4'));
  await swarm.advance(20);
  await page.getByRole('button', { name: 'Bookmark: before the storm' }).click();
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(first);
  // Acting there begins a branch; the bookmark leads back to the one it was made on.
  await swarm.run('node1', 'docker service scale -d web=2');
  await swarm.advance(5);
  expect(await page.evaluate(() => window.swarmscope.branches())).toHaveLength(2);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Search' }).getByRole('combobox').fill('before the storm');
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(first);
  await expect(page.getByRole('button', { name: 'Branch 1 of 2' })).toBeVisible();
  await page.getByRole('button', { name: 'Bookmarks: 1' }).click();
  await page.getByRole('button', { name: 'Delete the bookmark before the storm' }).click();
  await expect(page.getByRole('button', { name: 'Bookmarks: 0' })).toBeVisible();
});

test('the scrubber goes to a milestone by click, and through time by keyboard, in every view @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  const now = async () => (await swarm.snapshot()).now;
  await swarm.open();
  await swarm.advance(10);
  await swarm.run('node1', 'docker service rm web');
  const removedAt = await now();
  await swarm.advance(20);
  const newest = await now();
  const playhead = page.getByRole('slider', { name: 'Playhead' });
  await swarm.timeBar.getByRole('button', { name: 'rm web' }).click();
  await expect.poll(now).toBeCloseTo(removedAt, -6);
  const shown = await now();
  await playhead.press('ArrowRight');
  await expect.poll(now).toBe(shown + 1e6);
  await expect(playhead).toHaveAttribute('aria-valuenow', String(Math.floor(shown / 1e6) + 1));
  await playhead.press('End');
  await expect.poll(now).toBe(newest);
  for (const view of viewNames) {
    await swarm.view(view).click();
    await expect(playhead).toBeInViewport({ ratio: 1 });
  }
});

test('dragging the playhead shows the past, and dragging it to the end returns to now @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.advance(60);
  const newest = (await swarm.snapshot()).now;
  const playhead = page.getByRole('slider', { name: 'Playhead' });
  const dragTo = async (share: number) => {
    const { x, y, width, height } = (await playhead.boundingBox())!;
    await page.mouse.move(x + width * 0.8, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width * share, y + height / 2, { steps: 4 });
    await page.mouse.up();
  };
  await dragTo(0.5);
  await expect.poll(async () => (await swarm.snapshot()).now / newest).toBeCloseTo(0.5, 2);
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeVisible();
  await dragTo(1.02);
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(newest);
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeHidden();
});
