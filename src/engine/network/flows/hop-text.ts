/** The text that accompanies a hop's rule code in events and snapshots. Scripts may match it, so it must not change. */
import type { DropDetail, HopRule } from '../../../protocol/hop-rules.ts';
import { linkFailureText } from '../../hardware/link-failure.ts';

export function hopRuleText(rule: HopRule): string {
  switch (rule.code) {
    case 'dns-unknown':
      return `nobody knows the name ${rule.name}`;
    case 'dns-forwarded':
      return `127.0.0.11: ${rule.name} is no name of docker's; asked outside: ${rule.address}`;
    case 'dns-answer':
      return `127.0.0.11: ${rule.name} on ${rule.network} is ${rule.addresses.join(', ')}${rule.addresses.length > 1 ? ' (shuffled at every query)' : ''}`;
    case 'discarded':
      return dropDetailText(rule.detail);
    case 'loopback':
      return `${rule.container} talks to itself`;
    case 'reply-arrives':
      return 'answer arrives';
    case 'route':
      return `${rule.container} sends by ${rule.device}: ${rule.address} is on ${rule.network}`;
    case 'reply-at-container':
      return `answer arrives at ${rule.container}`;
    case 'no-route':
      return `${rule.container} has no route to ${rule.address}: it is on ${rule.networks}, which is internal`;
    case 'default-route':
      return `${rule.address} is on none of ${rule.networks}: default route by ${rule.device}`;
    case 'host-local':
      return `a process on ${rule.node} asks its own host`;
    case 'host-sends':
      return `a process on ${rule.node} sends by eth0`;
    case 'reply-at-node':
      return `answer arrives on ${rule.node}`;
    case 'unroutable':
      return `${rule.address} is no machine of this network: default route, and nobody answers`;
    case 'client-sends':
      return `a client outside the cluster sends to ${rule.node}`;
    case 'reply-at-client':
      return 'answer arrives at the client';
    case 'iptables':
      return rule.rule;
    case 'icc-disabled':
      return `${rule.bridge}: its containers may not talk to each other (enable_icc=false)`;
    case 'bridge-host':
      return `${rule.bridge}: ${rule.address} is this host`;
    case 'nat':
      return natText(rule);
    case 'nat-undone':
      return rule.target === 'REDIRECT'
        ? `REDIRECT undone: port ${rule.from} becomes ${rule.to}`
        : `${rule.target === 'MASQUERADE' ? 'masquerade' : rule.target} undone: ${rule.from} becomes ${rule.to}`;
    case 'wire':
      return `${rule.from || 'client'} to ${rule.to || 'client'}`;
    case 'to-internet':
      return `${rule.node} to the internet, by the default route`;
    case 'from-internet':
      return `the internet to ${rule.node}`;
    case 'internet-closed':
      return `${rule.address} drops it: port ${rule.port} is closed`;
    case 'internet-replies':
      return `${rule.host} on the internet answers`;
    case 'node-in':
      return `arrives at ${rule.node}`;
    case 'node-out':
      return `leaves ${rule.node}`;
    case 'host-process':
      return `${rule.process} listens on port ${rule.port}`;
    case 'port-unpublished':
      return `no rule for ${rule.protocol} port ${rule.port}, and nothing listens on it`;
    case 'no-interface':
      return 'its container has no interface on this host';
    case 'bridge-to':
      return `${rule.bridge}: to ${rule.container}`;
    case 'bridge-from':
      return `${rule.bridge}: out of ${rule.container}`;
    case 'ingress-in':
      return 'enters the ingress sandbox by eth1';
    case 'ingress-out':
      return 'leaves the ingress sandbox by eth1';
    case 'vip':
      return `lb-${rule.network}: ${rule.address} is the virtual IP of ${rule.service}, held by this node's load balancer`;
    case 'lb-out':
      return `lb-${rule.network}: out to the client`;
    case 'ipvs':
      return `FWM ${rule.mark} rr: ${rule.count} destination${rule.count === 1 ? '' : 's'}, next is ${rule.container} ${rule.address}`;
    case 'no-backend':
      return 'no destination with a weight';
    case 'bridge-local':
      return `br0: ${rule.address} is ${rule.container}, on this machine`;
    case 'bridge-back':
      return 'br0: back to where it came from';
    case 'address-unknown':
      return `nobody on this network is known to have ${rule.address}`;
    case 'encapsulate':
      return `vxlan0: ${rule.address} is behind ${rule.peer}: wrapped in UDP ${rule.port}, VNI ${rule.vni}${rule.esp ? `, then ESP (protocol 50) with SPI 0x${rule.esp.spi}, key ${rule.esp.key}` : ''}`;
    case 'decapsulate-reply':
      return 'vxlan0: unwrapped';
    case 'peer-gone':
      return 'the peer is gone';
    case 'tunnel':
      return `${rule.from} to ${rule.to}: ${rule.encrypted ? 'ESP around ' : ''}UDP ${rule.port}, VNI ${rule.vni}`;
    case 'network-absent':
      return 'this machine has no such network (any more)';
    case 'decapsulate':
      return `vxlan0: VNI ${rule.vni} is ${rule.network}: unwrapped`;
    case 'encapsulate-reply':
      return `vxlan0: wrapped for the way back, VNI ${rule.vni}`;
    case 'address-gone':
      return `br0: nobody here has ${rule.address} any more`;
    case 'container-gone':
      return 'the container is gone';
    case 'container-in':
      return `arrives in ${rule.container}`;
    case 'container-out':
      return `leaves ${rule.container}`;
    case 'no-ingress-port':
      return `${rule.container} takes no port ${rule.port} from ingress`;
    case 'not-listening':
      return `nothing listens on ${rule.address}`;
    case 'queue-full':
      return `the queue of ${rule.container} is full: it ignores the new connection`;
    case 'paused':
      return `${rule.container} is paused: it takes the connection, and says nothing`;
    case 'conntrack':
      return `as the connection before: ${hopRuleText(rule.rule)}`;
    case 'node-not-listening':
      return 'nothing listens on this machine';
    case 'lost':
      return `lost between ${rule.from || `the ${rule.outside}`} and ${rule.to || `the ${rule.outside}`}: ${dropDetailText(rule.detail)}`;
    case 'retransmit':
      return `sent again (${rule.attempt}. time)`;
    case 'rebalance':
      return `SYN retransmitted (attempt ${rule.attempt}): ${rule.node} has taken its task out of IPVS`;
    case 'ping-reply':
      return `${rule.by} answers the ping`;
    case 'lb-ping-reply':
      return 'the load balancer itself answers the ping: that says nothing about tasks';
    case 'accepted':
      return `${rule.by} takes the connection`;
    case 'container-replies':
      return `${rule.container} answers`;
    case 'replies':
      return 'answers';
    case 'next-address':
      return `${rule.tried}: ${rule.reason}; the client takes the next address of ${rule.name}: ${rule.address}`;
  }
}

