/** The gateway of `embair/swarm-demo`: an nginx that sends API paths to their services and the rest to the web app. */

import type { Program } from '../../engine/runtime/program.ts';
import { memoized } from '../../lib/memoized.ts';
import { callingServer } from '../servers/calling-server.ts';
import { html, page, pathOf, served } from '../servers/http-server.ts';
import { API_PORT, COLLECTIONS } from './demo-api.ts';

const SERVER = 'nginx/1.27.4';

const upstreamOf = memoized((path) => {
  const first = /^(?:\/api(?=\/))?[^/]*\/([^/]*)/.exec(path)?.[1];
  const service = COLLECTIONS.find((name) => name === first);
  return service ? { host: service, port: API_PORT } : { host: 'webapp', port: 80 };
});

export const demoGateway: Program = callingServer({
  name: 'demo-gateway',
  timeoutSeconds: 30,
  start(context) {
    context.log('stderr', '[notice] 1#1: start worker processes');
    context.sockets.listen(80);
  },
  handle(context, incoming, { upstream }) {
    const { host, port } = upstreamOf(pathOf(incoming));
    if (!upstream) return { calls: [{ name: 'upstream', host, port, request: incoming.request }] };
    if (!('failure' in upstream)) return served(context, SERVER, upstream);
    context.log('stderr', `[error] upstream ${host}:${port}: ${upstream.failure}`);
    const title = upstream.failure === 'timed out' ? '504 Gateway Time-out' : '502 Bad Gateway';
    return served(context, SERVER, html(Number.parseInt(title, 10), page(title, [`<h1>${title}</h1>`])));
  },
});
