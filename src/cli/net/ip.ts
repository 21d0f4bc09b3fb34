/**
 * `ip addr`, `ip link` and `ip route` on a host. This file parses the command line and prints the listings, as iproute2
 * does. `ip-changes.ts` handles `ip link set`, `ip link delete`, `ip addr add` and `ip addr delete`.
 */

import {
  addressNumber,
  formatAddress,
  isIpv4,
  isPrefixedAddress,
  isWithin,
  parseSubnet,
  withoutPrefix,
} from '../../lib/subnets.ts';
import type { InterfaceInfo } from '../../protocol/network-call.ts';
import type { Process, Program } from '../../shell/process.ts';
import { fail, note } from '../../shell/tools/tool-input.ts';
import { changeAddress, deleteLink, hasDevice, refuse, setLink } from './ip-changes.ts';

/** The objects of `ip OBJECT`. Order matters: an abbreviation such as `a` means the first one that starts with it. */
const OBJECTS = `address addrlabel maddress route rule neighbor neighbour ntable link l2tp fou ila macsec tunnel tuntap
  token tcp_metrics monitor xfrm mroute mrule netns netconf vrf sr nexthop mptcp ioam help stats`.split(/\s+/);
const OPTIONS = /^-(4|o|oneline|br|brief|c|color)$/;
const SELECTORS = /^(type|master|vrf|group|to|label|scope|primary|secondary|dynamic|permanent|temporary|nomaster|dev)$/;

interface Style {
  brief: boolean;
  oneLine: boolean;
  ipv4: boolean;
}

export const ip: Program = async (process) => run(process, true);
/** `ip` in another namespace, where nothing can be changed. */
export const ipListing: Program = async (process) => run(process, false);

function run(process: Process, mayChange: boolean): number {
  const words = [...process.args];
  const options: string[] = [];
  while (words[0]?.startsWith('-')) {
    const option = words.shift()!.replace(/^--/, '-');
    options.push(/^-f(amily)?$/.test(option) && words.shift() === 'inet' ? '-4' : option);
  }
  if (!options.every((option) => OPTIONS.test(option))) return unsimulated(process);
  const [given, verb = 'show', ...rest] = words;
  if (!given) return fail(process, 'Usage', 'ip [ OPTIONS ] OBJECT { COMMAND | help }', 255);
  const object = OBJECTS.find((one) => one.startsWith(given));
  if (!object) return refuse(process, `Object "${given}" is unknown, try "ip help".`, 1);
  if (object === 'netns')
    return note(process, "ip netns is not simulated. Docker's namespaces are in /var/run/docker/netns.", 1);
  const hasOption = (start: string): boolean => options.some((option) => option.startsWith(start));
  if (hasOption('-c')) note(process, 'ip prints no colours here.');
  const style = { brief: hasOption('-br'), oneLine: hasOption('-o'), ipv4: hasOption('-4') };
  const verbIs = (name: string): boolean => name.startsWith(verb);
  if (mayChange && object === 'link') {
    if (verb === 'set' || (verb === 's' && rest.length > 1)) return setLink(process, rest);
    if (verbIs('delete')) return deleteLink(process, rest);
  }
  if (mayChange && object === 'address' && (verbIs('add') || verbIs('delete')))
    return changeAddress(process, verbIs('add') ? 'address-add' : 'address-remove', rest);
  if (object === 'route' && verbIs('get') && rest.length === 1) return getRoute(process, rest[0]!, style);
  if (!verbIs('show') && !verbIs('list') && !verbIs('lst')) return unsimulated(process);
  if (object === 'route') return listRoutes(process, rest);
  if (object !== 'address' && object !== 'link') return unsimulated(process);
  return listDevices(process, rest, object === 'address', style);
}

function unsimulated(process: Process): number {
  return note(process, `ip ${process.args.join(' ')} is not simulated. Try ip addr, ip link or ip route.`, 1);
}

/** Removes `KEY VALUE` from the words, and returns the value. */
function take(words: string[], key: string): string | undefined {
  const at = words.indexOf(key);
  return at < 0 || at === words.length - 1 ? undefined : words.splice(at, 2)[1];
}

function listDevices(process: Process, selectors: readonly string[], withAddress: boolean, style: Style): number {
  // Every listed device is up.
  const words = selectors.filter((word) => word !== 'up');
  const scope = withAddress ? take(words, 'scope') : undefined;
  const name = take(words, 'dev') ?? words.shift();
  if (words.length > 0 || SELECTORS.test(name ?? '') || !/^(global|host|link)$/.test(scope ?? 'host'))
    return unsimulated(process);
  const { interfaces } = process.host.network.facts();
  const onLoopback = interfaces.filter((device) => device.name === 'lo').flatMap(addressesOf);
  const all = [{ ...LOOPBACK, extraAddresses: onLoopback }, ...interfaces.filter((device) => device.name !== 'lo')];
  if (name !== undefined && !all.some((device) => device.name === name))
    return refuse(process, `Device "${name}" does not exist.`, 1);
  for (const [index, device] of all.entries()) {
    const addresses = withAddress
      ? addressesOf(device).filter((address) => !scope || scopeOf(address) === scope)
      : null;
    if (name !== undefined && name !== device.name) continue;
    // `scope` and `-4` hide the devices that have no matching address.
    if (addresses?.length === 0 && (scope || style.ipv4)) continue;
    for (const record of deviceRecords(device, index + 1, addresses, style)) print(process, record, style);
  }
  return 0;
}

export const LOOPBACK: InterfaceInfo = {
  name: 'lo',
  address: '127.0.0.1/8',
  mac: '00:00:00:00:00:00',
  mtu: 65_536,
  gateway: null,
};

