/** Queries on how findings (detected problems) cause each other, and which of them the caption should prefer. */
import type { Finding } from '../../protocol/finding.ts';
import type { StoryView } from '../../protocol/story.ts';

export function causeOf({ cause }: Finding, findings: readonly Finding[]): Finding | undefined {
  return cause && 'finding' in cause ? findings.find(({ id }) => id === cause.finding) : undefined;
}

export const effectsOf = ({ id }: Finding, findings: readonly Finding[]): Finding[] =>
  findings.filter(({ cause }) => cause && 'finding' in cause && cause.finding === id);

type CodeAndSubject = Pick<Finding, 'code' | 'subject'>;

/** Returns true for the Pending tasks of a service in a crash loop. The loop's finding is shown instead. */
export const isBetweenAttempts = ({ code, subject }: CodeAndSubject, all: readonly CodeAndSubject[]): boolean =>
  code === 'unschedulable' && all.some((one) => one.code === 'crash-loop' && one.subject.id === subject.id);

/** Returns true if another waiting service should be shown instead, because its requests fail. */
export function defersWhileWaiting(finding: Finding, findings: readonly Finding[]): boolean {
  const failsRequests = (one: Finding): boolean =>
    one.code === finding.code &&
    !isBetweenAttempts(one, findings) &&
    effectsOf(one, findings).some(({ code }) => code === 'requests-failing');
  return isBetweenAttempts(finding, findings) || (!failsRequests(finding) && findings.some(failsRequests));
}

const LOAD_CODES: readonly string[] = ['overloaded', 'catching-up', 'caught-up'];

/** Returns true if an overloaded service's requests, or its callers', would also fail with more capacity. */
export function failsRegardlessOfLoad(load: Finding, findings: readonly Finding[]): boolean {
  if (!LOAD_CODES.includes(load.code)) return false;
  const services = [load.subject.name, ...(load.code === 'overloaded' ? load.figures.callers : [])];
  return findings.some((one) => {
    if (one.code !== 'requests-failing' || one.severity !== 'problem') return false;
    const cause = causeOf(one, findings);
    const hasOtherReason = cause ? !LOAD_CODES.includes(cause.code) : one.figures.reason !== 'timed out';
    return hasOtherReason && services.some((name) => name === one.subject.name || name === one.figures.from);
  });
}

/** Returns true if this finding about load says whether a scaling was enough. It then replaces the story's recap. */
export function judgesRecap({ id }: Finding, { phase, findings }: StoryView): boolean {
  if (phase.is !== 'recap' || phase.blockedBy || phase.outcome.is === 'quorum') return false;
  const { outcome } = phase;
  const isScaling =
    outcome.is === 'service'
      ? outcome.services[0]?.from !== null
      : outcome.is === 'membership' && outcome.change === 'join';
  return isScaling || findings.includes(id);
}
