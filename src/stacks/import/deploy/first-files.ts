/** Drafts the Dockerfile and the stack file that an application does not have yet. */
import { parseJson } from '../../../lib/parse-json.ts';
import { isRecord } from '../../../protocol/is-record.ts';
import type { Files } from '../project-files.ts';

export const REGISTRY_PORT = 5000;
const PUBLISHED_PORT = 8080;
const USUAL_PORT = 3000;
const PROGRAMS = ['app', 'server', 'index', 'main'].flatMap((name) =>
  ['js', 'mjs', 'cjs'].map((end) => `${name}.${end}`),
);

/** Thanks to the routing mesh, this name leads every node to the swarm's registry. */
export const imageInSwarm = (name: string): string => `127.0.0.1:${REGISTRY_PORT}/${name}`;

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

function manifestOf(files: Files): Record<string, unknown> {
  const manifest = parseJson(files.get('package.json')?.replace(/^\ufeff/, '') ?? '');
  return isRecord(manifest) ? manifest : {};
}

/** Lists the servers whose drivers the application depends on. */
export function serversUsed(files: Files): string[] {
  const { dependencies } = manifestOf(files);
  const isUsed = (driver: string): boolean => isRecord(dependencies) && driver in dependencies;
  return Object.entries(SERVERS).flatMap(([server, drivers]) => (drivers.some(isUsed) ? server : []));
}

/** Returns the command that starts the folder's Node.js program, or null if it has none. */
function startCommand(files: Files): string[] | null {
  const { scripts, main } = manifestOf(files);
  const script = isRecord(scripts) && typeof scripts.start === 'string' ? scripts.start.trim() : '';
  if (script !== '') return /^node( [\w./=-]+)+$/.test(script) ? script.split(' ') : ['npm', 'start'];
  const program = [main, ...PROGRAMS].find((name) => typeof name === 'string' && files.has(name));
  return program ? ['node', String(program)] : null;
}

export const isNodeProject = (files: Files): boolean => files.has('package.json') || startCommand(files) !== null;

/** Returns true if the folder holds an application that can be built, with a drafted Dockerfile if need be. */
export const isApplication = (files: Files): boolean => files.has('Dockerfile') || startCommand(files) !== null;

/** Guesses the port from `EXPOSE`, or else from the code. */
function portOf(files: Files): number {
  const exposed = /^\s*EXPOSE\s+(\d+)/im.exec(files.get('Dockerfile') ?? '');
  const inCode = [...files]
    .filter(([name]) => /\.[cm]?js$/.test(name))
    .map(([, text]) =>
      /(?:\.listen\(\s*|\benv\.PORT\b[^\n,;]*?(?:\|\||\?\?)\s*['"]?|\b(?:port|PORT)\s*=\s*)(\d{2,5})\b/.exec(text),
    )
    .find((match) => match !== null);
  return Number((exposed ?? inCode)?.[1] ?? USUAL_PORT);
}

/** Returns null unless the folder holds a Node.js program. */
export function firstDockerfile(files: Files): string | null {
  const command = startCommand(files);
  if (!command) return null;
  const install = files.has('package.json') ? 'COPY package*.json ./\nRUN npm install --omit=dev\n' : '';
  const words = command.map((word) => JSON.stringify(word)).join(', ');
  return `FROM node:26-alpine\nWORKDIR /app\n${install}COPY . .\nEXPOSE ${portOf(files)}\nCMD [${words}]\n`;
}

/** Returns the new files of a folder without a stack file. Without an application, the stack runs a web server. */
export function firstFiles(files: Files, name: string): Record<string, string> {
  const dockerfile = files.has('Dockerfile') ? null : firstDockerfile(files);
  const service = isApplication(files)
    ? `app:\n    image: ${imageInSwarm(name)}:v1\n    build: .\n    ports: ["${PUBLISHED_PORT}:${portOf(files)}"]`
    : `web:\n    image: nginx:alpine\n    ports: ["${PUBLISHED_PORT}:80"]`;
  return {
    'stack.yml': `services:\n  ${service}\n    deploy:\n      replicas: 1\n`,
    ...(dockerfile && { Dockerfile: dockerfile }),
  };
}
