// @module-tag slow
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { connectDaemon, type DaemonClient, DaemonError } from './daemon-client.ts';

let server: http.Server;

/** Starts a daemon that answers pings with its API version, and every other request with `answer`. */
async function answering(answer: (response: http.ServerResponse) => void, version = '1.50'): Promise<DaemonClient> {
  server = http.createServer(({ url }, response) =>
    url === '/_ping' ? response.setHeader('Api-Version', version).end('OK') : answer(response),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return connectDaemon({ kind: 'tcp', host: '127.0.0.1', port: (server.address() as AddressInfo).port, tls: null });
}

afterEach(() => {
  server.closeAllConnections();
  server.close();
});

describe('the API version', () => {
  const echo = (response: http.ServerResponse) =>
    response.setHeader('Content-Type', 'application/json').end(`${JSON.stringify({ url: response.req.url })}\n`);

  it.each([
    ['1.41', '/v1.41'],
    ['1.100', '/v1.50'],
    ['', ''],
    ['../1', ''],
  ])('of a daemon that offers %j is %j, for streams too, and is asked once', async (offered, prefix) => {
    const daemon = await answering(echo, offered);
    const asked: unknown[] = [];
    server.on('request', ({ url }) => asked.push(url));
    await daemon.get('/nodes');
    await daemon.events({}, () => {}).ended;
    expect(asked).toEqual(['/_ping', `${prefix}/nodes`, `${prefix}/events`]);
  });

  it('rises to the oldest that a later daemon accepts', async () => {
    const message = 'client version 1.50 is too old. Minimum supported API version is 1.55, please upgrade your client';
    const daemon = await answering((response) => {
      if (response.req.url?.startsWith('/v1.55/')) echo(response);
      else response.writeHead(400, { 'Content-Type': 'application/json' }).end(JSON.stringify({ message }));
    }, '1.60');
    await expect(daemon.get('/nodes')).rejects.toThrow('too old');
    expect(await daemon.get('/nodes')).toEqual({ url: '/v1.55/nodes' });
  });
});

it('at most eight requests run at once, and the others follow', async () => {
  const held: http.ServerResponse[] = [];
  let most = 0;
  let answered = 0;
  const daemon = await answering((response) => {
    most = Math.max(most, held.push(response));
    if (held.length < Math.min(8, 20 - answered)) return;
    answered += held.length;
    for (const one of held.splice(0)) one.end();
  });
  await Promise.all(Array.from({ length: 20 }, () => daemon.request({ method: 'GET', path: '/nodes' })));
  expect(most).toBe(8);
});

describe('a daemon’s answers', () => {
  it.each([
    ['broken JSON', '{"a":', 'the daemon answered with broken JSON'],
    ['text where an object belongs', '"x"', '/nodes: the answer is no JSON'],
  ])('%s is an error', async (_, body, message) => {
    const daemon = await answering((response) => response.setHeader('Content-Type', 'application/json').end(body));
    await expect(daemon.get('/nodes')).rejects.toThrow(message);
  });

  it('an event without an end ends the stream of events', async () => {
    const daemon = await answering((response) => {
      const more = () => void response.write('x'.repeat(65_536), (error) => !error && more());
      more();
    });
    expect(await daemon.events({}, () => {}).ended).toBe('a message without an end');
  });

  it('a rejected stream returns its whole response', async () => {
    const daemon = await answering((response) => {
      response.statusCode = 404;
      response.setHeader('Content-Type', 'application/json').end('{"message":"no such service"}');
    });
    const stream = daemon.stream({ method: 'GET', path: '/services/x/logs' }, () => {});
    expect(await stream.response).toMatchObject({ status: 404, body: { message: 'no such service' } });
    await stream.done;
  });

  it('closing a stream ends it, and a broken one is an error', async () => {
    const daemon = await answering((response) => void response.write('a'));
    const closed = daemon.stream({ method: 'GET', path: '/events' }, () => closed.close());
    await closed.done;
    const broken = daemon.stream({ method: 'GET', path: '/events' }, () => server.closeAllConnections());
    await expect(broken.done).rejects.toThrow('aborted');
  });

  it('an unreachable daemon is a distinct error', async () => {
    const daemon = await answering(() => {});
    await new Promise((resolve) => server.close(resolve));
    const stream = daemon.stream({ method: 'GET', path: '/events' }, () => {});
    await expect(stream.response).rejects.toBeInstanceOf(DaemonError);
    await expect(daemon.get('/nodes')).rejects.toBeInstanceOf(DaemonError);
  });
});
