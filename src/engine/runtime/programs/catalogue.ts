/** Which program an image runs when nothing else is asked for, and which one a command line is. */

import { ownValue } from '../../../lib/go-template/own-value.ts';
import type { Image } from '../container.ts';
import { isPlainServer, metadataOf, repositoryOf } from '../image-metadata.ts';
import { runcFailed } from '../validate-config.ts';
import { mysql, postgres } from './database.ts';
import { drupal } from './drupal.ts';
import { hello } from './hello.ts';
import { hitCounter, isHitCounter } from './hit-counter.ts';
import type { Program } from './program.ts';
import { redis } from './redis.ts';
import { isExecutable, script } from './script.ts';
import { customers, gateway, invoices, products } from './shop.ts';
import { result, vote, worker } from './voting-app.ts';
import { isWaitForIt, waitingProgram } from './wait-for-it.ts';
import { elasticsearch, httpd, nginx, plainWeb, registry, visualizer, whoami } from './web.ts';
import { wordpress } from './wordpress.ts';

const waitForIt = waitingProgram({
  named: (name) => programNamed(name),
  forImage: (image) => programFor(image, [], []),
  script: script as Program,
}) as Program;

const PROGRAMS: readonly Program[] = [
  customers,
  drupal,
  elasticsearch,
  gateway,
  hello,
  hitCounter,
  httpd,
  invoices,
  mysql,
  nginx,
  plainWeb,
  postgres,
  products,
  redis,
  registry,
  result,
  script,
  visualizer,
  vote,
  waitForIt,
  whoami,
  wordpress,
  worker,
] as readonly Program[];

/** Servers by the name of their executable; by its path where other images have another program of that name. */
const SERVERS: Readonly<Record<string, Program>> = {
  nginx,
  'httpd-foreground': httpd,
  'apache2-foreground': httpd,
  httpd,
  hello,
  serve: plainWeb,
  elasticsearch,
  '/whoami': whoami,
  'redis-server': redis,
  postgres,
  mysqld: mysql,
  mariadbd: mysql,
} as Readonly<Record<string, Program>>;

/** Images whose executables say nothing (`npm start`): by the end of their repository. */
const APPS: readonly (readonly [RegExp, Program])[] = [
  [/(^|[/_-])vote$/, vote],
  [/(^|[/_-])result$/, result],
  [/votingapp[/_-]worker$|(^|\/)(vote|voting)[_-]?worker$|examplevotingapp_worker$/, worker],
  [/(^|\/)drupal$/, drupal],
  [/^registry$/, registry],
  [/^wordpress$/, wordpress],
  [/(^|[/_-])visualizer$/, visualizer],
  [/(^|[/_-])customers?$/, customers],
  [/(^|[/_-])products?$/, products],
  [/(^|[/_-])invoices?$/, invoices],
  [/(^|[/_-])(gateway|balancer)$/, gateway],
] as readonly (readonly [RegExp, Program])[];

/** Entry points that only prepare and then run their arguments. */
const WRAPPERS = /(^|\/)(docker-entrypoint\.sh|docker-php-entrypoint)$/;
/** They run somebody's own server; without a file, and nobody who types, they end at once, as a shell does. */
const INTERPRETERS = /^(python3?|node|php|ruby|irb|java|npm|npx|yarn|flask|gunicorn|uvicorn|rails)$/;
/** Commands that a script knows. */
const TOOLS = /^(sh|bash|ash|dash|sleep|tail|ping|echo|true|false|cat|curl|wget)$/;

/** The program for a container of `image` with this entry point and command (empty: the image's own). */
export function programFor(
  image: Image,
  entrypoint: readonly string[],
  command: readonly string[],
): { program: Program; argv: string[]; missing: string | null } {
  const own = entrypoint.length === 0;
  const argv = [...(own ? image.entrypoint : entrypoint), ...(command.length > 0 || !own ? command : image.command)];
  while (argv.length > 1 && WRAPPERS.test(argv[0]!)) argv.shift();
  const name = (argv[0] ?? '').slice((argv[0] ?? '').lastIndexOf('/') + 1);
  const app = own && command.length === 0 ? appOf(image) : undefined;
  const isInterpreter = INTERPRETERS.test(name) && mayInterpret(image);
  if (isInterpreter && !image.history && argv.slice(1).every((word) => word.startsWith('-')))
    return { program: script as Program, argv: ['sh'], missing: null };
  // What was built here is somebody's own server.
  const isOwnServer = own && command.length === 0 && image.history && !TOOLS.test(name);
  if (isHitCounter(image, argv)) return { program: hitCounter as Program, argv, missing: null };
  if (isWaitForIt(argv[0] ?? '') && hasFile(image, argv[0]!)) return { program: waitForIt, argv, missing: null };
  const server =
    app ??
    (own && isServing(image, command) ? plainWeb : undefined) ??
    ownValue(SERVERS, argv[0] ?? '') ??
    ownValue(SERVERS, name) ??
    (isOwnServer || isInterpreter ? plainWeb : undefined);
  const program = (server ?? script) as Program;
  // What an image runs by itself is there, even if nobody here knows what it does.
  const isThere = server !== undefined || (own && command.length === 0) || argv.length === 0 || isExecutable(argv[0]!);
  return { program, argv, missing: isThere ? null : missingText(argv[0]!) };
}

/** Was a file of this name copied into the image? */
function hasFile(image: Image, path: string): boolean {
  const name = path.slice(path.lastIndexOf('/') + 1);
  return Object.keys(image.files ?? {}).some((file) => file.endsWith(`/${name}`));
}

/** What the runtime says of a file that is not there. Source: runc's `libcontainer`, as containerd passes it on. */
function missingText(path: string): string {
  const why = path.includes('/') ? `stat ${path}: no such file or directory` : 'executable file not found in $PATH';
  return runcFailed(`unable to start container process: exec: "${path}": ${why}`);
}

function appOf(image: Image): Program | undefined {
  const repository = repositoryOf(image);
  return APPS.find(([pattern]) => pattern.test(repository))?.[1];
}

/** Is this a known server with this command: its own, one of the same program, or arguments. */
function isServing(image: Image, [first]: readonly string[]): boolean {
  if (!isPlainServer(repositoryOf(image))) return false;
  const hasProgram = image.entrypoint.length > 0 && !WRAPPERS.test(image.entrypoint[0]!);
  return first === undefined || first.startsWith('-') || first === image.command[0] || hasProgram;
}

/** Images that are known to be something else have no interpreter. */
function mayInterpret(image: Image): boolean {
  const info = metadataOf(repositoryOf(image));
  return info === undefined || INTERPRETERS.test(info.command[0] ?? '');
}

/** The program of a command that is run beside the main one (`docker exec`, a health check). */
export function commandFor(argv: readonly string[]): { program: Program; argv: readonly string[] } {
  return { program: script as Program, argv };
}

const BY_NAME = new Map(PROGRAMS.map((program) => [program.name, program]));

/** The program with this name, for a world that is put together again. */
export function programNamed(name: string): Program {
  const program = BY_NAME.get(name);
  if (!program) throw new Error(`runtime: no program ${name}`);
  return program;
}
