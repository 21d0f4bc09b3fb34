/** The user's JavaScript in the page's worker, which downloads its engine at the first use. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

const RUNTIME = /\/node-runtime-[^/]*\.js$/;
const SERVER = "let n = 0; http.createServer((request, response) => response.end('Visit ' + ++n)).listen(3000)";
const CREATE = `docker service create -q --name counter --replicas 2 -p 8081:3000 node:26-alpine node -e "${SERVER}"`;
const VISITS = 'for i in 1 2 3 4; do curl -s node1:8081; done';

test.use({ serviceWorkers: 'block' });

test('each replica counts for itself, and only such code loads the JavaScript engine', async ({ swarm, context }) => {
  let downloads = 0;
  await context.route(RUNTIME, (route) => {
    downloads++;
    return route.continue();
  });
  await swarm.open();
  await swarm.run('node1', 'docker run --rm node:26-alpine echo hi');
  expect(downloads).toBe(0);
  await swarm.run('node1', CREATE);
  expect((await swarm.run('node1', VISITS)).stdout).toMatch(/^(Visit \d+\s*){4}$/);
  expect(downloads).toBe(1);
});

test('the simulation waits while the engine cannot be downloaded @long', async ({ swarm, context }) => {
  let isBroken = true;
  await context.route(RUNTIME, (route) => (isBroken ? route.abort() : route.continue()));
  await swarm.open();
  const result = swarm.run('node1', CREATE);
  const notice = swarm.page.getByRole('alert').filter({ hasText: 'could not be downloaded' });
  await expect(notice).toBeVisible();
  isBroken = false;
  expect((await result).exit).toBe(0);
  await expect(notice).toHaveCount(0);
  expect(swarm.errors.splice(0).filter((error) => error.startsWith('uncaught'))).toEqual([]);
});

// The browser's own stack must hold whatever QuickJS allows, or the outcome would depend on the browser.
test('endless recursion is an error that the program can catch @long', async ({ swarm }) => {
  await swarm.open();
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
