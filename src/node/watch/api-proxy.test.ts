// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { ApiChunk, ApiRequest, ApiResponse } from '../../protocol/api.ts';
import { classifyRequest, createApiProxy } from './api-proxy.ts';
import { type DaemonClient, DaemonError } from './daemon-client.ts';
import { placeholderFor } from './mask-objects.ts';

const hidden = (value: string): string => placeholderFor(value, value);
const MASK = hidden('hunter2');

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
    expect(body).toMatchObject({ Spec: { Env: [`DB_PASSWORD=${MASK}`, expect.stringMatching(/^A=•+/)] } });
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

  it('masks a refusal that quotes a restored value', async () => {
    const daemon = testDaemon();
    daemon.request = async () => ({ status: 400, headers: {}, body: { message: 'invalid variable: hunter2' } });
    const update = asked('POST', '/services/web/update', { Env: [`DB_PASSWORD=${MASK}`] });
    const { body } = await createApiProxy({ daemon, confirm: async () => true }).request(update);
    expect(body).toEqual({ message: `invalid variable: ${MASK}` });
  });

  it('masks the passwords of other services and earlier tasks in a log', async () => {
    const text = 'tried sunshine and moonlight\n';
    const daemon = testDaemon([Buffer.from([1, 0, 0, 0, 0, 0, 0, text.length]), Buffer.from(text)]);
    const passwords: Record<string, string> = { '/services': 'sunshine', '/tasks': 'moonlight' };
    daemon.get = async (path) => [{ Spec: { Env: [`PASSWORD=${passwords[path] ?? ''}`] } }];
    const chunks: ApiChunk[] = [];
    const request = asked('GET', '/services/web/logs');
    await createApiProxy({ daemon, confirm: null }).stream(request, (chunk) => chunks.push(chunk)).done;
    expect(chunks).toEqual([{ stream: 'stdout', text: `tried ${hidden('sunshine')} and ${hidden('moonlight')}\n` }]);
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

  it('leaves the prefix of a log line intact', async () => {
    const prefix = 'com.docker.swarm.node.id=n,com.docker.swarm.service.id=s,com.docker.swarm.task.id=t ';
    const text = `${prefix}connecting with docker\n`;
    const daemon = testDaemon([Buffer.from([2, 0, 0, 0, 0, 0, 0, text.length]), Buffer.from(text)]);
    daemon.get = async () => ({ Spec: { Env: ['POSTGRES_PASSWORD=docker'] } });
    const chunks: ApiChunk[] = [];
    const request = { ...asked('GET', '/services/db/logs'), query: { details: '1' } };
    await createApiProxy({ daemon, confirm: null }).stream(request, (chunk) => chunks.push(chunk)).done;
    expect(chunks).toEqual([{ stream: 'stderr', text: `${prefix}connecting with ${hidden('docker')}\n` }]);
  });

  it('reads no logs whose credentials it could not learn', async () => {
    const daemon = testDaemon();
    daemon.get = () => Promise.reject(new DaemonError('busy', 503));
    const stream = createApiProxy({ daemon, confirm: null }).stream(asked('GET', '/services/db/logs'), () => {});
    await Promise.all([expect(stream.response).rejects.toThrow('busy'), expect(stream.done).rejects.toThrow('busy')]);
    expect(daemon.reached).toEqual([]);
  });

  it('reads neither logs as an object nor an object as logs, which would escape masking', async () => {
    const daemon = testDaemon();
    const proxy = createApiProxy({ daemon, confirm: null });
    const logs = await proxy.request(asked('GET', '/services/web/logs'));
    const config = await proxy.stream(asked('GET', '/configs/site'), () => {}).response;
    expect([logs.status, config.status, daemon.reached]).toEqual([403, 403, []]);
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
