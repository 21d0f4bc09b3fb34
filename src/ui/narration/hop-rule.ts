/** Describes what happened to a packet at one hop. iptables rules appear as a real host prints them. */
import { plural, t } from '@lingui/core/macro';
import { shortContainerName } from '../../diagnosis/words/docker-terms.ts';
import { dropDetailText } from '../../diagnosis/words/reasons.ts';
import type { HopRule } from '../../protocol/hop-rules.ts';

export function hopRuleText(rule: HopRule): string {
  const container = 'container' in rule ? shortContainerName(rule.container) : '';
  switch (rule.code) {
    case 'dns-answer': {
      const { name, network } = rule;
      const addresses = rule.addresses.join(', ');
      return rule.addresses.length > 1
        ? t`Docker's DNS (127.0.0.11) resolves ${name} on ${network} to ${addresses}, in random order.`
        : t`Docker's DNS (127.0.0.11) resolves ${name} on ${network} to ${addresses}.`;
    }
    case 'dns-forwarded': {
      const { name, address } = rule;
      return t`Docker does not know the name ${name}. The host's resolver returns ${address}.`;
    }
    case 'dns-unknown': {
      const { name } = rule;
      return t`DNS cannot resolve ${name}.`;
    }
    case 'next-address': {
      const { tried, name, address } = rule;
      return t`The connection to ${tried} failed, so the client tries the next address of ${name}, ${address}.`;
    }
    case 'route': {
      const { device, address, network } = rule;
      return t`${container} sends through ${device}, because ${address} is on ${network}.`;
    }
    case 'no-route': {
      const { address, networks } = rule;
      return t`${container} has no route to ${address}: its networks (${networks}) are internal.`;
    }
    case 'default-route': {
      const { address, networks, device } = rule;
      return t`${address} is outside the container's networks (${networks}), so it takes the default route through ${device}.`;
    }
    case 'host-local': {
      const { node } = rule;
      return t`A process on ${node} connects to its own host.`;
    }
    case 'host-sends': {
      const { node } = rule;
      return t`A process on ${node} sends through eth0.`;
    }
    case 'client-sends': {
      const { node } = rule;
      return t`A client outside the cluster connects to ${node}.`;
    }
    case 'unroutable': {
      const { address } = rule;
      return t`No host has the address ${address}, so the packet gets no reply.`;
    }
    case 'wire': {
      const { from, to } = rule;
      if (from === '') return t`The packet travels from the client to ${to}.`;
      return to === ''
        ? t`The packet travels from ${from} to the client.`
        : t`The packet travels from ${from} to ${to}.`;
    }
    case 'tunnel': {
      const { from, to, port, vni } = rule;
      return rule.encrypted
        ? t`The VXLAN packet (UDP ${port}, VNI ${vni}) travels from ${from} to ${to}, encrypted with IPsec.`
        : t`The VXLAN packet (UDP ${port}, VNI ${vni}) travels from ${from} to ${to}.`;
    }
    case 'to-internet': {
      const { node } = rule;
      return t`The packet leaves ${node} for the internet by the default route.`;
    }
    case 'from-internet': {
      const { node } = rule;
      return t`The reply travels from the internet to ${node}.`;
    }
    case 'node-in': {
      const { node } = rule;
      return t`The packet arrives at ${node}.`;
    }
    case 'node-out': {
      const { node } = rule;
      return t`The packet leaves ${node}.`;
    }
    case 'lost':
      return `${lostText(rule)} ${dropDetailText(rule.detail)}`;
    case 'discarded':
      return dropDetailText(rule.detail);
    case 'retransmit': {
      const { attempt } = rule;
      return t`TCP retransmits the packet (attempt ${attempt}).`;
    }
    case 'rebalance': {
      const { attempt, node } = rule;
      return t`TCP retransmits the SYN (attempt ${attempt}). ${node} no longer uses the task that it chose, so it treats the connection as new.`;
    }
    case 'iptables':
      return shortContainerName(rule.rule);
    case 'nat': {
      const { from, to } = rule;
      if (rule.target === 'REDIRECT') return t`REDIRECT rewrites the destination port from ${from} to ${to}.`;
      if (rule.target === 'MASQUERADE') return t`MASQUERADE rewrites the source address from ${from} to ${to}.`;
      return t`SNAT rewrites the source address from ${from} to ${to}, so that the reply returns to this node.`;
    }
    case 'nat-undone': {
      const { target, from, to } = rule;
      return t`Conntrack reverses the ${target} rule: ${from} becomes ${to}.`;
    }
    case 'conntrack':
      return `${t`The packet follows the established connection.`} ${hopRuleText(rule.rule)}`;
    case 'port-unpublished': {
      const { protocol, port } = rule;
      return t`No rule on this node forwards port ${port}/${protocol}, and no process listens on it.`;
    }
    case 'icc-disabled': {
      const { bridge } = rule;
      return t`Containers on ${bridge} cannot reach each other (enable_icc=false).`;
    }
    case 'bridge-host': {
      const { bridge, address } = rule;
      return t`${bridge} delivers the packet to the host itself (${address}).`;
    }
    case 'bridge-to': {
      const { bridge } = rule;
      return t`${bridge} forwards the packet to ${container}.`;
    }
    case 'bridge-from': {
      const { bridge } = rule;
      return t`${bridge} receives the reply from ${container}.`;
    }
    case 'bridge-local': {
      const { address } = rule;
      return t`The bridge br0 forwards the packet to ${container} (${address}) on this node.`;
    }
    case 'address-unknown': {
      const { address } = rule;
      return t`No known endpoint on this network has the address ${address}.`;
    }
    case 'address-gone': {
      const { address } = rule;
      return t`No container on this node has the address ${address} any more.`;
    }
    case 'vip': {
      const { network, address, service } = rule;
      return t`${address} is the virtual IP of ${service}. This node's load balancer for ${network} takes the packet.`;
    }
    case 'lb-out': {
      const { network } = rule;
      return t`The load balancer for ${network} returns the reply to the client.`;
    }
    case 'ipvs': {
      const { count, address } = rule;
      return plural(count, {
        one: `IPVS picks the only task, ${container} (${address}).`,
        other: `IPVS picks ${container} (${address}) from # tasks, round robin.`,
      });
    }
    case 'encapsulate': {
      const { address, peer, port, vni } = rule;
      return rule.esp
        ? t`${address} is on the node at ${peer}. vxlan0 encapsulates the packet (UDP ${port}, VNI ${vni}) and IPsec encrypts it.`
        : t`${address} is on the node at ${peer}. vxlan0 encapsulates the packet (UDP ${port}, VNI ${vni}).`;
    }
    case 'encapsulate-reply': {
      const { vni } = rule;
      return t`vxlan0 encapsulates the reply (VNI ${vni}).`;
    }
    case 'decapsulate': {
      const { vni, network } = rule;
      return t`vxlan0 decapsulates the packet: VNI ${vni} is ${network}.`;
    }
    case 'loopback':
      return t`${container} connects to itself.`;
    case 'container-in':
      return t`The packet arrives in ${container}.`;
    case 'container-out':
      return t`The reply leaves ${container}.`;
    case 'queue-full':
      return t`The queue of ${container} is full, so it ignores the new connection.`;
    case 'paused':
      return t`${container} is paused. It accepts the connection but does not respond.`;
    case 'container-replies':
      return t`${container} responds.`;
    case 'reply-at-container':
      return t`The reply arrives at ${container}.`;
    case 'no-ingress-port': {
      const { port } = rule;
      return t`${container} has no ingress rule for port ${port}.`;
    }
    case 'not-listening': {
      const { address } = rule;
      return t`No process listens on ${address}.`;
    }
    case 'host-process': {
      const { process, port } = rule;
      return t`${process} listens on port ${port}.`;
    }
    case 'internet-closed': {
      const { address, port } = rule;
      return t`${address} drops the packet: port ${port} is closed.`;
    }
    case 'internet-replies': {
      const { host } = rule;
      return t`${host} responds from the internet.`;
    }
    case 'ping-reply': {
      const by = shortContainerName(rule.by);
      return t`${by} replies to the ping.`;
    }
    case 'accepted': {
      const by = shortContainerName(rule.by);
      return t`${by} accepts the connection.`;
    }
    case 'reply-at-node': {
      const { node } = rule;
      return t`The reply arrives at ${node}.`;
    }
    case 'no-interface':
      return t`The container has no interface on this host.`;
    case 'ingress-in':
      return t`The packet enters the ingress sandbox through eth1.`;
    case 'ingress-out':
      return t`The reply leaves the ingress sandbox through eth1.`;
    case 'no-backend':
      return t`IPVS has no running task to send the connection to.`;
    case 'bridge-back':
      return t`The bridge br0 forwards the reply.`;
    case 'decapsulate-reply':
      return t`vxlan0 decapsulates the reply.`;
    case 'peer-gone':
      return t`The destination node is no longer a VXLAN peer.`;
    case 'network-absent':
      return t`The network does not exist on this node.`;
    case 'container-gone':
      return t`The container no longer exists.`;
    case 'node-not-listening':
      return t`No process on this node accepts the connection.`;
    case 'lb-ping-reply':
      return t`The load balancer itself replies to the ping, so this says nothing about the tasks.`;
    case 'replies':
      return t`The host responds.`;
    case 'reply-arrives':
      return t`The reply arrives.`;
    case 'reply-at-client':
      return t`The reply arrives at the client.`;
  }
}

function lostText({ from, to, outside }: Extract<HopRule, { code: 'lost' }>): string {
  if (from && to) return t`The packet is lost between ${from} and ${to}.`;
  const node = from || to;
  return outside === 'client'
    ? t`The packet is lost between ${node} and the client.`
    : t`The packet is lost between ${node} and the internet.`;
}
