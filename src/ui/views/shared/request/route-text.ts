/**
 * Says in a sentence where a request went, or why it failed. A `flow` is one traced connection, a `hop` is one stage
 * that its packet passed (`room` names the stage), and a `Route` summarises a flow.
 */

import { t } from '@lingui/core/macro';
import { ownersOf } from '../../../../diagnosis/facts/address-owners.ts';
import { addressOf, containerName, nodeName, portOf, targetName } from '../../../../diagnosis/requests/names.ts';
import { connectionError, hasEnded, type Route } from '../../../../diagnosis/requests/route.ts';
import { onNode, taskName } from '../../../../diagnosis/words/names.ts';
import { dropDetailText, dropReasonText } from '../../../../diagnosis/words/reasons.ts';
import { duration } from '../../../../diagnosis/words/wording.ts';
import type { DropDetail } from '../../../../protocol/hop-rules.ts';
import type { FlowView, Hop } from '../../../../protocol/network-view.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { hopRuleText } from '../../../narration/hop-rule.ts';
import { machineNamed } from '../../../state/rows.ts';
import type { Shorten } from '../task-names.ts';
import { closedPortText, unknownNameText } from './absent-target.ts';
import { addressWithOwner, endName, hostName } from './request-names.ts';

/** The hops of a long conversation are not all recorded, so a higher count could be too low. */
const MAX_COUNTED_MESSAGES = 4;

export interface RouteText {
  /** The outcome in a few words. */
  lead: string;
  explanation: string;
}

/** `caller` names a container that may be gone by now. */
export function routeText(snapshot: Snapshot, route: Route, caller: string | null = null): RouteText {
  const { status, drop, flow, task } = route;
  if (status === 'failed')
    return {
      lead: t`The request failed.`,
      explanation:
        `${lostText(route)} ${drop ? dropText(snapshot, route, drop.hop) : silentFailureText(snapshot, route)}`.trim(),
    };
  if (status === 'pending')
    return drop
      ? { lead: t`No answer yet.`, explanation: dropText(snapshot, route, drop.hop) }
      : { lead: t`The request is on its way.`, explanation: '' };
  const server = serverName(snapshot, route);
  const container = route.delivery?.container;
  const isGone = container && !snapshot.network?.endpoints.some((one) => one.container === container);
  if (isGone && messageCount(flow) > 1 && hasEnded(flow) && !flow.serverError)
    return {
      lead: t`The connection to ${server} has ended.`,
      explanation: retryText(route) ?? pathText(snapshot, route, caller),
    };
  const error = String(flow.serverError ?? '');
  const answered = answeredText(task?.machine ? onNode(task.name, task.machine) : server);
  const leadWithoutError = flow.isBadAnswer ? badAnswerText(server) : answered;
  return {
    lead: error ? t`${server} answered with the error ${error}.` : leadWithoutError,
    explanation: retryText(route) ?? pathText(snapshot, route, caller),
  };
}

const serverName = (snapshot: Snapshot, { task, flow }: Route): string =>
  task ? endName(task) : hostName(snapshot, flow);

export const answeredText = (server: string): string => t`${server} answered.`;

export const keptConnectionText = (): string =>
  t`The client has kept its connection open, and Swarm balances connections, not requests.`;

export const badAnswerText = (server: string): string => t`${server} answered, but not with the expected page.`;

const messageCount = ({ hops, target }: FlowView): number =>
  target.protocol === 'tcp'
    ? hops.filter(({ way, room, result }) => way === 'out' && room === 'app' && result !== 'dropped').length
    : 0;

/** Labels both ends of a path: with its message count, or the source address on each side of a published port. */
export function endNotes({ flow, via, attempt, delivery }: Route): { client: string; task: string } | null {
  const messages = messageCount(flow);
  const count = messages > MAX_COUNTED_MESSAGES ? `${MAX_COUNTED_MESSAGES}+` : messages;
  if (messages > 1)
    return {
      client: hasEnded(flow) ? t`connection closed` : t`connection open`,
      task: t`${count} messages, one connection`,
    };
  if (!delivery || (via !== 'mesh' && via !== 'host-port')) return null;
  const from = (address: string): string => address && t`source ${address}`;
  return { client: from(addressOf(attempt[0]!.after.src)), task: from(addressOf(delivery.after.src)) };
}

