/** The keys that the page names work on a Mac, where CodeMirror has other key bindings and Option types characters. */
import { expect, type Locator } from '@playwright/test';
import { type SwarmPage, test } from './support/swarm-page.ts';

test.beforeEach(async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(Navigator.prototype, 'platform', { get: () => 'MacIntel' }));
});

async function edit(swarm: SwarmPage, command: string): Promise<Locator> {
  await swarm.open();
  await (await swarm.openTerminal('node1')).enter(command);
  await swarm.advance(0.1);
  const text = swarm.page.locator('.cm-content');
  await expect(text).toBeFocused();
  return text;
}

for (const modifier of ['Control', 'Meta'])
  test(`nano saves, undoes and finds with ${modifier}${modifier === 'Meta' ? ' @long' : ''}`, async ({
    swarm,
    page,
  }) => {
    const text = await edit(swarm, 'nano notes');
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
    await page.keyboard.press('Control+x');
    await expect(text).toHaveCount(0);
    expect((await swarm.run('node1', 'cat notes')).screen).toBe('one');
  });

for (const program of ['nano', 'vi'])
  test(`Ctrl+M lets Tab leave ${program}, and Ctrl+S saves @long`, async ({ swarm, page }) => {
    const text = await edit(swarm, `${program} notes`);
    await page.keyboard.type('ione');
    await page.keyboard.press('Control+m');
    await page.keyboard.press('Tab');
    await expect(text).not.toBeFocused();
    await text.focus();
    await page.keyboard.press('Control+s');
    await expect.poll(async () => (await swarm.run('node1', 'cat notes')).screen).toMatch(/^i?one$/);
  });

// Playwright's keyboard has a US PC layout, so these events are made as a Mac's browsers send them.
for (const [browser, modifierAltGraph] of [
  ['Chrome', false],
  ['Firefox', true],
] as const)
  test(`Option works as Alt in the events of ${browser} @long`, async ({ swarm, page }) => {
    await swarm.open();
    const press = (key: string, code: string, shiftKey = false): Promise<boolean> =>
      page.evaluate((init) => document.body.dispatchEvent(new KeyboardEvent('keydown', init)), {
        key,
        code,
        shiftKey,
        altKey: true,
        modifierAltGraph,
        bubbles: true,
        cancelable: true,
      });
    await press('£', 'Digit3');
    await expect(swarm.view('Raft')).toHaveAttribute('aria-selected', 'true');
    await press('¿', 'Slash', true);
    await expect(page.getByRole('dialog')).toBeVisible();
  });
