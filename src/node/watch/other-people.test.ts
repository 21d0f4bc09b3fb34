/** What the watcher sends once others can connect: logs only on request, and nothing without TLS in the example stack. */
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { parse } from 'yaml';
import { readArguments } from './arguments.ts';
import { issue } from './testdata/certificates.ts';
import { watchSwarm } from './watch-swarm.ts';

const authority = issue('authority');
const identity = issue('watcher', authority);
const read = (line, env = {}) =>
  readArguments(line.split(' ').filter(Boolean), () => 'made-up', { home: '/no/such/home', platform: 'linux', env });

function folderWith(files) {
  const folder = mkdtempSync(join(tmpdir(), 'watch-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

/** Watches a daemon on loopback that has one service. `asked` lists the paths that it gets. */
async function watch(line, env = {}) {
  const asked = [];
  const web = {
    ID: 'web',
    Spec: { Name: 'web', Mode: { Global: {} }, TaskTemplate: { ContainerSpec: { Image: 'nginx', TTY: true } } },
  };
  const info = { Swarm: { NodeID: 'm1', LocalNodeState: 'active', ControlAvailable: true } };
  const daemon = createServer((request, response) => {
    const path = request.url.replace(/^\/v[\d.]+|\?.*$/g, '');
    asked.push(path);
    if (path === '/events') return response.flushHeaders();
    response.setHeader('Content-Type', 'application/json');
    response.end(JSON.stringify({ '/info': info, '/_ping': {}, '/services': [web], '/services/web': web }[path] ?? []));
  });
  await once(daemon.listen(0, '127.0.0.1'), 'listening');
  const { options } = read(`-H tcp://127.0.0.1:${daemon.address().port} ${line}`, env);
  const watched = await watchSwarm({ ...options, host: '127.0.0.1', port: 0 }, 'dist');
  onTestFinished(() => {
    watched.close();
    daemon.close();
    daemon.closeAllConnections();
  });
  return { asked, watched, port: watched.server.address().port };
}

test.each([
  ['', true],
  ['--host 0.0.0.0', false],
  ['--origin https://ops.example.com', false],
  // With a token, the server answers to any name, so a proxy on this machine may lead to it.
  ['--token abc', false],
  ['--host 0.0.0.0 --allow-write', false],
  ['--host 0.0.0.0 --allow-logs', true],
])('with the arguments %j, logs are read: %s', async (line, isRead) => {
  const { asked, watched } = await watch(line);
  let screen = '';
  const page = watched.session.attach((message) => {
    if (message.type === 'terminal-output') screen += message.data;
  });
  page.receive({ type: 'terminal-open', host: 'manager', columns: 200, rows: 24 });
  page.receive({ type: 'terminal-input', host: 'manager', data: 'docker service logs --raw web; echo status=$?\r' });
  await vi.waitFor(() => expect(screen).toMatch(/status=\d/), 4000);
  expect(asked.includes('/services/web/logs')).toBe(isRead);
  expect(screen.includes('--allow-logs')).toBe(!isRead);
});

test('the example stack serves its page and its WebSocket over TLS only', async () => {
  const stack = parse(readFileSync(new URL('../../../examples/watch.yml', import.meta.url), 'utf8'));
  const { environment, secrets } = stack.services.watch;
  const files = { 'swarmscope-token': 'abc', 'swarmscope-cert': identity.cert, 'swarmscope-key': identity.key };
  expect(secrets).toEqual(Object.keys(files));
  expect(Object.keys(stack.secrets)).toEqual(secrets);
  const folder = folderWith(files);
  const env = Object.entries(environment).map(([name, value]) => [
    name,
    value.replace('/run/secrets', folder).replace(/\$\{\w+:-\}/, ''),
  ]);
  const { port } = await watch('--host 0.0.0.0', Object.fromEntries(env));
  const [response] = await once(get(`https://127.0.0.1:${port}/?token=abc`, { ca: authority.cert }), 'response');
  expect(response.headers['set-cookie'][0]).toMatch(/; Secure/);
  const socket = new WebSocket(`wss://127.0.0.1:${port}/session?token=abc`, { ca: authority.cert });
  expect(String((await once(socket, 'message'))[0])).toContain('"watched"');
  socket.close();
  await expect(fetch(`http://127.0.0.1:${port}/healthz`)).rejects.toThrow();
});

test.each([
  ['--https-cert cert', 'give both'],
  ['--https-key key', 'give both'],
  ['--https-cert missing --https-key key', 'no such file'],
  ['--https-cert key --https-key key', 'is not a PEM certificate'],
  ['--https-cert cert --https-key other', 'is not the key of'],
])('%s is refused', (line, reason) => {
  const folder = folderWith({ cert: identity.cert, key: identity.key, other: authority.key });
  expect(read(line.replace(/ (?=\w)/g, ` ${folder}/`))).toEqual({
    ok: false,
    message: expect.stringContaining(reason),
  });
});

test('a certificate that Windows has saved is accepted', () => {
  const saved = (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`;
  const folder = folderWith({ cert: saved(identity.cert), key: saved(identity.key) });
  expect(read(`--https-cert ${folder}/cert --https-key ${folder}/key`)).toMatchObject({ options: { https: {} } });
});