function lostText({ retry, entry }: Route): string {
  const lost = retry?.lost.task;
  if (retry?.lost.drop?.hop.reason === 'overloaded') {
    const task = lost && endName(lost);
    return task && entry ? t`${entry} first chose ${task}, whose queue was full.` : '';
  }
  const { name: task, machine: node } = lost ?? {};
  return task && node && entry ? t`${entry} first chose ${task} on ${node}, which was unreachable.` : '';
}

function retryText(route: Route): string | null {
  const { retry, entry } = route;
  if (!retry || entry === null) return null;
  const delay = duration(Math.round(retry.after / 1e6));
  return `${lostText(route)} ${t`TCP retried, and after ${delay} ${entry} chose again.`}`;
}

function senderName(snapshot: Snapshot, { container, machine }: { container: string; machine: string }): string {
  const name = containerName(snapshot, container);
  return snapshot.tasks.some(({ containerId }) => containerId === container) ? taskName(name, machine) : name;
}

function pathText(snapshot: Snapshot, { flow, via, entry, task }: Route, caller: string | null): string {
  const host = hostName(snapshot, flow);
  const { port } = flow.target;
  const node = task?.machine ?? '';
  const client = flow.origin.kind === 'container' ? (caller ?? senderName(snapshot, flow.origin)) : (entry ?? '');
  if (entry === null) return t`That address is outside the cluster.`;
  if (via === 'mesh')
    return node === entry
      ? t`${entry} received the request on port ${port} and passed it to one of its own tasks.`
      : t`${entry} received the request on port ${port}, and the routing mesh forwarded it to ${node}.`;
  if (via === 'host-port')
    return t`Port ${port} of ${entry} leads straight to that container, without the routing mesh.`;
  if (via === 'port')
    return task
      ? t`That container uses the network of ${node} itself, so it needs no published port.`
      : t`The node handled the request itself; no container was involved.`;
  if (via === 'direct') return t`${client} connected to it directly, without a load balancer.`;
  return task
    ? t`${client} called ${host}, and the load balancer on ${entry} chose this task.`
    : t`The load balancer on ${entry} answers pings itself, so this says nothing about the tasks.`;
}

/** Explains a failure in which no packet was dropped. */
function silentFailureText(snapshot: Snapshot, route: Route): string {
  const { flow, delivery } = route;
  const server = serverName(snapshot, route);
  const last = flow.hops.at(-1);
  if (flow.outcome === 'timed out') {
    if (delivery && last?.way === 'back' && last.room !== 'client')
      return t`${server} answered, but the reply did not arrive in time.`;
    const rule = last?.ruleCode;
    if (rule?.code !== 'wire' && rule?.code !== 'tunnel') return t`${server} did not answer in time.`;
    const [from, to] = [rule.from || t`outside`, rule.to || t`outside`];
    return t`The client gave up while the packet was still on its way from ${from} to ${to}.`;
  }
  if (flow.outcome === 'connection reset') return t`${server} closed the connection before it answered.`;
  if (flow.outcome === 'connection refused') return t`${server} refused the connection.`;
  return t`The connection ended before ${server} answered.`;
}

