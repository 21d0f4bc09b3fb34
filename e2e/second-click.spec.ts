/** A destructive button that has moved under the pointer does not take the next click. */
import { expect } from '@playwright/test';
import { type SwarmPage, test } from './support/swarm-page.ts';

const viewport = { width: 1366, height: 650 };
test.use({ viewport });

interface Selected {
  /** Clicks the same spot again, this many seconds after the first click by the events' timestamps. */
  clickAfter(seconds: number): Promise<void>;
  isRunning(): Promise<boolean>;
}

/** Clicks web.4 in a wider window, whose shrinking then moves "Kill web.4" under the pointer. */
async function selectTask(swarm: SwarmPage): Promise<Selected> {
  const { page } = swarm;
  await swarm.open();
  const { id } = (await swarm.desiredTasks('web')).find(({ slot }) => slot === 4)!;
  const box = (await swarm.stage.getByRole('button', { name: 'Kill web.4' }).boundingBox())!;
  const spot = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const nameAtSpot = () =>
    page.evaluate(({ x, y }) => document.elementFromPoint(x, y)?.closest('button')?.ariaLabel, spot);
  let { width } = viewport;
  await expect(async () => {
    width += 30;
    await page.setViewportSize({ ...viewport, width });
    await swarm.painted();
    expect(await nameAtSpot()).toMatch(/^web\.4, /);
  }).toPass({ intervals: [0], timeout: 20_000 });
  const input = await page.context().newCDPSession(page);
  const began = Date.now() / 1000;
  const clickAfter = async (seconds: number): Promise<void> => {
    const press = { ...spot, button: 'left', clickCount: 1, timestamp: began + seconds } as const;
    for (const type of ['mousePressed', 'mouseReleased'] as const)
      await input.send('Input.dispatchMouseEvent', { type, ...press });
  };
  await page.mouse.move(spot.x, spot.y);
  await clickAfter(0);
  await expect(swarm.selected).toHaveText('web.4');
  await page.setViewportSize(viewport);
  await expect.poll(nameAtSpot).toBe('Kill web.4');
  const isRunning = async (): Promise<boolean> => {
    await swarm.advance(3);
    return (await swarm.desiredTasks('web')).some((task) => task.id === id);
  };
  return { clickAfter, isRunning };
}

test('a second click on a task does not kill it, but a click that insists does', async ({ swarm }) => {
  const { clickAfter, isRunning } = await selectTask(swarm);
  for (const seconds of [5, 5.5]) await clickAfter(seconds);
  expect(await isRunning()).toBe(true);
  await clickAfter(8);
  expect(await isRunning()).toBe(false);
});

test('Kill works at once after the pointer has moved @long', async ({ swarm, page }) => {
  const { isRunning } = await selectTask(swarm);
  await page.mouse.move(600, 80);
  await page.getByRole('button', { name: 'Kill web.4' }).click();
  expect(await isRunning()).toBe(false);
});

test('Kill works at once by keyboard @long', async ({ swarm, page }) => {
  const { isRunning } = await selectTask(swarm);
  await page.keyboard.press('Tab');
  await page.getByRole('button', { name: 'Kill web.4' }).press('Enter');
  expect(await isRunning()).toBe(false);
});
