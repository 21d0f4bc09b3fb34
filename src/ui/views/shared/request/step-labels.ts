/** The short texts of a request that the user follows step by step: on its packet, and on the timeline. */

import { t } from '@lingui/core/macro';
import { commandOf, failsHandshake, isProbe } from '../../../../diagnosis/requests/commands.ts';
import { isIntroduced } from '../../../../diagnosis/words/introduced-terms.ts';
import { dropReasonText } from '../../../../diagnosis/words/reasons.ts';
import type { Hop } from '../../../../protocol/network-view.ts';
import type { Exchange, Place, RequestStep } from '../../../../protocol/request-story.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import type { Followed } from '../../../state/followed.ts';
import { shortener } from '../task-names.ts';

const MAX_CONTENT_LENGTH = 26;

export function placeName(place: Place, { services }: Snapshot): string {
  if (place.is === 'container') return shortener(services, 0)(place.name);
  if (place.is === 'balancer') {
    const node = place.machine;
    return t`load balancer on ${node}`;
  }
  if ('machine' in place) return place.is === 'port' ? `${place.machine}:${place.port}` : place.machine;
  return place.is === 'client' ? t`Client` : t`Internet`;
}

export const droppingHop = ({ hops }: RequestStep): Hop | undefined =>
  hops.findLast(({ result }) => result === 'dropped');

/** The name that a resolver's hop was asked for, and what it answered. */
export function lookupOf(
  { ruleCode, answer = [] }: Hop,
  { network }: Snapshot,
): { name: string; addresses: string; isVip: boolean } {
  return {
    name: 'name' in ruleCode ? ruleCode.name : '',
    addresses: answer.length > 3 ? `${answer.slice(0, 2).join(', ')}, …` : answer.join(', '),
    isVip: network?.balancers.some(({ virtualIp }) => virtualIp === answer[0]) ?? false,
  };
}

const truncated = (text: string): string =>
  text.length > MAX_CONTENT_LENGTH ? `${text.slice(0, MAX_CONTENT_LENGTH - 1).trimEnd()}…` : text;

/** Returns true for a nested call that is simulated only because the service's definition suggests it. */
export const isInferred = ({ cause, caller, flow: { target } }: Exchange, { inferredCalls = [] }: Snapshot): boolean =>
  cause !== null &&
  caller.is === 'container' &&
  inferredCalls.some(({ from, host, port }) => from === caller.service && host === target.host && port === target.port);

