/** Parses the arguments of `npm run serve`. */
import { isIP } from 'node:net';
import { defaultScenario, hostsNamed, maxMachines, scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { isValidSpeed, MAX_SPEED, MIN_SPEED } from '../../protocol/speed.ts';
import type { Start } from '../../protocol/start.ts';
import { isLoopbackName } from './access-control.ts';
import type { Listening } from './page-link.ts';

export interface ServeOptions extends Listening {
  start: Start;
  /** The page's port. Host i listens on `basePort + i`. */
  basePort: number;
  /** Virtual seconds per second. */
  speed: number;
}

export type ReadOptions = { ok: true; options: ServeOptions } | { ok: false; message: string };

export const USAGE = `usage: swarmscope serve [--nodes N | --start NAME] [--base-port 23750] [--seed S] [--speed X] [--host H --token T]

  --nodes N       N hosts in no swarm (1 to ${maxMachines})
  --start NAME    the scenario: first-swarm, voting-app, blank, 3+2, 10x200 ... (default ${defaultScenario})
  --base-port P   the page is at port P, host i's Engine API at P + i (default 23750)
  --seed S        the random seed (default: the scenario's own)
  --speed X       virtual seconds per second (default 1)
  --host H        listen on this address instead of loopback; a token is then required
  --token T       the token; generated and printed when missing
  --help, --version

In a checkout: npm run serve "--" [OPTION...]`;

const KNOWN = ['nodes', 'start', 'base-port', 'seed', 'speed', 'host', 'token'];

/** `randomToken` is called if a token is needed and none was given. */
export function readArguments(argv: readonly string[], randomToken: () => string): ReadOptions {
  const given = new Map<string, string>();
  for (let i = 0; i < argv.length; i++) {
    const match = /^--([a-z-]+)(?:=(.*))?$/s.exec(argv[i]!);
    const name = match?.[1] ?? '';
    if (!KNOWN.includes(name)) return invalid(`unknown argument: ${argv[i]!.split('=')[0]}`);
    const value = match?.[2] ?? argv[++i];
    if (value === undefined) return invalid(`--${name} needs a value`);
    given.set(name, value);
  }
  const start = startOf(given);
  if (typeof start === 'string') return invalid(start);
  const basePort = wholeNumber(given.get('base-port') ?? '23750');
  if (basePort === null || basePort < 1 || basePort + start.hosts.length > 65_535)
    return invalid(`--base-port must leave room for ${start.hosts.length} ports up to 65535`);
  const speed = Number(given.get('speed') ?? 1);
  if (!isValidSpeed(speed)) return invalid(`--speed must be ${MIN_SPEED} to ${MAX_SPEED}`);
  const host = given.get('host') ?? '127.0.0.1';
  if (host !== 'localhost' && isIP(host) === 0) return invalid(`--host must be an IP address: ${host}`);
  const token = given.get('token') ?? null;
  if (token === '') return invalid('--token must not be empty');
  const isTokenGenerated = token === null && !isLoopbackName(host);
  return {
    ok: true,
    options: { start, basePort, speed, host, token: isTokenGenerated ? randomToken() : token, isTokenGenerated },
  };
}

function invalid(message: string): ReadOptions {
  return { ok: false, message: `${message}\n\n${USAGE}` };
}

/** Returns the scenario, or an error message. */
function startOf(given: ReadonlyMap<string, string>): Start | string {
  const { nodes, start: name, seed } = Object.fromEntries(given);
  if (nodes !== undefined && name !== undefined) return 'either --nodes or --start, not both';
  const found = nodes === undefined ? scenarioNamed(name ?? defaultScenario) : blankHosts(wholeNumber(nodes));
  if (!found) return nodes === undefined ? `there is no start named "${name}"` : `--nodes must be 1 to ${maxMachines}`;
  if (seed === undefined) return found;
  const number = wholeNumber(seed);
  if (number === null || number >= 2 ** 32) return '--seed must be a whole number below 2^32';
  return { ...found, seed: number };
}

function blankHosts(count: number | null): Start | null {
  const blank = scenarioNamed('blank');
  if (!blank || count === null || count < 1 || count > maxMachines) return null;
  return {
    ...blank,
    name: `${count} hosts`,
    title: `${count} blank ${count === 1 ? 'host' : 'hosts'}`,
    hosts: hostsNamed(count),
  };
}

function wholeNumber(text: string): number | null {
  return /^\d{1,15}$/.test(text) ? Number(text) : null;
}
