import { expect, test } from './warm-page.ts';

test('the mini-map shows what is in sight, and moves it', async ({ swarm, page }) => {
  await swarm.show({ start: '50x200' });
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

test('a silent node collects missed heartbeats, and its tasks stay dead on it', async ({ swarm }) => {
  await swarm.show({ start: '50x200' });
  const { box } = await swarm.locate('machine:node20');
  const healthy = await swarm.pixels(box);
  await swarm.fault('power-off', 'node20');
  await swarm.advance(9);
  await expect(swarm.outlineLine(/^node20, Powered off, [12] of 3 heartbeats missed, 4 tasks/)).toBeAttached();
  expect(await swarm.pixels(box)).not.toBe(healthy);
  await swarm.advance(30);
  await expect(swarm.outlineLine('node20, Powered off, Marked Down, 4 tasks')).toBeAttached();
  const { tasks } = await swarm.snapshot();
  const lost = tasks.find(({ machine }) => machine === 'node20')!;
  const host = tasks.find(({ id }) => id === lost.successor)!.machine;
  await swarm.clickOn(`task:${lost.id}`);
  await expect(swarm.outlineLine(`web.${lost.slot}, Replaced on ${host}`)).toHaveAttribute('aria-selected', 'true');
});

test('the map kills the task under the pointer, and the node that has the focus', async ({ swarm, page }) => {
  await swarm.show({ start: '50x200' });
  const task = (await swarm.snapshot()).tasks.find(({ machine }) => machine === 'node9')!;
  const { spot } = await swarm.locate(`task:${task.id}`);
  await page.mouse.move(spot.x, spot.y);
  const button = (name: string) => swarm.map.getByRole('button', { name, exact: true });
  const { y } = (await button(`Kill web.${task.slot}`).boundingBox())!;
  await page.mouse.move(spot.x, y + 12, { steps: 12 });
  await page.mouse.click(spot.x, y + 12);
  await expect
    .poll(async () => {
      await swarm.advance(1);
      return (await swarm.snapshot()).tasks.find(({ id }) => id === task.id)?.state;
    })
    .toBe('failed');

  await swarm.outlineLine(/^node12,/).focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Tab');
  await expect(button('Kill node13')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(button('Start node13')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(button('Kill node13')).toBeFocused();
});

test('the map selects on a click, and opens a menu on a right-click and a terminal on a double click', async ({
  swarm,
  page,
}) => {
  await swarm.show({ start: '3+27' });
  const { spot } = await swarm.locate('machine:node5');
  await page.mouse.click(spot.x, spot.y, { button: 'right' });
  await expect(page.getByRole('menu')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('menu')).toBeHidden();
  await swarm.painted();
  await page.mouse.dblclick(spot.x, spot.y);
  await expect(swarm.outlineLine(/^node5,/)).toHaveAttribute('aria-selected', 'true');
  await expect(page.getByRole('textbox', { name: /^Terminal.*node5/ })).toBeAttached();
});
