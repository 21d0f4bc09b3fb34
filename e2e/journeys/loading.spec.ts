/** The page takes input before all of its code has arrived, loads the rest on demand, and says what did not arrive. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { BUILD } from '../support/static-host.ts';
import { test, waitForAutosave } from '../support/swarm-page.ts';

const PAGE_CODE = /\/assets\/index-[^/]*\.js$/;

const TERMINAL = /\/xterm-view-[^/]*\.js$/;

const WORKER = /\/worker-(?!client)[^/]*\.js$/;

/** Returns once the HTML's own scripts have had their turn. */
async function openHtml(page: Page, address = './'): Promise<void> {
  await page.goto(address, { waitUntil: 'commit' });
  await page.waitForFunction(() => document.readyState !== 'loading');
}

const LESSON_CODE = /\/lesson-activity-[^/]*\.js$/;

const RUNTIME = /\/node-runtime-[^/]*\.js$/;

const SERVER = "let n = 0; http.createServer((request, response) => response.end('Visit ' + ++n)).listen(3000)";

const CREATE = `docker service create -q --name counter --replicas 2 -p 8081:3000 node:26-alpine node -e "${SERVER}"`;

const VISITS = 'for i in 1 2 3 4; do curl -s node1:8081; done';

test('the page draws the cluster before it has the engine, and keeps what is typed and clicked meanwhile', async ({
  swarm,
  page,
}) => {
  const [pageCode, worker, terminal] = await Promise.all(
    [PAGE_CODE, WORKER, TERMINAL].map((file) => swarm.holdBack(file)),
  );
  await openHtml(page);
  await expect(page.locator('#root')).toHaveText('Swarmscope Loading…');
  await page.keyboard.type('echo onx');
  await page.keyboard.press('Backspace');
  pageCode!();
  await expect(page.locator('[data-node]')).toHaveCount(5);
  await page.keyboard.type('e two');
  terminal!();
  await expect(page.locator('.xterm')).toBeVisible();
  await page.keyboard.type(' $((1 + 2))\n');
  await swarm.selectButton('node5, Worker').click();
  await page.getByRole('button', { name: 'Kill node5', exact: true }).click();
  worker!();
  await swarm.terminal('node1').expectText('one two 3');
  await expect(swarm.card('node5')).toContainText('Powered off');
  // Loading the cluster anew would have cleared the selection.
  await expect(swarm.selected).toHaveText('node5');
});

test("a lesson's link shows no other cluster first, keeps early typing, and downloads no other lesson", async ({
  swarm,
  page,
}) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const release = await swarm.holdBack(LESSON_CODE);
  await page.goto('./?lesson=init-and-join', { waitUntil: 'domcontentloaded' });
  await expect(page.getByRole('complementary', { name: 'Guide' })).toBeVisible();
  await expect(swarm.card('node1')).toHaveCount(0);
  await page.keyboard.type('wrong');
  await page.keyboard.press('Control+c');
  await page.keyboard.type('docker swarm init\n');
  release();
  await expect(swarm.card('node1')).toBeVisible();
  await expect(swarm.card('node1')).toContainText('Leader');
  await expect(page.locator('[data-ref^="service:"]')).toHaveCount(0);
  expect(requested.filter((url) => /\/(init-and-join|routing-mesh|one-machine)-/.test(url))).toEqual([
    expect.stringContaining('init-and-join'),
  ]);
});

test('code that cannot be downloaded is reported, and a command waits for it', async ({ swarm, page, context }) => {
  await test.step("the page's own code", async () => {
    await page.route(PAGE_CODE, (route) => route.abort());
    await openHtml(page);
    await expect(page.getByRole('alert')).toContainText('could not be loaded');
    await page.unroute(PAGE_CODE);
  });

  await test.step("a command's code", async () => {
    let isBroken = true;
    await context.route(/\/(further-programs|all-commands|registry)-[^/]*\.js$/, (route) =>
      isBroken ? route.abort() : route.continue(),
    );
    await page.getByText('Reload the page').click();
    await swarm.terminal('node1').expectText('docker@node1');
    await page.evaluate(() => window.swarmscope.time.pause());
    const result = swarm.run('node1', 'docker run -d --name own redis | wc -l || docker service rm web');
    const notice = page.getByRole('alert').filter({ hasText: 'could not be downloaded' });
    await expect(notice).toBeVisible();
    isBroken = false;
    expect(await result).toMatchObject({ exit: 0, stdout: '1\n' });
    await expect(notice).toHaveCount(0);
    await waitForAutosave(page);
    expect((await swarm.snapshot()).services.map(({ name }) => name)).toEqual(['web']);
    expect(swarm.errors.splice(0).filter((error) => error.startsWith('uncaught'))).toEqual([]);
  });
});

