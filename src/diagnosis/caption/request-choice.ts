/** Decides whether the user's own request takes the caption from what `chooseCaption` has chosen. */
import type { Finding } from '../../protocol/finding.ts';
import { LOOP_FROM, LOOP_GAP, type TypedRequest } from '../../protocol/request-story.ts';
import { TRAITS } from '../findings/finding-traits.ts';
import { type CaptionChoice, effectsOf } from './caption-choice.ts';

/** A problem that the request did not meet returns to the caption after this time. */
const BEFORE_PROBLEM = 12_000_000;

/**
 * `told`: the caption is about the request. `offered`: the caption is about something else, such as the cause of its failure.
 * Until a loop has ended, it counts from its first request, and so yields to all that has happened since.
 */
export function requestShare(choice: CaptionChoice, typed: TypedRequest, now: number): 'told' | 'offered' | null {
  if (choice.is === 'healthy') return 'told';
  const { story } = choice;
  const { flow, status, run } = typed;
  const hasFailed = flow.state === 'failed' || status >= 400;
  const finding = choice.is === 'finding' ? choice.finding : choice.note;
  if (finding?.code === 'request-failed' && (run.answers.length === 0 || story)) return 'offered';
  const newsAt = now - typed.endedAt > LOOP_GAP ? typed.endedAt : run.since;
  if (story && (story.phase.is !== 'recap' || story.startedAt + story.phase.seconds * 1e6 > newsAt + 500_000))
    return run.count < LOOP_FROM && run.since >= story.startedAt ? 'offered' : null;
  if (!finding || finding.code === 'request-failed') return 'told';
  if (!hasFailed && finding.since >= run.since && TRAITS[finding.code].told === 'as-answer') return null;
  if (hasFailed || finding.since >= run.since) return hasFailed || finding.severity === 'note' ? 'offered' : null;
  return finding.severity === 'note' || now - run.since < BEFORE_PROBLEM ? 'told' : null;
}

export const failsRequests = (finding: Finding, findings: readonly Finding[]): boolean =>
  [finding, ...effectsOf(finding, findings)].some(({ code }) => TRAITS[code].harm === 'requests');
