/** Previews of a typed command: outlines in the view and sentences in the terminal. The cluster itself does not change. */
import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';
import { test } from './support/swarm-page.ts';

const banner = (page: Page) => page.getByRole('region', { name: 'Preview' });
const previewed = (page: Page, look: 'comes' | 'goes') => page.locator(`#stage [data-look=${look}]`);

test('Alt-P shows which tasks would stop and start, and Escape removes the preview', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const before = await swarm.snapshot();
  const terminal = await swarm.openTerminal('node1');
  const hint = page.getByRole('button', { name: 'Preview this command' });
  await expect(hint).toHaveCount(0);
  await terminal.type('docker node update --availability drain node4');
  await expect(hint).toBeVisible();
  await terminal.press('Alt+p');
  await expect(banner(page)).toBeVisible();
  await expect(banner(page).getByText('node4 would be drained.')).toBeVisible();
  await expect(banner(page).getByText('1 task would stop. 1 task would start.')).toBeVisible();
  await expect(hint).toHaveCount(0);
  await expect(previewed(page, 'goes')).toHaveCount(1);
  await expect(previewed(page, 'comes')).toHaveCount(1);

  await terminal.press('Escape');
  await expect(banner(page)).toHaveCount(0);
  await expect(previewed(page, 'goes').or(previewed(page, 'comes'))).toHaveCount(0);
  await terminal.expectLastLine(`${terminal.prompt} docker node update --availability drain node4`);
  const after = await swarm.snapshot();
  expect(after.tasks).toEqual(before.tasks);
  expect(after.eventCount).toBe(before.eventCount);

  await terminal.press('Alt+p');
  await expect(banner(page)).toBeVisible();
  await terminal.press('Enter');
  await expect(banner(page)).toHaveCount(0);
  await swarm.advance(10);
  expect((await swarm.snapshot()).nodes.find(({ machine }) => machine === 'node4')?.availability).toBe('drain');
});

for (const theme of ['dark', 'light'] as const) {
  test(`axe finds no violations, ${theme} @long`, async ({ swarm }) => {
    const { page } = swarm;
    await page.emulateMedia({ colorScheme: theme });
    await swarm.open();
    const terminal = await swarm.openTerminal('node1');
    await terminal.type('docker service rm web');
    await expect(page.getByRole('button', { name: 'Preview this command' })).toBeVisible();
    await terminal.press('Alt+p');
    await expect(banner(page)).toBeVisible();
    const { violations } = await new AxeBuilder({ page }).analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`)).toEqual([]);
  });
}

test('on a phone a button opens the preview @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize({ width: 390, height: 844 });
  await swarm.open();
  await page.getByRole('button', { name: 'Show the terminal' }).click();
  await page.locator('.xterm').first().click();
  await page.keyboard.type('docker service rm web');
  await page.getByRole('button', { name: 'Preview this command' }).click();
  await expect(banner(page)).toBeVisible();
  await page.getByRole('button', { name: 'Close the preview' }).click();
  await expect(banner(page)).toHaveCount(0);
});
