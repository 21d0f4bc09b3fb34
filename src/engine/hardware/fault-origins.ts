/**
 * Remembers the input behind each fault, so that an event can name the one that dropped a packet or silenced a host.
 * Only the payloads of events read this, and they are not part of the event hash.
 */
import type { EventId, Micros } from '../../protocol/events.ts';
import type { DropDetail } from '../../protocol/hop-rules.ts';
import { GOSSIP_PORT, MANAGER_PORT } from '../../protocol/swarm-ports.ts';
import { SYNC_TIME } from './disk.ts';
import type { Hardware } from './hardware.ts';

/** `links` is a host's latest link fault that has been repaired. A link remembers those that are in force itself. */
type Condition = DropDetail['code'] | 'disk-full' | 'disk-slow' | 'clock' | 'links' | `${'port' | 'mtu'} ${string}`;

/** `until` is null while the condition holds. */
export type FaultOrigins = Map<Condition, { input: EventId; until: Micros | null }>;

/** No default timeout is shorter than three of the periods that it watches, so a clock must be this far off to matter. */
const HARMFUL_DRIFT = 3;

/** Attributes a host's new faults to the current event, and dates the end of those that are gone. */
export function noteFaults(hardware: Hardware, name: string): void {
  const { kernel } = hardware;
  const machine = hardware.machine(name);
  const { power, cable, listening, disk, clock, mtu, closedPorts } = machine;
  const current = new Set<Condition>(closedPorts.map(({ port, protocol }) => `port ${port}/${protocol}` as const));
  if (!power) current.add('powered-off');
  if (!cable) current.add('disconnected');
  if (!listening || kernel.isFrozen(name)) current.add('daemon-down');
  if (disk.full) current.add('disk-full');
  if (disk.syncTime > SYNC_TIME) current.add('disk-slow');
  if (Math.max(clock.rate, 1 / clock.rate) >= HARMFUL_DRIFT) current.add('clock');
  if (mtu) current.add(`mtu ${mtu}`);
  for (const [condition, origin] of machine.origins ?? []) if (!current.has(condition)) origin.until ??= kernel.now;
  for (const condition of current)
    if (machine.origins?.get(condition)?.until !== null) noteOrigin(hardware, name, condition, kernel.cause, null);
}

export function noteOrigin(
  hardware: Hardware,
  name: string,
  condition: Condition,
  input: EventId,
  until: Micros | null = hardware.kernel.now,
): void {
  (hardware.machine(name).origins ??= new Map()).set(condition, { input, until });
}

/** Returns the input behind a condition that has held at any time from `since` on. */
export function originOf(
  { state }: Hardware,
  name: string,
  condition: Condition,
  since: Micros = 0,
): EventId | undefined {
  const origin = state.machines[name]?.origins?.get(condition);
  return origin && (origin.until ?? since) >= since ? origin.input : undefined;
}

/** Returns the input that has dropped a packet for this reason. `packet-loss` does not name its link, so the packet's `wires` do. */
export function faultOfDrop(
  hardware: Hardware,
  drop: DropDetail | null | undefined,
  wires: readonly { from: string; to: string }[] = [],
): EventId | undefined {
  switch (drop?.code) {
    case 'disconnected':
    case 'powered-off':
    case 'daemon-down':
      return originOf(hardware, drop.node, drop.code);
    case 'firewall':
      return drop.traffic === 'replies' ? originOf(hardware, drop.node, 'firewall') : undefined;
    case 'port-closed':
      return originOf(hardware, drop.node, `port ${drop.port}/${drop.protocol}`);
    case 'mtu-exceeded':
      return originOf(hardware, drop.node, `mtu ${drop.mtu}`);
    case 'link-cut':
      return hardware.link(drop.from, drop.to).cutBy ?? originOf(hardware, drop.to, 'links');
    case 'link-congested':
    case 'packet-loss':
    case 'no-reply':
      return wires
        .map(({ from, to }) => hardware.link(from, to).degradedBy ?? hardware.link(to, from).degradedBy)
        .find(Boolean);
    default:
      return undefined;
  }
}

/**
 * Returns the gravest fault that has kept `host` from `peer` at any time from `since` on, and of equally grave ones the oldest.
 * A connection takes a while to recover, so a fault that was repaired during a silence still explains it.
 */
export function faultBetween(
  hardware: Hardware,
  host: string,
  peer: string,
  traffic: 'agent' | 'raft' | 'gossip',
  since: Micros = hardware.kernel.now,
): EventId | undefined {
  if (!hardware.state.machines[host] || !hardware.state.machines[peer]) return undefined;
  const [port, protocol] = traffic === 'gossip' ? ([GOSSIP_PORT, 'udp'] as const) : ([MANAGER_PORT, 'tcp'] as const);
  const links = [hardware.link(host, peer), hardware.link(peer, host)];
  const onEither = (from: Micros, ...conditions: Condition[]): (EventId | undefined)[] =>
    [host, peer].flatMap((name) => conditions.map((condition) => originOf(hardware, name, condition, from)));
  // An agent needs neither its disk nor a port of its own, and port 0 stands for a reply.
  const blocks = [
    hardware.blocked(host, peer, port, protocol),
    hardware.blocked(peer, host, traffic === 'agent' ? 0 : port, protocol),
  ];
  const byGravity = [
    [...onEither(Number.POSITIVE_INFINITY, 'daemon-down', 'disconnected'), ...links.map(({ cutBy }) => cutBy)],
    blocks.map((block) => faultOfDrop(hardware, block)),
    traffic === 'raft' ? onEither(since, 'disk-full', `port ${port}/${protocol}`) : [],
    onEither(since, 'daemon-down', 'disconnected'),
    [originOf(hardware, host, 'links', since)],
    onEither(since, 'clock'),
    links.map(({ degradedBy }) => degradedBy),
    traffic === 'raft' ? onEither(since, 'disk-slow') : [],
  ];
  return byGravity.flatMap((inputs) => inputs.filter((input) => input !== undefined).sort((a, b) => a - b))[0];
}
