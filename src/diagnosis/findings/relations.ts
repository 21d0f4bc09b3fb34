/**
 * Queries on how findings (detected problems) cause each other, and which of them the caption should prefer. A story is
 * a change that the caption shows step by step, such as a scaling, and its recap is the closing summary.
 */

import { listensElsewhere } from '../../protocol/connection-view.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Finding } from '../../protocol/finding.ts';
import { beginningOf, currentOf, type StoryView } from '../../protocol/story.ts';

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

/** Returns true if the finding shows the label for which an update waits, where the story only quotes the scheduler. */
export const namesMistakenLabel = ({ subject, figures }: Finding, { phase, parts }: StoryView): boolean =>
  'nearMiss' in figures &&
  !parts &&
  phase.is === 'updating' &&
  Boolean(phase.unplaced) &&
  phase.service === subject.name;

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

/** Returns true if a finding about the overloaded service's health check or requests says more. */
export function defersWhileOverloaded(overload: Finding, findings: readonly Finding[]): boolean {
  // An overload ends and begins again with each task that is replaced, whereas the finding about that lasts.
  const isStoppedAsUnhealthy = findings.some(
    ({ code, subject, figures }) =>
      code === 'unhealthy' && subject.id === overload.subject.id && figures.isOverloaded && figures.stopped > 0,
  );
  return isStoppedAsUnhealthy || failsRegardlessOfLoad(overload, findings);
}

/** The caption would show the words of this finding's cause, so it yields whenever an overload that causes it does. */
export function defersWithCause(finding: Finding, findings: readonly Finding[]): boolean {
  const cause = causeOf(finding, findings);
  return cause !== undefined && failsRegardlessOfLoad(cause, findings);
}

/** Returns true if load made a health check fail, which the story of the task's replacement does not say. */
export const blamesLoad = ({ id, figures }: Finding, { steps, findings }: StoryView): boolean =>
  'isOverloaded' in figures && steps.includes('task-fails') && findings.includes(id);

/** Returns true if the user's request has failed for a reason of its own, and not for the cluster's worst problem. */
export function isUsersOwnFailure({ code, figures }: Finding, [worst]: readonly Finding[]): boolean {
  if (code !== 'request-failed') return false;
  const { end } = figures;
  const isUsersMistake =
    end.is === 'refused'
      ? listensElsewhere(end.refusal)
      : (end.is === 'name-unknown' && end.mismatch.meant?.by === 'container-name') ||
        ['name-outside', 'name-apart', 'default-bridge', 'loopback'].includes(end.is);
  const isWorstAboutOtherService =
    'service' in end && worst?.subject.kind === 'service' && worst.subject.name !== end.service;
  return isUsersMistake || isWorstAboutOtherService;
}

/** Returns true if the user's latest change waits or has failed. That interrupts any story, except at its votes. */
export function answersCommand({ code, figures, isNew }: Finding, story: StoryView): boolean {
  if (code !== 'change-uncommitted' || !isNew || figures.state === 'undecided' || figures.state === 'committed')
    return false;
  const { is } = currentOf(story).phase;
  return is !== 'election' && is !== 'majority';
}

/** Returns true for a command that has no leader's answer, if the fate of its change is known and says more. */
export function defersToChange({ code, figures }: Finding, findings: readonly Finding[]): boolean {
  const isUnanswered =
    code === 'command-refused'
      ? figures.reason === 'lost-leadership' || figures.reason === 'timed-out'
      : code === 'command-waiting' && !('service' in figures.obstacle);
  return (
    isUnanswered &&
    findings.some((one) => one.code === 'change-uncommitted' && one.isNew && one.figures.state !== 'undecided')
  );
}

/** Returns true if the finding arose during the story, and no command or fault has followed it. */
export const aroseDuringStory = ({ isNew, since }: Finding, story: StoryView | null | undefined): boolean =>
  isNew && story !== null && story !== undefined && since >= beginningOf(story);

/** A note on the story's delay or failed requests cannot wait for the recap. Only the failure test's report ends it. */
export const interruptsStory = (note: Finding, story: StoryView, reportAt: Micros = -1): boolean =>
  aroseDuringStory(note, story) && !(story.phase.is === 'recap' && reportAt >= story.phase.endedAt);
