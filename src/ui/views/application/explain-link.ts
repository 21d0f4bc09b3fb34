/** Writes the explanation of an arrow for its tooltip and popover: what it carries and, if it fails, why. */

import { plural, t } from '@lingui/core/macro';
import type { ConnectionFailure, ConnectionView } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { FlowGoal } from '../../../protocol/network-view.ts';
import { describeSource } from '../../../stacks/report/inferred-calls.ts';
import { inferredCallsOf, type Link, worstPort } from './diagram.ts';
import { isProblem } from './link-status.ts';
import { shareNetwork } from './workloads.ts';

export interface Explanation {
  readonly headline: string;
  readonly detail: string;
}

export function explainLink(link: Link): Explanation {
  const calls = inferredCallsOf(link);
  if (calls.length === 0) return explainTraffic(link);
  const { connection, status } = worstPort(link);
  const from = link.from!.name;
  const to = link.to!.name;
  const sources = calls.map(describeSource).join('; ');
  const port = String(calls[0]!.port);
  const source = calls.every((call) => call.source.is === 'depends_on')
    ? t`Inferred: ${sources}. The file names no port for it, so port ${port} is assumed.`
    : t`Inferred: ${sources}.`;
  if (status === 'off') return { headline: t`The call from ${from} to ${to} is switched off.`, detail: source };
  if (!isProblem(status) && status !== 'waiting')
    return {
      headline: t`${from} is assumed to call ${to}.`,
      detail: connection ? `${source} ${countSentences(connection)}` : source,
    };
  const { headline, detail } = explainTraffic(link);
  return { headline, detail: `${detail} ${source}` };
}

function explainTraffic(link: Link): Explanation {
  const { connection, status, target, early, isConfigured } = worstPort(link);
  const { port } = target;
  const to = link.to?.name ?? connection?.target.host ?? '';
  // Each port has a last request of its own.
  const withPort = port > 0 ? `${to}:${port}` : `${to} (ping)`;
  const called = link.ports.length > 1 ? withPort : to;
  // A null caller stands for the clients outside the cluster, here and below.
  const from = link.from?.name ?? null;
  if (isConfigured && from !== null)
    return {
      headline: t`${from} is assumed to call ${to}.`,
      detail: t`Its nginx configuration forwards to ${to}. No request has been seen.`,
    };
  if (!connection)
    return { headline: t`${to} publishes port ${port}.`, detail: t`No client request to it has been seen.` };
  const { lastFailure, lastSuccessAt, lastStatus } = connection;
  const hasFailedLast = lastFailure !== null && lastFailure.at >= (lastSuccessAt ?? 0);
  if (early && hasFailedLast) return explainEarlyCall(from, to, early.isWaiting);
  if (!hasFailedLast && lastStatus >= 500) return explainServerError(called, lastStatus);
  if (lastFailure && (hasFailedLast || status === 'flaky'))
    return {
      headline: failureHeadline(from, called, status === 'flaky', willFailAgain(lastFailure, lastSuccessAt, link)),
      detail: explainFailure(lastFailure, connection.target, link),
    };
  const detail = countSentences(connection);
  if (link.from?.running !== 0 && link.to?.running !== 0)
    return { headline: routeSentence(from, to, connection), detail };
  return { headline: answeredHeadline(from, called), detail };
}

function explainEarlyCall(from: string | null, to: string, isWaiting: boolean): Explanation {
  if (isWaiting)
    return {
      headline: from === null ? t`Clients are waiting for ${to}.` : t`${from} is waiting for ${to}.`,
      detail: t`${to} is starting for the first time, and can be reached once it is ready.`,
    };
  return {
    headline:
      from === null
        ? t`The last client request came before ${to} was ready.`
        : t`The last request from ${from} came before ${to} was ready.`,
    detail: t`No request has been seen since.`,
  };
}

const explainServerError = (to: string, lastStatus: number): Explanation => ({
  headline: t`${to} answered the last request with the error ${lastStatus}.`,
  detail: t`The connection worked, but the program could not handle the request.`,
});

const answeredHeadline = (from: string | null, to: string): string =>
  from === null
    ? t`The last client request to ${to} was answered.`
    : t`The last request from ${from} to ${to} was answered.`;

