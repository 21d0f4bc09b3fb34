import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { connectDaemon, type DaemonClient, DaemonError } from './daemon-client.ts';

let server: http.Server;

/** Starts a daemon that answers every request with `answer`. */
async function answering(answer: (response: http.ServerResponse) => void): Promise<DaemonClient> {
  server = http.createServer((_, response) => answer(response));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return connectDaemon({ kind: 'tcp', host: '127.0.0.1', port: (server.address() as AddressInfo).port, tls: null });
}

afterEach(() => {
  server.closeAllConnections();
  server.close();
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