const SQL = /\/sql-[^/]*\.js$/;

test('JavaScript and SQL are loaded at their first use, and the page runs no other code', async ({
  swarm,
  page,
  context,
}) => {
  const requested: string[] = [];
  context.on('request', (request) => requested.push(request.url()));
  const downloads = (file: RegExp): number => requested.filter((url) => file.test(url)).length;
  await swarm.open();
  await swarm.run('node1', 'docker run --rm node:26-alpine echo hi');
  await swarm.run('node1', 'docker run -d --name db -e POSTGRES_PASSWORD=pw postgres:17');
  await swarm.run('node1', 'until docker exec db pg_isready; do sleep 1; done');
  expect([RUNTIME, SQL].map(downloads)).toEqual([0, 0]);
  await swarm.run('node1', CREATE);
  expect((await swarm.run('node1', VISITS)).stdout).toMatch(/^(Visit \d+\s*){4}$/);
  const query = 'SELECT sum(n) FROM generate_series(1, 10) n';
  expect((await swarm.run('node1', `docker exec db psql -U postgres -tAc '${query}'`)).stdout.trim()).toBe('55');
  expect([RUNTIME, SQL].map(downloads)).toEqual([1, 1]);

  // The browser's own stack must hold whatever QuickJS allows, or the outcome would depend on the browser.
  await test.step('endless recursion is an error that the program can catch', async () => {
    const ways = [
      '(function f() { f() })()',
      '(function f() { [1].map(f) })()',
      '(function f() { [1, 2].sort(f) })()',
      'JSON.parse(\\"[\\".repeat(1e5))',
      '(function f() { new f() })()',
      'eval(\\"(\\".repeat(1e5))',
    ];
    for (const way of ways) {
      const line = `docker run -q --rm node:26-alpine node -e "try { ${way} } catch { console.log('caught') }"`;
      expect((await swarm.run('node1', line)).screen.trim(), way).toBe('caught');
    }
  });

  await test.step('the content security policy blocks eval and injected scripts', async () => {
    const did = await page.evaluate(async () => {
      // Runs in a later task, because the browser exempts a test's own call from the policy.
      const evaluated = await new Promise<string>((resolve) => {
        setTimeout(() => {
          try {
            resolve(`did ${new Function('return 1 + 1')()}`);
          } catch (error) {
            resolve((error as Error).name);
          }
        });
      });
      const script = document.createElement('script');
      script.textContent = 'window.wasRun = true';
      document.body.append(script);
      const image = document.createElement('div');
      image.innerHTML = '<img src="x:" onerror="window.wasRun = true">';
      document.body.append(image);
      return evaluated;
    });
    expect(did).toBe('EvalError');
    await swarm.advance(1);
    expect(await page.evaluate(() => 'wasRun' in window)).toBe(false);
    // The browser logs each violation to the console.
    expect(swarm.errors.splice(0).every((text) => /Content Security Policy|x: csp/.test(text))).toBe(true);
  });
});

// WebKit runs a worker's entry a second time when a chunk imports it, and an empty session then takes over.
test("only the script that starts the worker names the worker's entry file", () => {
  const folder = join(BUILD, 'assets');
  const scripts = readdirSync(folder).filter((name) => name.endsWith('.js'));
  const entries = scripts.filter((name) => WORKER.test(`/${name}`));
  expect(entries).toHaveLength(1);
  const naming = scripts.filter((name) => readFileSync(join(folder, name), 'utf8').includes(entries[0]!));
  expect(naming).toHaveLength(1);
  // The worker must not wait for the page's code.
  expect(naming[0]).toMatch(/^(boot|first)-/);
  expect(readFileSync(join(folder, naming[0]!), 'utf8').includes('new Worker(')).toBe(true);
});

test('the code for the first picture has no schema library', async ({ request }) => {
  const html = await (await request.get('./')).text();
  const files = new Set(html.match(/(?<=(src|href)=")[^"]+\.js(?=")/g));
  const texts = await Promise.all([...files].map(async (file) => (await request.get(file)).text()));
  expect(texts.some((text) => text.includes('react.portal'))).toBe(true);
  expect([...files].filter((_, index) => texts[index]!.includes('valibot'))).toEqual([]);
});
