/** Opens a server's port on the address that its settings name. */
import { networkFile } from '../../engine/runtime/network-files.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { Binding, Probes } from '../../engine/runtime/sockets.ts';
import { isIpv4 } from '../../lib/subnets.ts';
import { addressInHosts } from '../../protocol/host-files.ts';

const LOOPBACK = '127.0.0.1';
const isIpv6 = (word: string): boolean => /^\[|:.*:/.test(word);

/** Opens a TCP port at the addresses of a list, as `bindingOf` reads it. */
export function listenAt(context: ProgramContext, port: number, list: string | undefined, keepAlive?: Probes): void {
  context.sockets.listen(port, 'tcp', { ...bindingOf(context, list), ...(keepAlive && { keepAlive }) });
}

/** Opens each port of HAProxy's or Traefik's listeners once, at all the addresses that they name for it. */
export function listenAsProxy(context: ProgramContext, listeners: readonly { address?: string; port: number }[]): void {
  const isLenient = context.earlier.includes('lenientConnections');
  for (const [port, own] of Map.groupBy(listeners, ({ port }) => port))
    listenAt(context, port, isLenient ? '' : own.map(({ address }) => address || '*').join());
}

/**
 * Reads a list of addresses, divided by commas or blanks. Each may have a port, or the minus sign by which Redis marks it as
 * optional. Simplified: IPv6 counts as IPv4, and a name that is not in `/etc/hosts` stands for all addresses.
 */
export function bindingOf(context: ProgramContext, list = ''): Binding {
  const words = list.match(/[^\s,'"]+/g) ?? [];
  const isLenient = context.earlier.includes('lenientConnections');
  const relevant = isLenient || words.every(isIpv6) ? words : words.filter((word) => !isIpv6(word));
  const addresses = [...new Set(relevant.map((word) => addressOf(context, word.replace(/^-/, ''))))];
  if (addresses.length === 0 || !addresses.every((one) => one !== null) || context.earlier.includes('standInCode'))
    return {};
  const isLoopback = (address: string): boolean => address.startsWith('127.');
  if (isLenient) return addresses.every(isLoopback) ? { addresses: [LOOPBACK] } : {};
  const isOwn = (address: string): boolean =>
    isLoopback(address) || context.network.interfaces.some((one) => one.address.startsWith(`${address}/`));
  if (!addresses.some(isOwn))
    context.log(
      'stderr',
      `swarmscope: this container has no address ${addresses[0]}; a real server would fail to bind it`,
    );
  return { addresses };
}

/** Returns null for all addresses. */
function addressOf(context: ProgramContext, word: string): string | null {
  if (isIpv6(word)) return /^(::1|\[::1\](:\d+)?)$/.test(word) ? LOOPBACK : null;
  const host = word.replace(/:\d+$/, '').toLowerCase();
  if (host === 'localhost') return LOOPBACK;
  if (isIpv4(host)) return host === '0.0.0.0' ? null : host;
  return addressInHosts(networkFile(context, '/etc/hosts')!, host);
}

const BIND_OPTION = /^(--?(bind|listen)([-_](ip|addr|address))?|--ip|runserver)$/;
/** To other programs, these options may name a server to call. */
const OWN_HOST_OPTION = /^(--host|--hostname|--binding|-[abhHS])$/;
const WEB_SERVERS =
  /(^|\/)(flask|uvicorn|gunicorn|hypercorn|fastapi|daphne|php|rails|puma|vite|next|ng|http-server|npm|yarn)$/;

/** Returns the addresses to which a command line binds this port, as in `gunicorn -b 127.0.0.1:8000`. */
export function addressesInArguments(argv: readonly string[], port: number): string {
  const words = argv.flatMap((word) => /^(-[\w-]+)=(.*)$/.exec(word)?.slice(1) ?? word);
  const isWebServer = words.some((word) => WEB_SERVERS.test(word));
  const isOption = (word = ''): boolean => BIND_OPTION.test(word) || (isWebServer && OWN_HOST_OPTION.test(word));
  const isForPort = (address: string): boolean => Number(/(?<!:):(\d+)$/.exec(address)?.[1] ?? port) === port;
  return words.filter((word, at) => isOption(words[at - 1]) && isForPort(word)).join();
}
