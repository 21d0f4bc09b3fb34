/**
 * Writes the texts of the hop table. A hop is one stage that a packet passed, such as `nat`, `ipvs` or `wire`; `room`
 * names the stage. Each hop gets a title, its rule, what it changed, and commands that show it on a real host.
 */
import { t } from '@lingui/core/macro';
import { addressOf, nodeName, portOf, stageName } from '../../../diagnosis/requests/names.ts';
import { routeOf, routeUpTo } from '../../../diagnosis/requests/route.ts';
import { dropDetailText, dropReasonText } from '../../../diagnosis/words/reasons.ts';
import { alignedRows } from '../../../lib/aligned-rows.ts';
import type { FlowView, Hop, NetworkView } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { VXLAN_PORT } from '../../../protocol/swarm-ports.ts';
import { withoutIds } from '../../../protocol/task-slot.ts';
import { hopRuleText } from '../../narration/hop-rule.ts';
import { causeText, dropText, outcomeText, requestTitle } from '../shared/request/route-text.ts';

/** Returns the bridge's network name, if known. One stage stands for docker_gwbridge, docker0 and user bridges. */
const bridgeOf = ({ ruleCode }: Hop): string | null => ('bridge' in ruleCode ? ruleCode.bridge : null);

const ETHERNET_MTU = 1500;

/** The time since the request was sent, in milliseconds. */
export const elapsedText = (flow: FlowView, hop: Hop): string => ((hop.at - flow.openedAt) / 1000).toFixed(3);

export const decapsulates = ({ ruleCode: { code } }: Hop): boolean =>
  code === 'decapsulate' || code === 'decapsulate-reply';

export function hopTitle(hop: Hop): string {
  if (hop.reason === 'overloaded') return dropReasonText(hop.reason);
  if (hop.result === 'dropped') {
    const reason = dropReasonText(hop.reason ?? 'timed out');
    return t`Dropped: ${reason}`;
  }
  if (hop.ruleCode.code === 'retransmit') return t`Retransmitted`;
  if (hop.ruleCode.code === 'rebalance') return t`Retransmitted, to be balanced again`;
  const isReply = hop.way === 'back';
  const node = nodeName(hop);
  switch (hop.room) {
    case 'client':
      return isReply ? t`The reply reaches the client` : t`The client sends the request`;
    case 'resolver':
      return t`DNS lookup`;
    case 'eth0':
      return isReply ? t`Leaves ${node}` : t`Arrives at ${node}`;
    case 'nat':
      return isReply ? t`DNAT reversed` : t`Destination rewritten (DNAT)`;
    case 'docker_gwbridge':
      return bridgeOf(hop) === 'docker_gwbridge' ? t`Crosses the gateway bridge` : t`Crosses a local bridge`;
    case 'ingress_sbox':
      return isReply ? t`Leaves the ingress namespace` : t`Enters the ingress namespace`;
    case 'lb':
      return isReply ? t`Leaves the load balancer` : t`Reaches the virtual IP`;
    case 'mark':
      return t`Marked for its service`;
    case 'ipvs': {
      if (isReply) return t`IPVS translation reversed`;
      const task = withoutIds(hop.candidates?.find(({ endpoint }) => endpoint === hop.choice)?.name ?? '');
      return task ? t`IPVS chooses ${task}` : t`IPVS keeps the connection's task`;
    }
    case 'snat':
      return isReply ? t`SNAT reversed` : t`Source rewritten (SNAT)`;
    case 'bridge':
      return t`Crosses the network's bridge`;
    case 'vxlan':
      return decapsulates(hop) ? t`VXLAN header removed` : t`VXLAN header added`;
    case 'wire':
      return hop.encapsulation ? t`In transit, VXLAN-encapsulated` : t`In transit`;
    case 'task':
      return isReply ? t`Leaves the container` : t`Enters the container`;
    case 'app':
      return isReply ? t`The process replies` : t`Delivered to the process`;
  }
}

export function ruleText({ ruleCode, detailCode }: Hop): string {
  // The rule of a lost packet already names the cause.
  return detailCode && ruleCode.code !== 'lost' && ruleCode.code !== 'discarded'
    ? `${hopRuleText(ruleCode)} ${dropDetailText(detailCode)}`
    : hopRuleText(ruleCode);
}

/** Returns the hop's rule and, for a drop, its meaning for the request. Only the rule names the cause. */
export function hopExplanation(snapshot: Snapshot, flow: FlowView, hop: Hop): [rule: string, drop: string] {
  const drop = hop.result === 'dropped' ? dropText(snapshot, routeUpTo(snapshot, flow, hop), hop) : '';
  return [ruleText(hop), hop.detailCode ? drop.replace(causeText(snapshot, hop.detailCode), '').trim() : drop];
}

/** Returns where to list a hop. A retransmission goes under its sender, though the engine repeats it at the link. */
export function locationOf({ hops }: FlowView, hop: Hop): Pick<Hop, 'machine' | 'room'> {
  if (hop.ruleCode.code !== 'retransmit') return hop;
  return hops.find(({ room, result }) => (hop.way === 'out' ? room === 'client' : result === 'delivered')) ?? hop;
}

