// @module-tag slow
/** Whatever arrives on a connection, the servers go on. Vitest fails the run on an uncaught error, which would have ended the program. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { createAccessControl, TOKEN_HEADER } from './access-control.ts';
import { createEngineServer } from './engine-server.ts';
import { HostListeners } from './host-listeners.ts';
import { createPageServer } from './page-server.ts';
import { createSession } from './serve-cluster.ts';

const TOKEN = 'secret';
const RUNS = { seed: 1, numRuns: 200 };
const HOST = 'Host: 127.0.0.1';
const ACCESS = `${TOKEN_HEADER}: ${TOKEN}`;
const UPGRADE = [
  'Connection: Upgrade',
  'Upgrade: websocket',
  'Sec-WebSocket-Version: 13',
  `Sec-WebSocket-Key: ${Buffer.alloc(16).toString('base64')}`,
];

const access = createAccessControl(TOKEN);
const session = createSession();
const dist = mkdtempSync(join(tmpdir(), 'dist-'));
const servers = {
  page: createPageServer({ session, access, dist }),
  engine: createEngineServer({
    client: { stream: (request, onChunk) => session.openStream('node1', request, onChunk) },
    access,
  }),
};
const crashes: string[] = [];

const portOf = (server: Pick<Server, 'address'>): number => (server.address() as AddressInfo).port;
const head = (line: string, ...headers: string[]): Buffer =>
  Buffer.from([line, ...headers, '', ''].join('\r\n'), 'latin1');

beforeAll(async () => {
  mkdirSync(join(dist, 'de'));
  writeFileSync(join(dist, 'index.html'), '<html><head></head></html>');
  writeFileSync(join(dist, 'de/index.html'), '<html lang="de"><head></head></html>');
  await session.load(scenarioNamed('1+2')!, true);
  session.attach((message) => {
    if (message.type === 'crashed') crashes.push(message.message);
  });
  for (const server of Object.values(servers)) await once(server.listen(0, '127.0.0.1'), 'listening');
});

afterEach(async () => {
  vi.restoreAllMocks();
  expect(crashes).toEqual([]);
  expect((await get(servers.page, '/')).status).toBe(200);
  expect((await get(servers.engine, '/nodes')).status).toBe(200);
});

afterAll(() => {
  for (const server of Object.values(servers)) server.close().closeAllConnections();
  rmSync(dist, { recursive: true });
});

function get(server: Server, path: string): Promise<Response> {
  return fetch(`http://127.0.0.1:${portOf(server)}${path}`, { headers: { [TOKEN_HEADER]: TOKEN } });
}

/** Sends bytes on a new connection and ends or resets it. Resolves to the answer once the connection has closed. */
function exchange(server: Server, bytes: Buffer, reset = false): Promise<string> {
  return new Promise((resolve) => {
    let answer = '';
    const socket = connect(portOf(server), '127.0.0.1', () => {
      if (reset) socket.write(bytes, () => socket.resetAndDestroy());
      else socket.end(bytes);
    });
    socket.on('data', (piece) => (answer += piece.toString('latin1')));
    // A server may answer nonsense with a reset.
    socket.on('error', (error) => (answer += error.message));
    socket.on('close', () => resolve(answer));
  });
}

/** A masked WebSocket frame of less than 64 KiB. The mask is zero, which leaves the payload as it is. */
function frame(firstByte: number, payload: Buffer): Buffer {
  const { length } = payload;
  const size = length < 126 ? [0x80 | length] : [0x80 | 126, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([firstByte, ...size, 0, 0, 0, 0]), payload]);
}

const noise = fc.uint8Array({ maxLength: 40 }).map((bytes) => Buffer.from(bytes));
const requestLine = fc
  .tuple(
    fc.constantFrom('GET', 'GET', 'GET', 'POST', 'HEAD', 'CONNECT', 'OPTIONS', 'TRACE', 'get', ''),
    fc.oneof(
      fc.constantFrom('/', '//', '///', '/\\', '//[', '//:x', '*', 'http://', 'http://[', '/%', '/%00', '/..%2f..'),
      fc.constantFrom('/session', '/de', '/_ping', '/services/%', '/services/create', `/${'a'.repeat(300)}`),
      fc.string().map((text) => `/${text}`),
    ),
    fc.constantFrom('', '', '?token=%', '?filters={', `?token=${TOKEN}`),
    fc.constantFrom('HTTP/1.1', 'HTTP/1.1', 'HTTP/1.1', 'HTTP/1.0', 'HTTP/9', ''),
  )
  .map(([method, path, query, version]) => `${method} ${path}${query} ${version}`);
const header = fc
  .tuple(
    fc.constantFrom(
      'Host',
      'Origin',
      'Cookie',
      'Content-Length',
      'Transfer-Encoding',
      'Expect',
      'Upgrade',
      TOKEN_HEADER,
    ),
    fc.oneof(
      fc.constantFrom('', '[', '-1', '5', '99999999999', 'chunked', '100-continue', 'swarmscope-token=%', '\xff'),
      fc.string(),
    ),
  )
  .map(([name, value]) => `${name}: ${value}`);
