/** A new release arrives on a static host while tabs are open and the old files are still fresh in the HTTP cache. */
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { buildEarlierPage } from '../src/testing/bench/first-screen/earlier-page.ts';
import {
  type Release,
  readRelease,
  renamed,
  type StaticHost,
  startStaticHost,
  withFirstWorker,
} from './support/static-host.ts';
import { SwarmPage, test } from './support/swarm-page.ts';

test.use({ serviceWorkers: 'allow' });

const built = () => readRelease(join(import.meta.dirname, '../dist'));

interface WorkerVersion {
  versionId: string;
  registrationId: string;
  status: string;
}

let host: StaticHost;
test.beforeEach(async () => {
  host = await startStaticHost();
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

for (const [from, prepare, tag] of [
  ['this release', built, ' @long'],
  ['the first release', () => withFirstWorker(built()), ''],
] as const)
  test(`one tab accepts an update from ${from}, and the other keeps working${tag}`, async ({ swarm, context }) => {
    const { page } = swarm;
    const old = prepare();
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

test('Reload says that it is waiting while another tab keeps the old version busy @long', async ({
  swarm,
  context,
}) => {
  const { page } = swarm;
  host.deploy(built());
  await install(swarm, host.address);
  const other = new SwarmPage(await context.newPage());
  await other.open(`${host.address}?start=1+2`);
  host.deploy(renamed(built(), 'next'));
  await expect.poll(() => update(page), { timeout: 90_000 }).toBe('installed');

  const held = host.hold('assets/slow.js');
  await other.page.evaluate(() => void fetch('assets/slow.js').then((response) => response.text()));
  const answer = await held;
  await page.getByRole('button', { name: 'Reload' }).click({ timeout: 90_000 });
  await expect(page.getByRole('status').filter({ hasText: 'This tab reloads by itself' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Reload' })).toHaveCount(0);

  // A tab that goes on loading files starts the old worker again.
  const loading = other.page.evaluate(async () => {
    for (let count = 0; count < 200; count++) await (await fetch('manifest.webmanifest', { cache: 'no-store' })).text();
  });
  answer();
  await loading;
  await expectNextRelease(page);
});

test('a half-deployed release is not installed, and an update leaves the German page alone @long', async ({
  swarm,
  context,
}) => {
  const { page } = swarm;
  const old = built();
  const next = new Map([...renamed(old, 'next'), ...[...old].filter(([path]) => path.startsWith('de/'))]);
  host.deploy(old);
  await install(swarm, host.address);
  const german = new SwarmPage(await context.newPage());
  await install(german, `${host.address}de/`);
  await expect(german.page.getByRole('complementary').getByRole('button', { name: 'Neu laden' })).toHaveCount(0);

  host.deploy(new Map([...next, ['index.html', old.get('index.html')!]]));
  expect(await update(page)).not.toBe('installed');
  host.deploy(next);
  await expect.poll(() => update(page), { timeout: 90_000 }).toBe('installed');
  await accept(page);
  await expect.poll(() => cacheNames(page), { timeout: 90_000 }).toHaveLength(2);

  await removeFiles(page, next);
  await german.open(`${host.address}de/`);
  await expect(german.page.locator('html')).toHaveAttribute('lang', 'de');
  expect(german.errors).toEqual([]);
});

test('an update from the build of commit 81a9ddcf keeps the saved cluster @long', async ({ swarm }) => {
  test.setTimeout(400_000);
  const earlier = buildEarlierPage(join(import.meta.dirname, '..'), '81a9ddcf');
  test.skip(earlier === null, 'This clone does not have the commit.');
  const { page } = swarm;
  const tasks = async () => (await swarm.snapshot()).tasks.map(({ id, machine, state }) => [id, machine, state]);
  host.deploy(readRelease(earlier!));
  await install(swarm, host.address);
  await swarm.run('node1', 'docker service create -q -d --name api --replicas 3 nginx:1.26');
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advance(60);
  // The time alone is saved only now and then, while a command is saved before it returns.
  await swarm.run('node2', 'docker volume create saved');
  const before = await tasks();

  host.deploy(renamed(built(), 'next'));
  await expect.poll(() => update(page), { timeout: 90_000 }).toBe('installed');
  await accept(page);
  await expect(page.getByText('Restored your last cluster')).toBeVisible();
  expect(await tasks()).toEqual(before);
  expect((await swarm.machine('node1')).power).toBe(false);
});
