/** `npx swarmscope` without a command: serves the built page as static hosting would. Each tab simulates its own cluster. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createAdaptorServer } from '@hono/node-server';
import { serveStatic } from '@hono/node-server/serve-static';
import { Hono } from 'hono';
import { builtPage } from './built-page.ts';
import { runCommand } from './command.ts';

/** Not a port of `serve`, `watch` or `npm start`: the page's service worker would answer in their place. */
const DEFAULT_PORT = 23700;
const HOST = '127.0.0.1';

const USAGE = `usage: swarmscope [--port ${DEFAULT_PORT}]   serves the page; the swarm is simulated in the browser
       swarmscope check FILE ...   tests whether a stack survives failures
       swarmscope grade ...        grades the results of a class by replay
       swarmscope serve ...        a simulated swarm for real docker clients
       swarmscope watch ...        the page on a real swarm

  --port P   the page's port on ${HOST}; 0 picks a free one
  --help, --version

Each command lists its options, as in swarmscope check --help.`;

/** Returns the port, or what is wrong with the arguments. */
function readPort(args: readonly string[]): number | string {
  const [option, value = '', extra] = args.flatMap((arg) =>
    arg.startsWith('--port=') ? ['--port', arg.slice(7)] : arg,
  );
  if (option === undefined) return DEFAULT_PORT;
  if (option !== '--port') return `unknown argument: ${option}`;
  if (extra !== undefined) return `unknown argument: ${extra}`;
  return /^\d{1,5}$/.test(value) && Number(value) <= 65_535 ? Number(value) : '--port must be 0 to 65535';
}

async function main(): Promise<void> {
  const port = readPort(process.argv.slice(2));
  if (typeof port === 'string') {
    console.error(`swarmscope: ${port}\n\n${USAGE}`);
    process.exitCode = 2;
    return;
  }
  const app = new Hono();
  // A translation's relative addresses need the trailing slash.
  app.get('/:language{[a-z][a-z]}', (context) => context.redirect(`${context.req.path}/`));
  // Without this, a browser may keep the old page for days after the package has been updated.
  app.use(async (context, next) => {
    context.header('Cache-Control', 'no-cache');
    await next();
  });
  app.get('*', serveStatic({ root: builtPage() }));
  const server = createAdaptorServer({ fetch: app.fetch }).listen(port, HOST);
  await once(server, 'listening');
  const address = `http://${HOST}:${(server.address() as AddressInfo).port}/`;
  console.log(`\n  Swarmscope is at ${address}\n  Stop it with Ctrl-C.\n`);
}

await runCommand({ name: 'swarmscope', usage: USAGE, portOption: '--port' }, main);
