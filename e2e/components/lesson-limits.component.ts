/** What a lesson changes in the views and panels, and what it withholds. */
import { expect, type Locator } from '@playwright/test';
import { phoneSize } from '../support/layout-checks.ts';
import { test } from '../support/swarm-page.ts';

test("in a test, the search allows only docker's help", async ({ swarm, page }) => {
  await swarm.open('./?lesson=test-consensus');
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByRole('combobox').fill('what is a quorum');
  await expect(page.getByText('the manual are not searched')).toBeVisible();
  await expect(page.getByRole('option', { name: /^(Glossary|Learn|Lesson|Manual)/ })).toHaveCount(0);
  await page.getByRole('combobox').fill('glossary');
  await page.getByRole('option', { name: /Glossary/ }).click();
  const glossary = page.getByRole('dialog', { name: 'Glossary' });
  await expect(glossary).toContainText('The glossary is not available');
  await expect(glossary.getByRole('definition')).toHaveCount(0);
});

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

test.describe('on a phone', () => {
  test.use({ viewport: phoneSize, hasTouch: true });

  test('Tools covers no tab while a lesson has the place of the caption', async ({ swarm, page }) => {
    await swarm.open('?lesson=incident-3-data-port-closed');
    await expect(page.getByRole('heading', { name: 'Find the cause' })).toBeVisible();
    await expect(swarm.view('Overview')).toBeVisible();
    expect(await missedAt(page.getByRole('tablist', { name: 'View' }).getByRole('tab'), 12)).toEqual([]);
    await page.getByRole('button', { name: 'Collapse the panel' }).click();
    await page.getByRole('button', { name: 'Tools' }).click();
    await expect(page.getByRole('menuitem', { name: /^Select several/ })).toBeVisible();
  });
});
