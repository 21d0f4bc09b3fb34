/** Content for a file that the user did not give, with which the server that reads it starts. */
import type { ServiceConfig } from '../../cli/compose/stack-file.ts';
import { parseReference } from '../../engine/runtime/registry.ts';
import { isPlainServer, metadataOf } from '../../images/catalogue/metadata.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import { quoted } from '../recreate/swarm-commands.ts';
import { PASSWORD } from './guess-by-name.ts';

/** A service, and the path at which it sees the file. */
export interface Reader {
  service: Pick<ServiceConfig, 'image' | 'entrypoint' | 'command' | 'environment'> & {
    ports: readonly { target: number; protocol: string }[] | null;
    healthcheck: { test: readonly string[] | null } | null;
    deploy: { mode: string };
  };
  target: string;
}

const COMMENT = '# placeholder\n';

const nginxSite = (ports: readonly number[]): string =>
  `server {\n${ports.map((port) => `  listen ${port};\n`).join('')}  location / {\n    return 200 "placeholder\\n";\n  }\n}\n`;

const haproxyConfiguration = (ports: readonly number[]): string => `defaults
  mode http
  timeout connect 5s
  timeout client 30s
  timeout server 30s

frontend placeholder
${ports.map((port) => `  bind :${port}\n`).join('')}  http-request return status 200
`;

export const wordsOf = ({ entrypoint, command }: Reader['service']): string[] =>
  [...(entrypoint ?? []), ...(command ?? [])].flatMap((word) => word.split(/[\s=;]+/));

/** Port 80, the published ones, and that of the health check. */
function portsOf({ ports, healthcheck }: Reader['service']): number[] {
  const checked = /(?:localhost|127\.0\.0\.1)[: ](\d+)/.exec(healthcheck?.test?.join(' ') ?? '')?.[1];
  const published = (ports ?? []).flatMap(({ target, protocol }) => (protocol === 'udp' ? [] : target));
  return [...new Set([80, ...published, Number(checked ?? 80)])];
}

/** Returns null if no modelled server takes its configuration from the file. */
export function serverConfiguration({ service, target }: Reader): string | null {
  const isNamed = wordsOf(service).includes(target);
  const ports = portsOf(service);
  if (/^\/etc\/nginx\/(conf\.d\/default\.conf|templates\/default\.conf\.template)$/.test(target))
    return COMMENT + nginxSite(ports);
  if (target === '/etc/nginx/nginx.conf' || (isNamed && /nginx/.test(service.image) && target.endsWith('.conf')))
    return `${COMMENT}events {}\nhttp {\n${nginxSite(ports).replace(/^(?=.)/gm, '  ')}}\n`;
  if (/haproxy/.test(service.image + target) && target.endsWith('.cfg')) return COMMENT + haproxyConfiguration(ports);
  const isTraefik = /^(\/etc\/traefik)?\/traefik\.(toml|ya?ml)$/.test(target);
  if (isTraefik && service.healthcheck) return `${COMMENT}${target.endsWith('.toml') ? '[ping]' : 'ping: {}'}\n`;
  return null;
}

/**
 * Returns null unless the file is the container's program, directly or through a shell. It starts the image's server,
 * as such a script usually does in the end, or else waits. The script of a job ends.
 */
function startScript({ service, target }: Reader): string | null {
  const words = wordsOf(service).filter((word) => !/^(-\w+|exec|(.*\/)?(ba|a)?sh)$/.test(word));
  const isProgram = target.endsWith('.sh') && resolvePath('/', words[0] ?? '') === target && !words.includes('&&');
  if (!isProgram || service.deploy.mode.endsWith('job')) return null;
  const { repository = '', tag } = parseReference(service.image) ?? {};
  const metadata = metadataOf(repository, tag);
  const isModelled = metadata?.program && /^\w/.test(metadata.command[0] ?? '') && !missingPassword(service);
  const other = !metadata || isPlainServer(repository) ? 'serve' : 'tail -f /dev/null';
  return `#!/bin/sh\n${COMMENT}exec ${isModelled ? metadata.command.map(quoted).join(' ') : other}\n`;
}

export function placeholderContent(kind: 'secret' | 'config', readers: readonly Reader[]): string {
  const configuration = readers
    .map((reader) => serverConfiguration(reader) ?? startScript(reader))
    .find((text) => text !== null);
  if (configuration) return configuration;
  const targets = readers.map(({ target }) => target);
  if (targets.some((target) => target.endsWith('.json'))) return '{}\n';
  if (targets.some((target) => target.endsWith('.sql'))) return '-- placeholder\n';
  const variables = readers.flatMap(({ service, target }) =>
    [...(service.environment ?? [])].filter(([, value]) => value === target).map(([name]) => name),
  );
  if (variables.some((name) => /_(USER(NAME)?|DB|DATABASE|NAME)_+FILE$/.test(name))) return 'app';
  return kind === 'config' || targets.some((target) => /\.(conf|cnf|cfg|ya?ml|toml|ini|sh|env)$/.test(target))
    ? COMMENT
    : PASSWORD;
}

/** The variables without which an image's server does not start, and those that make them unnecessary. */
const NEEDED: readonly (readonly [image: RegExp, variable: string, others: RegExp])[] = [
  [/postgres|postgis|timescale|pgvector/, 'POSTGRES_PASSWORD', /^POSTGRES_(PASSWORD|HOST_AUTH_METHOD)/],
  [/mysql|mariadb|percona/, 'MYSQL_ROOT_PASSWORD', /^(MYSQL|MARIADB)_(ROOT_PASSWORD|ALLOW_EMPTY|RANDOM_ROOT)/],
];

/** Returns the variable for a database's password, if the service sets neither it nor another in its place. */
export function missingPassword({ image, environment }: Reader['service']): string | undefined {
  const names = [...(environment?.keys() ?? [])];
  return NEEDED.find(([images, , others]) => images.test(image) && !names.some((name) => others.test(name)))?.[1];
}

export function placeholderEnvironment(services: readonly ServiceConfig[]): string {
  const needed = new Set(services.flatMap((service) => missingPassword(service) ?? []));
  return COMMENT + [...needed].map((variable) => `${variable}=${PASSWORD}\n`).join('');
}
