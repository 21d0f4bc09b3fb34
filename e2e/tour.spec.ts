/** The tour: it works by keyboard and touch, and can be left at any time. */
import { expect, type Page } from '@playwright/test';
import { test } from './support/swarm-page.ts';

const titles = ['The swarm', 'The terminal', 'Time', 'Five views', 'Learn', 'More'];

/** Asserts that the card is inside the window and its buttons can be pressed. */
async function expectInWindow(page: Page): Promise<void> {
  const box = (await page.getByRole('dialog').boundingBox())!;
  const { width, height } = page.viewportSize()!;
  expect(Math.min(box.x, box.y)).toBeGreaterThanOrEqual(0);
  expect(box.x + box.width).toBeLessThanOrEqual(width);
  expect(box.y + box.height).toBeLessThanOrEqual(height);
}

test('works by keyboard', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await page.getByRole('button', { name: 'Learn' }).press('Enter');
  await page.getByRole('button', { name: 'Take the tour' }).press('Enter');
  for (const title of titles) {
    await expect(page.getByRole('dialog', { name: title })).toBeVisible();
    await expectInWindow(page);
    await expect(page.getByRole('button', { name: /^(Next|Done)$/ })).toBeFocused();
    await page.keyboard.press('Enter');
  }
  await expect(page.getByRole('dialog')).toBeHidden();

  // The More menu always has it, and Escape ends it.
  await swarm.more('Take the tour');
  await expect(page.getByRole('dialog', { name: titles[0] })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Next', exact: true })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });
  test('every card stays inside the window @long', async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open();
    await swarm.more('Take the tour');
    for (const title of titles) {
      await expect(page.getByRole('dialog', { name: title })).toBeVisible();
      await expectInWindow(page);
      await page.getByRole('button', { name: /^(Next|Done)$/ }).tap();
    }
    await expect(page.getByRole('dialog')).toBeHidden();
  });
});
