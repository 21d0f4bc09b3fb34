/** Turns one hop of a packet into a sentence, such as "The packet arrives at node2.", or into its iptables rule. */
import { plural, t } from '@lingui/core/macro';
import { shortContainerName } from '../../diagnosis/words/docker-terms.ts';
import { dropDetailText } from '../../diagnosis/words/reasons.ts';
import type { HopRule } from '../../protocol/hop-rules.ts';

type Code = HopRule['code'];
type RuleOf<Wanted extends Code> = HopRule & { code: Wanted };

export function hopRuleText<Wanted extends Code>(rule: RuleOf<Wanted>): string {
  const code: Wanted = rule.code;
  return sentences[code]({ ...rule, ...shortNamesOf(rule) });
}

/** Returns the names of a rule's containers without their task ids. */
function shortNamesOf(rule: HopRule): { container?: string; by?: string } {
  if ('container' in rule) return { container: shortContainerName(rule.container) };
  return 'by' in rule ? { by: shortContainerName(rule.by) } : {};
}

const sentences: { [Wanted in Code]: (rule: RuleOf<Wanted>) => string } = {
  'dns-answer': ({ name, network, addresses: all }) => {
    const addresses = all.join(', ');
    return all.length > 1
      ? t`Docker's DNS (127.0.0.11) resolves ${name} on ${network} to ${addresses}, in random order.`
      : t`Docker's DNS (127.0.0.11) resolves ${name} on ${network} to ${addresses}.`;
  },
  'dns-forwarded': ({ name, address }) =>
    t`Docker does not know the name ${name}. The host's resolver returns ${address}.`,
  'dns-unknown': ({ name }) => t`DNS cannot resolve ${name}.`,
  'next-address': ({ tried, name, address }) =>
    t`The connection to ${tried} failed, so the client tries the next address of ${name}, ${address}.`,
  route: ({ container, device, address, network }) =>
    t`${container} sends through ${device}, because ${address} is on ${network}.`,
  'no-route': ({ container, address, networks }) =>
    t`${container} has no route to ${address}: its networks (${networks}) are internal.`,
  'default-route': ({ address, networks, device }) =>
    t`${address} is outside the container's networks (${networks}), so it takes the default route through ${device}.`,
  'host-local': ({ node }) => t`A process on ${node} connects to its own host.`,
  'host-sends': ({ node }) => t`A process on ${node} sends through eth0.`,
  'client-sends': ({ node }) => t`A client outside the cluster connects to ${node}.`,
  unroutable: ({ address }) => t`No host has the address ${address}, so the packet gets no reply.`,
  wire: ({ from, to }) => {
    if (from === '') return t`The packet travels from the client to ${to}.`;
    return to === '' ? t`The packet travels from ${from} to the client.` : t`The packet travels from ${from} to ${to}.`;
  },
  tunnel: ({ from, to, port, vni, encrypted }) =>
    encrypted
      ? t`The VXLAN packet (UDP ${port}, VNI ${vni}) travels from ${from} to ${to}, encrypted with IPsec.`
      : t`The VXLAN packet (UDP ${port}, VNI ${vni}) travels from ${from} to ${to}.`,
  'to-internet': ({ node }) => t`The packet leaves ${node} for the internet by the default route.`,
  'from-internet': ({ node }) => t`The reply travels from the internet to ${node}.`,
  'node-in': ({ node }) => t`The packet arrives at ${node}.`,
  'node-out': ({ node }) => t`The packet leaves ${node}.`,
  lost: (rule) => `${lostText(rule)} ${dropDetailText(rule.detail)}`,
  discarded: ({ detail }) => dropDetailText(detail),
  retransmit: ({ attempt }) => t`TCP retransmits the packet (attempt ${attempt}).`,
  rebalance: ({ attempt, node }) =>
    t`TCP retransmits the SYN (attempt ${attempt}). ${node} no longer uses the task that it chose, so it treats the connection as new.`,
  iptables: ({ rule }) => shortContainerName(rule),
  nat: ({ from, to, target }) => {
    if (target === 'REDIRECT') return t`REDIRECT rewrites the destination port from ${from} to ${to}.`;
    if (target === 'MASQUERADE') return t`MASQUERADE rewrites the source address from ${from} to ${to}.`;
    return t`SNAT rewrites the source address from ${from} to ${to}, so that the reply returns to this node.`;
  },
  'nat-undone': ({ target, from, to }) => t`Conntrack reverses the ${target} rule: ${from} becomes ${to}.`,
  conntrack: ({ rule }) => `${t`The packet follows the established connection.`} ${hopRuleText(rule)}`,
  'port-unpublished': ({ protocol, port }) =>
    t`No rule on this node forwards port ${port}/${protocol}, and no process listens on it.`,
  'icc-disabled': ({ bridge }) => t`Containers on ${bridge} cannot reach each other (enable_icc=false).`,
  'bridge-host': ({ bridge, address }) => t`${bridge} delivers the packet to the host itself (${address}).`,
  'bridge-to': ({ container, bridge }) => t`${bridge} forwards the packet to ${container}.`,
  'bridge-from': ({ container, bridge }) => t`${bridge} receives the reply from ${container}.`,
  'bridge-local': ({ container, address }) =>
    t`The bridge br0 forwards the packet to ${container} (${address}) on this node.`,
  'address-unknown': ({ address }) => t`No known endpoint on this network has the address ${address}.`,
  'address-gone': ({ address }) => t`No container on this node has the address ${address} any more.`,
  vip: ({ network, address, service }) =>
    t`${address} is the virtual IP of ${service}. This node's load balancer for ${network} takes the packet.`,
  'lb-out': ({ network }) => t`The load balancer for ${network} returns the reply to the client.`,
  ipvs: ({ container, count, address }) =>
    plural(count, {
      one: `IPVS picks the only task, ${container} (${address}).`,
      other: `IPVS picks ${container} (${address}) from # tasks, round robin.`,
    }),
  encapsulate: ({ address, peer, port, vni, esp }) =>
    esp
      ? t`${address} is on the node at ${peer}. vxlan0 encapsulates the packet (UDP ${port}, VNI ${vni}) and IPsec encrypts it.`
      : t`${address} is on the node at ${peer}. vxlan0 encapsulates the packet (UDP ${port}, VNI ${vni}).`,
  'encapsulate-reply': ({ vni }) => t`vxlan0 encapsulates the reply (VNI ${vni}).`,
  decapsulate: ({ vni, network }) => t`vxlan0 decapsulates the packet: VNI ${vni} is ${network}.`,
  loopback: ({ container }) => t`${container} connects to itself.`,
  'container-in': ({ container }) => t`The packet arrives in ${container}.`,
  'container-out': ({ container }) => t`The reply leaves ${container}.`,
  'queue-full': ({ container }) => t`The queue of ${container} is full, so it ignores the new connection.`,
  paused: ({ container }) => t`${container} is paused. It accepts the connection but does not respond.`,
  'container-replies': ({ container }) => t`${container} responds.`,
  'reply-at-container': ({ container }) => t`The reply arrives at ${container}.`,
  'no-ingress-port': ({ container, port }) => t`${container} has no ingress rule for port ${port}.`,
  'not-listening': ({ address }) => t`No process listens on ${address}.`,
  'host-process': ({ process, port }) => t`${process} listens on port ${port}.`,
  'internet-closed': ({ address, port }) => t`${address} drops the packet: port ${port} is closed.`,
  'internet-replies': ({ host }) => t`${host} responds from the internet.`,
  'ping-reply': ({ by }) => t`${by} replies to the ping.`,
  accepted: ({ by }) => t`${by} accepts the connection.`,
  'reply-at-node': ({ node }) => t`The reply arrives at ${node}.`,
  'no-interface': () => t`The container has no interface on this host.`,
  'ingress-in': () => t`The packet enters the ingress sandbox through eth1.`,
  'ingress-out': () => t`The reply leaves the ingress sandbox through eth1.`,
  'no-backend': () => t`IPVS has no running task to send the connection to.`,
  'bridge-back': () => t`The bridge br0 forwards the reply.`,
  'decapsulate-reply': () => t`vxlan0 decapsulates the reply.`,
  'peer-gone': () => t`The destination node is no longer a VXLAN peer.`,
  'network-absent': () => t`The network does not exist on this node.`,
  'container-gone': () => t`The container no longer exists.`,
  'node-not-listening': () => t`No process on this node accepts the connection.`,
  'lb-ping-reply': () => t`The load balancer itself replies to the ping, so this says nothing about the tasks.`,
  replies: () => t`The host responds.`,
  'reply-arrives': () => t`The reply arrives.`,
  'reply-at-client': () => t`The reply arrives at the client.`,
};

function lostText({ from, to, outside }: RuleOf<'lost'>): string {
  if (from && to) return t`The packet is lost between ${from} and ${to}.`;
  const node = from || to;
  return outside === 'client'
    ? t`The packet is lost between ${node} and the client.`
    : t`The packet is lost between ${node} and the internet.`;
}
