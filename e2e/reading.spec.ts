/** The lessons as pages to read. */
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { seriousFindings } from './support/axe.ts';
import { readRelease, startStaticHost } from './support/static-host.ts';
import { test } from './support/swarm-page.ts';

test('the figure follows the reader, keeps a prediction open, and saves nothing', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/read/ten-minutes.html#step-5');
  const entries = await page.evaluate(() => history.length);
  const picture = page.frameLocator('iframe').locator('#stage');
  await page.locator('.live[data-ready]').waitFor();
  await expect(picture).toContainText('term 2');
  await expect(picture).not.toContainText('Powered off');

  await page.locator('#step-5').getByText('Show the answer').click();
  await expect(picture).toContainText('Powered off');
  await page.locator('#step-8').evaluate((step) => step.scrollIntoView());
  await expect(page.frameLocator('iframe').locator('[data-caption]')).toContainText(/answered after.*routing mesh/);
  const traces = async () => [history.length, localStorage.length, sessionStorage.length, await indexedDB.databases()];
  expect(await page.evaluate(traces)).toEqual([entries, 0, 0, []]);

  await page.getByRole('link', { name: 'Try it from here' }).click();
  await expect(page).toHaveURL(/\/\?lesson=ten-minutes&step=8$/);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, reducedMotion: 'reduce' });

  for (const [address, what, selector] of [
    ['figure-8.html#step-5', 'the logs', 'table:has([data-log-index]) tbody tr:last-child'],
    ['vxlan.html#step-2', 'the encapsulated packet', '[data-packet="outer"]'],
    ['shop.html#step-4', 'the service that it names', '[data-ref^="service:"]:has(:text-is("invoices"))'],
    ['leader-dies.html#step-4', 'the chart', '#raft-details'],
  ] as const)
    test(`the figure of ${address} shows ${what} @long`, async ({ page }) => {
      await page.goto(`/read/${address}`);
      await page.locator('.live[data-ready]').waitFor();
      await expect(page.frameLocator('.live iframe').locator(selector).first()).toBeInViewport({ ratio: 0.9 });
    });

  test('the figure returns to the ring, and an instruction leads to the simulator @long', async ({ page }) => {
    await page.goto('/read/leader-dies.html#step-4');
    const figure = page.frameLocator('.live iframe');
    await expect(figure.locator('#raft-details')).toBeInViewport({ ratio: 0.9 });
    await page.locator('#step-2').getByRole('link', { name: 'Silence is the only signal' }).click();
    await expect(figure.getByRole('region', { name: 'Managers' }).getByText('node2', { exact: true })).toBeInViewport();

    await page.goto('/read/figure-8.html#step-5');
    await page.locator('#step-5').getByRole('link', { name: 'In the simulator' }).click();
    await expect(page).toHaveURL(/\/\?lesson=figure-8&step=5$/);
  });
});

test('the summary prints on two pages in each language @long', async ({ page }) => {
  for (const folder of ['', '/de'])
    for (const format of ['A4', 'Letter']) {
      await page.goto(`${folder}/read/summary.html`);
      const pdf = (await page.pdf({ format })).toString('latin1');
      expect(pdf.match(/\/Type \/Page\b/g), `${folder} ${format}`).toHaveLength(2);
    }
});

test('the pages are accessible, and fit a phone @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize({ width: 360, height: 740 });
  for (const path of ['/read/', '/de/read/summary.html', '/de/read/who-is-who.html']) {
    await page.goto(path);
    if (path.includes('who')) await page.locator('.live[data-ready]').waitFor();
    expect(await seriousFindings(swarm), path).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), path).toBe(360);
  }
});

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('a page has its output and answers, and no solution @long', async ({ page }) => {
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

test.describe('offline', () => {
  test.use({ serviceWorkers: 'allow' });

  test('after one page, the others open with their figures @long', async ({ page }) => {
    const host = await startStaticHost({ dropsHtml: true });
    try {
      host.deploy(readRelease(join(import.meta.dirname, '../dist')));
      await page.goto(`${host.address}read/ten-minutes.html`);
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    } finally {
      host.close();
    }
    await page.getByRole('link', { name: 'Next Create a swarm' }).click();
    await page.locator('.live[data-ready]').waitFor();
    await expect(page.frameLocator('iframe').locator('#stage')).toContainText('node5');
  });
});

test('a term is defined in place, and Ctrl+K searches @long', async ({ page }) => {
  await page.goto('./read/leader-dies.html#step-1');
  await page.locator('#step-1').getByRole('link', { name: 'quorum' }).click();
  await expect(page.locator('#step-1').getByText('The majority of managers')).toBeInViewport();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('nextIndex');
  await page.getByRole('link', { name: /Stepping back/ }).click();
  await expect(page).toHaveURL(/log-repair\.html#step-\d/);
});