/** Explains why a packet was dropped at this hop. */
export function dropText(snapshot: Snapshot, { flow, entry, task }: Route, hop: Hop): string {
  const port = portOf(hop.before.dst) || String(flow.target.port);
  const address = addressWithOwner(snapshot, addressOf(hop.before.dst), hop.machine);
  const node = nodeName(hop);
  const cause = hop.detailCode ? causeText(snapshot, hop.detailCode) : '';
  const { code } = hop.ruleCode;
  const server = task ? endName(task) : address;
  const { host } = flow.target;
  switch (hop.reason) {
    case 'name not found':
      return unknownNameText(snapshot, flow);
    case 'port not published':
      return closedPortText(snapshot, node, flow.target);
    case 'no backend':
      return t`The load balancer on ${node} knew no task that accepted new connections.`;
    case 'connection refused':
      if (code === 'not-listening' && isLoopback(host) && flow.origin.kind === 'container')
        return t`${host} is the client's own container, where no process listened on port ${port}.`;
      if (code === 'not-listening') return t`It reached the container, but no process there listened on port ${port}.`;
      if (code === 'no-ingress-port') return t`${server} was started before port ${port} was published, so it refused.`;
      return cause || t`A firewall on ${node} rejected the connection.`;
    case 'not on this network':
      if (code === 'icc-disabled' || (code === 'unroutable' && !cause)) return hopRuleText(hop.ruleCode);
      return noSharedNetworkText(hostName(snapshot, flow));
    case 'no such address':
      if (code === 'address-gone' || code === 'container-gone')
        return t`It reached ${node}, but no container there had the address ${address} any more.`;
      if (ownersOf(snapshot, addressOf(hop.before.dst), hop.machine)?.now === null)
        return t`No container has the address ${address} any more.`;
      return snapshot.network?.overlays.some(({ name }) => flow.hops.some(({ network }) => network === name))
        ? t`${node} knew no container with the address ${address}. Nodes learn such addresses through gossip.`
        : t`${node} knew no container with the address ${address}.`;
    case 'network not here':
      return cause || t`It reached ${node}, which was not attached to this overlay network.`;
    case 'node unreachable':
    case 'port closed':
      if (hop.encapsulation && entry && hop.way === 'out')
        return `${t`${entry} forwarded it to ${server}, but it did not arrive.`} ${cause}`;
      return cause || t`A firewall silently dropped the packet for port ${port}.`;
    case 'lost on the way':
      return t`The packet was lost on an unreliable link.`;
    case 'overloaded':
      return t`${server} was overloaded, and its queue had no room for another request.`;
    case 'does not answer':
      return t`${server} was paused, so it accepted the connection but did not answer.`;
    default:
      return cause || t`The connection ended on ${node}.`;
  }
}

const isLoopback = (host: string): boolean => host === 'localhost' || host.startsWith('127.');

const noSharedNetworkText = (host: string): string => t`The client shared no network with ${host}.`;

/** Explains a drop, prefixed with "At that time" unless the fault is known to persist. */
export function causeText(snapshot: Snapshot, detail: DropDetail): string {
  const failure = dropDetailText(detail);
  return stillHolds(snapshot, detail) ? failure : t`At that time: ${failure}`;
}

function stillHolds(snapshot: Snapshot, detail: DropDetail): boolean {
  const machine = 'node' in detail ? machineNamed(snapshot, detail.node) : undefined;
  switch (detail.code) {
    case 'powered-off':
      return machine?.power === false;
    case 'disconnected':
      return machine?.cable === false;
    case 'daemon-down':
      return machine?.daemon !== 'running';
    case 'port-closed':
      return machine?.closedPorts.some((one) => one.port === detail.port && one.protocol === detail.protocol) ?? false;
    case 'link-cut':
      return snapshot.links?.some(({ from, to, cut }) => cut && from === detail.from && to === detail.to) ?? false;
    default:
      return false;
  }
}

/** Names a request by its target and its client. */
export function requestTitle(snapshot: Snapshot, flow: FlowView, shorten: Shorten = String): string {
  const { origin } = flow;
  const target = targetName(flow);
  if (origin.kind === 'outside') return t`${target} from outside`;
  const client = origin.kind === 'host' ? origin.machine : shorten(containerName(snapshot, origin.container));
  return t`${target} from ${client}`;
}

/** The outcome for a list of requests. */
export function outcomeText({ status, task, drop, flow }: Route, shorten: Shorten = String): string {
  if (status === 'pending') return t`in progress`;
  if (status === 'failed') {
    const code = drop?.hop.reason ?? connectionError(flow);
    if (!code) return t`failed`;
    const reason = dropReasonText(code);
    return t`failed (${reason})`;
  }
  const server = task ? shorten(task.name) : flow.target.host;
  return t`answered by ${server}`;
}
