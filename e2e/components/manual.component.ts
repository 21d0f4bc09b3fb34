/** The manual and the lessons as pages to read. */
import { expect } from '@playwright/test';
import { seriousFindings } from '../support/axe.ts';
import { test } from '../support/swarm-page.ts';

test('the search puts a definition first', async ({ page }) => {
  await page.goto('./docs/');
  const first = page.locator('#results a').first();
  await page.getByRole('searchbox').fill('dark mode');
  await expect.soft(first).toContainText('Dark theme');
  await page.getByRole('searchbox').fill('routing mesh');
  await expect(first).toContainText(/^Routing mesh Glossary/);
  await page.getByRole('searchbox').fill('quorum');
  await expect(first).toContainText(/^Quorum Glossary/);
  await expect(first).toContainText('The majority of managers');
  await first.click();
  await expect(page.locator('.step:target')).toContainText('quorum');
});

test('the summary prints on two pages in each language', async ({ page }) => {
  for (const folder of ['', '/de'])
    for (const format of ['A4', 'Letter']) {
      await page.goto(`${folder}/read/summary.html`);
      const pdf = (await page.pdf({ format })).toString('latin1');
      expect(pdf.match(/\/Type \/Page\b/g), `${folder} ${format}`).toHaveLength(2);
    }
});

test('the pages are accessible, and fit a phone', async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize({ width: 360, height: 740 });
  for (const path of ['/read/', '/de/read/summary.html']) {
    await page.goto(path);

    expect(await seriousFindings(swarm), path).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), path).toBe(360);
  }
});

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('a page has its output and answers, and no solution', async ({ page }) => {
    await page.goto('/read/routing-mesh.html');
    await expect(page.getByText('RemoteAddr: 10.0.0.')).toBeVisible();
    const answer = page.getByText('Every node accepts the port');
    await expect(answer).toBeHidden();
    await page.locator('#step-2').getByText('Show the answer').click();
    await expect(answer).toBeVisible();
    await expect(page.getByRole('searchbox')).toBeHidden();
    expect(await page.content()).not.toContain('8080:80');
  });
});
