/** The manual on a static host, below a path that the build does not know. */
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { seriousFindings } from './support/axe.ts';
import { readRelease, startStaticHost } from './support/static-host.ts';
import { test } from './support/swarm-page.ts';

test.use({ serviceWorkers: 'allow' });

test('after one visit to the page, the search and the manual work without their host', async ({ swarm }) => {
  const { page } = swarm;
  const host = await startStaticHost({ dropsHtml: true });
  try {
    host.deploy(readRelease(join(import.meta.dirname, '../dist')));
    await page.goto(`${host.address}docs/`);
    await page.getByRole('link', { name: 'Open Swarmscope' }).click();
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  } finally {
    host.close();
  }

  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByRole('combobox').fill('what is mtls');
  await expect(page.getByRole('option').first()).toContainText('both sides prove their identity');

  await page.goto(`${host.address}docs`);
  await page.getByRole('searchbox').fill('qourum');
  await expect(page.locator('#results a').first()).toHaveText(/^Quorum/);
  await page.getByRole('searchbox').fill('inferred ports');
  await page
    .getByRole('link', { name: /^Images › Inferred ports and calls/ })
    .first()
    .click();
  await expect(page).toHaveURL(`${host.address}docs/images.html#inferred-ports-and-calls`);
  await expect(page.getByRole('heading', { name: 'Inferred ports and calls' })).toBeInViewport();

  await page.getByRole('navigation', { name: 'Pages' }).getByText('Students').click();
  await page.getByRole('link', { name: 'Learn Swarm' }).click();
  await expect(page.getByRole('img', { name: /^Five nodes/ })).toHaveJSProperty('naturalWidth', 1366);
  expect(await seriousFindings(swarm)).toEqual([]);
});

test('Help, a remedy and a note in the terminal lead to the manual, and Help to the licences @long', async ({
  swarm,
  context,
}) => {
  const { page } = swarm;
  const follow = async (click: () => Promise<void>): Promise<Page> => {
    const [opened] = await Promise.all([context.waitForEvent('page'), click()]);
    return opened;
  };
  const link = (name: string) => () => page.getByRole('link', { name, exact: true }).click();
  await swarm.open();
  await swarm.more('Help and shortcuts');
  await expect(await follow(link('Manual'))).toHaveTitle('Swarmscope manual');
  await expect((await follow(link('Licences'))).locator('body')).toContainText(/react-dom .*unbash /s);
  await page.keyboard.press('Escape');

  await swarm.run('node1', 'docker service create -d --name db postgres');
  await swarm.run('node1', 'docker run -d --name own acme/shop');
  await swarm.advance(60);
  await swarm.more('Problem list');
  await page.getByRole('button', { name: 'How to fix' }).click();
  await expect((await follow(link('Manual'))).locator('tr:target')).toContainText('crash-loop');

  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker logs own');
  await swarm.advance(1);
  const row = (await terminal.box.locator('.xterm-rows > div', { hasText: 'swarmscope: this is' }).boundingBox())!;
  await page.mouse.move(row.x + 30, row.y + row.height / 2);
  await expect(terminal.box.locator('.xterm-cursor-pointer')).toBeVisible();
  await expect(await follow(() => page.mouse.click(row.x + 30, row.y + row.height / 2))).toHaveURL(/#stand-ins$/);
});

test('the search puts a definition first @long', async ({ page }) => {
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

test('the search has the pages for contributors only on one of them @long', async ({ page }) => {
  const results = page.locator('#results a[href*="docs/testing.html"]');
  for (const name of ['contributing', 'students']) {
    await page.goto(`./docs/${name}.html`);
    await page.getByRole('searchbox').fill('unit tests');
    await expect(page.locator('#results p')).toContainText('Results:');
    expect((await results.count()) > 0).toBe(name === 'contributing');
  }
});

test('on a phone, a table gives its room to the column with the sentences @long', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./docs/terminal.html');
  const [text, , last] = await page
    .getByRole('row', { name: /^The swarm/ })
    .locator('td')
    .evaluateAll((cells) => cells.map((cell) => cell.getBoundingClientRect().width));
  expect(text).toBeGreaterThan(1.5 * last!);
});
