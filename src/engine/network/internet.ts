/**
 * The internet as containers and hosts see it. Names with a common top-level domain resolve, and every public address
 * answers pings and HTTP.
 *
 * Simplified: a response only says that it is simulated, so nothing real can be downloaded. Images come from the
 * simulated registry.
 */

import { addressNumber, isIpv4, isWithin } from '../../lib/subnets.ts';
import type { AppRequest, AppResponse } from '../runtime/sockets.ts';

/** Only common top-level domains match, so that a mistyped `web.frontend` stays unknown. */
const PUBLIC_NAME =
  /^([a-z\d]([a-z\d-]*[a-z\d])?\.)+(com|org|net|edu|gov|int|info|io|dev|app|ai|cloud|eu|at|au|be|br|ca|ch|cn|co|cz|de|dk|es|fi|fr|in|it|jp|me|nl|no|pl|pt|se|uk|us)$/i;

/** The documentation blocks of RFC 5737. */
const BLOCKS = ['192.0.2', '198.51.100', '203.0.113'];

/** Blocks that are not routed on the internet (RFC 1918, 6598, 3927, 1122). */
const PRIVATE = [
  '0.0.0.0/8',
  '10.0.0.0/8',
  '100.64.0.0/10',
  '127.0.0.0/8',
  '169.254.0.0/16',
  '172.16.0.0/12',
  '192.168.0.0/16',
];

const script = (note: string, status: number): string => `#!/bin/sh\necho 'swarmscope: ${note}' >&2\nexit ${status}\n`;

/** Placeholders for the downloads with which tutorials prepare a host, by host name and path. The hosts need none of these. */
const NEEDLESS_DOWNLOADS: readonly (readonly [RegExp, string])[] = [
  [
    /^(get|test)\.docker\.com\/$|^github\.com\/docker\/(compose|machine)\/releases\//,
    script('Docker is installed on every host, so this script changes nothing.', 0),
  ],
  [/^download\.docker\.com\/.*(\/gpg|\.repo)$/, '# swarmscope: this is a placeholder. Packages are not simulated.\n'],
];
const IS_SCRIPT = /^get\.[^/]+\/$|\.sh$/;

const MULTICAST = addressNumber('224.0.0.0');

/** Returns the address of a public name, or null if the name does not exist. */
export function publicAddress(name: string): string | null {
  if (!PUBLIC_NAME.test(name)) return null;
  let hash = 0;
  for (const letter of name.toLowerCase()) hash = (hash * 31 + letter.charCodeAt(0)) % 65_521;
  return `${BLOCKS[hash % BLOCKS.length]}.${1 + (hash % 254)}`;
}

/** Returns true if packets to this address go to the internet. */
export function isPublic(address: string): boolean {
  return isIpv4(address) && addressNumber(address) < MULTICAST && !PRIVATE.some((block) => isWithin(address, block));
}

/** Returns an internet server's response on this port, or null if the port is closed. */
export function answerFromOutside(question: AppRequest, protocol: string, port: number): AppResponse | null {
  if (protocol === 'icmp') return { status: 0, headers: {}, body: '' };
  if (protocol !== 'tcp' || (port !== 80 && port !== 443)) return null;
  const isPage = question.path === '/' || question.path === '';
  const url = `${question.host}${question.path || '/'}`;
  const headers = { 'Content-Type': 'text/plain; charset=utf-8', Server: 'simulated' };
  const needless = NEEDLESS_DOWNLOADS.find(([pattern]) => pattern.test(url))?.[1];
  if (needless) return { status: 200, headers, body: needless };
  const answer = (status: number, body: string): AppResponse => ({ status, headers, body, fact: 'offline' });
  if (IS_SCRIPT.test(url))
    return answer(200, script('this script is a placeholder. The simulated internet has no downloads.', 1));
  return isPage
    ? answer(200, 'This is the simulated internet. It answers, and has nothing more to say.\n')
    : answer(404, 'swarmscope: this is not in the simulated internet.\n');
}
