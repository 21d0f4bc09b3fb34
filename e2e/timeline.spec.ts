/** The scrubber with its milestones, and bookmarks. */
import { expect } from '@playwright/test';
import { test, viewNames } from './support/swarm-page.ts';

test('a named bookmark leads back to its moment on its branch @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.openHistory();
  await swarm.advance(5);
  const first = (await swarm.snapshot()).now;
  await swarm.blur();
  await page.keyboard.press('Alt+m');
  await page.getByRole('textbox', { name: /^Name of the bookmark/ }).fill('before the storm');
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node4'));
  await swarm.advance(20);
  await page.getByRole('button', { name: /^Go to \d/ }).click();
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(first);
  // Acting there begins a branch; the bookmark leads back to the one it was made on.
  await swarm.run('node1', 'docker service scale -d web=2');
  await swarm.advance(5);
  expect(await page.evaluate(() => window.swarmscope.branches())).toHaveLength(2);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Search' }).getByRole('combobox').fill('before the storm');
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(first);
  await expect(page.getByRole('button', { name: 'Show branch 2' })).toBeVisible();
  await page.getByRole('button', { name: 'Delete the bookmark before the storm' }).click();
  await expect(page.getByRole('textbox', { name: /^Name of the bookmark/ })).toHaveCount(0);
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
  await swarm.timeBar.getByRole('link', { name: 'rm web' }).click();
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

test("a milestone's label stays sharp when it changes sides", async ({ swarm, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await swarm.open('./?paused');
  const label = swarm.timeBar.getByText('web created');
  const dot = swarm.timeBar.locator(`.track-joint[data-at="${await label.getAttribute('data-at')}"]`);
  const isLeftOfDot = async () => (await label.boundingBox()).x < (await dot.boundingBox()).x;
  expect(await isLeftOfDot()).toBe(true);
  // Makes the browser draw the label on its first side.
  await label.screenshot();
  await swarm.advance(40);
  await expect.poll(isLeftOfDot).toBe(false);
  const moved = await label.screenshot();

  // Hiding the label discards what the browser has drawn of it.
  await label.evaluate((element) => element.setAttribute('hidden', ''));
  await swarm.timeBar.screenshot();
  await label.evaluate((element) => element.removeAttribute('hidden'));
  expect((await label.screenshot()).equals(moved), 'the label looks as if it were drawn anew').toBe(true);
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

test('a bookmark outlasts Undo and a reload, and Redo makes it reachable again @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await page.getByRole('button', { name: 'Kill node4' }).click();
  await swarm.advance(8);
  await swarm.openHistory();
  await page.getByRole('button', { name: 'Add a bookmark' }).click();
  await page.getByRole('button', { name: /^Undo/ }).click();
  const goTo = page.getByRole('list', { name: 'Bookmarks' }).getByRole('button').first();
  await expect(goTo).toBeDisabled();
  await page.reload();
  await page.getByRole('button', { name: /^Redo:/ }).click();
  await swarm.openHistory();
  await expect(goTo).toBeEnabled();
  await expect(page.getByRole('complementary', { name: 'Saved work' })).toBeHidden({ timeout: 5000 });
});

test('the setup of a lesson is not listed as actions @long', async ({ swarm }) => {
  await swarm.open('./?lesson=rolling-update');
  await expect(swarm.page.getByRole('button', { name: 'Next', exact: true })).toBeEnabled();
  await expect(swarm.page.locator('[data-chapter=action]')).toHaveCount(0);
});
