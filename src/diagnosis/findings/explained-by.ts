/** Finds the findings for which a wait or a decision is the reason. */

import type { FindingCode, Subject } from '../../protocol/finding.ts';
import type { FindingEntry, FindingSet } from './rule.ts';

/** Returns the ids of the subject's findings with these codes. A silent node's missing tasks count as its own. */
export function explainedBy(subject: Subject, codes: readonly FindingCode[], found: FindingSet): string[] {
  const own = found.about(subject.id).filter(({ code }) => codes.includes(code));
  const request = codes.includes('request-failed') ? found.ofCluster('request-failed') : undefined;
  const lost = subject.kind === 'node' ? found.withCode('tasks-missing') : [];
  return [
    ...own,
    ...(request && endedAt(request, subject.name) ? [request] : []),
    ...lost.filter(({ cause }) => own.some((one) => one === cause)),
  ].map(({ id }) => id);
}

const endedAt = ({ figures: { end, server } }: FindingEntry<'request-failed'>, service: string): boolean =>
  'service' in end ? end.service === service : server?.name.split('.')[0] === service;
