/** Divides a request into steps, from the DNS lookup to the task, each with its real addresses and a sentence. */
import { t } from '@lingui/core/macro';
import { addressOf } from '../../../diagnosis/requests/names.ts';
import type { Route } from '../../../diagnosis/requests/route.ts';
import type { Hop, PacketStage } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { gapsOf } from '../canvas/backends/gossip-gap.ts';
import { type Crossing, crossingOf } from './crossing.ts';

export type StepId = 'dns' | 'entry' | 'balancer' | 'bridge' | 'wrap' | 'wire' | 'unwrap' | 'task';

export interface Step {
  id: StepId;
  title: string;
  /** One name or address is turned into others. */
  change?: { from: string; to: readonly string[]; isError?: boolean };
  text: string;
  hops: readonly Hop[];
}

/** Returns the steps that the request has reached. The lookup is always there. */
export function routeSteps(snapshot: Snapshot, route: Route): Step[] {
  const crossing = crossingOf(route);
  return [
    lookupStep(snapshot, route),
    entryStep(route),
    balancingStep(snapshot, route),
    ...(crossing ? tunnelSteps(crossing) : [bridgeStep(route)]),
    taskStep(route),
  ].filter((step) => step !== null);
}

export function failedStep(steps: readonly Step[], route: Route): Step | undefined {
  if (crossingOf(route)?.loss) return steps.find(({ id }) => id === 'wire');
  return route.drop || route.status === 'failed' ? steps.at(-1) : undefined;
}

/** Returns the step of the selected hop, else of a failure, else the newest while the request travels, else its way between the containers. */
export function shownStep(steps: readonly Step[], route: Route, selected?: Hop): Step {
  return (
    steps.find(({ hops }) => selected && hops.includes(selected)) ??
    failedStep(steps, route) ??
    steps.find(({ id }) => route.status === 'answered' && (id === 'wire' || id === 'bridge')) ??
    steps.at(-1)!
  );
}

/** Returns where the outer frame is drawn while a step is shown. At the task it has been taken off. */
export function framedStep({ wire }: Crossing, shown: StepId): StepId | null {
  if (shown === 'task') return null;
  if (shown === 'wrap' || shown === 'unwrap') return shown;
  return wire.length > 0 ? 'wire' : 'wrap';
}

const hopsIn = ({ attempt }: Route, ...stages: PacketStage[]): Hop[] =>
  attempt.filter(({ room }) => stages.includes(room));

function isVirtualIp({ network }: Snapshot, address: string | undefined): boolean {
  return network?.balancers.some(({ virtualIp }) => virtualIp === address) ?? false;
}

function lookupStep(snapshot: Snapshot, { flow, lookup, attempt, via }: Route): Step {
  const { host } = flow.target;
  const step = { id: 'dns' as const, title: 'DNS', hops: lookup ? [lookup] : [] };
  const isInContainer = flow.origin.kind === 'container';
  if (lookup?.result === 'dropped')
    return {
      ...step,
      change: { from: host, to: [t`not found`], isError: true },
      text: isInContainer
        ? t`The lookup failed. Docker's names resolve only on a container's own user-defined networks.`
        : t`Docker's DNS server answers only inside containers.`,
    };
  const addresses = lookup?.answer ?? [addressOf(attempt[0]?.after.dst ?? '')];
  const change = { from: host, to: addresses };
  // The tool resolves the name before it sends its first packet.
  if (addresses[0] === host && flow.target.protocol === 'icmp')
    return {
      ...step,
      change,
      text: t`ping sends to an address. If it was given a name, it has looked that up before.`,
    };
  if (host === 'localhost') return { ...step, change, text: t`localhost is the client itself.` };
  if (addresses[0] === host)
    return { ...step, change, text: t`The client gave an IP address, so no lookup was needed.` };
  if (!lookup)
    return { ...step, change, text: t`An ordinary host name. Service names resolve only inside containers.` };
  if (lookup.network === undefined)
    return { ...step, change, text: t`Docker knows no such name, so the host's DNS server resolved it.` };
  return via === 'vip' || isVirtualIp(snapshot, addresses[0])
    ? { ...step, change, text: t`Docker's DNS server (127.0.0.11) resolves a service name to its virtual IP.` }
    : { ...step, change, text: t`Docker's DNS server (127.0.0.11) returned the containers' own addresses.` };
}

const isRefusal = ({ reason }: Hop): boolean => reason === 'port not published' || reason === 'connection refused';

