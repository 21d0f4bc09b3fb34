/** Drafts the Dockerfile and the stack file that an application does not have yet. */
import { parseJson } from '../../../lib/parse-json.ts';
import { isRecord } from '../../../protocol/is-record.ts';
import type { Plain } from '../../edit/edit-stack.ts';
import type { Files } from '../project-files.ts';

export const REGISTRY_PORT = 5000;
const PUBLISHED_PORT = 8080;
const USUAL_PORT = 3000;
const PROGRAMS = ['', 'src/', 'server/'].flatMap((folder) =>
  ['app', 'server', 'index', 'main'].flatMap((name) =>
    ['js', 'mjs', 'cjs', 'ts'].map((end) => `${folder}${name}.${end}`),
  ),
);
const SOURCE = /\.[cm]?[jt]s$/;
const LISTENS = /\.listen\(/;

/** Thanks to the routing mesh, this name leads every node to the swarm's registry. */
export const imageInSwarm = (name: string, port = REGISTRY_PORT): string => `127.0.0.1:${port}/${name}`;

/** Returns the files below a subfolder, by their names in it. */
export function filesBelow(files: Files, prefix: string): Files {
  return new Map(
    [...files].flatMap(([key, text]) => (key.startsWith(prefix) ? [[key.slice(prefix.length), text]] : [])),
  );
}

/** The servers that npm's drivers connect to. */
const SERVERS = {
  PostgreSQL: ['pg', 'postgres'],
  MySQL: ['mysql', 'mysql2', 'mariadb'],
  MongoDB: ['mongodb', 'mongoose'],
  Redis: ['redis', 'ioredis'],
  RabbitMQ: ['amqplib'],
};

export function manifestOf(files: Files): Record<string, unknown> {
  const manifest = parseJson(files.get('package.json')?.replace(/^\ufeff/, '') ?? '');
  return isRecord(manifest) ? manifest : {};
}

/** Lists the servers whose drivers the application depends on. */
export function serversUsed(files: Files): string[] {
  const { dependencies } = manifestOf(files);
  const isUsed = (driver: string): boolean => isRecord(dependencies) && driver in dependencies;
  return Object.entries(SERVERS).flatMap(([server, drivers]) => (drivers.some(isUsed) ? server : []));
}

function scriptOf(files: Files, name: string): string {
  const { scripts } = manifestOf(files);
  return isRecord(scripts) && typeof scripts[name] === 'string' ? scripts[name].trim() : '';
}

/** Returns the command that starts the folder's Node.js program, or null if it has none. */
function startCommand(files: Files): string[] | null {
  const commandOf = (name: string): string[] | null => {
    const script = scriptOf(files, name);
    // Nothing changes in a container, so there is nothing to watch.
    const plain = script.replace(/^(nodemon(?= [^-])|node --watch(?= ))/, 'node');
    if (/^node( [\w./=-]+)+$/.test(plain)) return plain.split(' ');
    return script === '' ? null : ['npm', ...(name === 'start' ? [] : ['run']), name];
  };
  const main = String(manifestOf(files).main).replace(/^\.\//, '');
  const named = [main, ...PROGRAMS].filter((name) => files.has(name));
  const listens = (name: string): boolean => LISTENS.test(files.get(name)!);
  const server = named.find(listens);
  const scripted =
    commandOf('start') ?? (server?.endsWith('js') ? null : ['dev', 'serve', 'server'].map(commandOf).find(Boolean));
  if (scripted) return scripted;
  if (!files.has('package.json')) {
    const program = server ?? named.find((name) => !name.includes('/'));
    return program ? ['node', program] : null;
  }
  // A subfolder with a `package.json` is a program of its own.
  const isOwn = (name: string): boolean => !/test|spec/.test(name) && !files.has(`${name.split('/')[0]}/package.json`);
  const program =
    server ?? [...files.keys()].find((name) => SOURCE.test(name) && isOwn(name) && listens(name)) ?? named[0];
  // npm then says that the script is missing.
  return program ? ['node', program] : ['npm', 'start'];
}

/** Returns true if the folder holds an application that can be built, with a drafted Dockerfile if need be. */
export const isApplication = (files: Files): boolean => files.has('Dockerfile') || startCommand(files) !== null;

const PORT_IN_CODE = /(?:\.listen\(\s*|\benv\.PORT\b[^\n,;]*?(?:\|\||\?\?)\s*['"]?|\b(?:port|PORT)\s*=\s*)(\d{2,5})\b/;

/** Returns the ports of `EXPOSE`, or else the one that the code seems to listen on. */
export function knownPorts(dockerfile: string, files: Files): number[] {
  const exposed = [...dockerfile.matchAll(/^\s*EXPOSE\s(.*)/gim)].flatMap(([, ports]) => ports!.match(/\d+/g) ?? []);
  if (exposed.length > 0) return exposed.map(Number);
  if (/^FROM (nginx|httpd|php\S*apache)\b/i.test(dockerfile.match(/^FROM .*/gim)?.at(-1) ?? '')) return [80];
  const sources = [...files].flatMap(([name, text]) => (SOURCE.test(name) || name.endsWith('.py') ? text : []));
  const inCode = [...sources.filter((text) => LISTENS.test(text)), ...sources]
    .map((text) => PORT_IN_CODE.exec(text))
    .find(Boolean);
  const port = /^PORT\s*=\s*["']?(\d+)/m.exec(files.get('.env') ?? '') ?? inCode;
  return port ? [Number(port[1])] : [];
}

/** Returns null unless the folder holds a Node.js program. */
export function firstDockerfile(files: Files): string | null {
  const command = startCommand(files);
  if (!command) return null;
  const runsFile = command[0] === 'node';
  const lacksFile =
    runsFile && !command.some((word) => ['', '.js'].some((end) => files.has(word.replace(/^\.\//, '') + end)));
  const isBuilt = lacksFile && scriptOf(files, 'build') !== '';
  // A script may need the tools among the development dependencies.
  const flags = runsFile && !isBuilt ? ' --omit=dev' : '';
  const install = files.has('package.json') ? `COPY package*.json ./\nRUN npm install${flags}\n` : '';
  const build = isBuilt ? 'RUN npm run build\n' : '';
  const words = command.map((word) => JSON.stringify(word)).join(', ');
  const [port = USUAL_PORT] = knownPorts('', files);
  return `FROM node:26-alpine\nWORKDIR /app\n${install}COPY . .\n${build}EXPOSE ${port}\nCMD [${words}]\n`;
}

interface FirstService {
  name: string;
  image: string;
  build?: Plain;
  /** The one that it listens on. */
  port: number | undefined;
}

export function firstStack(services: readonly FirstService[]): string {
  const yamlOf = (value: Plain): string =>
    typeof value === 'string' && /^[\w./-]+$/.test(value) ? value : JSON.stringify(value);
  const blocks = services.map(({ name, image, build, port = USUAL_PORT }, index) =>
    [
      `  ${name}:`,
      `image: ${image}`,
      ...(build ? [`build: ${yamlOf(build)}`] : []),
      `ports: ["${PUBLISHED_PORT + index}:${port}"]`,
      'deploy:\n      replicas: 1\n',
    ].join('\n    '),
  );
  return `services:\n${blocks.join('')}`;
}

/** Returns the new files of a folder without a stack file. Without an application, the stack runs a web server. */
export function firstFiles(files: Files, name: string): Record<string, string> {
  const dockerfile = files.has('Dockerfile') ? null : firstDockerfile(files);
  const service = isApplication(files)
    ? {
        name: 'app',
        image: imageInSwarm(`${name}:v1`),
        build: '.',
        port: knownPorts(files.get('Dockerfile') ?? '', files)[0],
      }
    : { name: 'web', image: 'nginx:alpine', port: 80 };
  return { 'stack.yml': firstStack([service]), ...(dockerfile && { Dockerfile: dockerfile }) };
}
