/** What only a newly loaded page shows: late or missing code, and settings that outlast a visit. */
import { expect, type Page } from '@playwright/test';
import { button } from '../support/button.ts';
import { test } from '../support/swarm-page.ts';

test('a menu takes the focus every time, however it is opened', async ({ swarm, page }) => {
  await swarm.open();
  const faults = page.getByRole('button', { name: 'Faults', exact: true });
  const firstItem = page.getByRole('menuitem', { name: 'Kill the leader' });
  const ways = {
    'Enter, which loads the code': () => faults.press('Enter'),
    'Enter, held as long as a person holds it': () => faults.press('Enter', { delay: 80 }),
    Space: () => faults.press('Space'),
    "a screen reader's click": () => faults.dispatchEvent('click'),
  };
  for (const [way, open] of Object.entries(ways)) {
    await open();
    await expect(firstItem, way).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(faults, way).toBeFocused();
  }
});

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

test('no key is lost while the terminal is still loading', async ({ swarm }) => {
  const letArrive = await swarm.holdBack(/\/xterm-view-[^/]*\.js$/);
  await swarm.open();
  await button(swarm.page, 'Kill node5').focus();
  await swarm.page.keyboard.type('echo a != b\n');
  letArrive();
  await swarm.terminal('node1').expectText('\na != b');
  expect((await swarm.machine('node5')).power).toBe(true);
});

test('if the worker cannot be started, the page says so', async ({ swarm, page }) => {
  await page.route(/\/worker-(?!client)[^/]*\.js$/, (route) => route.fulfill({ status: 404, body: '' }));
  await page.goto('./');
  await expect(page.getByRole('dialog', { name: 'The simulation has stopped' })).toBeVisible();
  await expect(page.getByRole('dialog')).toContainText("The simulator's worker could not be started.");
  await expect(page.getByRole('dialog')).not.toContainText(/a bug|Restart the scenario/);
  await page.unrouteAll();
  await page.getByRole('dialog').getByRole('button', { name: 'Reload the page' }).click();
  await swarm.terminal('node1').expectText('docker@node1');
  swarm.errors.splice(0);
});

test.describe('a German browser', () => {
  test.use({ locale: 'de-AT' });
  const offerOn = (page: Page) => page.getByRole('region', { name: 'Language' });

  test('is offered German, and the choice holds for lesson links', async ({ swarm, page }) => {
    await swarm.open('./?lesson=stack');
    await offerOn(page).getByRole('button', { name: 'Deutsch' }).click();
    await expect(page).toHaveURL(/\/de\/\?lesson=stack$/);
    await page.goto('./?lesson=blog#part', { waitUntil: 'commit' });
    await expect(page).toHaveURL(/\/de\/\?lesson=blog#part$/);
    await expect(page.locator('[data-lesson=blog]')).toContainText('Schritt 1 von');

    await page.getByRole('banner').getByRole('button', { name: 'Mehr' }).click();
    await page.getByRole('menuitem', { name: 'English' }).click();
    await expect(page.locator('[data-lesson=blog]')).toContainText('Step 1 of');
    await expect(offerOn(page)).toBeHidden();
  });
});

test('the keys that the page names work on a Mac', async ({ swarm, page }) => {
  await page.addInitScript(() => Object.defineProperty(Navigator.prototype, 'platform', { get: () => 'MacIntel' }));
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  const text = page.locator('.cm-content');
  for (const modifier of ['Control', 'Meta']) {
    await terminal.waitForPrompt();
    await terminal.enter(`nano ${modifier}`);
    await swarm.advance(0.1);
    await expect(text).toBeFocused();
    await page.keyboard.type('one');
    await page.keyboard.press(`${modifier}+z`);
    await expect(text).toHaveText('');
    await page.keyboard.press(`${modifier}+Shift+Z`);
    await expect(text).toHaveText('one');
    await page.keyboard.press(`${modifier}+f`);
    await expect(page.getByRole('textbox', { name: 'Find' })).toBeFocused();
    await page.keyboard.press('Escape');
    await page.keyboard.press(`${modifier}+s`);
    await expect(page.getByText('[ Wrote 1 line ]')).toBeVisible();
    await page.keyboard.press('Control+m');
    await page.keyboard.press('Tab');
    await expect(text).not.toBeFocused();
    await text.press('Control+x');
    await expect(text).toHaveCount(0);
    await swarm.advance(0.1);
  }
  // Playwright's keyboard has a US PC layout, so Option's events are made as Chrome and Firefox send them on a Mac.
  for (const [view, init] of [
    ['Raft', { key: '£', code: 'Digit3', modifierAltGraph: false }],
    ['Network', { key: '¢', code: 'Digit4', modifierAltGraph: true }],
  ] as const) {
    await page.evaluate((key) => document.body.dispatchEvent(new KeyboardEvent('keydown', key)), {
      ...init,
      altKey: true,
      bubbles: true,
      cancelable: true,
    });
    await expect(swarm.view(view)).toHaveAttribute('aria-selected', 'true');
  }
});
