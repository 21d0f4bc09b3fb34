/** The browser's own storage keeps the work through a crash, damage and a full disk. `src/testing/page` has the further cases. */

import { readFileSync } from 'node:fs';
import { type BrowserContext, expect, type Locator, type Page } from '@playwright/test';
import { openFile, showOpen } from '../support/open.ts';
import { lab } from '../support/sheet-page.ts';
import { SwarmPage, test } from '../support/swarm-page.ts';

/** Opens the page in another tab. */
async function openTab(context: BrowserContext, address = './'): Promise<SwarmPage> {
  const swarm = new SwarmPage(await context.newPage());
  await swarm.openRunning(address);
  return swarm;
}

const hashOf = (page: Page) => page.evaluate(async () => (await window.swarmscope.share()).hash);

/** Kills the tab's process without warning the page. */
async function kill(page: Page): Promise<void> {
  const crashed = page.waitForEvent('crash');
  const session = await page.context().newCDPSession(page);
  // A crashed tab cannot reply.
  session.send('Page.crash').catch(() => {});
  await crashed;
  await page.close();
}

/** Writes a dump of localStorage and IndexedDB from an empty page, so that the app is not running meanwhile. */
async function restoreStorage(page, dump) {
  await page.route('**/empty', (route) => route.fulfill({ contentType: 'text/html', body: '<title>empty</title>' }));
  await page.goto('./empty');
  await page.evaluate(async (saved) => {
    for (const [name, value] of Object.entries(saved.localStorage)) localStorage.setItem(name, value);
    for (const database of saved.indexedDB) {
      const request = indexedDB.open(database.name, database.version);
      request.onupgradeneeded = () => {
        for (const { name, keyPath, records } of database.stores) {
          const store = request.result.createObjectStore(name, { keyPath });
          for (const record of records) store.put(record);
        }
      };
      await new Promise((resolve, reject) => Object.assign(request, { onsuccess: resolve, onerror: reject }));
      request.result.close();
    }
  }, dump);
}

/** Six days take far longer to replay than any test. */
const ENDLESS = 6 * 24 * 3600 * 1e6;

const progress = (page: Page): Locator => page.getByRole('region', { name: 'Replaying the history' });

const notice = (page: Page): Locator => page.getByRole('complementary', { name: 'Saved work' });

async function sessionOf(page: Page, change: object): Promise<string> {
  const { file } = await page.evaluate(() => window.swarmscope.share());
  return JSON.stringify({ ...JSON.parse(file), ...change });
}

const openSaved = (page: Page, text: string): Promise<void> => openFile(page, { name: 'session.json', text });

test('a killed tab is restored without a question, and can start over', async ({ swarm, context }) => {
  const { page } = swarm;
  await swarm.open('./?start=1+2');
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker service create -d --name api --replicas 2 nginx:1.26');
  await swarm.advance(2);
  await terminal.enter('echo remember > note.txt');
  await page.keyboard.press('Escape');
  await swarm.advance(0.5);
  await swarm.view('Raft').click();
  // A command returns only when everything before it is saved.
  await swarm.run('node1', 'docker volume create saved');

  const hash = await hashOf(page);
  await kill(page);

  const again = await openTab(context);
  expect(await hashOf(again.page)).toBe(hash);
  expect((await again.snapshot()).services.map(({ name }) => name)).toContain('api');
  const note = again.page.getByRole('complementary', { name: 'Saved work' });
  await expect(note).toContainText('Restored your last cluster: 1 manager, 2 workers');
  await expect(again.page.getByRole('tab', { name: 'Raft' })).toHaveAttribute('aria-selected', 'true');
  const screen = await again.openTerminal('node1');
  await screen.expectText(/Cluster restored/);
  await screen.enter('cat note.txt');
  await again.advance(0.2);
  await screen.expectText(/remember\n/);
  // The notice would close by itself after 20 s, so this does not wait for it.
  await again.painted();
  expect(await note.count(), 'a command closes the notice').toBe(0);
  expect(again.errors).toEqual([]);
});

