/** Says in a sentence where a request went, or why it failed. */
import { t } from '@lingui/core/macro';
import { dropDetailText, dropReasonText } from '../../../content/words/reasons.ts';
import type { FlowView, Hop } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { addressOf, containerName, nodeName, portOf, targetName } from './names.ts';
import { connectionError, type Route, serviceNamed } from './route.ts';

export interface RouteText {
  /** The outcome in a few words. */
  lead: string;
  explanation: string;
}

export function routeText(snapshot: Snapshot, route: Route): RouteText {
  const { status, drop, flow, task } = route;
  if (status === 'failed')
    return {
      lead: t`The request failed.`,
      explanation: drop ? dropText(snapshot, route, drop.hop) : silentFailureText(route),
    };
  if (status === 'pending')
    return drop
      ? { lead: t`No answer yet.`, explanation: dropText(snapshot, route, drop.hop) }
      : { lead: t`The request is on its way.`, explanation: '' };
  const server = task?.name ?? flow.target.host;
  const node = task?.machine;
  return {
    lead: node ? t`${server} on ${node} answered.` : t`${server} answered.`,
    explanation: pathText(snapshot, route),
  };
}

function pathText(snapshot: Snapshot, { flow, via, entry, task }: Route): string {
  const { host, port } = flow.target;
  const node = task?.machine ?? '';
  const client = flow.origin.kind === 'container' ? containerName(snapshot, flow.origin.container) : (entry ?? '');
  if (entry === null) return t`That address is outside the cluster.`;
  if (via === 'mesh')
    return node === entry
      ? t`${entry} received the request on port ${port} and passed it to one of its own tasks.`
      : t`${entry} received the request on port ${port}, and the routing mesh forwarded it to ${node}.`;
  if (via === 'host-port')
    return t`Port ${port} of ${entry} leads straight to that container, without the routing mesh.`;
  if (via === 'port') return t`The node handled the request itself; no container was involved.`;
  if (via === 'direct') return t`${client} connected to it directly, without a load balancer.`;
  return task
    ? t`${client} called ${host}, and the load balancer on ${entry} chose this task.`
    : t`The load balancer on ${entry} answers pings itself, so this says nothing about the tasks.`;
}

/** Explains a failure in which no packet was dropped. */
function silentFailureText({ flow, task }: Route): string {
  const server = task?.name ?? flow.target.host;
  if (flow.outcome === 'timed out') return t`${server} did not answer in time.`;
  if (flow.outcome === 'connection reset') return t`${server} closed the connection before it answered.`;
  if (flow.outcome === 'connection refused') return t`${server} refused the connection.`;
  return t`The connection ended before ${server} answered.`;
}

/** Explains why a packet was dropped at this hop. */
export function dropText(snapshot: Snapshot, { flow, entry, task }: Route, hop: Hop): string {
  const port = portOf(hop.before.dst) || String(flow.target.port);
  const address = addressOf(hop.before.dst);
  const node = nodeName(hop);
  const cause = hop.detailCode ? dropDetailText(hop.detailCode) : '';
  const server = task?.name ?? address;
  const { host } = flow.target;
  switch (hop.reason) {
    case 'name not found':
      return unknownNameText(snapshot, flow);
    case 'port not published':
      return unpublishedText(snapshot, node, port);
    case 'no backend':
      return t`The load balancer on ${node} knows no healthy task of this service.`;
    case 'connection refused':
      if (hop.room === 'app') return t`It reached the container, but no process there listens on port ${port}.`;
      return cause || t`${node} refused the connection.`;
    case 'not on this network':
      return t`The client shares no network with ${host}.`;
    case 'no such address':
      return t`No container has the address ${address}. If its task just stopped, gossip has not reached every node yet.`;
    case 'network not here':
      return cause || t`${node} is no longer attached to this overlay network.`;
    case 'not decrypted':
    case 'too large':
    case 'idle too long':
    case 'subnets overlap':
      return cause;
    case 'node unreachable':
    case 'port closed':
      if (hop.encapsulation && entry && hop.way === 'out')
        return `${t`${entry} forwarded it to ${server}, but it never arrived.`} ${cause}`;
      return cause || t`A firewall silently dropped the packet for port ${port}.`;
    case 'lost on the way':
      return t`The packet was lost on an unreliable link.`;
    case 'does not answer':
      return t`${server} accepted the connection but does not answer.`;
    case 'timed out':
    case 'connection reset':
    case undefined:
      return cause || t`The connection ended on ${node}.`;
  }
}

function unpublishedText({ services, machines }: Snapshot, node: string, port: string): string {
  const owner = services.find(({ ports }) => ports.some(({ published }) => String(published) === port));
  if (!owner) return t`Nothing on ${node} listens on port ${port}, and no service publishes it.`;
  if (machines.some(({ name, swarm }) => name === node && swarm === 'inactive'))
    return t`${node} is not in the swarm, so the routing mesh does not publish port ${port} there.`;
  const service = owner.name;
  return owner.ports.some(({ published, mode }) => String(published) === port && mode === 'host')
    ? t`${service} publishes port ${port} in host mode, and ${node} runs none of its tasks.`
    : t`${service} publishes port ${port}, but ${node} knows no running task of it, so the port is closed.`;
}

function unknownNameText(snapshot: Snapshot, { origin, target: { host } }: FlowView): string {
  if (origin.kind !== 'container')
    return t`The name ${host} was not found. Service names resolve only in containers on the same network.`;
  const endpoints = snapshot.network?.endpoints ?? [];
  const networksOf = (members: typeof endpoints): string => {
    const overlays = members.flatMap(({ interfaces }) => interfaces).filter(({ kind }) => kind === 'overlay');
    return [...new Set(overlays.map(({ networkName }) => networkName))].filter((name) => name !== 'ingress').join(', ');
  };
  const client = containerName(snapshot, origin.container);
  const owner = serviceNamed(snapshot, host);
  const clientNetworks = networksOf(endpoints.filter(({ container }) => container === origin.container));
  const serviceNetworks = networksOf(endpoints.filter(({ service }) => service === owner?.id));
  if (!owner || serviceNetworks === '') return t`Nothing is called ${host} on the networks of ${client}.`;
  const service = owner.name;
  return clientNetworks === ''
    ? t`${service} is on ${serviceNetworks}, but ${client} is on no overlay network. Names resolve only within a shared network.`
    : t`${service} is on ${serviceNetworks}, but ${client} is on ${clientNetworks}. Names resolve only within a shared network.`;
}

/** Names a request by its target and its client. */
export function requestTitle(snapshot: Snapshot, flow: FlowView): string {
  const { origin } = flow;
  const target = targetName(flow);
  if (origin.kind === 'outside') return t`${target} from outside`;
  const client = origin.kind === 'host' ? origin.machine : containerName(snapshot, origin.container);
  return t`${target} from ${client}`;
}

/** The outcome for a list of requests. */
export function outcomeText({ status, task, drop, flow }: Route): string {
  if (status === 'pending') return t`in progress`;
  if (status === 'failed') {
    const code = drop?.hop.reason ?? connectionError(flow);
    if (!code) return t`failed`;
    const reason = dropReasonText(code);
    return t`failed (${reason})`;
  }
  const server = task?.name ?? flow.target.host;
  return t`answered by ${server}`;
}
