/**
 * Serves a user's own PHP or Flask page in place of the stand-in, if all that it does is to print text, the host name
 * and environment variables. Under the earlier rule `standInCode`, it also serves such Express pages.
 *
 * Simplified: the server starts and stops at once, logs no requests, reloads no source but PHP's, and has shorter headers and
 * error pages.
 */
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { httpResponse, type IncomingRequest } from '../../engine/runtime/sockets.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { decoded } from '../../lib/percent-decoded.ts';
import { imitationOf } from '../imitation.ts';
import { endsOnSignal, page, pathOf, sendResponse, served } from '../servers/http-server.ts';
import { OWN_PAGE } from '../servers/stand-in.ts';
import { typeOf } from '../servers/web.ts';
import { attempt, HTML, type Reply } from './page.ts';
import { phpReply, recognise, type Site } from './recognise.ts';

const SERVERS: Readonly<Record<Site['server'], { kind: string; header: string }>> = {
  apache: { kind: 'PHP', header: 'Apache' },
  php: { kind: 'PHP', header: '' },
  flask: { kind: 'Flask', header: 'Werkzeug' },
  gunicorn: { kind: 'Flask', header: 'gunicorn' },
  express: { kind: 'Express', header: '' },
};

export const ownPage: Program<Site> = {
  name: OWN_PAGE,
  accepts: (context, argv) => recognise(context, argv) !== null,
  start(context, argv) {
    const site = recognise(context, argv)!;
    const { port, isLoopback } = site.address;
    const address = `${isLoopback ? '127.0.0.1' : '0.0.0.0'}:${port}`;
    context.log(
      'stdout',
      `swarmscope: recognised ${site.file} as a simple ${SERVERS[site.server].kind} page. It is served on ${address}, without running its code.`,
    );
    if (isLoopback)
      context.log(
        'stdout',
        'swarmscope: only this container can reach 127.0.0.1. To accept other connections, listen on 0.0.0.0.',
      );
    for (const line of site.log) context.log('stdout', line);
    context.executes?.(imitationOf(context.image, 'page'));
    context.servesOwnPage?.();
    context.sockets.listen(port, 'tcp', isLoopback ? { addresses: ['127.0.0.1'] } : {});
    return site;
  },
  request(context, site, incoming) {
    const { status, type, body } = replyTo(context, site, incoming);
    const response = served(context, SERVERS[site.server].header, httpResponse(status, body, { 'Content-Type': type }));
    const { Server, ...headers } = response.headers;
    sendResponse(context, incoming, Server ? response : { ...response, headers });
  },
  signal: endsOnSignal,
};

function replyTo(context: ProgramContext, site: Site, incoming: IncomingRequest): Reply {
  const { method, protocol } = incoming.request;
  const path = pathOf(incoming);
  if (protocol !== 'http' || !path.startsWith('/')) return errorPage(400, 'Bad Request');
  if (SERVERS[site.server].kind === 'PHP') return fileReply(context, site, decoded(path));
  const isExpress = site.server === 'express';
  const reply = site.routes[isExpress ? path.toLowerCase().replace(/(.)\/$/, '$1') : decoded(path)];
  if (reply && (method === 'GET' || method === 'HEAD')) return reply;
  if (reply && method === 'OPTIONS') return notSimulated('OPTIONS');
  if (isExpress) return errorPage(404, `Cannot ${method} ${path}`);
  return reply ? errorPage(405, 'Method Not Allowed') : errorPage(404, 'Not Found');
}

function fileReply(context: ProgramContext, { file: index, server }: Site, path: string): Reply {
  const { files } = context;
  // The path is normalized first, so that `..` cannot leave the root.
  const full = files.resolve(index.replace(/\/index\.php$/, '') + files.resolve(path).replace(/\.php\/.*/, '.php'));
  const isFolder = files.isFolder(full);
  if (isFolder && !path.endsWith('/')) return notSimulated("A folder's address without its last slash");
  const candidates = isFolder ? [`${full}/index.php`, `${full}/index.html`] : [full];
  if (server === 'php' && !path.includes('.')) candidates.push(index);
  const file = candidates.find((candidate) => files.read(candidate) !== null);
  if (!file) return isFolder && server === 'apache' ? errorPage(403, 'Forbidden') : errorPage(404, 'Not Found');
  if (file.endsWith('.php')) return attempt(() => phpReply(context, file)) ?? notSimulated(`The code in ${file}`);
  return { status: 200, type: typeOf(file.slice(file.lastIndexOf('.') + 1)), body: files.read(file)! };
}

function errorPage(status: number, text: string): Reply {
  return { status, type: HTML, body: page(`${status} ${text}`, [`<h1>${escapeHtml(text)}</h1>`]) };
}

/** Like a stand-in's answer, this fails no health check. */
function notSimulated(what: string): Reply {
  return { status: 200, type: 'text/plain', body: `swarmscope: ${what} is not simulated.\n` };
}
