/** Content for a file that the user did not give, with which the server that reads it starts. */
import type { ServiceConfig } from '../../cli/compose/stack-file.ts';
import { PASSWORD } from './guess-by-name.ts';

/** A service, and the path at which it sees the file. */
export interface Reader {
  service: ServiceConfig;
  target: string;
}

const COMMENT = '# placeholder\n';

const NGINX_SITE = 'server {\n  listen 80;\n  location / {\n    return 200 "placeholder\\n";\n  }\n}\n';

const HAPROXY = `defaults
  mode http
  timeout connect 5s
  timeout client 30s
  timeout server 30s

frontend placeholder
  bind :80
  http-request return status 200
`;

const argumentsOf = ({ entrypoint, command }: ServiceConfig): string =>
  [...(entrypoint ?? []), ...(command ?? [])].join(' ');

/** Returns null if no modelled server takes its configuration from the file. */
export function serverConfiguration({ service, target }: Reader): string | null {
  const isNamed = argumentsOf(service).includes(target);
  if (/^\/etc\/nginx\/(conf\.d\/default\.conf|templates\/default\.conf\.template)$/.test(target))
    return COMMENT + NGINX_SITE;
  if (target === '/etc/nginx/nginx.conf' || (isNamed && /nginx/.test(service.image) && target.endsWith('.conf')))
    return `${COMMENT}events {}\nhttp {\n${NGINX_SITE.replace(/^(?=.)/gm, '  ')}}\n`;
  if (/haproxy/.test(service.image + target) && target.endsWith('.cfg')) return COMMENT + HAPROXY;
  return null;
}

export function placeholderContent(kind: 'secret' | 'config', readers: readonly Reader[]): string {
  const configuration = readers.map(serverConfiguration).find((text) => text !== null);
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

export function placeholderEnvironment(services: readonly ServiceConfig[]): string {
  const needed = NEEDED.filter(([image, , others]) =>
    services.some(
      (service) =>
        image.test(service.image) && ![...(service.environment?.keys() ?? [])].some((name) => others.test(name)),
    ),
  );
  return COMMENT + needed.map(([, variable]) => `${variable}=${PASSWORD}\n`).join('');
}
