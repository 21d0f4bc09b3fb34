/**
 * The web app from Docker's tutorials: a few lines of Python that count visitors in redis. An image built from such a
 * file takes its text, port and redis host from the source. Source: `docs.docker.com`, "Deploy a stack to a swarm" and
 * "Docker Compose Quickstart".
 * Simplified: Python is not interpreted. Any Flask app that calls `incr` matches, and its response is the `return` that
 * contains a number.
 */

import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { type AppResponse, type FlowTarget, type IncomingRequest, textRequest } from '../../engine/runtime/sockets.ts';
import { parseResp } from '../../lib/clients/redis-cli.ts';
import { imitationOf } from '../imitation.ts';
import { redisProblem } from '../redis/redis.ts';
import { callingServer } from '../servers/calling-server.ts';
import { html, logDate, pathOf, served, variable } from '../servers/http-server.ts';

const FLASK_PORT = 5000;
const SERVER = 'Werkzeug/3.1.3 Python/3.13.1';

export const hitCounter: Program = callingServer({
  name: 'hit-counter',
  timeoutSeconds: 10,
  start(context, argv, notes) {
    if (context.image?.history) context.executes?.(imitationOf(context.image, 'page'));
    const named = argv.find((word) => word.endsWith('.py')) ?? variable(context, 'FLASK_APP') ?? fromImage(context);
    const name = named.endsWith('.py') ? named : `${named}.py`;
    const folder = context.config.workingDir || context.image?.workingDir || '';
    notes.file = name.startsWith('/') ? name : `${folder}/${name}`;
    const port = portOf(context, argv, context.files.read(notes.file) ?? '');
    context.log('stdout', ` * Serving Flask app '${name.replace(/\.py$/, '')}'`);
    context.log('stderr', ` * Running on all addresses (0.0.0.0)\n * Running on http://127.0.0.1:${port}`);
    context.sockets.listen(port);
  },
  handle(context, incoming, { redis }, { file = '' }) {
    if (pathOf(incoming) !== '/') return answer(context, incoming, 404, page('404 Not Found', 'Not Found'));
    const source = context.files.read(file) ?? '';
    const key = /\.incr\(\s*['"]([^'"]+)/.exec(source)?.[1] ?? 'hits';
    if (!redis) return { calls: [{ name: 'redis', ...redisOf(source), request: textRequest(`INCR ${key}`) }] };
    if (!('failure' in redis)) return answer(context, incoming, 200, wordsOf(source, parseResp(redis.body)));
    context.log('stderr', `redis.exceptions.ConnectionError: ${redisProblem(redisOf(source), redis.failure)}`);
    return answer(context, incoming, 500, page('500 Internal Server Error', 'Internal Server Error'));
  },
});

/** Returns the file named by the image's variable, or Flask's default. */
function fromImage({ image }: ProgramContext): string {
  return image?.env?.find((entry) => entry.startsWith('FLASK_APP='))?.slice('FLASK_APP='.length) ?? 'app.py';
}

/** `flask run --port 8000`, `FLASK_RUN_PORT`, `app.run(port=8000)`. */
function portOf(context: ProgramContext, argv: readonly string[], source: string): number {
  const flag = /(?:--port[= ]|-p ?|(?:--bind|-b)[= ]\S*:)(\d+)/.exec(argv.join(' '))?.[1];
  const ofImage = context.image?.env?.find((entry) => entry.startsWith('FLASK_RUN_PORT='))?.split('=')[1];
  const inSource = /python/.test(argv[0] ?? '') ? /\.run\([^)]*\bport\s*=\s*(\d+)/.exec(source)?.[1] : undefined;
  return Number(flag ?? variable(context, 'FLASK_RUN_PORT') ?? ofImage ?? inSource ?? FLASK_PORT);
}

function redisOf(source: string): FlowTarget {
  const [, given = ''] = /\bRedis\(([^)]*)\)/.exec(source) ?? [];
  const host = /\bhost\s*=\s*['"]([^'"]+)/.exec(given)?.[1] ?? /^\s*['"]([^'"]+)/.exec(given)?.[1] ?? 'localhost';
  return { host, port: Number(/\bport\s*=\s*(\d+)/.exec(given)?.[1] ?? 6379), protocol: 'tcp' };
}

/** Returns the app's response text with the count filled in. */
function wordsOf(source: string, count: ReturnType<typeof parseResp>): string {
  const returned = [...source.matchAll(/\breturn\s+f?(['"])((?:\\.|(?!\1).)*\{[^}]*\}(?:\\.|(?!\1).)*)\1/g)].at(
    -1,
  )?.[2];
  const text = returned ?? 'Hello World! I have been seen {} times.\\n';
  const shown = 'text' in count ? count.text : '';
  return text.replace(/\{[^}]*\}/g, shown).replace(/\\(.)/g, (_, letter: string) => (letter === 'n' ? '\n' : letter));
}

function page(title: string, heading: string): string {
  return `<!doctype html>\n<html lang=en>\n<title>${title}</title>\n<h1>${heading}</h1>\n`;
}

function answer(context: ProgramContext, incoming: IncomingRequest, status: number, text: string): AppResponse {
  const { method, path } = incoming.request;
  const date = logDate(context.now).replace(/:(.*) .*/, ' $1');
  context.log('stderr', `${incoming.peer.address} - - [${date}] "${method} ${path} HTTP/1.1" ${status} -`);
  return served(context, SERVER, html(status, text));
}
