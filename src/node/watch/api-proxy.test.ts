import { describe, expect, it } from 'vitest';
import type { ApiChunk, ApiRequest, ApiResponse } from '../../protocol/api.ts';
import { classifyRequest, createApiProxy } from './api-proxy.ts';
import type { DaemonClient } from './daemon-client.ts';
import { MASK } from './mask-credentials.ts';

const asked = (method: ApiRequest['method'], path: string, body?: unknown): ApiRequest => ({ method, path, body });

describe('classifying requests', () => {
  it.each([
    ['GET', '/nodes', 'read'],
    ['GET', '/services/web', 'read'],
    ['GET', '/services/web/logs', 'read'],
    ['HEAD', '/_ping', 'read'],
    ['POST', '/services/create', 'write'],
    ['POST', '/services/abc/update', 'write'],
    ['DELETE', '/nodes/abc', 'write'],
    ['GET', '/containers/json', 'refused'],
    ['POST', '/containers/create', 'refused'],
    ['POST', '/exec/abc/start', 'refused'],
    ['GET', '/swarm/unlockkey', 'refused'],
    ['POST', '/swarm/leave', 'refused'],
    ['DELETE', '/secrets/abc', 'refused'],
    ['GET', '/nodes/../containers/json', 'refused'],
    ['GET', '/nodes//json', 'refused'],
    ['GET', '/services/a/../../info', 'refused'],
    ['GET', '/nodes/a%2f..%2fcontainers', 'refused'],
    ['GET', '/nodes?x=/containers', 'refused'],
    ['GET', '/v1.41/nodes', 'refused'],
    ['POST', '/nodes', 'refused'],
  ] as const)('%s %s: %s', (method, path, verdict) => {
    expect(classifyRequest(asked(method, path))).toBe(verdict);
  });
});

const web = { ID: 'web', Version: { Index: 3 }, Spec: { Name: 'web', Env: ['DB_PASSWORD=hunter2', 'A=1'] } };

/** A daemon that remembers what reached it. */
function testDaemon(pieces: readonly Buffer[] = []): DaemonClient & { reached: ApiRequest[] } {
  const reached: ApiRequest[] = [];
  return {
    reached,
    stream(request, read) {
      reached.push(request);
      for (const piece of pieces) read(piece);
      const response = Promise.resolve({ status: 200, headers: {}, body: null, streaming: true });
      return { response, done: Promise.resolve(), close: () => {} };
    },
    async request(request): Promise<ApiResponse> {
      reached.push(request);
      return { status: 200, headers: {}, body: request.method === 'GET' ? web : {} };
    },
    get: async () => web,
    close: () => {},
    events: () => ({ ended: new Promise(() => {}), close: () => {} }),
  };
}

describe('the API proxy', () => {
  it('hides credentials', async () => {
    const { body } = await createApiProxy({ daemon: testDaemon(), confirm: null }).request(
      asked('GET', '/services/web'),
    );
    expect(body).toMatchObject({ Spec: { Env: [`DB_PASSWORD=${MASK}`, 'A=1'] } });
  });

  it.each([
    ['only watches', null, 403, 0],
    ['asks, and is told no', async () => false, 403, 0],
    ['asks, and is told yes', async () => true, 200, 1],
  ])('%s', async (_, confirm, status, reached) => {
    const daemon = testDaemon();
    const answer = await createApiProxy({ daemon, confirm }).request(asked('DELETE', '/services/web'));
    expect([answer.status, daemon.reached.length]).toEqual([status, reached]);
  });

  it('blocks all other requests, even if confirmed', async () => {
    const daemon = testDaemon();
    const answer = await createApiProxy({ daemon, confirm: async () => true }).request(
      asked('POST', '/containers/create', {}),
    );
    expect([answer.status, daemon.reached]).toEqual([403, []]);
  });

  it('restores masked values in an update', async () => {
    const daemon = testDaemon();
    const proxy = createApiProxy({ daemon, confirm: async () => true });
    const spec = { Name: 'web', Env: [`DB_PASSWORD=${MASK}`, 'A=2'] };
    await proxy.request(asked('POST', '/services/web/update', spec));
    expect(daemon.reached[0]?.body).toEqual({ Name: 'web', Env: ['DB_PASSWORD=hunter2', 'A=2'] });
  });

  it('rejects masked values that have no original', async () => {
    const daemon = testDaemon();
    const proxy = createApiProxy({ daemon, confirm: async () => true });
    const answer = await proxy.request(asked('POST', '/services/create', { Env: [`X_TOKEN=${MASK}`] }));
    expect([answer.status, daemon.reached]).toEqual([400, []]);
  });

  it('forwards no headers, because they may carry a registry password', async () => {
    const daemon = testDaemon();
    const headers = { 'X-Registry-Auth': 'aHVudGVyMg==' };
    await createApiProxy({ daemon, confirm: null }).request({ ...asked('GET', '/nodes'), headers });
    expect(daemon.reached[0]?.headers).toBeUndefined();
  });

  it('follows output, and hides credentials in it', async () => {
    const text = 'at postgres://me:hunter2@db\n';
    const daemon = testDaemon([Buffer.from([1, 0, 0, 0, 0, 0, 0, text.length]), Buffer.from(text)]);
    const chunks: ApiChunk[] = [];
    const query = { follow: '1', stdout: '1' };
    const request = { ...asked('GET', '/services/web/logs'), query };
    await createApiProxy({ daemon, confirm: null }).stream(request, (chunk) => chunks.push(chunk)).done;
    expect(daemon.reached[0]?.query).toEqual(query);
    expect(chunks).toEqual([{ stream: 'stdout', text: `at postgres://me:${MASK}@db\n` }]);
  });

  it("masks a service's credentials in its logs", async () => {
    const text = 'connecting as me with hunter2\n';
    const daemon = testDaemon([Buffer.from([1, 0, 0, 0, 0, 0, 0, text.length]), Buffer.from(text)]);
    const chunks: ApiChunk[] = [];
    const request = asked('GET', '/services/web/logs');
    await createApiProxy({ daemon, confirm: null }).stream(request, (chunk) => chunks.push(chunk)).done;
    expect(chunks).toEqual([{ stream: 'stdout', text: `connecting as me with ${MASK}\n` }]);
  });

  it('opens no other streams', async () => {
    const daemon = testDaemon();
    const stream = createApiProxy({ daemon, confirm: async () => true }).stream(
      asked('GET', '/containers/c/logs'),
      () => {},
    );
    expect([(await stream.response).status, daemon.reached]).toEqual([403, []]);
  });
});
