/**
 * The internet as containers and hosts see it: names with a usual ending have an address there, and one server behind every address answers
 * pings and HTTP.
 *
 * Simplified: what it answers is a line that says so; nothing can be fetched from it. Images come from the simulated registry.
 */

import { parseAddress } from '../manager/allocator/ipam.ts';
import type { AppRequest, AppResponse } from '../runtime/programs/sockets.ts';
import { isAddress, isWithin } from './ipv4.ts';

/** A mistyped `web.frontend` must stay unknown, so the ending has to be one that people use. */
const PUBLIC_NAME =
  /^([a-z\d]([a-z\d-]*[a-z\d])?\.)+(com|org|net|edu|gov|int|info|io|dev|app|ai|cloud|eu|at|au|be|br|ca|ch|cn|co|cz|de|dk|es|fi|fr|in|it|jp|me|nl|no|pl|pt|se|uk|us)$/i;

/** RFC 5737: blocks that belong to nobody. */
const BLOCKS = ['192.0.2', '198.51.100', '203.0.113'];

/** RFC 1918, 6598, 3927, 1122: what no router outside knows. */
const PRIVATE = [
  '0.0.0.0/8',
  '10.0.0.0/8',
  '100.64.0.0/10',
  '127.0.0.0/8',
  '169.254.0.0/16',
  '172.16.0.0/12',
  '192.168.0.0/16',
];

const MULTICAST = parseAddress('224.0.0.0');

/** The address of a public name; null: there is no such name. */
export function publicAddress(name: string): string | null {
  if (!PUBLIC_NAME.test(name)) return null;
  let hash = 0;
  for (const letter of name.toLowerCase()) hash = (hash * 31 + letter.charCodeAt(0)) % 65_521;
  return `${BLOCKS[hash % BLOCKS.length]}.${1 + (hash % 254)}`;
}

/** Does a packet to this address leave the machines' network for the internet? */
export function isPublic(address: string): boolean {
  return isAddress(address) && parseAddress(address) < MULTICAST && !PRIVATE.some((block) => isWithin(address, block));
}

/** What the server there says to a question at this port; null: nothing, the port is closed. */
export function answerFromOutside(question: AppRequest, protocol: string, port: number): AppResponse | null {
  if (protocol === 'icmp') return { status: 0, headers: {}, body: '' };
  if (protocol !== 'tcp' || (port !== 80 && port !== 443)) return null;
  const isPage = question.path === '/' || question.path === '';
  return {
    status: isPage ? 200 : 404,
    headers: { 'Content-Type': 'text/plain; charset=utf-8', Server: 'simulated' },
    body: isPage
      ? 'This is the simulated internet. It answers, and has nothing more to say.\n'
      : 'not in the simulated internet\n',
  };
}