test('saving goes on after the browser has emptied its database, and a damaged autosave can be downloaded', async ({
  swarm,
  page,
  context,
}) => {
  await swarm.open('./?start=1+0');
  await swarm.run('node1', 'docker config create before /etc/hostname');
  const devTools = await context.newCDPSession(page);
  await devTools.send('Storage.clearDataForOrigin', { origin: new URL(page.url()).origin, storageTypes: 'indexeddb' });
  await swarm.run('node1', 'docker config create after /etc/hostname');
  await page.reload();
  await page.evaluate(() => window.swarmscope.ready);
  expect((await swarm.run('node1', 'docker config ls --format {{.Name}} | sort')).stdout).toBe('after\nbefore\n');

  await page.goto('./favicon.svg');
  await page.evaluate(
    () =>
      new Promise<void>((resolve) => {
        const request = indexedDB.open('swarmscope');
        request.onsuccess = () => {
          const batches = request.result.transaction('batches', 'readwrite').objectStore('batches');
          const all = batches.getAll();
          all.onsuccess = () => {
            for (const batch of all.result)
              batches.put({ ...batch, inputs: batch.inputs.map(() => ({ kind: 'nonsense' })) });
            batches.transaction.oncomplete = () => resolve();
          };
        };
      }),
  );

  const again = await openTab(context);
  const note = again.page.getByRole('complementary', { name: 'Saved work' });
  await expect(note).toContainText('cannot be opened');
  const download = again.page.waitForEvent('download');
  await note.getByRole('button', { name: 'Download it' }).click();
  expect((await download).suggestedFilename()).toBe('swarmscope-kept.json');
  expect((await again.snapshot()).services.map(({ name }) => name)).toContain('web');
  expect(again.errors).toEqual([]);
});

test('the autosaves of a newer version are left alone, and a full storage is reported until there is room', async ({
  page,
  context,
}) => {
  await page.goto('./favicon.svg');
  await page.evaluate(
    () =>
      new Promise<void>((resolve) => {
        localStorage.setItem('swarmscope.kept', 'from-the-future');
        const request = indexedDB.open('swarmscope', 99);
        request.onupgradeneeded = () => request.result.createObjectStore('all-new');
        request.onsuccess = () => {
          request.result.close();
          resolve();
        };
      }),
  );
  await page.close();
  const first = await openTab(context);
  await expect(first.page.getByRole('complementary', { name: 'Saved work' })).toContainText('newer version');
  const [worker] = first.page.workers();
  await worker.evaluate(`{
  const { put } = IDBObjectStore.prototype;
  self.isFull = true;
  IDBObjectStore.prototype.put = function (value) {
    if (self.isFull) throw new DOMException('', 'QuotaExceededError');
    return put.call(this, value);
  };
}`);
  await first.run('node1', 'docker service create -q -d --name api nginx:1.26');
  const warning = first.page.getByRole('complementary', { name: 'Not saved' });
  await expect(warning).toBeVisible();
  await worker.evaluate('self.isFull = false');
  await expect(warning).toBeHidden();
  await first.page.close();
  const again = await openTab(context);
  expect((await again.snapshot()).services.map(({ name }) => name)).toContain('api');
});

test('the storage of earlier releases opens with its unsaved text, and My work lists and resumes it', async ({
  swarm,
  page,
  browser,
}) => {
  const sample = 'src/testing/testdata/saved-3.0.0/2-workspace-autosave.json';
  await restoreStorage(page, JSON.parse(readFileSync(sample, 'utf8')));
  await swarm.openRunning();
  await expect(page.locator('.cm-line', { hasText: 'const TITLE' })).toContainText('// Not saved yet');
  await page.close();

  const earlier = new SwarmPage(await browser.newPage());
  await restoreStorage(
    earlier.page,
    JSON.parse(readFileSync('src/testing/testdata/saved-activities/my-work.json', 'utf8')),
  );
  const headers = { 'Access-Control-Allow-Origin': '*' };
  await earlier.page.route('https://teacher.test/**', (route) =>
    route.fulfill({ body: lab('docker ps').replace('Lab', 'Lab A'), headers }),
  );
  await earlier.openRunning('./?lesson=leader-dies');
  const rows = (await showOpen(earlier.page)).getByRole('listitem');
  await expect(rows).toHaveText([/^Lab A/, /^The leader dies/, /^Voting app/]);
  await rows.getByRole('button', { name: /^Lab A/ }).click();
  await expect(earlier.page.getByRole('region', { name: 'Lab sheet' })).toContainText('Lab A');
  expect(earlier.errors).toEqual([]);
});

test('a cancelled or refused file leaves the cluster as it was, and says so', async ({ swarm, page }) => {
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=4');
  const before = await swarm.snapshot();
  await openSaved(page, await sessionOf(page, { at: ENDLESS, executed: 1e12 }));
  await expect(progress(page)).toContainText('of 144:00:00');
  await progress(page).getByRole('button', { name: 'Cancel' }).click();
  await expect(notice(page)).toContainText('Your cluster was kept');
  await openSaved(page, '{"swarmscope":2}');
  await expect(page.getByRole('dialog', { name: 'The cluster could not be opened' })).toContainText(
    'Your cluster was kept',
  );
  expect(await swarm.snapshot()).toEqual(before);
});
