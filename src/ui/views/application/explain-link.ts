/** Says in words what a link carries and, if it fails, why. */
import { plural, t } from '@lingui/core/macro';
import { describeSource } from '../../../content/words/inferred-calls.ts';
import type { ConnectionFailure, ConnectionView } from '../../../protocol/connection-view.ts';
import type { FlowGoal } from '../../../protocol/network-view.ts';
import { inferredCallsOf, type Link, shareNetwork, worstPort } from './diagram.ts';
import { isProblem } from './link-status.ts';

export interface Explanation {
  readonly headline: string;
  readonly detail: string;
}

export function explainLink(link: Link): Explanation {
  const calls = inferredCallsOf(link);
  if (calls.length === 0) return explainTraffic(link);
  const { connection, status } = worstPort(link);
  const [from, to] = [link.from!.name, link.to!.name];
  const sources = calls.map(describeSource).join('; ');
  const source = t`Inferred: ${sources}.`;
  if (status === 'off') return { headline: t`The call from ${from} to ${to} is switched off.`, detail: source };
  if (!isProblem(status))
    return {
      headline: t`${from} is assumed to call ${to}.`,
      detail: connection ? `${source} ${countSentences(connection)}` : source,
    };
  const { headline, detail } = explainTraffic(link);
  return { headline, detail: `${detail} ${source}` };
}

function explainTraffic(link: Link): Explanation {
  const { connection, status, target } = worstPort(link);
  const { port } = target;
  const to = link.to?.name ?? connection?.target.host ?? '';
  const from = link.from?.name ?? null;
  if (!connection) return { headline: t`${to} publishes port ${port}.`, detail: t`No request to it has been seen.` };
  if (!isProblem(status)) return { headline: routeSentence(from, to, connection), detail: countSentences(connection) };
  const { lastFailure, lastSuccessAt, lastStatus } = connection;
  if (!lastFailure || (lastStatus >= 500 && (lastSuccessAt ?? 0) > lastFailure.at))
    return {
      headline: t`${to} answers with the error ${lastStatus}.`,
      detail: t`The connection works, but the program cannot handle the request.`,
    };
  const detail = explainFailure(lastFailure, connection.target, link);
  if (status === 'flaky')
    return {
      headline:
        from === null ? t`Some client requests to ${to} failed.` : t`Some requests from ${from} to ${to} failed.`,
      detail,
    };
  return { headline: from === null ? t`Clients cannot reach ${to}.` : t`${from} cannot reach ${to}.`, detail };
}

function routeSentence(
  from: string | null,
  to: string,
  { target: { port, protocol }, network }: ConnectionView,
): string {
  if (from === null) return t`Clients reach ${to} on the published port ${port}.`;
  if (protocol === 'icmp') return t`${from} pings ${to}.`;
  return network === null
    ? t`${from} connects to ${to} on port ${port}.`
    : t`${from} connects to ${to} on port ${port}, over the network ${network}.`;
}

function countSentences({ succeeded, failed }: ConnectionView): string {
  const answered = plural(succeeded, { one: '# request was answered.', other: '# requests were answered.' });
  if (failed === 0) return answered;
  return `${answered} ${plural(failed, { one: '# request failed.', other: '# requests failed.' })}`;
}

/** A cause is named only while it still holds: the networks may have been changed since the last attempt. */
export function explainFailure(
  { reason, drop }: ConnectionFailure,
  { host, port }: FlowGoal,
  ends: Pick<Link, 'from' | 'to'> | undefined,
): string {
  const { from, to } = ends ?? {};
  const name = to?.name ?? host;
  const isApart = from && to && !shareNetwork(from, to);
  const isStopped = to?.running === 0;
  if (reason === 'name not found') {
    if (isApart) return t`The name ${host} was not found, because the two share no network.`;
    if (isStopped) return t`The name ${host} was not found, because ${name} has no running task.`;
    return to ? t`The name ${host} was not found at the last attempt.` : t`No service or container is named ${host}.`;
  }
  if (drop === 'too large') return t`The request timed out, because its packets were larger than a node's MTU.`;
  if (drop === 'idle too long') return t`The load balancer forgot the connection after 900 s without traffic.`;
  if (drop === 'subnets overlap') return t`The request failed, because a network's subnet overlaps that of the hosts.`;
  if (reason === 'connection reset') return t`The connection was reset: ${name} stopped before it answered.`;
  if (reason === 'connection refused') {
    if (isStopped) return t`The connection was refused, because ${name} has no running task.`;
    return drop === 'connection refused'
      ? t`The connection was refused: nothing was listening on the target port.`
      : t`The connection was refused: the node knew no running task for port ${port}.`;
  }
  switch (drop) {
    case 'node unreachable':
      return t`The request timed out, because a node on its way was down or could not be reached.`;
    case 'port closed':
      return t`The request timed out, because a firewall dropped its packets.`;
    case 'lost on the way':
      return t`The request timed out, because the network lost its packets.`;
    case 'not decrypted':
      return t`The request timed out, because two nodes had different encryption keys.`;
    case 'does not answer':
      return t`The request timed out: ${name} received it but did not answer.`;
    case 'not on this network':
      return t`The address ${host} is on none of the caller's networks.`;
    case 'no such address':
    case 'network not here':
      return t`The request went to an address at which no task was running.`;
    default:
      return reason === 'timed out' ? t`The request timed out.` : t`There is no route to ${host}.`;
  }
}
