/** Escape belongs to a dialog from the moment that it is asked for, and nothing else cancels it by accident. */
import { expect } from '@playwright/test';
import { showOpen } from './support/open.ts';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const press = (page, name) => page.getByRole('button', { name, exact: true }).first().click();
const loading = (page) => page.getByRole('status').filter({ hasText: /^Loading…$/ });

test('Escape cancels a dialog that is still loading, and leaves the page behind it alone', async ({ swarm, page }) => {
  const letArrive = await swarm.holdBack(/\/share-dialog-[^/]*\.js$/);
  await swarm.open();
  await swarm.openHistory();
  await press(page, 'Share this moment');
  await expect(loading(page)).toBeVisible();
  await page.keyboard.press('Escape');
  await swarm.painted();
  await expect(swarm.inspector.getByRole('heading', { name: 'History' })).toBeVisible();
  await expect(loading(page)).toBeHidden();

  letArrive();
  await press(page, 'Share this moment');
  await expect(page.getByLabel('Link to this cluster')).toBeVisible();
});

test('the text that was typed for a cancelled dialog does not reach the terminal @long', async ({ swarm, page }) => {
  await swarm.holdBack(/\/palette-dialog-[^/]*\.js$/);
  await swarm.open();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('kill node');
  await page.keyboard.press('Escape');
  await page.keyboard.type('echo $((6 * 7))\n');
  await swarm.terminal('node1').expectText('\n42');
});

test('an early Escape does not hide why a link has failed @long', async ({ swarm, page }) => {
  const letArrive = await swarm.holdBack(/\/share-dialog-[^/]*\.js$/);
  await swarm.open('./#s=broken');
  await expect(loading(page)).toBeVisible();
  await page.keyboard.press('Escape');
  letArrive();
  await expect(page.getByRole('dialog', { name: 'The cluster could not be opened' })).toBeVisible();
});

test('cancelling the file picker leaves its dialog open @long', async ({ swarm, page }) => {
  await swarm.open();
  const dialog = await showOpen(page);
  await dialog.getByRole('textbox').fill('services: {}');
  // Playwright can only answer a picker, but Chromium can cancel it as the user would.
  const chromium = await page.context().newCDPSession(page);
  await chromium.send('Page.enable');
  await chromium.send('Page.setInterceptFileChooserDialog', { enabled: true, cancel: true });
  await page.evaluate(() => addEventListener('cancel', () => Object.assign(window, { wasCancelled: true }), true));
  await press(page, 'Choose files');
  await page.waitForFunction(() => 'wasCancelled' in window);
  await swarm.painted();
  await expect(dialog.getByRole('textbox')).toHaveValue('services: {}');
});