function print({ stdout }: Process, lines: readonly string[], { oneLine }: Style): number {
  stdout.write(`${lines.join(oneLine ? '\\' : '\n')}\n`);
  return 0;
}

const scopeOf = (address: string): string => (address.startsWith('127.') ? 'host' : 'global');

function addressesOf({ address, extraAddresses = [] }: InterfaceInfo): string[] {
  return address === '' ? [] : [address, ...extraAddresses];
}

/** Returns the lines of each record, which `-o` joins. `addresses` is null for `ip link`. */
function deviceRecords(info: InterfaceInfo, index: number, addresses: string[] | null, style: Style): string[][] {
  const { name, mac, mtu } = info;
  const isLoopback = name === 'lo';
  const isBridge = info.bridge !== undefined;
  const flags = isLoopback ? 'LOOPBACK,UP,LOWER_UP' : 'BROADCAST,MULTICAST,UP,LOWER_UP';
  const queue = isLoopback || isBridge ? 'noqueue' : 'fq_codel';
  const state = isLoopback ? 'UNKNOWN' : 'UP';
  if (style.brief) return [[`${name.padEnd(16)} ${state.padEnd(14)} ${addresses?.join(' ') ?? `${mac} <${flags}>`} `]];
  const link = [
    `${index}: ${name}: <${flags}> mtu ${mtu} qdisc ${queue} state ${state} ${addresses ? '' : 'mode DEFAULT '}group default${isBridge ? '' : ' qlen 1000'}`,
    `    link/${isLoopback ? 'loopback' : 'ether'} ${mac} brd ${isLoopback ? '00:00:00:00:00:00' : 'ff:ff:ff:ff:ff:ff'}`,
  ];
  if (!addresses) return [link];
  const records = addresses.map((address) => {
    const broadcast = address === info.address && !isLoopback ? `brd ${broadcastOf(address)} ` : '';
    return [
      `${style.oneLine ? `${index}: ${name}` : ''}    inet ${address} ${broadcast}scope ${scopeOf(address)} ${name}`,
      '       valid_lft forever preferred_lft forever',
    ];
  });
  return style.oneLine ? records : [style.ipv4 ? link.slice(0, 1) : link, ...records];
}

const EVERYWHERE = '0.0.0.0/0';

interface Route {
  subnet: string;
  device: string;
  source: string;
  /** `via GATEWAY `, or empty on a local network. */
  via: string;
}

function routesOf({ host }: Process): Route[] {
  const routes: Route[] = [];
  for (const one of host.network.facts().interfaces) {
    const { name: device, gateway } = one;
    if (gateway)
      routes.push({ subnet: EVERYWHERE, device, source: withoutPrefix(one.address), via: `via ${gateway} ` });
    for (const address of addressesOf(one))
      routes.push({ subnet: subnetOf(address), device, source: withoutPrefix(address), via: '' });
  }
  return routes.sort((a, b) => addressNumber(a.subnet) - addressNumber(b.subnet));
}

function listRoutes(process: Process, selectors: readonly string[]): number {
  const words = [...selectors];
  const wanted = take(words, 'dev');
  const prefix = (take(words, 'to') ?? words.shift())?.replace(/^(default|0\/0)$/, EVERYWHERE);
  if (words.length > 0 || !isPrefixedAddress(prefix ?? EVERYWHERE)) return unsimulated(process);
  if (wanted && !hasDevice(process, wanted)) return refuse(process, `Cannot find device "${wanted}"`, 1);
  for (const { subnet, device, source, via } of routesOf(process)) {
    if (device === 'lo' || (wanted ?? device) !== device || (prefix ?? subnet) !== subnet) continue;
    const dev = wanted ? '' : `dev ${device} `;
    process.stdout.write(via ? `default ${via}${dev}\n` : `${subnet} ${dev}proto kernel scope link src ${source} \n`);
  }
  return 0;
}

function getRoute(process: Process, given: string, style: Style): number {
  if (given.includes(':')) return unsimulated(process);
  // ip fills up a short address: `1` is `1.0.0.0`.
  const address = withoutPrefix(given).replace(/^\d+(\.\d+){0,2}$/, (start) =>
    `${start}.0.0.0`.split('.', 4).join('.'),
  );
  if (!isIpv4(address)) return refuse(process, `Error: any valid prefix is expected rather than "${given}".`, 1);
  const routes = routesOf(process).filter(({ subnet }) => isWithin(address, subnet));
  const uid = `uid ${process.env.get('USER') === 'root' ? 0 : 1000} `;
  const localSource =
    scopeOf(address) === 'host' ? '127.0.0.1' : routes.find(({ source }) => source === address)?.source;
  if (localSource)
    return print(process, [`local ${address} dev lo src ${localSource} ${uid}`, '    cache <local> '], style);
  const [best] = routes.filter(({ device }) => device !== 'lo').sort((a, b) => sizeOf(a.subnet) - sizeOf(b.subnet));
  if (!best) return refuse(process, 'RTNETLINK answers: Network is unreachable', 2);
  return print(process, [`${address} ${best.via}dev ${best.device} src ${best.source} ${uid}`, '    cache '], style);
}

export function subnetOf(cidr: string): string {
  return `${formatAddress(parseSubnet(cidr).base)}/${cidr.split('/')[1] ?? '32'}`;
}

const sizeOf = (cidr: string): number => 2 ** (32 - parseSubnet(cidr).bits);

export function netmaskOf(cidr: string): string {
  return formatAddress(2 ** 32 - sizeOf(cidr));
}

export function broadcastOf(cidr: string): string {
  return formatAddress(parseSubnet(cidr).base + sizeOf(cidr) - 1);
}
