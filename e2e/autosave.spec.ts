/** Autosave: a killed tab is restored, each tab has its own cluster, and a damaged store does no harm. */
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { openFile, showOpen } from './support/open.ts';
import { SwarmPage, test, waitForAutosave } from './support/swarm-page.ts';

/** Opens the page in another tab. */
async function openTab(context: BrowserContext, address = './'): Promise<SwarmPage> {
  const swarm = new SwarmPage(await context.newPage());
  await swarm.openRunning(address);
  return swarm;
}

const pause = (page: Page) => page.evaluate(() => window.swarmscope.time.pause());
const hashOf = (page: Page) => page.evaluate(async () => (await window.swarmscope.share()).hash);

test('a killed tab is restored without a question, and can start over', async ({ swarm, context }) => {
  const { page } = swarm;
  await swarm.open('./?start=1+2');
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker service create -d --name api --replicas 2 nginx:1.26');
  await swarm.advance(2);
  await terminal.enter('echo remember > note.txt');
  await swarm.advance(0.5);
  await swarm.run('node1', 'docker node ls');
  await page.keyboard.press('Escape');
  await swarm.view('Raft').click();
  const hash = await hashOf(page);
  await page.close();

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
  // A command closes the notice, and the next visit brings it back.
  await again.openRunning();
  await note.getByRole('button', { name: 'Start over' }).click();
  await expect(note).toBeHidden();
  expect((await again.snapshot()).services.map(({ name }) => name)).not.toContain('api');
  expect(again.errors).toEqual([]);
});

/** Kills the tab's process without warning the page. */
async function kill(page: Page): Promise<void> {
  const crashed = page.waitForEvent('crash');
  const session = await page.context().newCDPSession(page);
  // A crashed tab cannot reply.
  session.send('Page.crash').catch(() => {});
  await crashed;
  await page.close();
}

// `src/worker/autosave/killed-tab.test.ts` does this fifty times without a browser.
test('a tab killed during commands keeps every acknowledged one @long', async ({ context, page }) => {
  // It opens the page eight times.
  test.slow();
  await page.close();
  const acknowledged = new Set<string>();
  let heard = () => {};
  await context.exposeFunction('acknowledge', (name: string) => {
    acknowledged.add(name);
    heard();
  });
  for (let round = 0; round < 8; round++) {
    const swarm = await openTab(context);
    const own = swarm.page;
    const there = (await swarm.snapshot()).services.map(({ name }) => name);
    expect(
      [...acknowledged].filter((name) => !there.includes(name)),
      `lost by kill ${round}`,
    ).toEqual([]);
    const enough = new Promise<void>((resolve) => {
      let left = 1 + ((round * 7) % 4);
      heard = () => --left === 0 && resolve();
    });
    await own.evaluate((number) => {
      const { acknowledge } = window as unknown as { acknowledge(name: string): Promise<void> };
      const goOn = async (count: number): Promise<void> => {
        const name = `s${number}-${count}`;
        await window.swarmscope.run('node1', `docker service create -q -d --replicas 0 --name ${name} nginx:1.26`);
        void acknowledge(name);
        return goOn(count + 1);
      };
      void goOn(0);
    }, round);
    // The next command is under way.
    await enough;
    await kill(own);
  }
  expect(acknowledged.size).toBeGreaterThanOrEqual(16);
});

test('a tab killed while time runs keeps its history up to then @long', async ({ context, page }) => {
  await page.close();
  const first = await openTab(context);
  await first.run('node2', 'docker service scale web=4');
  await first.page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await pause(first.page);
  const [hash, at] = await first.page.evaluate(async () => {
    const shared = await window.swarmscope.share();
    return [shared.hash, shared.at / 1e6] as const;
  });
  await first.page.evaluate(() => window.swarmscope.time.speed(50));
  await first.page.evaluate(() => window.swarmscope.time.play());
  await first.page.waitForFunction((from) => window.swarmscope.time.now() > from + 20, at);
  await first.page.close();
  const again = await openTab(context);
  await pause(again.page);
  const now = await again.page.evaluate(() => window.swarmscope.time.now());
  expect(now).toBeGreaterThan(at);
  await again.page.evaluate((moment) => window.swarmscope.time.look(moment), at);
  expect(await hashOf(again.page)).toBe(hash);
});

