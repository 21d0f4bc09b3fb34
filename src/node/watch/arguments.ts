/** Parses the arguments of `npm run watch`. */
import { isIP } from 'node:net';
import { isLoopbackName } from '../serve/access-control.ts';
import type { Listening } from '../serve/page-link.ts';
import type { KeyPair } from '../serve/page-server.ts';
import { loadPageCertificate, readSetting } from './certificates.ts';
import type { Manager } from './daemon-client.ts';
import { ConnectionSettingError } from './endpoint.ts';
import { resolveManagers, type Surroundings } from './resolve-managers.ts';

export interface WatchArguments extends Listening {
  /** In the order in which they are tried. Never empty. */
  managers: readonly Manager[];
  port: number;
  /** The origins at which a proxy serves the page. */
  origins: readonly string[];
  /** The page's prefix, such as `/swarm`. Empty if there is none. */
  basePath: string;
  allowWrite: boolean;
  /** The operator has asked for logs. See `sendsLogs`. */
  allowLogs?: boolean;
  /** The variables, labels and options whose values are not masked. */
  shownKeys?: readonly string[];
  /** The page's certificate. Without one, it is served over plain HTTP. */
  https?: KeyPair | undefined;
}

/** A log can hold anything, so other people get it only on request. A token is a sign of them. */
export const sendsLogs = ({ token, allowLogs = false }: Pick<WatchArguments, 'token' | 'allowLogs'>): boolean =>
  allowLogs || token === null;

export type ReadArguments = { ok: true; options: WatchArguments } | { ok: false; message: string };

export const USAGE = `usage: swarmscope watch [--docker ADDRESS]... [--tls FOLDER] [--port 8080] [--allow-write] [--host H --token T]

  --docker A, -H  a manager's daemon: unix:///PATH, tcp://HOST[:PORT], https://HOST[:PORT],
                  ssh://[USER@]HOST[:PORT] or npipe:////./pipe/NAME; repeat it to fail over
  --context C, -c a Docker context instead of an address; repeat it to fail over
  --config FOLDER the docker client's configuration (default ~/.docker)
  --tls FOLDER    with ca.pem, cert.pem and key.pem for a daemon over TLS
  --tlsverify, --tlscacert FILE, --tlscert FILE, --tlskey FILE
                  TLS with the docker client's flags
  --port P        the page is at this port (default 8080)
  --allow-write   commands in the page may change the swarm; each asks first
  --allow-logs    pages get logs although a token is asked; a log can hold passwords
  --host H        listen on this address instead of loopback; a token is then asked
  --token T       the token (SWARMSCOPE_TOKEN); made up and printed when missing
  --token-file F  reads the token from a file, such as a Docker secret (SWARMSCOPE_TOKEN_FILE)
  --show KEY      shows the value of this variable, label or option; 'traefik.*' shows all that
                  begin so; repeat it for several (SWARMSCOPE_SHOW, with commas)
  --https-cert F, --https-key F
                  serves the page over HTTPS, with this certificate and its key in PEM
                  (SWARMSCOPE_HTTPS_CERT_FILE, SWARMSCOPE_HTTPS_KEY_FILE)
  --origin O      the address of a proxy in front, such as https://ops.example.com; a token is
                  then asked; repeat it for several (SWARMSCOPE_ORIGIN, with commas)
  --base-path P   the page's path at the proxy, such as /swarm (SWARMSCOPE_BASE_PATH)
  --help, --version

Without --docker or --context, it connects where the docker client would: DOCKER_HOST, DOCKER_CONTEXT,
the current context, then the local socket. DOCKER_TLS_VERIFY, DOCKER_CERT_PATH and DOCKER_CONFIG apply.

In a checkout: npm run watch "--" [OPTION...]`;

const OPTIONS_WITH_VALUE = [
  ...['docker', 'context', 'config', 'tls', 'tlscacert', 'tlscert', 'tlskey'],
  ...['port', 'host', 'token', 'token-file', 'origin', 'base-path', 'https-cert', 'https-key', 'show'],
];
const SWITCHES = ['--allow-write', '--allow-logs', '--tlsverify'];

