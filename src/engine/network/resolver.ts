/**
 * The embedded DNS server at 127.0.0.11, and a host's resolver. Source: `moby: daemon/libnetwork/resolver.go,
 * sandbox.go ResolveName`. Names are case-insensitive. Overlays are searched before local networks, and ingress has no
 * names. `a.b` is tried as a name, then as name `a` on network `b`. Answers are shuffled on every query. Unknown names
 * are forwarded outside.
 *
 * Simplified: the default bridge has no names. External servers know the machines' host names and the names in
 * `internet.ts`.
 */

import { memoized } from '../../lib/memoized.ts';
import { numericHost } from '../../lib/numeric-host.ts';
import { isIpv4 } from '../../lib/subnets.ts';
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import { addressInHosts, HOSTS_FILE } from '../../protocol/host-files.ts';
import type { Hardware } from '../hardware/hardware.ts';
import type { Random } from '../kernel/random.ts';
import { isInHostsFile } from '../runtime/network-files.ts';
import type { RuntimeState } from '../runtime/runtime.ts';
import type { ResolveResult } from '../runtime/sockets.ts';
import { publicAddress } from './internet.ts';
import { addressOfPointer } from './ipv4.ts';
import type { NodeNetwork } from './node-network.ts';
import type { Sandbox } from './node-state.ts';
import type { ServiceRecords } from './service-records.ts';

/** Resolves names outside the cluster: machine names and public names. */
export type OutsideNames = (name: string) => string | null;

const parseQuery = memoized((asked) => {
  const name = asked.replace(/\.$/, '');
  const key = name.toLowerCase();
  return { asked, name, key, isAddress: isIpv4(name), numeric: numericHost(name), reverse: addressOfPointer(name) };
});

/** Resolves a name for a container (`sandbox`) or for the host. With `hosts`, the hosts file is checked first. */
export function resolveName(
  node: NodeNetwork,
  sandbox: Sandbox | null,
  asked: string,
  options: { hosts: boolean; outside: OutsideNames; rng: Random; earlier?: EarlierRules },
): ResolveResult {
  const query = parseQuery(asked);
  const { name } = query;
  if (query.isAddress) return found(asked, [name], 'hosts', null);
  const fromFile = options.hosts ? (query.numeric ?? hostsFile(node, sandbox, query.key, options.earlier)) : null;
  if (fromFile) return found(asked, [fromFile].flat(), 'hosts', null);
  if (sandbox && !sandbox.host) {
    const answer = onNetworks(node, sandbox, query, options.rng);
    if (answer) return answer;
    // Queries from internal networks are not forwarded, and the server reports that as its own failure.
    const isInternal = sandbox.interfaces.every(
      ({ kind, network }) => kind === 'overlay' || (kind === 'bridge' && node.bridges.bridgeOf(network)?.internal),
    );
    if (isInternal) return { ok: false, name: asked, reason: 'server failure' };
  }
  const outside = options.outside(name);
  return outside ? found(asked, [outside], 'outside', null) : { ok: false, name: asked, reason: 'name not found' };
}

/** Resolves a name for the daemon of the machine `from`. Returns null if it is unknown. */
export function addressOfHost(hardware: Hardware, from: string, name: string): string | null {
  const key = (name === 'localhost' ? from : name).replace(/\.$/, '').toLowerCase();
  const machine = Object.values(hardware.state.machines).find((one) => one.name.toLowerCase() === key);
  return machine?.address ?? publicAddress(key);
}

/** Looks a name up in a host's own `/etc/hosts`. */
export function addressInHostsOf(disk: Pick<RuntimeState, 'bound'>, name: string): string | null {
  return addressInHosts(disk.bound[HOSTS_FILE]?.['/']?.text ?? '', name);
}

function hostsFile(
  node: NodeNetwork,
  sandbox: Sandbox | null,
  key: string,
  earlier: EarlierRules = [],
): string | string[] | null {
  if (key === 'localhost') return '127.0.0.1';
  const extra = sandbox?.extraHosts?.filter((entry) => entry.name.toLowerCase() === key && isIpv4(entry.address));
  if (extra?.length) return extra.map(({ address }) => address);
  if (!sandbox || sandbox.host) return key === node.machine.toLowerCase() ? node.address : null;
  if (key !== sandbox.hostname.toLowerCase()) return null;
  const named = sandbox.interfaces.find(
    ({ networkName }) => isInHostsFile(networkName) || earlier.includes('lenientConnections'),
  );
  return (named ?? sandbox.interfaces[0])?.address ?? '127.0.0.1';
}

interface Zone {
  readonly name: string;
  readonly records: ServiceRecords;
}

/** Returns the networks that this container can resolve names on, in search order. */
function zonesOf(node: NodeNetwork, sandbox: Sandbox): Zone[] {
  const zones: Zone[] = [];
  for (const { kind, network, networkName } of sandbox.interfaces) {
    if (kind !== 'overlay' || node.state.present.get(network)?.ingress) continue;
    zones.push({ name: networkName, records: node.recordsOf(network) });
  }
  for (const { kind, network, networkName } of sandbox.interfaces)
    if (kind === 'bridge' && networkName !== 'bridge')
      zones.push({ name: networkName, records: node.bridges.bridgeRecords(network) });
  return zones;
}

function onNetworks(
  node: NodeNetwork,
  sandbox: Sandbox,
  { asked, key, reverse }: ReturnType<typeof parseQuery>,
  rng: Random,
): ResolveResult | null {
  const zones = zonesOf(node, sandbox);
  if (reverse !== null) {
    for (const zone of zones) {
      const pointer = zone.records.pointers.get(reverse);
      if (pointer) return { ...found(asked, [], 'network', zone.name), pointer: `${pointer}.${zone.name}` };
    }
    return null;
  }
  for (const zone of zones) {
    const addresses = zone.records.names.get(key);
    if (addresses) return found(asked, shuffled(addresses, rng), 'network', zone.name);
  }
  const dot = key.lastIndexOf('.');
  if (dot > 0) {
    const zone = zones.find((candidate) => candidate.name.toLowerCase() === key.slice(dot + 1));
    const addresses = zone?.records.names.get(key.slice(0, dot));
    if (zone && addresses) return found(asked, shuffled(addresses, rng), 'network', zone.name);
  }
  return null;
}

function found(
  name: string,
  addresses: readonly string[],
  source: 'hosts' | 'network' | 'outside',
  network: string | null,
): ResolveResult & { ok: true } {
  return { ok: true, name, addresses, source, network, pointer: null };
}

function shuffled(addresses: readonly string[], rng: Random): readonly string[] {
  if (addresses.length < 2) return addresses;
  const order = [...addresses];
  for (let i = order.length - 1; i > 0; i--) {
    const j = rng.int(i + 1);
    [order[i], order[j]] = [order[j]!, order[i]!];
  }
  return order;
}
