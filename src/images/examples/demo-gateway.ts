/** The gateway of `embair/swarm-demo`: an nginx that sends API paths to their services and the rest to the web app. */

import type { Program } from '../../engine/runtime/program.ts';
import { callingServer } from '../servers/calling-server.ts';
import { html, page, pathOf, served } from '../servers/http-server.ts';
import { API_PORT, COLLECTIONS } from './demo-api.ts';

const SERVER = 'nginx/1.27.4';

export const demoGateway: Program = callingServer({
  name: 'demo-gateway',
  timeoutSeconds: 30,
  start(context) {
    context.log('stderr', '[notice] 1#1: start worker processes');
    context.sockets.listen(80);
  },
  handle(context, incoming, { upstream }) {
    const first = /^(?:\/api(?=\/))?[^/]*\/([^/]*)/.exec(pathOf(incoming))?.[1];
    const service = COLLECTIONS.find((name) => name === first);
    const host = service ?? 'webapp';
    const port = service ? API_PORT : 80;
    if (!upstream) return { calls: [{ name: 'upstream', host, port, request: incoming.request }] };
    if (!('failure' in upstream)) return served(context, SERVER, upstream);
    context.log('stderr', `[error] upstream ${host}:${port}: ${upstream.failure}`);
    const title = upstream.failure === 'timed out' ? '504 Gateway Time-out' : '502 Bad Gateway';
    return served(context, SERVER, html(Number.parseInt(title, 10), page(title, [`<h1>${title}</h1>`])));
  },
});