/** Says what the hop changed in the packet. Empty if it changed nothing. */
export function changeText(hop: Hop): string {
  const { before, after, encapsulation } = hop;
  if (hop.result === 'dropped') return '';
  if (hop.room === 'resolver') return hop.answer?.join(', ') ?? '';
  const changes = (['src', 'dst'] as const)
    .filter((end) => before[end] !== after[end])
    .map((end) => `${end} ${before[end]} → ${after[end]}`);
  if (changes.length > 0) return changes.join('; ');
  if (hop.room === 'mark' && hop.mark !== undefined) return `fwmark 0x${hop.mark.toString(16)}`;
  if (hop.room !== 'vxlan' || !encapsulation || decapsulates(hop)) return '';
  const bytes = ETHERNET_MTU - encapsulation.mtu;
  return t`+${bytes} bytes of headers`;
}

/** The commands that show this hop on a real host. */
export function inspectCommands(flow: FlowView, hop: Hop, overlays: NetworkView['overlays']): string[] {
  const network = hop.network ?? flow.hops.find((one) => one.network !== undefined)?.network;
  const id = overlays.find(({ name }) => name === network)?.network ?? 'NETWORK';
  const isMesh = flow.hops.some((one) => one.room === 'ingress_sbox' && one.machine === hop.machine);
  const inBalancer = `nsenter --net=/run/docker/netns/${isMesh ? 'ingress_sbox' : `lb_${id.slice(0, 9)}`}`;
  const inOverlay = `nsenter --net=/run/docker/netns/1-${id.slice(0, 10)}`;
  const client = flow.origin.kind === 'container' ? flow.origin.container : undefined;
  const server = flow.hops.findLast((one) => one.way === 'out' && one.room === 'task')?.container;
  const container = (hop.container ?? (hop.room === 'resolver' ? client : server) ?? 'CONTAINER').slice(0, 12);
  const port = flow.target.port || portOf(hop.after.dst);
  const dataPort = flow.hops.find(({ encapsulation }) => encapsulation)?.encapsulation?.port ?? VXLAN_PORT;
  const filter = flow.target.protocol === 'icmp' ? 'icmp' : `${flow.target.protocol} port ${port}`;
  switch (hop.room) {
    case 'client':
      return [`ip route get ${addressOf(hop.after.dst)}`];
    case 'resolver':
      return client
        ? [`docker exec ${container} nslookup ${flow.target.host} 127.0.0.11`]
        : [`nslookup ${flow.target.host}`];
    case 'eth0':
      return [`tcpdump -ni eth0 ${filter}`];
    case 'nat':
      return [`iptables -t nat -nL ${isMesh ? 'DOCKER-INGRESS' : 'DOCKER'}`];
    case 'docker_gwbridge':
      return bridgeOf(hop) ? [`docker network inspect ${bridgeOf(hop)}`] : ['docker network ls --filter driver=bridge'];
    case 'ingress_sbox':
      return ['nsenter --net=/run/docker/netns/ingress_sbox ip addr'];
    case 'lb':
      return ['ip netns', `${inBalancer} ip addr`];
    case 'mark':
      return [`${inBalancer} iptables -t mangle -nL`];
    case 'ipvs':
      return [`${inBalancer} ipvsadm -ln`];
    case 'snat':
      return [`${inBalancer} iptables -t nat -nL POSTROUTING`];
    case 'bridge':
      return [`${inOverlay} bridge fdb show`];
    case 'vxlan':
      return [`${inOverlay} ip -d link show vxlan0`, `tcpdump -ni any udp port ${dataPort}`];
    case 'wire':
      if (!hop.encapsulation) return [`tcpdump -ni any ${filter}`];
      return [
        hop.encapsulation.encrypted ? 'tcpdump -ni any esp' : `tcpdump -ni any udp port ${hop.encapsulation.port}`,
      ];
    case 'task':
      return [`nsenter --net=$(docker inspect -f '{{.NetworkSettings.SandboxKey}}' ${container}) iptables -t nat -nL`];
    case 'app':
      return [hop.machine === '' ? `traceroute -n ${addressOf(hop.after.dst)}` : `docker logs ${container}`];
  }
}

/** The hop table as aligned plain text. */
export function hopTableText(snapshot: Snapshot, flow: FlowView): string {
  const header = [t`Hop`, 'ms', t`Direction`, t`Node`, t`Stage`, t`Rule`, t`Change`];
  const rows = flow.hops.map((hop, index) => [
    String(index + 1),
    elapsedText(flow, hop),
    hop.way === 'out' ? t`request` : t`reply`,
    nodeName(locationOf(flow, hop)),
    stageName(locationOf(flow, hop).room),
    ruleText(hop),
    changeText(hop),
  ]);
  const lines = alignedRows([header, ...rows]);
  return [`${requestTitle(snapshot, flow)}, ${outcomeText(routeOf(snapshot, flow))}`, ...lines].join('\n');
}
