// @module-tag slow
/** The page's server, with the requests that it gets from a reverse proxy. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { createAccessControl } from './access-control.ts';
import { createPageServer } from './page-server.ts';

const ORIGIN = 'https://ops.example';
const COOKIE = { cookie: 'swarmscope-token=secret' };

const dist = mkdtempSync(join(tmpdir(), 'dist-'));
for (const folder of ['de', 'docs', 'assets']) mkdirSync(join(dist, folder));
for (const file of ['index.html', 'de/index.html', 'docs/index.html', 'assets/page.js'])
  writeFileSync(join(dist, file), `<head></head>${file}`);
afterAll(() => rmSync(dist, { recursive: true }));

async function serve(basePath = '/swarm', origins = [ORIGIN]) {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {});
  const session = { attach: () => ({ receive() {}, close() {} }) };
  const server = createPageServer({ session, access: createAccessControl('secret', origins), dist, basePath });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close().closeAllConnections();
    vi.restoreAllMocks();
    vi.useRealTimers();
  });
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    logged,
    async ask(path: string, headers: Record<string, string> = COOKIE, init: RequestInit = {}) {
      const response = await fetch(`http://${host}${path}`, { headers, redirect: 'manual', ...init });
      return { status: response.status, ...Object.fromEntries(response.headers), text: await response.text() };
    },
    async connect(path: string, origin = ORIGIN) {
      const socket = new WebSocket(`ws://${host}${path}`, { headers: COOKIE, origin });
      await once(socket, 'open');
      onTestFinished(() => socket.terminate());
      return socket;
    },
  };
}

describe.each([
  ['keeps', '/swarm'],
  ['strips', ''],
])('behind a proxy that %s the prefix', (_, prefix) => {
  test('the page, its files, the manual and the WebSocket answer the named origin, and no other', async () => {
    const { ask, connect } = await serve();
    for (const [path, file] of [
      ['/', 'index.html'],
      ['/de/', 'de/index.html'],
      ['/assets/page.js', 'assets/page.js'],
      ['/docs/index.html', 'docs/index.html'],
    ]) {
      expect((await ask(prefix + path, { ...COOKIE, origin: ORIGIN })).text).toContain(`</head>${file}`);
      expect((await ask(prefix + path, { ...COOKIE, origin: 'http://ops.example' })).status).toBe(403);
    }
    await connect(`${prefix}/session`);
    await expect(connect(`${prefix}/session`, 'https://elsewhere.example')).rejects.toThrow('403');
  });

  test.each([
    ['/de?view=raft', '/swarm/de/?view=raft'],
    ['/docs', '/swarm/docs/index.html'],
    ['/read', '/swarm/read/index.html'],
    ['/de/docs/', '/swarm/de/docs/index.html'],
  ])('the redirect of %s stays below the prefix', async (path, target) => {
    const { location } = (await (await serve()).ask(prefix + path)) as { location?: string };
    expect(new URL(location!, `${ORIGIN}/swarm${path}`).href).toBe(ORIGIN + target);
  });

  test('the cookie goes only to the prefix, and only over TLS if the proxy has it', async () => {
    const { ask } = await serve();
    expect(await ask(`${prefix}/de/?token=secret`, { 'x-forwarded-proto': 'https' })).toMatchObject({
      'set-cookie': 'swarmscope-token=secret; Path=/swarm; HttpOnly; Secure; SameSite=Strict',
    });
  });

  test('the health check needs no token', async () => {
    expect(await (await serve()).ask(`${prefix}/healthz`, {})).toMatchObject({ status: 200, text: 'ok\n' });
  });
});

test('the prefix without its slash leads to the page, and a longer name is not the prefix', async () => {
  const { ask } = await serve();
  expect(await ask('/swarm?token=secret', {})).toMatchObject({ status: 302, location: './swarm/?token=secret' });
  expect((await ask('/swarmassets/page.js')).status).toBe(404);
});

describe('the token', () => {
  const signIn = (token: string) => ({ method: 'POST', body: new URLSearchParams({ token }) });

  test('that is entered below the wrong path leads to advice, and not to the form again', async () => {
    const { ask } = await serve();
    const post = (path) => ask(path, { origin: ORIGIN }, signIn('secret'));
    expect(await post('/other/')).toMatchObject({ status: 404, text: expect.stringContaining('--base-path /other') });
    for (const path of ['/swarm/de/', '/swarm/docs/', '/docs/watch.html']) expect((await post(path)).status).toBe(303);
  });

  test('is posted by the form, so that no access log has it, and the address keeps its parameters', async () => {
    const { ask } = await serve();
    expect(await ask('/?embed=stage', {})).toMatchObject({ status: 401, text: expect.stringContaining('"post"') });
    expect(await ask('/?embed=stage', { origin: ORIGIN }, signIn('secret'))).toMatchObject({
      status: 303,
      location: './?embed=stage',
      'set-cookie': 'swarmscope-token=secret; Path=/swarm; HttpOnly; SameSite=Strict',
    });
  });

  test('is not taken from a form if it is wrong, too long or from another page', async () => {
    const { ask } = await serve();
    expect(await ask('/', {}, signIn('guess'))).toMatchObject({ status: 401, text: expect.stringContaining('wrong') });
    expect((await ask('/', {}, signIn('x'.repeat(20_000)))).status).toBe(413);
    expect((await ask('/', { origin: 'https://elsewhere.example' }, signIn('secret'))).status).toBe(403);
  });

  test('of an outdated link does not replace a good cookie', async () => {
    expect(await (await serve()).ask('/?token=old')).not.toHaveProperty('set-cookie');
  });
});

describe('a refusal says what to configure', () => {
  test('for an origin, in the response and once in the log', async () => {
    const { ask, logged } = await serve('', []);
    const advice = expect.stringContaining(`--origin ${ORIGIN}`);
    for (const path of ['/assets/page.js', '/session'])
      expect(await ask(path, { ...COOKIE, origin: ORIGIN })).toMatchObject({ status: 403, text: advice });
    expect(logged.mock.calls).toEqual([[advice]]);
  });

  test('for a prefix', async () => {
    const { ask } = await serve('');
    expect(await ask('/swarm/')).toMatchObject({ status: 404, text: expect.stringContaining('--base-path /swarm') });
  });

  test('for a proxy that does not pass WebSockets on', async () => {
    const { ask, logged } = await serve();
    const advice = expect.stringContaining('proxy_set_header Upgrade');
    expect(await ask('/session')).toMatchObject({ status: 426, text: advice });
    expect(logged.mock.calls).toEqual([[advice]]);
  });
});

test('a silent WebSocket is pinged before a proxy would close it', async () => {
  const { connect } = await serve();
  vi.useFakeTimers({ toFake: ['setInterval'] });
  const pinged = once(await connect('/session'), 'ping');
  vi.advanceTimersByTime(30_000);
  await expect(pinged).resolves.toHaveLength(1);
});