function entryStep(route: Route): Step | null {
  const { flow, via, entry: node, attempt, drop } = route;
  const [client] = attempt;
  if (!client) return null;
  const { port } = flow.target;
  const address = addressOf(client.after.dst) || flow.target.host;
  const isUnrouted = client.result === 'dropped';
  if (node === null)
    return {
      id: 'entry',
      title: t`Routing`,
      hops: attempt,
      change: { from: address, to: [isUnrouted ? t`no route` : t`default route`], isError: isUnrouted },
      text: isUnrouted
        ? t`None of the client's networks leads to this address.`
        : t`The packet takes the default route, and is addressed to no node or container.`,
    };
  const service = route.service?.name ?? flow.target.host;
  if (via === 'direct' || (flow.target.protocol === 'icmp' && via !== 'vip')) return null;
  if (via === 'vip')
    return {
      id: 'entry',
      title: t`Virtual IP (VIP)`,
      hops: hopsIn(route, 'client', 'lb'),
      change: { from: address, to: [service] },
      text: t`One stable address for the whole service. The client's own node handles it.`,
    };
  const nat = attempt.find(({ room }) => room === 'nat');
  const end = attempt.findIndex(({ room }) => room === 'mark' || room === 'task' || room === 'app');
  const step = { id: 'entry' as const, title: t`Published port`, hops: end < 0 ? attempt : attempt.slice(0, end) };
  const from = port ? `${address}:${port}` : address;
  if (via === 'host-port')
    return {
      ...step,
      change: { from, to: [nat?.after.dst ?? ''] },
      text: t`The port is bound to one container on this node. There is no load balancing.`,
    };
  if (via === 'mesh')
    return {
      ...step,
      change: { from, to: [nat?.after.dst ?? ''] },
      text: t`The routing mesh redirects port ${port} to this node's own load balancer. This path needs no virtual IP (VIP).`,
    };
  const result = !drop ? node : isRefusal(drop.hop) ? t`refused` : t`no reply`;
  return {
    ...step,
    change: { from, to: [result], isError: drop !== null },
    text: t`The request is addressed to the node itself.`,
  };
}

function balancingStep(snapshot: Snapshot, route: Route): Step | null {
  const { balancing, entry: node } = route;
  const hops = hopsIn(route, 'mark', 'ipvs', 'snat');
  const ipvs = hops.find(({ room }) => room === 'ipvs');
  if (node === null || !ipvs) return null;
  const gap = gapsOf(snapshot).get(`${node}/${balancing?.mark}`);
  const isError = balancing?.choice === undefined;
  return {
    id: 'balancer',
    title: t`Load balancer (IPVS)`,
    hops,
    change: {
      from: addressOf(ipvs.before.dst),
      to: [isError ? t`No task to choose` : addressOf(ipvs.after.dst)],
      isError,
    },
    text: gap?.stale.size
      ? t`This node still lists a task that is gone, until gossip reports the loss.`
      : t`Linux's IP Virtual Server gives each new connection to the next task (round robin).`,
  };
}

function bridgeStep(route: Route): Step | null {
  const hops = hopsIn(route, 'bridge').filter(({ machine }) => machine === route.entry);
  const last = hops.at(-1);
  if (!last) return null;
  return {
    id: 'bridge',
    title: t`Local bridge`,
    hops,
    text:
      last.result === 'dropped'
        ? t`This node knew no container with that address.`
        : t`The container is on the same node, so the packet needs no VXLAN tunnel.`,
  };
}

function tunnelSteps({ outer: { network, port, vni, encrypted }, wrap, wire, unwrap }: Crossing): Step[] {
  const steps: Step[] = [
    {
      id: 'wrap',
      title: t`Wrap`,
      hops: wrap,
      text: encrypted
        ? t`The node puts the whole packet into a UDP packet for port ${port} of the other node, and encrypts that with IPsec.`
        : t`The node puts the whole packet into a UDP packet for port ${port} of the other node.`,
    },
    {
      id: 'wire',
      title: t`VXLAN tunnel`,
      hops: wire,
      text: t`The real network routes by the nodes' addresses on the outside. VNI ${vni} stands for the overlay network “${network}”.`,
    },
    {
      id: 'unwrap',
      title: t`Unwrap`,
      hops: unwrap,
      text: unwrap.some(({ result }) => result === 'dropped')
        ? t`This node knew no container with that address.`
        : t`The node takes off the outer headers, and passes on the inner packet unchanged.`,
    },
  ];
  return steps.filter(({ hops }) => hops.length > 0);
}

function taskStep(route: Route): Step | null {
  const hops = hopsIn(route, 'task', 'app');
  const last = hops.at(-1);
  if (!route.task || !last) return null;
  const source = addressOf(last.after.src);
  const balancer = route.attempt.find(({ room }) => room === 'snat')?.machine;
  return {
    id: 'task',
    title: route.task.ref.startsWith('task:') ? t`Task` : t`Container`,
    hops,
    text: balancer
      ? t`It sees ${source}, the load balancer on ${balancer}, as its client: source network address translation (SNAT).`
      : t`It sees the request coming from ${source}.`,
  };
}
