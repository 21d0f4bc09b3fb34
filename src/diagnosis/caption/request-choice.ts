/** Decides whether the user's own request takes the caption from what `chooseCaption` has chosen. */
import type { Finding } from '../../protocol/finding.ts';
import type { TypedRequest } from '../../protocol/request-story.ts';
import { TRAITS } from '../findings/finding-traits.ts';
import { type CaptionChoice, effectsOf } from './caption-choice.ts';

/** A problem that the request did not meet returns to the caption after this time. */
const BEFORE_PROBLEM = 12_000_000;

/**
 * `told`: the caption is about the request. `offered`: a finding explains its failure, and it can be followed from there.
 * A loop counts from its first request, so it yields to all that has happened since.
 */
export function requestShare(choice: CaptionChoice, typed: TypedRequest, now: number): 'told' | 'offered' | null {
  if (choice.is === 'healthy') return 'told';
  const { story } = choice;
  const { flow, status, run } = typed;
  const hasFailed = flow.state === 'failed' || status >= 400;
  const finding = choice.is === 'finding' ? choice.finding : choice.note;
  if (finding?.code === 'request-failed' && (run.answers.length === 0 || story)) return 'offered';
  if (story && (story.phase.is !== 'recap' || story.startedAt + story.phase.seconds * 1e6 > run.since + 500_000))
    return hasFailed && run.count === 1 && run.since >= story.startedAt ? 'offered' : null;
  if (!finding || finding.code === 'request-failed') return 'told';
  if (!hasFailed && finding.since >= run.since && TRAITS[finding.code].told === 'as-answer') return null;
  if (hasFailed || finding.since >= run.since) return hasFailed || finding.severity === 'note' ? 'offered' : null;
  return finding.severity === 'note' || now - run.since < BEFORE_PROBLEM ? 'told' : null;
}

export const failsRequests = (finding: Finding, findings: readonly Finding[]): boolean =>
  [finding, ...effectsOf(finding, findings)].some(({ code }) => TRAITS[code].harm === 'requests');
