/** The user-facing text for the finding that requests to a service keep failing. `figures` is the data from rule.ts. */

import { t } from '@lingui/core/macro';
import type { Finding, FindingFigures } from '../../../protocol/finding.ts';
import { isBehind } from '../../../protocol/finding.ts';
import { outageText } from '../../words/findings/outage-text.ts';
import type { Remedy } from '../../words/findings/remedy.ts';
import type { Explanation, FindingTextBuilder } from '../../words/findings/words.ts';
import { explainMismatch } from '../../words/mismatches/mismatch-text.ts';
import { addressName, staleAddressText } from '../../words/names.ts';
import { dropDetailText, dropReasonText } from '../../words/reasons.ts';
import { reasonFor } from '../symptoms.ts';

export const words: FindingTextBuilder<'requests-failing'> = (finding, cause, findings) => {
  const { figures } = finding;
  const { name: service } = finding.subject;
  const { from, target, detail } = figures;
  const port = String(figures.port);
  // The node for the suggested `curl`: where the packet was dropped or entered, or else this host.
  const linkStart = detail && 'from' in detail && detail.from;
  const entry = detail && 'node' in detail ? detail.node : (figures.via ?? (linkStart || 'localhost'));
  const address = addressName(figures.port > 0 ? `${target}:${port}` : target, figures.owners);
  const stale = cause || detail ? '' : staleAddressText(figures.owners, from);
  const isExplained =
    cause ||
    reasonFor(finding, findings) ||
    stale ||
    figures.refusal ||
    figures.reason === 'overloaded' ||
    figures.reason === 'name not found' ||
    detail?.code === 'firewall';
  const ownRemedy = (): Remedy => (stale ? staleRemedy(service) : failureRemedy(figures));
  return {
    symptom:
      from === null
        ? t`Client requests to ${service} on port ${port} fail.`
        : t`Requests from ${from} to ${address} fail.`,
    cause:
      figures.isPassedOn && !(cause && isBehind(cause))
        ? t`${service} cannot answer in time, because a request between the services fails.`
        : stale || failureCause(figures, cause),
    details: !isExplained && !figures.isRemoved && !figures.isPassedOn && t`The cause is unknown.`,
    command: from === null ? `curl -m 2 ${entry}:${port}` : `docker service logs ${from}`,
    ...(figures.tryFrom && { host: figures.tryFrom }),
    remedy: cause ? '' : ownRemedy(),
  };
};

const staleRemedy = (service: string): string =>
  t`A program that looks up a name only at its start needs a restart, as with \`docker service update --force ${service}\`. To prevent this, let it look up the name again.`;

/** Explains a wrong port or name. */
function mismatchText({ refusal, mismatch, target }: FindingFigures['requests-failing']): Explanation {
  return explainMismatch(refusal ? { of: 'address', refusal } : (mismatch ?? { of: 'name', given: target, known: [] }));
}

function failureRemedy(figures: FindingFigures['requests-failing']): Remedy {
  const { reason, detail, refusal, isUnlearned, isByName } = figures;
  if (refusal?.is === 'other-port' && isByName)
    return t`A published port does not apply to a call by service name. Call the port on which the program listens, and check that the image is the right one.`;
  if (refusal) return mismatchText(figures).remedy;
  if (reason === 'overloaded') return t`Give the service more CPU time, or make each request cheaper.`;
  if (isUnlearned)
    return t`Gossip carries that news, which can take a minute. If it lasts, check port 7946 between the nodes.`;
  if (reason === 'name not found') return mismatchText(figures).remedy;
  if (detail?.code === 'firewall') {
    const { node } = detail;
    return t`Allow that traffic in the firewall of ${node}.`;
  }
  return detail?.code === 'server-silent' ? '' : t`The Network view shows where a request ends.`;
}

/** Returns the sentence on why requests fail: from `cause`, the finding behind them, or else from the drop itself. */
function failureCause(figures: FindingFigures['requests-failing'], cause: Finding | undefined): string {
  const { reason, detail, refusal, isUnlearned, isRemoved, hasOnlyOldTasks, hasNewAttempt } = figures;
  if (isRemoved && !cause) return t`A service of that name has been removed.`;
  if (refusal) return mismatchText(figures).cause;
  const result = dropReasonText(reason);
  const seen = detail ? dropDetailText(detail) : t`Result: ${result}.`;
  if (!cause && isUnlearned)
    return t`The service runs on a shared network, but the caller's node has not learned of its tasks.`;
  if (!cause && reason === 'name not found') return mismatchText(figures).cause;
  if (!cause) return seen;
  const { name: service } = cause.subject;
  const node = service;
  if (isBehind(cause)) return t`They wait too long, because ${service} is behind with its work.`;
  if (cause.code === 'port-blocked' && cause.figures.carries === 'gossip')
    return t`Gossip is blocked on ${node}, so some nodes do not know where the tasks are.`;
  if (cause.code === 'partition' && !detail)
    return t`Gossip does not cross a partition, so some nodes do not know where the tasks are.`;
  if (cause.code === 'node-rejoining') return t`${node} is back, but has no overlay network until it has rejoined.`;
  // The node may have failed in another way since the request.
  const outage = 'outage' in cause.figures ? cause.figures.outage : null;
  if (cause.code === 'node-left' && cause.figures.isOff) return outageText(node, 'power');
  if (outage) return outageText(node, outage);
  if (cause.code === 'link-degraded' && detail && ['server-silent', 'no-reply'].includes(detail.code))
    return t`No reply arrives in time over a degraded link.`;
  if (cause.subject.kind !== 'service') return seen;
  if (cause.code === 'task-paused') return t`A task of ${service} is paused, and does not answer.`;
  if (cause.code === 'scaled-to-zero') return t`${service} is scaled to 0 replicas.`;
  if (hasNewAttempt) return t`${service} had no running task that could answer.`;
  if (hasOnlyOldTasks)
    return t`All running tasks of ${service} were started before that port was published, so no node accepts it.`;
  if (reason === 'port not published' || cause.code === 'no-eligible-node' || cause.code === 'service-finished')
    return t`${service} has no running task that could answer.`;
  return cause.code === 'update-running'
    ? t`An update of ${service} is unfinished.`
    : t`${service} has fewer working tasks than it wants.`;
}
