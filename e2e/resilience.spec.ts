/** The built page as static files: it works from any path, needs no network once loaded, and reports failures. */
import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { expect } from '@playwright/test';
import { test, viewNames } from './support/swarm-page.ts';

const contentTypes: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
};

/** Serves the built folder under a path, and nothing else. */
async function serveUnder(path: string): Promise<{ server: Server; address: string }> {
  const folder = join(import.meta.dirname, '..', 'dist');
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://localhost');
    const file = pathname.startsWith(path) ? pathname.slice(path.length) || 'index.html' : null;
    const content = file && !file.includes('..') ? await readFile(join(folder, file)).catch(() => null) : null;
    if (content) response.writeHead(200, { 'content-type': contentTypes[extname(file!)] ?? 'text/plain' }).end(content);
    else response.writeHead(404).end();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { server, address: `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}` };
}

test('the built folder works from a path below the root of a server, and asks no other host @long', async ({
  swarm,
}) => {
  const { server, address } = await serveUnder('/some/path/');
  const asked: string[] = [];
  swarm.page.on('request', (request) => asked.push(request.url()));
  try {
    await swarm.open(`${address}?start=1+2`);
    await swarm.terminal('node1').waitForPrompt();
    await swarm.clickOn('machine:node2');
    await expect(swarm.selected).toHaveText(/^node2/);
    expect((await swarm.run('node1', 'docker node ls -q | wc -l')).screen).toBe('3');
    await swarm.openRunning(`${address}index.html?start=first-swarm`);
    await expect(swarm.page.getByRole('button', { name: 'Kill the leader' })).toBeVisible();
    expect(asked.filter((url) => !url.startsWith(address))).toEqual([]);
  } finally {
    server.close();
  }
});

test('once loaded, the page needs no network @long', async ({ swarm, context }) => {
  const { page } = swarm;
  const askedForTools = page.waitForRequest(/\/registry-/);
  await swarm.openFullyLoaded();
  // The worker fetches the images' programs and the shell's tools by itself. A write and a tool wait for them.
  await askedForTools;
  await swarm.run('node1', 'docker volume create data; echo 1 | jq .');
  // Only the service worker, which is blocked here, fetches the scenarios' pictures in advance.
  await page.route('**/*.webp', (route) => route.fulfill({ status: 204 }));
  await context.setOffline(true);
  await swarm.clickOn('machine:node3', 'right');
  await page.getByRole('menu').getByRole('menuitem', { name: 'Kill node' }).click();
  await swarm.clickOn('machine:node3');
  await expect(swarm.selected).toHaveText(/^node3/);
  await swarm.blur();
  await page.keyboard.press('Alt+?');
  await expect(page.getByRole('dialog', { name: 'Help and shortcuts' })).toBeVisible();
  await page.keyboard.press('Escape');
  for (const view of viewNames) {
    await swarm.view(view).click();
    await expect(swarm.stage.locator('[aria-busy="true"]')).toHaveCount(0);
  }
  await swarm.openHistory();
  const terminal = await swarm.openTerminal('node2');
  await terminal.enter('docker service ls');
  await swarm.advance(1);
  await terminal.expectText(/web +replicated/);
  await swarm.scenarioButton.click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^3 managers, 2 workers/ })
    .click();
  await expect(swarm.scenarioButton).toHaveText(/^3 managers, 2 workers/);
  await swarm.terminal('node1').waitForPrompt();
});

test('if the worker cannot be started, the page says so @long', async ({ swarm }) => {
  const { page } = swarm;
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

test('a chunk that fails to load is retried or reported, and the rest of the page keeps working @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  let failures = 0;
  await page.route(/\/side-panel-[^/]*\.js$/, (route) => (failures++ < 2 ? route.abort() : route.continue()));
  await page.route(/\/view-overlays-[^/]*\.js$/, (route) => route.abort());
  let lost = 0;
  await page.route(/\/(commands|pointer|xterm-view|autosave)-[^/]*\.js$/, (route) =>
    lost++ < 4 ? route.abort() : route.continue(),
  );
  await swarm.open();
  await expect(page.getByText('A part of the page could not be loaded.')).toBeVisible();
  await swarm.clickOn('machine:node2');
  expect((await swarm.run('node1', 'docker node ls -q | wc -l')).screen).toBe('5');
  swarm.errors.splice(0);
});

test('parts that cannot be loaded share one notice, which returns with the next failure @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.route(/\/(view-overlays|raft-view|side-panel|chooser-dialog)-[^/]*\.js$/, (route) => route.abort());
  await swarm.open();
  const notices = page.getByRole('alert').filter({ hasText: 'could not be loaded' });
  await expect(notices).toHaveCount(1);
  await swarm.view('Raft').click();
  await swarm.timeBar.getByRole('button', { name: 'History', exact: true }).click();
  await expect(swarm.stage.locator('[data-load-failure]')).toBeAttached();
  await expect(notices).toHaveCount(1);
  await notices.getByRole('button', { name: 'Dismiss' }).click();
  await page.getByRole('banner').getByRole('button', { name: 'Learn' }).click();
  await expect(notices.getByRole('button', { name: 'Reload the page' })).toBeVisible();
  swarm.errors.splice(0);
});

test('dialogs say that they are loading, and open once their host is back @long', async ({ swarm }) => {
  const { page } = swarm;
  const code = /\/(share|chooser)-dialog-[^/]*\.js$/;
  const share = page.getByRole('button', { name: 'Share this moment' });
  const learn = page.getByRole('banner').getByRole('button', { name: 'Learn' });
  await page.route(code, (route) => route.fulfill({ status: 503, body: '' }));
  await swarm.open();
  await share.click();
  await learn.click();
  await expect.soft(page.getByRole('status').filter({ hasText: 'Loading…' })).toBeVisible();
  await expect(page.getByRole('alert').filter({ hasText: 'could not be loaded' })).toBeVisible();
  await page.unroute(code);
  for (const button of [learn, share]) {
    await expect(async () => {
      if (!(await page.getByRole('dialog').isVisible())) await button.click({ timeout: 2000 });
      await expect(page.getByRole('dialog')).toBeVisible({ timeout: 2000 });
    }).toPass({ timeout: 20_000 });
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }
  swarm.errors.splice(0);
});

test('the page stays if the other language cannot be reached @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.route(/\/de\/$/, (route) => route.abort());
  await swarm.open();
  await swarm.more('Deutsch');
  await expect(page.getByRole('alert').filter({ hasText: 'could not be loaded' })).toBeVisible();
  swarm.errors.splice(0);
});

test('theme and motion follow the system, and a chosen theme persists @long', async ({ swarm }) => {
  const { page } = swarm;
  const theme = () => page.evaluate(() => document.documentElement.dataset.theme);
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  await swarm.open();
  expect(await theme()).toBe('dark');
  const dark = await swarm.pixels();
  await swarm.more('Light theme');
  expect(await theme()).toBe('light');
  await swarm.painted();
  expect(await swarm.pixels()).not.toBe(dark);
  await swarm.open();
  expect(await theme()).toBe('light');

  // Reduced motion shows the same information.
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advanceUntil('a new leader', ({ quorum }) => quorum?.leader !== null, 45);
  await expect(swarm.raftTitle).toContainText('2 of 3 managers');
});
