/** The user-facing text for the finding that the user's request has failed. `figures` is the data from rule.ts. */

import { t } from '@lingui/core/macro';
import { listensElsewhere } from '../../../protocol/connection-view.ts';
import type { FindingFigures, RequestEnd } from '../../../protocol/finding.ts';
import { explainLoopback } from '../../words/findings/loopback-words.ts';
import type { Remedy } from '../../words/findings/remedy.ts';
import { type FindingTextBuilder, sentences } from '../../words/findings/words.ts';
import { explainMismatch } from '../../words/mismatches/mismatch-text.ts';
import { addressName, containerTitle, staleAddressText } from '../../words/names.ts';
import { dropDetailText, dropReasonText } from '../../words/reasons.ts';
import { quoted, shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'request-failed'> = ({ figures }) => {
  const { server, end, call, owners } = figures;
  const isLogShown = end.is === 'answered' && !call && isInformative(end.log);
  return {
    symptom: symptomOf(figures),
    cause: (end.is === 'dropped' && !end.detail && staleAddressText(owners, call && callerOf(call))) || endText(end),
    details: sentences(
      end.is === 'answered' && isInformative(end.log) && statusText(end.status),
      !isLogShown && server?.log && logText(server.name, server.log),
    ),
    command: server ? `docker logs --tail 20 ${server.container}` : 'docker service ls',
    ...(server && { host: server.node }),
    remedy: remedyOf(end),
  };
};

type Figures = FindingFigures['request-failed'];

const callerOf = ({ from, caller }: NonNullable<Figures['call']>): string => (caller ? containerTitle(caller) : from);

/** `result` is an HTTP status or a network error, and `call` is a further request that failed behind the user's. */
function symptomOf({ result, server, call, owners, relay, ...figures }: Figures): string {
  const status = String(result);
  if (relay) {
    const proxies = shortList(relay.proxies.map((one) => containerTitle(one)));
    const name = containerTitle(relay.backend);
    return t`Your request went through ${proxies} to ${name}, which answered with HTTP ${status}.`;
  }
  if (call) {
    const [from, target] = [callerOf(call), addressName(call.address, owners)];
    return typeof result === 'number'
      ? t`Your request got HTTP ${status} after ${from} failed to call ${target}.`
      : t`Your request got no answer after ${from} failed to call ${target}.`;
  }
  const address = addressName(figures.address, owners);
  const name = server ? containerTitle({ container: server.container, machine: server.node }) : address;
  if (typeof result === 'number') return t`Your request reached ${name}, which answered with HTTP ${status}.`;
  if (result === 'name not found') return t`Your request to ${address} ended at the DNS lookup.`;
  if (result === 'connection refused') return t`Your request to ${address} was refused.`;
  return result === 'timed out'
    ? t`Your request to ${address} timed out.`
    : t`Your request to ${address} got no answer.`;
}

function endText(end: RequestEnd): string {
  const service = 'service' in end ? end.service : '';
  switch (end.is) {
    case 'answered':
      return isInformative(end.log) ? logText(end.server, end.log) : statusText(end.status);
    case 'name-outside':
      return t`The name ${service} resolves only in containers on its networks, so from outside use a published port.`;
    case 'name-apart':
      return t`The caller shares no user-defined network with ${service}, so that name does not resolve.`;
    case 'name-without-tasks':
      return t`${service} has no running task, so it is not in DNS.`;
    case 'name-unknown':
      return explainMismatch(end.mismatch).cause;
    case 'default-bridge':
      return t`The default bridge network does not resolve the names of containers.`;
    case 'loopback':
      return explainLoopback(end.mismatch).cause;
    case 'refused':
      return explainMismatch({ of: 'address', refusal: end.refusal }).cause;
    case 'unpublished': {
      const [node, port] = [end.node, String(end.port)];
      return t`Nothing publishes port ${port} on ${node}.`;
    }
    case 'no-task':
      return t`${service} has no running task that could answer.`;
    case 'between-attempts':
      return t`${service} had no running task that could answer.`;
    case 'dropped': {
      const [node, result] = [end.node, dropReasonText(end.reason)];
      if (end.detail) return dropDetailText(end.detail);
      return node ? t`It ended on ${node}: ${result}.` : t`Result: ${result}.`;
    }
  }
}

/** Returns false for an empty line and for one of an access log, which only repeats the request and its status. */
const isInformative = (log: string): boolean => log !== '' && !/HTTP\/[\d.]+" \d{3}/.test(log);

function logText(name: string, log: string): string {
  // Shorten an nginx error line to its level and message. The time, process and client would fill the caption.
  const line = quoted(log.replace(/^[\d/-]+ [\d:]+ (\[\w+\] )[\d#]+: \*\d+ /, '$1').replace(/, client: .*/, ''));
  return t`${name} logged: ${line}.`;
}

function statusText(status: number): string {
  if (status === 404) return t`The program has no page or route for that path and host name.`;
  return status < 500
    ? t`The network works, and the program rejects the request.`
    : t`The program reports an error that Swarm does not see.`;
}

function remedyOf(end: RequestEnd): Remedy {
  const { is } = end;
  if (is === 'name-unknown' && end.mismatch.meant) return explainMismatch(end.mismatch).remedy;
  if (is === 'refused' && listensElsewhere(end.refusal))
    return explainMismatch({ of: 'address', refusal: end.refusal }).remedy;
  if (is === 'loopback') return explainLoopback(end.mismatch).remedy;
  return is === 'name-apart' || is === 'default-bridge'
    ? t`Attach both to a network that you have created, and call the other by its name. Services need an overlay network.`
    : null;
}
