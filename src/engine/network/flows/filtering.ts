/**
 * Applies a host's firewall to a connection that is being routed.
 *
 * Simplified: both directions are judged when the connection opens, so a later rule leaves it alone. Traffic between
 * containers on one bridge is not filtered.
 */
import { blockOf, type FilterChain, type FilteredPacket, replyTo, ruleText } from '../../../docker/firewall.ts';
import type { DropDetail, HopRule } from '../../../protocol/hop-rules.ts';
import type { Fabric } from './fabric.ts';
import type { Flow, Packet, Path, Transit } from './flow-state.ts';
import type { StepResult } from './routing.ts';

/** Drops or refuses the packet if a rule blocks it, and returns that result. Returns null if the packet passes. */
type Filter<Extra extends unknown[] = []> = (
  fabric: Fabric,
  flow: Flow,
  transit: Transit,
  path: Path,
  ...extra: Extra
) => StepResult | null;

/** Filters a packet for one of the host's own sockets. */
export const filterInput: Filter = (fabric, flow, transit, path) => {
  const node = fabric.node(path.machine);
  if (!node.firewall) return null;
  const device = node.isOwnAddress(path.packet.src) ? 'lo' : node.deviceTo(path.packet.src);
  return filter(fabric, flow, transit, path, 'INPUT', { ...path.packet, in: device });
};

/** Filters the replies to a connection that the host itself opens. */
export const filterHostReply: Filter<[isLocal: boolean]> = (fabric, flow, transit, path, isLocal) => {
  const node = fabric.node(path.machine);
  if (!node.firewall) return null;
  const device = isLocal ? 'lo' : node.deviceTo(path.packet.dst);
  return filter(fabric, flow, transit, path, 'INPUT', replyTo({ ...path.packet, in: device }));
};

/** Filters a connection to or from a container. The host's own packets are not forwarded, so they always pass. */
export const filterForwarded: Filter<[original: Packet]> = (fabric, flow, transit, path, original) => {
  const node = fabric.node(path.machine);
  const { src, dst } = path.packet;
  if (!node.firewall || node.isOwnAddress(src)) return null;
  const packet = { ...path.packet, in: node.deviceTo(src), out: node.deviceTo(dst), original };
  return (
    filter(fabric, flow, transit, path, 'DOCKER-USER', packet) ??
    filter(fabric, flow, transit, path, 'DOCKER-USER', replyTo(packet))
  );
};

function filter(
  fabric: Fabric,
  flow: Flow,
  transit: Transit,
  path: Path,
  chain: FilterChain,
  packet: FilteredPacket,
): StepResult | null {
  const node = path.machine;
  const block = blockOf(fabric.node(node).firewall!, chain, packet);
  if (!block) return null;
  const text = block.rule ? ruleText(block.rule) : 'policy DROP';
  const rule: HopRule = { code: 'iptables', rule: `filter ${block.chain}: ${text}` };
  const { protocol, isReply } = packet;
  if (block.rule?.target === 'REJECT' && !isReply && protocol !== 'icmp')
    return fabric.refuse(flow, transit, path, 'eth0', rule, 'connection refused');
  const detail: DropDetail =
    !isReply && (protocol === 'tcp' || protocol === 'udp')
      ? { code: 'port-closed', node, port: (packet.original ?? packet).dstPort, protocol }
      : { code: 'firewall', node, traffic: isReply ? 'replies' : 'icmp' };
  return fabric.drop(flow, transit, path, 'eth0', rule, 'port closed', detail);
}
