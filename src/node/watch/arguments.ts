/** Parses the arguments of `npm run watch`. */
import { isIP } from 'node:net';
import { isLoopbackName } from '../serve/access-control.ts';
import { type Manager, parseEndpoint } from './daemon-client.ts';

export interface WatchArguments {
  /** In the order in which they are tried. Never empty. */
  managers: readonly Manager[];
  port: number;
  host: string;
  /** Required from every client. Null if the server listens on loopback only. */
  token: string | null;
  allowWrite: boolean;
}

export type ReadArguments = { ok: true; options: WatchArguments } | { ok: false; message: string };

export const USAGE = `usage: swarmscope watch [--docker ADDRESS] [--tls FOLDER] [--port 8080] [--allow-write] [--host H --token T]

  --docker A      a manager's daemon: unix:///var/run/docker.sock (default), tcp://HOST:2376
  --tls FOLDER    with ca.pem, cert.pem and key.pem for a daemon over TLS
  --port P        the page is at this port (default 8080)
  --allow-write   commands in the page may change the swarm; each asks first
  --host H        listen on this address instead of loopback; a token is then asked
  --token T       the token; made up and printed when missing
  --help, --version

In a checkout: npm run watch -- [OPTION...]`;

const VALUED = ['docker', 'tls', 'port', 'host', 'token'];

/** `randomToken` is called if a token is needed and none was given. */
export function readArguments(argv: readonly string[], randomToken: () => string): ReadArguments {
  const given = new Map<string, string>();
  let allowWrite = false;
  for (let i = 0; i < argv.length; i++) {
    if (argv[i] === '--allow-write') {
      allowWrite = true;
      continue;
    }
    const match = /^--([a-z-]+)(?:=(.*))?$/s.exec(argv[i]!);
    const name = match?.[1] ?? '';
    if (!VALUED.includes(name)) return invalid(`unknown argument: ${argv[i]}`);
    const value = match?.[2] ?? argv[++i];
    if (value === undefined || value === '') return invalid(`--${name} needs a value`);
    given.set(name, value);
  }
  const address = given.get('docker') ?? 'unix:///var/run/docker.sock';
  const endpoint = parseEndpoint(address, given.get('tls') ?? null);
  if (typeof endpoint === 'string') return invalid(endpoint);
  const port = given.get('port') ?? '8080';
  if (!/^\d{1,5}$/.test(port) || Number(port) < 1 || Number(port) > 65_535) return invalid(`--port must be 1 to 65535`);
  const host = given.get('host') ?? '127.0.0.1';
  if (host !== 'localhost' && isIP(host) === 0) return invalid(`--host must be an IP address: ${host}`);
  const token = given.get('token') ?? (isLoopbackName(host) ? null : randomToken());
  return { ok: true, options: { managers: [{ address, endpoint }], port: Number(port), host, token, allowWrite } };
}

function invalid(message: string): ReadArguments {
  return { ok: false, message: `${message}\n\n${USAGE}` };
}
