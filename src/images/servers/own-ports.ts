/** The ports on which a definition expects its own server. */
import type { ContainerConfig, Image } from '../../engine/runtime/container.ts';
import { metadataOfImage } from '../catalogue/metadata.ts';
import { tcpPorts } from './http-server.ts';

/** `DB_PORT` and the like name another server's port. */
const PORT_VARIABLE = /^(?:PORT|(?:\w+_)?(?:HTTP|APP|LISTEN|WEB)_PORT|SERVER_PORT)=(\d+)$/;

/** Returns the ports that a server's own arguments, variables and health check name. */
export function configuredPorts(config: Pick<ContainerConfig, 'env' | 'health'>, argv: readonly string[]): number[] {
  return [
    ...portsInArguments(argv),
    ...config.env.flatMap((entry) => Number(PORT_VARIABLE.exec(entry)?.[1] ?? 0) || []),
    ...portsInHealthCheck(config),
  ].filter(isPort);
}

/** Returns the TCP ports of an image whose Dockerfile, by the user, has `EXPOSE`. Returns null for any other. */
export function exposedByUser(image: Image | null): number[] | null {
  const steps = image?.history?.filter(({ createdBy }) => /^\/bin\/sh -c #\(nop\) +EXPOSE /.test(createdBy)) ?? [];
  if (!image || !steps.some(({ createdBy }) => / [^\s/]+(\/tcp)?( |$)/i.test(createdBy.split('EXPOSE')[1]!)))
    return null;
  const ports = tcpPorts(image.exposed);
  // A base image outside the catalogue is only assumed to expose port 80.
  const isAssumed =
    ports.length > 1 && !metadataOfImage(image) && !steps.some(({ createdBy }) => / 80\b/.test(createdBy));
  return isAssumed ? ports.filter((port) => port !== 80) : ports;
}

export const isPort = (port: number): boolean => port > 0 && port < 65_536;

/** The labels of Traefik 1 to 3, Docker Flow Proxy, Interlock and Prometheus, and the variables of nginx-proxy and dockercloud/haproxy. */
const PORT_SETTING =
  /^(traefik\.(?!udp\.).*port|com\.df\.(port|scrapePort)(\.\d+)?|com\.docker\.lb\.port|prometheus[\w.-]*port|VIRTUAL_PORT|SERVICE_PORTS)$/i;

/** Returns the ports to which a service's labels and variables direct a proxy. */
export function proxiedPorts(labels: Readonly<Record<string, string>>, env: readonly string[]): number[] {
  const settings = [...Object.entries(labels), ...env.map((entry) => entry.split('='))];
  return settings
    .flatMap(([key = '', value = '']) => {
      if (PORT_SETTING.test(key)) return value.split(',');
      return (/^caddy/.test(key) && /\bupstreams\b[^}]*?(\d+)\s*\}\}/.exec(value)?.[1]) || [];
    })
    .map(Number)
    .filter(isPort);
}

/** `python -m http.server 8000`, `php -S 0.0.0.0:8000`, `--entrypoints.web.address=:80`, `--port=3000` */
function portsInArguments(argv: readonly string[]): number[] {
  if (argv.at(-1) === 'http.server') return [8000];
  // Traefik's dashboard.
  const isInsecure = argv.includes('--api.insecure') || argv.includes('--api.insecure=true');
  const named = argv.slice(1).flatMap((word) => Number(/^(?:.*:|-.*port=)?(\d{2,5})$/.exec(word)?.[1] ?? 0) || []);
  return isInsecure ? [...named, 8080] : named;
}

const CLIENT_PORTS: readonly (readonly [RegExp, number])[] = [
  [/\b(pg_isready|psql)\b/, 5432],
  [/\b(mysql|mariadb)/, 3306],
  [/\b(redis|valkey)-cli\b/, 6379],
  [/\bmongo(sh)?\b/, 27017],
  [/\brabbitmq/, 5672],
  [/\bcqlsh\b|\bnodetool\b/, 9042],
  [/\bkafka-/, 9092],
  [/https:\/\/[^/:\s]+(?![^/\s]*:)/, 443],
  [/(localhost|127\.0\.0\.1)(\/|\s*$|\s+\D)/, 80],
];

/** Returns the health check's command with its variables filled in. */
function testOf({ health, env }: Pick<ContainerConfig, 'env' | 'health'>): string {
  return (health?.test ?? []).join(' ').replace(/\$\{?(\w+)(?::-(\w+))?\}?/g, (_, name: string, fallback = '') => {
    return env.findLast((entry) => entry.startsWith(`${name}=`))?.slice(name.length + 1) ?? fallback;
  });
}

/** `localhost:8080`, `http://localhost/`, `nc -z localhost 8080`, and Node.js's `{ port: 8080 }` and `connect(8080)`. */
const OWN_ADDRESS =
  /(?:localhost|127\.0\.0\.1|0\.0\.0\.0)[: ](\d{2,5})\b|http:\/\/(?:localhost|127\.0\.0\.1)(?![\w.:$])|\b(?:port: ?|connect\()(\d{2,5})\b/g;

/** Returns the ports of its own container that a health check plainly calls. */
export function portsCalledByCheck(config: Pick<ContainerConfig, 'env' | 'health'>): number[] {
  const test = testOf(config);
  const namesOtherHost = /\bhost(name)?: ?['"](?!localhost|127\.)|connect\(\d+, ?['"](?!localhost|127\.)/.test(test);
  return namesOtherHost
    ? []
    : Array.from(test.matchAll(OWN_ADDRESS), ([, port, option]) => Number(port ?? option ?? 80));
}

/** Returns true if a setting or a mounted file may have moved a server to this port. A public URL does not. */
export function mayBeConfiguredWith({ env, files = [], mounts }: ContainerConfig, port: number): boolean {
  const number = new RegExp(`(?<![\\w.])${port}(?![\\w.])`);
  const settings = env.filter((entry) => !/^(\w*_)?(url|origin)=/i.test(entry));
  return (
    [...settings, ...files.map(({ text }) => text)].some((text) => number.test(text)) ||
    mounts.some(({ source, target }) => source.startsWith('/') && /etc|conf|\.(ya?ml|toml|ini|json|xml)$/.test(target))
  );
}

function portsInHealthCheck(config: Pick<ContainerConfig, 'env' | 'health'>): number[] {
  const test = testOf(config);
  const named = test.matchAll(/(?:[\w\])]:|(?:localhost|\.0\.[01])[ /]|\s-[pP] ?|--port[= ])(\d{2,5})\b/g);
  return [
    ...Array.from(named, ([, port]) => Number(port)),
    ...CLIENT_PORTS.flatMap(([pattern, port]) => (pattern.test(test) ? port : [])),
  ];
}