test('each tab has its own cluster, and a new one offers a copy of the last @long', async ({ context, page }) => {
  await page.close();
  const first = await openTab(context);
  await pause(first.page);
  await first.run('node1', 'docker service create -q -d --name mine nginx:1.26');
  const second = await openTab(context);
  await waitForAutosave(second.page);
  expect((await second.snapshot()).services.map(({ name }) => name)).not.toContain('mine');
  const note = second.page.getByRole('complementary', { name: 'Saved work' });
  await expect(note).toContainText('open in another tab');
  await second.run('node1', 'docker service create -q -d --name other nginx:1.26');
  await first.run('node1', 'docker service rm mine');
  await first.run('node1', 'docker service create -q -d --name mine2 nginx:1.26');
  await note.getByRole('button', { name: 'Open a copy here' }).click();
  await expect.poll(async () => (await second.snapshot()).services.map(({ name }) => name)).toContain('mine2');
  const hash = await hashOf(first.page);
  await first.page.reload();
  await first.page.evaluate(() => window.swarmscope.ready);
  expect(await hashOf(first.page)).toBe(hash);
});

test('a tab reloaded before its first autosave does not restore the previous cluster @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./');
  await waitForAutosave(page);
  await page.route(/\/worker-(?!client)[^/]*\.js$/, (route) =>
    route.fulfill({ contentType: 'text/javascript', body: '' }),
  );
  await page.goto('./?start=1+2');
  await expect(page.getByRole('banner')).toBeVisible();
  await page.unrouteAll({ behavior: 'wait' });
  await page.reload();
  await page.evaluate(() => window.swarmscope.ready);
  expect((await swarm.snapshot()).machines).toHaveLength(3);
});

test('a replaced cluster is in sight in the list, and is not called the last one @long', async ({ swarm, page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await swarm.open('./?start=1+2');
  await swarm.run('node1', 'docker service create -q -d --name mine nginx:1.26');
  await swarm.open('./?start=3+2');
  await showOpen(page);
  const replaced = page.getByRole('region', { name: 'My work' }).getByRole('button', { name: /^1 manager, 2 workers/ });
  await expect(replaced).toBeInViewport();
  await replaced.click();
  await expect(page.getByRole('complementary', { name: 'Saved work' })).toContainText('Restored from My work');
});

test('a URL that names a scenario wins, except on a reload @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./');
  await swarm.run('node1', 'docker service create -q -d --name api nginx:1.26');
  await swarm.open('./?start=1+2');
  expect((await swarm.snapshot()).machines.length).toBe(3);
  await swarm.run('node1', 'docker service create -q -d --name later nginx:1.26');
  const hash = await hashOf(page);
  await page.reload();
  await page.evaluate(() => window.swarmscope.ready);
  expect(await hashOf(page)).toBe(hash);
  // The first cluster is still saved.
  await showOpen(page);
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^A first swarm.*--name api/ })
    .click();
  await expect.poll(async () => (await swarm.snapshot()).services.map(({ name }) => name)).toContain('api');
});

test('a damaged autosave is reported and can be downloaded @long', async ({ context, page }) => {
  await page.close();
  const first = await openTab(context);
  await first.run('node1', 'docker service create -q -d --name api nginx:1.26');
  await first.page.evaluate(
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
  await first.page.close();
  const again = await openTab(context);
  const note = again.page.getByRole('complementary', { name: 'Saved work' });
  await expect(note).toContainText('cannot be opened');
  const download = again.page.waitForEvent('download');
  await note.getByRole('button', { name: 'Download it' }).click();
  expect((await download).suggestedFilename()).toBe('swarmscope-kept.json');
  expect((await again.snapshot()).services.map(({ name }) => name)).toContain('web');
  expect(again.errors).toEqual([]);
});

test('the autosaves of a newer version are left alone @long', async ({ context, page }) => {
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
  await pause(first.page);
  await first.run('node1', 'docker service create -q -d --name api nginx:1.26');
  const hash = await hashOf(first.page);
  await first.page.close();
  const again = await openTab(context);
  expect(await hashOf(again.page)).toBe(hash);
});

test('saved work with another outcome opens with its files, and says what differs @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./');
  await swarm.run('node1', 'echo remember > note.txt');
  const saved = JSON.parse(
    await page.evaluate(async () => (await window.swarmscope.share({ include: ['note.txt'] })).file),
  );
  saved.hash = 'another engine';
  const open = async () => {
    await openFile(page, { name: 'saved.json', text: JSON.stringify(saved) });
    await expect(page.getByRole('dialog')).toBeHidden();
  };
  const notice = page.getByRole('complementary', { name: 'Saved work' });
  await open();
  await expect(notice).toBeHidden();
  saved.outcome.summary.leader = 'node3';
  await open();
  await expect(notice).toContainText('node1 is the leader now. It was node3.');
  expect(await page.evaluate(() => window.swarmscope.run('node1', 'cat note.txt'))).toMatchObject({
    screen: 'remember',
  });
  await notice.getByRole('button', { name: 'Dismiss' }).click();
  await expect(notice).toBeHidden();
  expect(swarm.errors).toEqual([]);
});
