/**
 * Serves the page over HTTP: the files of `dist`, and a WebSocket for the messages that otherwise pass between page and
 * worker (`src/protocol/worker-messages.ts`). Every feature of the page therefore works with a served cluster.
 */

import { readFile } from 'node:fs/promises';
import type { IncomingMessage, Server } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { join, normalize } from 'node:path';
import type { Duplex } from 'node:stream';
import { createAdaptorServer, type HttpBindings } from '@hono/node-server';
import { type Context, Hono } from 'hono';
import { bodyLimit } from 'hono/body-limit';
import { setCookie } from 'hono/cookie';
import { getMimeType } from 'hono/utils/mime';
import { getPath } from 'hono/utils/url';
import { type WebSocket, WebSocketServer } from 'ws';
import { percentDecoded } from '../../lib/percent-decoded.ts';
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import type { PageConnection } from '../../worker/session/session.ts';
import { type AccessControl, schemeOf, TOKEN_COOKIE } from './access-control.ts';
import { readMessage } from './read-message.ts';
import { parseTarget } from './request-target.ts';
import { pageAt, SESSION_PATH, tokenForm } from './server-pages.ts';

/** Proxies close a WebSocket that is silent, nginx after 60 s. It is silent while a page is hidden or shows the past. */
const PING_MS = 20_000;
const MAX_FORM_BYTES = 16 * 1024;
/** Anybody can cause a refusal, so only this many different ones are logged. */
const MAX_LOGGED = 50;

const NO_UPGRADE = `the page's WebSocket did not get through. A proxy must pass it on; nginx needs:
  proxy_http_version 1.1;
  proxy_set_header Upgrade $http_upgrade;
  proxy_set_header Connection "upgrade";`;

/** A page with more unsent data than this has stopped reading, and is disconnected. */
const MAX_BEHIND_BYTES = 64 * 1024 * 1024;

/** The English page is at `/`, and every other language in a folder named by its code. */
const PAGE_PATHS = ['/', '/:language{[a-z][a-z]}/'];

/** Each language has the manual in its folder. */
const FOLDER_PATHS = PAGE_PATHS.flatMap((page) => ['docs', 'docs/', 'read', 'read/'].map((folder) => page + folder));

/** The cluster that pages connect to: simulated or watched. */
export interface PageSource {
  attach(post: (message: WorkerMessage) => void): PageConnection;
}

/** A certificate with its private key, in PEM. */
export type KeyPair = Readonly<Record<'cert' | 'key', string>>;

export interface PageServerOptions {
  session: PageSource;
  access: AccessControl;
  /** Folder of the built page. */
  dist: string;
  /**
   * The prefix, such as `/swarm`, under which a proxy serves the page. Requests may come with or without it. It is empty if
   * there is none, and absent if the command has no option for it.
   */
  basePath?: string | undefined;
  /** With this, the server speaks only HTTPS. */
  https?: KeyPair | undefined;
}

type Environment = { Bindings: HttpBindings };

/** Creates the page's server. It is not listening yet. */
export function createPageServer(options: PageServerOptions): Server {
  const { session, access, basePath = '', https } = options;
  const server = createAdaptorServer({
    fetch: createApp(options).fetch,
    ...(https && { createServer: createHttpsServer, serverOptions: https }),
  }) as Server;
  const sockets = new WebSocketServer({ noServer: true, maxPayload: 16 * 1024 * 1024 });
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    // After an upgrade request Node.js no longer handles the errors of a socket, such as a reset.
    socket.on('error', () => socket.destroy());
    const url = parseTarget(request.url);
    const denial = access.denial(request.headers, request.url ?? '/');
    if (denial || !url || withoutPrefix(url.pathname, basePath) !== SESSION_PATH) {
      const status = denial?.status ?? (url ? 404 : 400);
      socket.end(`HTTP/1.1 ${status} -\r\nConnection: close\r\n\r\n`, () => socket.destroy());
      return;
    }
    sockets.handleUpgrade(request, socket, head, (page) => {
      page.on('error', () => page.terminate());
      // `?trial` only tests whether a WebSocket gets through, so it is closed normally (1000) at once.
      if (url.searchParams.has('trial')) page.close(1000);
      else guarded(page, () => connectPage(session, page));
    });
  });
  return server;
}

const withoutPrefix = (path: string, prefix: string): string =>
  path.startsWith(`${prefix}/`) ? path.slice(prefix.length) : path;

/** Returns true for a folder that is none of the page's own, such as a proxy's prefix that was not configured. */
const isForeignFolder = (path: string): boolean =>
  /^(\/[\w-]+)+\/?$/.test(path) && !/^(\/[a-z]{2})?(\/docs|\/read)?\/?$/.test(path);

/** Returns the request's own address plus `suffix`. It is relative, because a proxy may have stripped a prefix. */
function sameAddress({ req }: Context, suffix = ''): string {
  const { pathname, search } = new URL(req.url);
  return `./${pathname.split('/').at(-1)}${suffix}${search}`;
}

