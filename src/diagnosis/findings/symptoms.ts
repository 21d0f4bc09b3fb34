/** Links a wait or a decision to the findings for which it is the reason. Their captions give it as the second line. */

import type { Finding, FindingCode, Subject } from '../../protocol/finding.ts';
import type { TypedRequest } from '../../protocol/request-story.ts';
import type { StoryView } from '../../protocol/story.ts';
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

/** Returns the note about a wait or a decision that is the reason for this finding. */
export const reasonFor = ({ id }: Finding, findings: readonly Finding[]): Finding | undefined =>
  findings.find(({ figures }) => 'explains' in figures && figures.explains.includes(id));

/** Returns the note that is the reason why the user's request was answered with an error. */
export function reasonForReply({ status, run }: TypedRequest, findings: readonly Finding[]): Finding | undefined {
  const services = status >= 400 ? run.answers.map(([container]) => container.split('.')[0]) : [];
  return findings.find(({ subject, figures }) => 'failsRequests' in figures && services.includes(subject.name));
}

/** Returns true if the note gives the reason for a story that is in progress. Overlapping stories keep the caption. */
export const explainsStory = ({ figures }: Finding, { phase, parts, findings }: StoryView): boolean =>
  phase.is !== 'recap' && !parts && 'explains' in figures && figures.explains.some((id) => findings.includes(id));