/** Summarises a call, such as `SELECT … FROM votes`. Values are left out, because they can be long or private. */
export function querySummary(exchange: Exchange): string {
  const { protocol, port } = exchange.flow.target;
  if (protocol === 'icmp') return 'ping';
  // Skips leading `CREATE ...;` statements, which only prepare the one that matters.
  const command = commandOf(exchange)
    .trim()
    .replace(/^(?:CREATE [^;]*;\s*)+(?=\S)/, '');
  const table = /^SELECT .*?\b(FROM \w+)/is.exec(command)?.[1];
  // The command word and its first argument, such as `RPUSH votes`. The argument of `AUTH` is a password.
  const start = /^(?:AUTH\b|(?:INSERT INTO|DELETE FROM|[A-Z]{3,}\b)(?: [\w/.:-]+)?)/.exec(command)?.[0];
  const select = /^SELECT COUNT\(/i.test(command) ? 'SELECT COUNT' : 'SELECT';
  return truncated(table ? `${select} … ${table}` : (start ?? `${protocol.toUpperCase()} ${port}`));
}

export function answerText(exchange: Exchange): string {
  const { ended, flow } = exchange;
  if (failsHandshake(exchange)) return t`TLS error`;
  if (isProbe(exchange)) return t`port open`;
  if (flow.target.protocol === 'icmp') return t`ping reply`;
  if (ended?.status) return ended.status === 200 ? '200 OK' : `HTTP ${ended.status}`;
  return t`reply`;
}

export interface PacketLabel {
  sender: string;
  receiver: string;
  content: string;
  network: string;
  /** Describes the VXLAN tunnel. Empty if the packet stays on its node. */
  tunnel: string;
}

export function packetLabel({ step, exchange }: Followed, snapshot: Snapshot): PacketLabel {
  const content = contentOf(step, exchange, snapshot);
  const node = machineOf(step.sender);
  const sender =
    step.sender.is === 'node' && step.kind !== 'reply' ? t`Shell on ${node}` : placeName(step.sender, snapshot);
  if (step.hops.at(-1)?.room === 'resolver') {
    const { network } = step;
    const scope = network === null ? '' : t`a name in ${network}, answered locally`;
    return { sender: t`DNS on ${node}`, receiver: sender, content, network: scope, tunnel: '' };
  }
  const end = step.kind === 'enter' ? step.way.at(-1) : step.receiver;
  const [from, to] = [step.tunnel?.from ?? '', step.tunnel?.to ?? ''];
  return {
    sender,
    receiver: end ? placeName(end, snapshot) : exchange.flow.target.host,
    content,
    network: networkText(step),
    tunnel: step.tunnel && !passesMesh(step) ? tunnelText(from, to) : '',
  };
}

const tunnelText = (from: string, to: string): string =>
  isIntroduced('vxlan') ? t`VXLAN: ${from} to ${to}` : t`from ${from} to ${to}`;

const machineOf = (place: Place): string => ('machine' in place ? place.machine : '');

/** Returns true for a way through a published port, which has another network on each side. */
const passesMesh = ({ network, way }: RequestStep): boolean =>
  network !== null && way.slice(1, -1).some(({ is }) => is === 'port');

/** Names the network of a step, such as "on backend" or "through node1's port and ingress". */
function networkText(step: RequestStep): string {
  const { network, way, kind } = step;
  const start = machineOf(way[0]);
  if (network === null) return new Set(way.map(machineOf)).size > 1 ? t`on the nodes' network` : t`within ${start}`;
  if (!passesMesh(step)) return t`on ${network}`;
  const node = machineOf(way.find(({ is }) => is === 'port')!);
  return kind === 'reply' ? t`on ${network}, then out at ${node}` : t`through ${node}'s port and ${network}`;
}

function contentOf(step: RequestStep, exchange: Exchange, snapshot: Snapshot): string {
  if (step.kind === 'lookup') {
    const { name, addresses, isVip } = lookupOf(step.hops[0]!, snapshot);
    return `${truncated(name)} = ${isVip ? 'VIP ' : ''}${addresses}`;
  }
  if (step.kind === 'drop') {
    const { reason, detailCode: detail } = droppingHop(step) ?? {};
    if (reason && detail?.code === 'port-closed')
      return `✕ ${dropReasonText(reason)}: ${detail.port}/${detail.protocol}`;
    const name = reason === 'name not found' ? `${truncated(exchange.flow.target.host)}: ` : '';
    return `✕ ${name}${reason ? dropReasonText(reason) : t`no reply`}`;
  }
  if (step.kind === 'handover') return t`queued item`;
  if (step.kind === 'poll') return t`new result`;
  if (step.kind === 'reply') return answerText(exchange);
  return isInferred(exchange, snapshot) ? t`inferred call` : querySummary(exchange);
}

/** Returns a step's label for the timeline, and a shorter alternative. */
export function chapterLabels({ kind, way, receiver }: RequestStep, snapshot: Snapshot): [string, string] {
  const end = way.at(-1)!;
  const name = placeName(receiver ?? end, snapshot);
  const node = 'machine' in end ? end.machine : '';
  const labels: Record<typeof kind, [string, string]> = {
    enter: [t`Enters at ${node}`, node],
    lookup: [t`Name lookup`, 'DNS'],
    balance: [t`Picks ${name}`, t`Picks`],
    send: [t`To ${name}`, name],
    reply: [t`Reply`, t`Reply`],
    handover: [t`${name} takes it`, name],
    poll: [t`${name} reads it`, name],
    drop: [t`Fails`, '✕'],
    recap: [t`Recap`, ''],
  };
  return labels[kind];
}