function natText({ target, from, to }: Extract<HopRule, { code: 'nat' }>): string {
  if (target === 'REDIRECT') return `nat PREROUTING REDIRECT: port ${from} becomes ${to}`;
  if (target === 'MASQUERADE') return `nat POSTROUTING MASQUERADE: ${from} becomes ${to}`;
  return `nat POSTROUTING ipvs SNAT: ${from} becomes ${to}, so that the answer comes back here`;
}

/** Returns the fields that describe a drop in a hop. */
export const detailFields = (detailCode?: DropDetail): { detail: string; detailCode: DropDetail } | undefined =>
  detailCode && { detail: dropDetailText(detailCode), detailCode };

function dropDetailText(detail: DropDetail): string {
  switch (detail.code) {
    case 'daemon-down':
      return `the daemon of ${detail.node} does not run`;
    case 'key-mismatch':
      return `${detail.from} sends with key ${detail.key}, ${detail.to} knows ${detail.known.join(', ')}`;
    case 'mtu-exceeded':
      return `a packet of ${detail.bytes} bytes exceeds the MTU of ${detail.node}, ${detail.mtu}`;
    case 'idle-timeout':
      return `IPVS on ${detail.node} has forgotten the connection, which was idle for ${detail.idleSeconds} s`;
    case 'subnet-overlap':
      return `${detail.address} is not on ${detail.network}, but lies within its subnet ${detail.subnet}`;
    case 'overlay-address':
      return 'addresses of overlays mean nothing outside of them';
    case 'no-reply':
      return 'nothing has come back';
    case 'not-sent':
      return 'nothing has been sent';
    case 'server-closed':
      return 'who was to answer has ended the connection';
    case 'still-queued':
      return "the request was still waiting for the server's CPU";
    case 'queue-full':
      return "the server's queue is full";
    case 'server-silent':
      return 'it has the request, and has said nothing';
    default:
      return linkFailureText(detail);
  }
}