/** `randomToken` is called if a token is needed and none was given. */
export function readArguments(
  argv: readonly string[],
  randomToken: () => string,
  surroundings: Surroundings,
): ReadArguments {
  const given = new Map<string, string[]>();
  const switches = new Set<string>();
  for (let i = 0; i < argv.length; i++) {
    const word = argv[i]!.replace(/^-H(?==|$)/, '--docker').replace(/^-c(?==|$)/, '--context');
    if (SWITCHES.includes(word)) {
      switches.add(word);
      continue;
    }
    const match = /^--([a-z-]+)(?:=(.*))?$/s.exec(word);
    const name = match?.[1] ?? '';
    if (!OPTIONS_WITH_VALUE.includes(name)) return invalid(`unknown argument: ${word.split('=')[0]}`);
    const value = match?.[2] ?? argv[++i];
    if (value === undefined || value === '') return invalid(`--${name} needs a value`);
    given.set(name, [...(given.get(name) ?? []), value]);
  }
  const last = (name: string): string | undefined => given.get(name)?.at(-1);
  const port = last('port') ?? '8080';
  if (!/^\d{1,5}$/.test(port) || Number(port) < 1 || Number(port) > 65_535) return invalid(`--port must be 1 to 65535`);
  const host = last('host') ?? '127.0.0.1';
  if (host.includes('://')) return invalid("--host is where the page listens; give the daemon's address with --docker");
  if (host !== 'localhost' && isIP(host) === 0) return invalid(`--host must be an IP address: ${host}`);
  const flags = {
    addresses: given.get('docker') ?? [],
    contexts: given.get('context') ?? [],
    config: last('config'),
    tlsFolder: last('tls'),
    tlsVerify: switches.has('--tlsverify'),
    ca: last('tlscacert'),
    cert: last('tlscert'),
    key: last('tlskey'),
  };
  try {
    const managers = resolveManagers(flags, surroundings);
    const allowWrite = switches.has('--allow-write');
    const allowLogs = switches.has('--allow-logs');
    const { env } = surroundings;
    const origins = readOrigins(given.get('origin')?.join(',') ?? env.SWARMSCOPE_ORIGIN ?? '');
    const basePath = readBasePath(last('base-path') ?? env.SWARMSCOPE_BASE_PATH ?? '');
    const https = loadPageCertificate(
      last('https-cert') ?? env.SWARMSCOPE_HTTPS_CERT_FILE,
      last('https-key') ?? env.SWARMSCOPE_HTTPS_KEY_FILE,
    );
    const supplied =
      readToken(last('token'), last('token-file')) ?? readToken(env.SWARMSCOPE_TOKEN, env.SWARMSCOPE_TOKEN_FILE);
    // A page that other machines can reach, directly or through a proxy, always needs a token.
    const isLocal = [host, ...origins.map((origin) => new URL(origin).hostname)].every(isLoopbackName);
    const isTokenGenerated = supplied === null && !isLocal;
    const token = isTokenGenerated ? randomToken() : supplied;
    return {
      ok: true,
      options: {
        managers,
        port: Number(port),
        host,
        origins,
        basePath,
        token,
        isTokenGenerated,
        allowWrite,
        allowLogs,
        shownKeys: (given.get('show')?.join(',') ?? env.SWARMSCOPE_SHOW ?? '').split(/[,\s]+/).filter(Boolean),
        https,
      },
    };
  } catch (error) {
    if (error instanceof ConnectionSettingError) return { ok: false, message: error.message };
    throw error;
  }
}

function readToken(token: string | undefined, path: string | undefined): string | null {
  if (token && path) throw new ConnectionSettingError('give either a token or a token file, not both');
  if (!path) return token || null;
  const text = readSetting('the token file', { path, isRequired: true })?.trim();
  if (!text) throw new ConnectionSettingError(`the token file ${path} is empty`);
  return text;
}

function readOrigins(list: string): string[] {
  const words = list.split(/[,\s]+/).filter(Boolean);
  return words.map((word) => {
    if (!/^https?:\/\/[^*?#@]+$/i.test(word) || !URL.canParse(word))
      throw new ConnectionSettingError(
        'an origin is a scheme, a host and perhaps a port, as in https://ops.example.com',
      );
    const { origin, pathname } = new URL(word);
    if (pathname === '/') return origin;
    throw new ConnectionSettingError(`an origin has no path: give --origin ${origin} --base-path ${pathname}`);
  });
}

function readBasePath(text: string): string {
  const path = `/${text}`.replace(/^\/+/, '/').replace(/\/$/, '');
  if (!/^(\/[\w~-][\w.~-]*)*$/.test(path))
    throw new ConnectionSettingError(`a base path is written like /swarm or /tools/swarm: ${text}`);
  // A request whose prefix a proxy has stripped would be stripped again.
  if (/^\/(assets|de|docs|healthz|session)(\/|$)/.test(path))
    throw new ConnectionSettingError(`the base path ${path} clashes with the page's own paths; choose another`);
  return path;
}

function invalid(message: string): ReadArguments {
  return { ok: false, message: `${message}\n\n${USAGE}` };
}