/** One failed request does not show that the next will fail: it may take another way, or the fault may be over. */
function failureHeadline(from: string | null, to: string, isFlaky: boolean, isCertain: boolean): string {
  if (isFlaky)
    return from === null ? t`Some client requests to ${to} failed.` : t`Some requests from ${from} to ${to} failed.`;
  if (isCertain) return from === null ? t`Clients cannot reach ${to}.` : t`${from} cannot reach ${to}.`;
  return from === null
    ? t`The last client request to ${to} failed.`
    : t`The last request from ${from} to ${to} failed.`;
}

/** After this long without an answer, we rule out that a cut-off node still serves a deleted task. */
const NO_ANSWER_THRESHOLD: Micros = 10_000_000;

/** Returns true if the diagram itself shows why the next request will fail too. */
function willFailAgain({ reason, at }: ConnectionFailure, lastSuccessAt: Micros | null, { from, to }: Link): boolean {
  if (reason === 'name not found' && (!to || (from !== null && !shareNetwork(from, to)))) return true;
  return to?.running === 0 && (lastSuccessAt === null || at - lastSuccessAt > NO_ANSWER_THRESHOLD);
}

function routeSentence(
  from: string | null,
  to: string,
  { target: { port, protocol }, network }: ConnectionView,
): string {
  if (from === null) return t`Clients have reached ${to} on the published port ${port}.`;
  if (protocol === 'icmp') return t`${from} pings ${to}.`;
  return network === null
    ? t`${from} has connected to ${to} on port ${port}.`
    : t`${from} has connected to ${to} on port ${port}, over the network ${network}.`;
}

function countSentences({ succeeded, failed }: ConnectionView): string {
  const answered = plural(succeeded, { one: '# request was answered.', other: '# requests were answered.' });
  if (failed === 0) return answered;
  return `${answered} ${plural(failed, { one: '# request failed.', other: '# requests failed.' })}`;
}

/** A cause is named only while it still holds: the networks may have been changed since the last attempt. */
function explainFailure(
  { reason, drop, at }: ConnectionFailure,
  { host, port }: FlowGoal,
  { from, to, ports }: Link,
): string {
  const name = to?.name ?? host;
  const isStopped = to?.running === 0;
  if (reason === 'name not found') {
    if (from && to && !shareNetwork(from, to))
      return from.networks.length + to.networks.length > 0
        ? t`The name ${host} was not found, because the two share no network.`
        : t`The name ${host} was not found, because neither is on a user-defined network.`;
    if (isStopped) return t`The name ${host} was not found, because ${name} has no running task.`;
    return !to
      ? t`No service or running container is named ${host}.`
      : t`The name ${host} was not found at the last attempt.`;
  }
  if (drop === 'too large') return t`The request timed out, because its packets were larger than a node's MTU.`;
  if (drop === 'idle too long') return t`The load balancer forgot the connection after 900 s without traffic.`;
  if (drop === 'subnets overlap') return t`The request failed, because a network's subnet overlaps that of the hosts.`;
  if (reason === 'connection reset') return t`The connection was reset before ${name} answered.`;
  if (drop === 'connection refused') {
    const runs = ports.flatMap(({ connection }) => connection?.failures ?? []);
    return runs.some((run) => run.refusal?.is === 'old-task' && run.since <= at && at <= run.at)
      ? t`The connection was refused by a task that was started before port ${port} was published.`
      : t`The connection was refused: nothing was listening on the target port.`;
  }
  if (reason === 'connection refused') {
    if (isStopped) return t`The connection was refused, because ${name} has no running task.`;
    return drop === 'no backend'
      ? t`The connection was refused: the node knew no running task for port ${port}.`
      : t`The connection was refused: port ${port} was not open on the node that was called.`;
  }
  switch (drop) {
    case 'node unreachable':
      return t`The request failed, because a node on its way was down or could not be reached.`;
    case 'port closed':
      return t`The request timed out, because a firewall dropped its packets.`;
    case 'lost on the way':
      return t`The request timed out, because the network lost its packets.`;
    case 'not decrypted':
      return t`The request timed out, because two nodes had different encryption keys.`;
    case 'overloaded':
      return t`The request timed out, because ${name} was overloaded.`;
    case 'does not answer':
      return t`The request timed out: ${name} did not answer.`;
    case 'not on this network':
      return t`The address ${host} is on none of the caller's networks.`;
    case 'no such address':
    case 'network not here':
      return t`The request went to an address at which the network knew no task.`;
    default:
      return reason === 'timed out' ? t`The request timed out.` : t`There is no route to ${host}.`;
  }
}
