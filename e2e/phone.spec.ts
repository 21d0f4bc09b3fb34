/** A phone: nothing covers a control or a text, and a finger can hit the buttons in the picture. */
import { expect, type Locator } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
import { test } from './support/swarm-page.ts';

test.use({ viewport: phoneSize, hasTouch: true });

/** Lists the elements that a tap misses if it lands this far beside or above their middle. */
const missedAt = (elements: Locator, offset: number): Promise<(string | null)[]> =>
  elements.evaluateAll(
    (all, by) =>
      all.flatMap((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        const isHit = (dx: number, dy: number) =>
          element.contains(document.elementFromPoint(x + width / 2 + dx, y + height / 2 + dy));
        return isHit(-by, 0) && isHit(by, 0) && isHit(0, -by) ? [] : [element.ariaLabel ?? element.textContent];
      }),
    offset,
  );

test('Tools covers no tab while a lesson has the place of the caption', async ({ swarm, page }) => {
  await swarm.open('?lesson=incident-3-data-port-closed');
  await expect(page.getByRole('heading', { name: 'Find the cause' })).toBeVisible();
  await expect(swarm.view('Overview')).toBeVisible();
  expect(await missedAt(page.getByRole('tablist', { name: 'View' }).getByRole('tab'), 12)).toEqual([]);
  await page.getByRole('button', { name: 'Collapse the panel' }).click();
  await page.getByRole('button', { name: 'Tools' }).click();
  await expect(page.getByRole('menuitem', { name: /^Select several/ })).toBeVisible();
});

test('a power button is 44 px wide on the slimmest nodes', async ({ swarm }) => {
  await swarm.open('?start=8x8&paused');
  const buttons = swarm.stage.locator('[data-form=slim]').getByRole('button', { name: /^Kill node/ });
  await expect(buttons).toHaveCount(8);
  for (const button of await buttons.all()) expect((await button.boundingBox())!.width).toBeGreaterThanOrEqual(44);
  expect(await missedAt(buttons, 21)).toEqual([]);
});

test("a step's text ends below the step bars, and a hint stays whole", async ({ swarm, page }) => {
  await swarm.open('?lesson=create-and-scale&step=8');
  const text = page.locator('[data-step-text]');
  await expect(text).toContainText('Prove that they can');
  const bar = (await page.locator('[data-progress] span').first().boundingBox())!;
  expect.soft((await text.boundingBox())!.y - bar.y - bar.height).toBeGreaterThanOrEqual(4);
  await swarm.run('node1', 'docker service create -d --name site nginx:1.26');
  await swarm.advance(100);
  const hint = text.getByRole('status').locator('div', { hasText: 'Hint:' });
  await expect(hint).toBeInViewport({ ratio: 1 });
  // Notes, a notice or the keyboard can take room from the text after the hint has appeared.
  await page.setViewportSize({ ...phoneSize, height: 700 });
  await expect(hint).toBeInViewport({ ratio: 1 });
});