function createApp({ access, dist, basePath: configured, https }: PageServerOptions): Hono<Environment> {
  const basePath = configured ?? '';
  const app = new Hono<Environment>({ getPath: (request) => withoutPrefix(getPath(request), basePath) });
  const logged = new Set<string>();
  /** Refuses in the log too, because the operator may not be the one at the browser. */
  const refuse = (context: Context, message: string, status: 403 | 426): Response => {
    if (!logged.has(message) && logged.size < MAX_LOGGED) {
      logged.add(message);
      console.error(`refused: ${message}`);
    }
    return context.text(`${message}\n`, status);
  };
  /** Sets the cookie if the token is right. */
  const signIn = (context: Context<Environment>, token: string): boolean => {
    if (!access.isToken(token)) return false;
    const secure = https !== undefined || schemeOf(context.env.incoming.headers) === 'https';
    setCookie(context, TOKEN_COOKIE, token, { path: basePath || '/', httpOnly: true, secure, sameSite: 'Strict' });
    return true;
  };

  // The health check ignores the swarm, so that `swarmscope watch` is not restarted for the outage that it shows.
  app.get('/healthz', (context) => context.text('ok\n'));
  if (basePath !== '') app.get(basePath, (context) => context.redirect(sameAddress(context, '/')));
  app.post('*', bodyLimit({ maxSize: MAX_FORM_BYTES }));
  // Every other request needs the token. A posted form or `?token=` sets the cookie, and a browser without it gets the
  // form.
  app.use(async (context, next) => {
    const { req, env } = context;
    const denial = access.denial(env.incoming.headers, env.incoming.url ?? '/');
    if (denial?.status === 403) return refuse(context, denial.message, 403);
    const posted = req.method === 'POST' ? new URLSearchParams(await req.text()).get('token') : null;
    // Below a foreign path the browser would not send the cookie, and get the form again.
    if (posted !== null && signIn(context, posted.trim()))
      return isForeignFolder(req.path) ? context.notFound() : context.redirect(sameAddress(context), 303);
    if (!denial) {
      signIn(context, req.query('token') ?? '');
      return next();
    }
    const page = /^\/([a-z]{2}\/)?$/.test(req.path) ? { basePath, path: req.path } : null;
    if (!page && !req.header('Accept')?.includes('text/html')) return context.text(`${denial.message}\n`, 401);
    return context.html(tokenForm((posted ?? req.query('token')) !== undefined, page), 401);
  });
  app.all(SESSION_PATH, (context) => refuse(context, NO_UPGRADE, 426));
  app.get('/:language{[a-z][a-z]}', (context) => context.redirect(sameAddress(context, '/')));
  app.on('GET', PAGE_PATHS, async (context) => {
    const { path } = context.req;
    const html = await fileIn(dist, join(path.slice(1), 'index.html'));
    if (!html) return path === '/' ? context.text('the page has not been built\n', 404) : context.notFound();
    context.header('Cache-Control', 'no-store');
    // The page may also run a simulation of its own.
    return context.html(pageAt(html.toString('utf8'), basePath, path, context.req.query('simulate') === undefined));
  });
  app.on('GET', FOLDER_PATHS, ({ req, redirect }) =>
    redirect(req.path.endsWith('/') ? 'index.html' : `${req.path.split('/').at(-1)}/index.html`),
  );
  app.get('*', async (context) => {
    const path = percentDecoded(context.req.path);
    const bytes = path === null ? null : await fileIn(dist, path.slice(1));
    if (path === null || !bytes) return context.notFound();
    return context.body(new Uint8Array(bytes), 200, {
      'Content-Type': getMimeType(path) ?? 'application/octet-stream',
      'X-Content-Type-Options': 'nosniff',
    });
  });
  app.notFound((context) => {
    const prefix = /^((?:\/[\w-]+)+)\/?$/.exec(new URL(context.req.url).pathname)?.[1];
    if (configured === undefined || prefix === undefined) return context.text('404 Not Found', 404);
    const advice = `start Swarmscope with --base-path ${prefix} or SWARMSCOPE_BASE_PATH=${prefix}`;
    return context.text(`nothing is at ${prefix}. If your proxy serves the page there, ${advice}\n`, 404);
  });
  return app;
}

/** Reads a file below the folder. Returns null if there is none. */
async function fileIn(folder: string, path: string): Promise<Buffer | null> {
  const inside = normalize(path);
  if (inside.startsWith('..') || inside.includes('\0')) return null;
  try {
    return await readFile(join(folder, inside));
  } catch (error) {
    if (['ENOENT', 'EISDIR', 'ENOTDIR', 'ENAMETOOLONG'].includes((error as NodeJS.ErrnoException).code ?? ''))
      return null;
    throw error;
  }
}

function connectPage(session: PageSource, socket: WebSocket): void {
  const post = (message: WorkerMessage): void => {
    if (socket.bufferedAmount > MAX_BEHIND_BYTES) socket.terminate();
    else if (socket.readyState === socket.OPEN) socket.send(JSON.stringify(message));
  };
  const pinging = setInterval(() => socket.ping(), PING_MS).unref();
  socket.on('close', () => clearInterval(pinging));
  const page = session.attach(post);
  const receive = (text: string): void => {
    const reading = readMessage(text);
    if (reading.is === 'message') page.receive(reading.message);
    else if (reading.is === 'wrong-call') post({ type: 'failed', id: reading.id, message: reading.reason });
    else socket.close(1003, 'not a message of the page');
  };
  socket.on('message', (data) => guarded(socket, () => receive(String(data))));
  socket.on('close', () => guarded(socket, page.close));
}

/** Runs work for one page. An error ends that page's connection instead of the server. */
function guarded(socket: WebSocket, work: () => void): void {
  try {
    work();
  } catch (error) {
    console.error(error);
    socket.terminate();
  }
}
