/** The map of a large cluster: zoom levels, the mini-map, their keys, and stable positions. */
import { expect } from '@playwright/test';
import { layoutScene } from '../src/ui/views/overview/map/layout.ts';
import { test } from './support/swarm-page.ts';

test('the mini-map shows what is in sight, and moves it @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('?start=50x200');
  await swarm.blur();
  const map = page.getByRole('button', { name: /^Mini-map/ });
  await expect(map).toBeHidden();
  const whole = await swarm.pixels();
  for (let press = 0; press < 4; press++) await page.keyboard.press('Alt++');
  await expect(map).toBeVisible();
  const name = () => map.getAttribute('aria-label');
  const before = await name();
  expect(before).toMatch(/^Mini-map: \d+ of 50 nodes in view/);
  await swarm.painted();
  const near = await swarm.pixels();
  expect(near).not.toBe(whole);
  await map.focus();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowUp');
  await expect.poll(() => swarm.pixels()).not.toBe(near);
  const moved = await swarm.pixels();
  const box = (await map.boundingBox())!;
  await page.mouse.click(box.x + box.width - 4, box.y + box.height - 4);
  await expect.poll(() => swarm.pixels()).not.toBe(moved);
  await swarm.blur();
  await page.keyboard.press('Alt+0');
  await expect(map).toBeHidden();
  await expect.poll(() => swarm.pixels()).toBe(whole);
});

test('nodes keep their positions after a failure, and zooming in names every task @long', async ({ swarm }) => {
  await swarm.page.setViewportSize({ width: 1280, height: 600 });
  await swarm.open('?start=50x200');
  const area = await swarm.viewArea();
  const sceneAt = async (zoom: number) => {
    const snapshot = await swarm.snapshot();
    return swarm.measured((measure) =>
      layoutScene(snapshot, { width: area.w, height: area.h, zoom, measure }, snapshot.now, null),
    );
  };
  const before = await sceneAt(1);
  await swarm.page.evaluate(() => window.swarmscope.fault('power-off', 'node7'));
  await swarm.advance(30);
  const after = await sceneAt(1);
  expect([...after.positions.boxes]).toEqual([...before.positions.boxes]);
  const levels = await Promise.all(
    [1, 3, 8].map(async (zoom) => new Set((await sceneAt(zoom)).machines.map(({ level }) => level))),
  );
  expect(levels.map((level) => [...level].sort())).toEqual(
    [['card', 'cell'], ['card'], ['card']].map((x) => expect.arrayContaining(x.slice(-1))),
  );
  const near = await sceneAt(8);
  expect(near.byName.get('node9')!.tasks.every(({ label }) => label.length === 2)).toBe(true);
});
