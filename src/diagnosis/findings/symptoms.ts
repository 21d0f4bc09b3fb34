/** Finds the wait or the decision behind a finding, a reply or a story. Their captions give it as the second line. */

import type { Finding } from '../../protocol/finding.ts';
import type { TypedRequest } from '../../protocol/request-story.ts';
import type { StoryView } from '../../protocol/story.ts';

/** Returns the note about a wait or a decision that is the reason for this finding. */
export const reasonFor = ({ id }: Finding, findings: readonly Finding[]): Finding | undefined =>
  findings.find(({ figures }) => 'explains' in figures && figures.explains.includes(id));

/** Returns the note that is the reason why the user's request, or one of their loop, got a wrong answer or none. */
export function reasonForReply({ status, run }: TypedRequest, findings: readonly Finding[]): Finding | undefined {
  const services = status >= 400 ? run.answers.map(([container]) => container.split('.')[0]) : [];
  return (
    findings.find(({ subject, figures }) => 'failsRequests' in figures && services.includes(subject.name)) ??
    findings.find(({ since, figures }) => 'isTyped' in figures && figures.isTyped && since >= run.since)
  );
}

const explainsPartOf = ({ figures }: Finding, { phase, findings }: StoryView): boolean =>
  phase.is !== 'recap' && 'explains' in figures && figures.explains.some((id) => findings.includes(id));

/** Returns true if the note gives the reason for a story that is in progress. Overlapping stories keep the headline. */
export const explainsStory = (note: Finding, story: StoryView): boolean => !story.parts && explainsPartOf(note, story);

/** Returns the note that says why overlapping stories do not get on. A new step is told first. */
export const reasonForJointStory = (story: StoryView, findings: readonly Finding[]): Finding | undefined =>
  story.parts?.some(({ isLingering }) => isLingering) ? findings.find((one) => explainsPartOf(one, story)) : undefined;
