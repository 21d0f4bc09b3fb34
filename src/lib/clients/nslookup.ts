/** `nslookup` resolves a name, or an address in reverse. Output follows busybox in containers and BIND on hosts. */

import type { LookUpResult } from '../../protocol/network-call.ts';
import { isIpv4 } from '../subnets.ts';
import { type Client, type ClientIo, exitWithError, noteIgnored } from './client.ts';

export const nslookup: Client<string> = {
  name: 'nslookup',
  start(io, args) {
    const [name, server] = args.filter((word) => !word.startsWith('-'));
    for (const word of args) if (/^-(?!(type|q|query|querytype)=a$)/i.test(word)) noteIgnored(io, `nslookup ${word}`);
    noteOtherServer(io, 'nslookup', server);
    if (name === undefined)
      return exitWithError(io, 'Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]', 1);
    query(io, name);
    return name;
  },
  resolved: (io, name, _token, result) => print(io, name, replyTo(name, result)),
};

function print(io: ClientIo, name: string, result: LookUpResult): void {
  const server = io.facts.nameserver;
  const busybox = io.flavour === 'busybox';
  if (!result.ok && result.reason === 'no answer') {
    io.write('stdout', ';; connection timed out; no servers could be reached\n\n');
    return io.exit(1);
  }
  io.write('stdout', `Server:\t\t${server}\nAddress:\t${server}${busybox ? ':53' : '#53'}\n\n`);
  if (!result.ok) {
    io.write('stdout', `** server can't find ${isIpv4(name) ? reverseName(name) : name}: ${failureCode(result)}\n\n`);
    return io.exit(1);
  }
  if (isIpv4(name)) {
    io.write(
      'stdout',
      `${busybox ? 'Non-authoritative answer:\n' : ''}${reverseName(name)}\tname = ${result.pointer ?? ''}${busybox ? '' : '.'}\n\n`,
    );
    return io.exit(0);
  }
  io.write('stdout', 'Non-authoritative answer:\n');
  // Busybox sends one query for IPv6 addresses, of which there are none, and one for IPv4.
  const secondHeading = busybox ? '\nNon-authoritative answer:\n' : '';
  io.write('stdout', `${secondHeading}${result.addresses.map((a) => `Name:\t${name}\nAddress: ${a}\n`).join('')}\n`);
  io.exit(0);
}

/** Asks DNS for a name's addresses, or for an address's name. */
export function query(io: ClientIo, name: string): void {
  io.lookUp('name', isIpv4(name) ? reverseName(name) : name, true);
}

/** Returns the result, but turns a reverse query that has found no name into a failure. */
export function replyTo(name: string, result: LookUpResult): LookUpResult {
  return isIpv4(name) && result.ok && result.pointer === null ? { ok: false, name, reason: 'name not found' } : result;
}

/** Notes that a given name server is ignored, because every query goes to the one of `/etc/resolv.conf`. */
export function noteOtherServer(io: ClientIo, tool: string, server: string | undefined): void {
  if (server !== undefined && server !== io.facts.nameserver) noteIgnored(io, `the name server ${server} of ${tool}`);
}

/** Returns the name of a reverse query: `10.0.1.4` gives `4.1.0.10.in-addr.arpa`. */
export function reverseName(address: string): string {
  return `${address.split('.').reverse().join('.')}.in-addr.arpa`;
}

/** Returns the DNS response code of a failed look-up. */
export function failureCode({ reason }: Extract<LookUpResult, { ok: false }>): string {
  return reason === 'server failure' ? 'SERVFAIL' : 'NXDOMAIN';
}