const request = fc
  .tuple(requestLine, fc.array(header, { maxLength: 2 }), fc.boolean(), fc.boolean(), noise)
  .map(([line, headers, hasAccess, upgrades, body]) =>
    Buffer.concat([head(line, ...headers, HOST, ...(hasAccess ? [ACCESS] : []), ...(upgrades ? UPGRADE : [])), body]),
  );

describe.each(Object.entries(servers))('the %s server', (_, server) => {
  test('checks access before it reads the path', async () => {
    const upgrade = (...headers: string[]) => exchange(server, head('GET // HTTP/1.1', HOST, ...UPGRADE, ...headers));
    expect(await upgrade()).toMatch(/^HTTP\/1.1 401 /);
    expect(await upgrade('Cookie: swarmscope-token=%')).toMatch(/^HTTP\/1.1 401 /);
    expect(await upgrade(ACCESS)).toMatch(/^HTTP\/1.1 400 /);
  });

  test('survives malformed request lines, headers and upgrades, and connections that are reset', async () => {
    await fc.assert(
      fc.property(request, fc.boolean(), async (bytes, reset) => {
        expect(await exchange(server, bytes, reset)).not.toMatch(/^HTTP\/1.1 500 /);
      }),
      RUNS,
    );
  });
});

test('the page server survives malformed frames and messages', async () => {
  const type = fc.constantFrom('call', 'time', 'view', 'drawn', 'terminal-open', 'terminal-input', 'constructor');
  const call = fc.record({ call: fc.constantFrom('load', 'run', 'request', 'fault', 'advance', 'look', 'nothing') });
  const message = fc.record(
    { type, id: fc.nat(), call: fc.oneof(call, fc.jsonValue()), host: fc.constant('node1'), speed: fc.string() },
    { requiredKeys: ['type'] },
  );
  const frames = fc.oneof(
    noise,
    fc.tuple(fc.nat(255), noise).map(([firstByte, payload]) => frame(firstByte, payload)),
    fc.oneof(message, fc.jsonValue()).map((value) => frame(0x81, Buffer.from(JSON.stringify(value)))),
  );
  const opening = head('GET /session HTTP/1.1', HOST, ACCESS, ...UPGRADE);
  await fc.assert(
    fc.property(fc.array(frames, { minLength: 1, maxLength: 3 }), async (sent) => {
      expect(await exchange(servers.page, Buffer.concat([opening, ...sent]))).toMatch(/^HTTP\/1.1 101 /);
    }),
    RUNS,
  );
});

test('the engine server survives bodies of the wrong shape', async () => {
  const path = fc.constantFrom('services/create', 'networks/create', 'secrets/create', 'containers/create', 'build');
  const field = fc.constantFrom('Name', 'Image', 'Data', 'Labels', 'TaskTemplate', 'Mode', 'IPAM', 'HostConfig');
  const body = fc.oneof(fc.jsonValue({ maxDepth: 2 }), fc.dictionary(field, fc.jsonValue({ maxDepth: 2 })));
  await fc.assert(
    fc.property(path, body, async (where, value) => {
      const response = await fetch(`http://127.0.0.1:${portOf(servers.engine)}/${where}`, {
        method: 'POST',
        headers: { [TOKEN_HEADER]: TOKEN },
        body: JSON.stringify(value),
      });
      await response.arrayBuffer();
      expect(crashes).toEqual([]);
    }),
    { ...RUNS, endOnFailure: true },
  );
});

test('an error in handling a message ends that connection alone', async () => {
  const logged = vi.spyOn(console, 'error').mockReturnValue();
  const failure = new Error('cannot handle this');
  vi.spyOn(session, 'attach').mockReturnValueOnce({
    receive: () => {
      throw failure;
    },
    close: () => undefined,
  });
  const socket = new WebSocket(`ws://127.0.0.1:${portOf(servers.page)}/session?token=${TOKEN}`);
  await once(socket, 'open');
  socket.send('{"type":"open-stop"}');
  await once(socket, 'close');
  expect(logged).toHaveBeenCalledWith(failure);
});

test('a busy port of a host that starts later is reported, and does not end the server', async () => {
  const busy = createServer();
  await once(busy.listen(0, '127.0.0.1'), 'listening');
  const other = createSession();
  const onFailure = vi.fn();
  const logged = new Promise((resolve) => {
    vi.spyOn(console, 'error').mockImplementation(resolve);
    onFailure.mockImplementation(resolve);
  });
  const basePort = portOf(busy) - 1;
  const listeners = new HostListeners({ session: other, access, address: '127.0.0.1', basePort, onFailure });
  const start = scenarioNamed('1+2')!;
  await other.load({ ...start, hosts: start.hosts.slice(0, 1), workers: 0, services: [] }, true);
  expect(await logged).toMatch(/^serve: node1 has no Engine API: .*EADDRINUSE/);
  expect(onFailure).not.toHaveBeenCalled();
  listeners.close();
  busy.close();
});

test.each(['/de/', '/de'])('%s is the German page, connected to the same cluster', async (path) => {
  const response = await get(servers.page, `${path}?view=raft`);
  expect(response.url).toMatch(/\/de\/\?view=raft$/);
  expect(await response.text()).toMatch(/lang="de".*<meta name="swarmscope-session" content="\.\.\/session"/s);
});
