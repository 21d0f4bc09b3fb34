/** Your latest request got no answer, or an HTTP error. This rule reports that as a finding. */

import { mostRelevantLine } from '../../../lib/error-line.ts';
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { FailedRequest } from '../../../protocol/network-view.ts';
import { withoutIds } from '../../../protocol/task-slot.ts';
import { ownersOf } from '../../facts/address-owners.ts';
import { lastFailure } from '../last-failure.ts';
import { requestEndOf } from '../request-end.ts';
import { CLUSTER_SUBJECT, type Rule } from '../rule.ts';

export const requestFailed: Rule<'request-failed'> = (situation, found) => {
  const { request } = lastFailure(situation);
  if (!request || found.withCode('port-not-published').length > 0) return [];
  const { result, server, call, event, at } = request;
  // `call` is a failed request that the server made for this one, and then it is the one to explain.
  const last = call ?? request;
  const [caller, node] = [last.caller?.name ?? '', last.origin.kind === 'outside' ? null : last.origin.machine];
  const owners = ownersOf(situation.snapshot, last.target.host, node);
  const figures = {
    address: addressOf(request),
    result,
    server: server && {
      name: withoutIds(server.name),
      container: server.name,
      node: server.machine,
      log: mostRelevantLine(server.log),
    },
    call: call && {
      from: withoutIds(caller),
      address: addressOf(call),
      caller: { container: caller, machine: node ?? '' },
    },
    end: requestEndOf(last, situation, Boolean(call)),
    ...(owners && { owners }),
    ...relayField(request),
  };
  return [{ severity: 'note', subject: CLUSTER_SUBJECT, since: { id: event, at }, figures }];
};

const addressOf = ({ target: { host, port } }: FailedRequest): string => (port > 0 ? `${host}:${port}` : host);

/** Returns the proxies and the backend, if a proxy only passed on the backend's own error. */
function relayField({ relay = [], call }: FailedRequest): Pick<FindingFigures['request-failed'], 'relay'> {
  const containers = relay.map(({ container, machine }) => ({ container, machine }));
  const backend = containers.pop();
  const isOwnError = backend && (!call || call.server?.name === backend.container);
  return isOwnError ? { relay: { proxies: containers, backend } } : {};
}
