/** The page without its host: from its cache, through an update, and as a single file on a disk. */

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { seriousFindings } from '../support/axe.ts';
import { expectSoon, framedPage, openScriptedPage } from '../support/own-page.ts';
import {
  BUILD,
  type Release,
  readRelease,
  renamed,
  type StaticHost,
  startStaticHost,
  withFirstWorker,
} from '../support/static-host.ts';
import { SwarmPage, test } from '../support/swarm-page.ts';

const SINGLE_FILE = pathToFileURL(join(BUILD, 'swarmscope.html')).href;

test.use({ serviceWorkers: 'allow' });

const built = () => readRelease(BUILD);

interface WorkerVersion {
  versionId: string;
  registrationId: string;
  status: string;
}

let host: StaticHost;
test.beforeEach(async () => {
  host = await startStaticHost({ dropsHtml: true });
});
test.afterEach(() => host.close());

/** Opens the page and waits until the service worker of its own folder is active. */
async function install(swarm: SwarmPage, address: string): Promise<void> {
  await swarm.open(address);
  const state = (): Promise<string | undefined> =>
    swarm.page.evaluate(async (scope) => {
      const registrations = await navigator.serviceWorker.getRegistrations();
      return registrations.find((one) => one.scope === scope)?.active?.state;
    }, address);
  await expect.poll(state, { timeout: 90_000 }).toBe('activated');
}

/** Checks for an update, as the browser does after a navigation, and returns the final state of its installation. */
function update(page: Page): Promise<string | undefined> {
  return page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const worker = registration.installing ?? registration.waiting;
    if (worker?.state === 'installing') await new Promise((resolve) => worker.addEventListener('statechange', resolve));
    return worker?.state;
  });
}

/**
 * Chromium stops the old service worker to activate the new one. A request at that moment starts the old one again, and
 * the new one then waits until the old one has been idle for 30 s. Under a debugger such as Playwright, an idle worker
 * is never stopped, so this does it in the browser's place.
 */
async function stopOutgoingWorker(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const reported = new Promise<WorkerVersion[]>((resolve) =>
    session.once('ServiceWorker.workerVersionUpdated', ({ versions }) => resolve(versions)),
  );
  await session.send('ServiceWorker.enable');
  const versions = await reported;
  const waiting = versions.find(({ status }) => status === 'installed');
  const outgoing = versions.find((one) => one.status === 'activated' && one.registrationId === waiting?.registrationId);
  if (outgoing) await session.send('ServiceWorker.stopWorker', { versionId: outgoing.versionId });
  await session.detach();
}

async function expectNextRelease(page: Page): Promise<void> {
  let isOverdue = false;
  await expect(async () => {
    if (isOverdue) await stopOutgoingWorker(page);
    isOverdue = true;
    await expect(page.locator('html')).toHaveAttribute('data-release', 'next', { timeout: 8000 });
  }).toPass({ timeout: 60_000 });
  await page.waitForFunction(() => 'swarmscope' in window);
  await page.evaluate(() => window.swarmscope.ready);
}

async function accept(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Reload' }).click({ timeout: 90_000 });
  await expectNextRelease(page);
}

/** Removes all files from the host and the HTTP cache, except the service workers, which the browser checks whenever it likes. */
async function removeFiles(page: Page, release: Release): Promise<void> {
  host.deploy(new Map([...release].filter(([path]) => path.endsWith('sw.js'))));
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
}

const cacheNames = (page: Page): Promise<string[]> => page.evaluate(() => caches.keys());

test('after one visit, the page resumes without its host, and its search and manual work', async ({ swarm, page }) => {
  host.deploy(built());
  await install(swarm, host.address);
  await swarm.run('node1', 'docker service create -q -d --name api nginx:1.26');
  await removeFiles(page, built());
  await page.reload();
  await page.evaluate(() => window.swarmscope.ready);
  expect((await swarm.snapshot()).services.map(({ name }) => name)).toContain('api');
  expect((await swarm.run('node1', 'docker run -q --rm node:26-alpine node -p 6*7')).stdout).toBe('42\n');
  await openScriptedPage(swarm);
  await page.getByRole('button', { name: 'Run scripts' }).click();
  await expectSoon(swarm, framedPage(swarm).locator('p'), '42');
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

test('one tab accepts an update from the first release, and the other keeps working', async ({ swarm, context }) => {
  const { page } = swarm;
  const old = withFirstWorker(built());
  host.deploy(old);
  await install(swarm, host.address);
  await swarm.run('node1', 'docker service create -q -d --name api nginx:1.26');
  const other = new SwarmPage(await context.newPage());
  await other.open(`${host.address}?start=1+2`);
  const [oldCache] = await cacheNames(page);

  const next = renamed(built(), 'next');
  host.deploy(next);
  await expect.poll(() => update(page), { timeout: 90_000 }).toBe('installed');
  await expect(other.page.getByRole('button', { name: 'Reload' })).toBeVisible({ timeout: 90_000 });
  await accept(page);
  expect((await swarm.snapshot()).services.map(({ name }) => name)).toContain('api');

  await removeFiles(page, next);
  const scripts = [...old.keys()].filter((path) => /^assets\/.*\.js$/.test(path));
  const missing = await other.page.evaluate(async (paths) => {
    const responses = await Promise.all(paths.map((path) => fetch(path, { cache: 'no-store' })));
    await Promise.all(responses.map((response) => response.arrayBuffer()));
    return responses.filter(({ ok }) => !ok).map(({ url }) => url);
  }, scripts);
  expect(missing).toEqual([]);
  expect((await other.run('node1', 'docker node ls -q | wc -l')).screen).toBe('3');
  await accept(other.page);
  expect(other.errors).toEqual([]);

  await other.page.close();
  await swarm.open(host.address);
  await expect.poll(() => cacheNames(page), { timeout: 90_000 }).not.toContain(oldCache);
  expect(await cacheNames(page)).toEqual([expect.stringMatching(/-[0-9a-f]{16}next$/)]);
});

test('the single-file build works from disk', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open(`${SINGLE_FILE}?start=1+2`);
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker service create -q -d --name api nginx:1.26');
  await swarm.advance(5);
  expect((await swarm.snapshot()).tasks.filter(({ state }) => state === 'running').length).toBe(1);
  expect((await swarm.run('node1', 'docker service inspect api | jq -r .[0].Spec.Name')).screen).toContain('api');
  expect((await swarm.run('node1', 'docker run -q --rm node:26-alpine node -p 6*7')).stdout).toBe('42\n');
  await openScriptedPage(swarm);
  await expect(page.getByLabel('Browser window')).toContainText(/Scripts do not run in the single file.*Loading/);
  await swarm.browserButton.click();
  await page.getByRole('tab', { name: /Raft/ }).click();
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByRole('combobox').fill('mtls');
  await expect(page.getByRole('listbox')).toContainText('both sides prove their identity');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Learn' }).click();
  await expect(page.getByRole('dialog').locator('img').first()).toHaveJSProperty('naturalWidth', 360);
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /Create a swarm/ })
    .click();
  await expect(page.getByText('Step 1 of')).toBeVisible();
  const notices = await page.evaluate(() => document.lastChild?.textContent);
  for (const name of [
    'react-dom',
    'unbash',
    'jq-wasm',
    'quickjs-wasi',
    'express',
    '@fontsource-variable/jetbrains-mono',
  ])
    expect(notices).toContain(`\n${name} `);
});
