/** The site that `npm start` serves. */

import { spawn } from 'node:child_process';
import { expect } from '@playwright/test';
import { freePorts } from '../../src/testing/free-ports.ts';
import { test } from '../support/swarm-page.ts';

test.use({ serviceWorkers: 'allow' });

const servers = [];
test.afterEach(() => {
  for (const server of servers.splice(0)) server.kill();
});

async function start() {
  const env = { ...process.env, PORT: String(await freePorts(1)) };
  const server = spawn(process.execPath, ['src/tooling/start.mjs'], {
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  servers.push(server);
  let printed = '';
  for await (const part of server.stdout.iterator({ destroyOnReturn: false })) {
    printed += part;
    if (printed.includes('Ctrl-C')) return { printed, address: /is at (\S+)/.exec(printed)[1] };
  }
  throw new Error(`The server has ended: ${printed}`);
}

test('npm start serves a bundled page and the manual, and a second start builds nothing', async ({ swarm, page }) => {
  // The first start builds the page.
  test.slow();
  await start();
  const { printed, address } = await start();
  expect(printed).not.toContain('Building');
  const requests = [];
  page.on('request', (request) => requests.push(request.url()));
  await swarm.open(address);
  expect((await swarm.run('node1', 'docker node ls')).screen).toContain('Leader');
  expect(requests.filter((url) => /\.tsx?$/.test(url))).toHaveLength(0);
  expect(await (await page.request.get(`${address}docs/`)).text()).toContain('Learn Swarm');

  // No service worker stays behind to answer for whatever uses the port next.
  await page.evaluate(() => navigator.serviceWorker.register('./sw.js'));
  await expect.poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0);
});
