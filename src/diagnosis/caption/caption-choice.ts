/**
 * Decides what the caption is about. The story has already won against the problems, or it would not be in the
 * snapshot. A caption is a headline and at most one more sentence, about 25 words in all.
 */
import type { Finding } from '../../protocol/finding.ts';
import { isBehind } from '../../protocol/finding.ts';
import type { StoryView } from '../../protocol/story.ts';
import { isBetweenAttempts, TRAITS } from '../findings/finding-traits.ts';

export type CaptionChoice =
  /** `note` is a surprise that the story brought about and does not tell. */
  | { is: 'story'; story: StoryView; note: Finding | null }
  /** `story` is the one that the finding holds up, if any. Its steps stay in view. */
  | { is: 'finding'; finding: Finding; story: StoryView | null }
  | { is: 'healthy' };

export function chooseCaption(story: StoryView | null, findings: readonly Finding[]): CaptionChoice {
  const failure = findings.find(({ code }) => TRAITS[code].told === 'as-symptom');
  const choice = chooseAmong(story, failure ? findings.filter((one) => one !== failure) : findings);
  if (!failure || (!isOwnSlip(failure) && saysMore(choice, failure))) return choice;
  return { is: 'finding', finding: failure, story: story?.phase.is === 'recap' ? null : story };
}

/** Returns true for a failure that no trouble of the cluster can account for. */
function isOwnSlip({ code, figures }: Finding): boolean {
  if (code !== 'request-failed') return false;
  const { end } = figures;
  return end.is === 'refused'
    ? end.refusal.is === 'other-port' || end.refusal.is === 'loopback'
    : ['name-outside', 'name-apart', 'default-bridge', 'loopback'].includes(end.is);
}

/** Returns true if the caption may have the reason for a failure, or is about something newer. */
function saysMore(choice: CaptionChoice, failure: Finding): boolean {
  if (choice.is === 'healthy') return false;
  if (choice.is === 'story') {
    const { phase, startedAt } = choice.story;
    return (
      phase.is !== 'recap' ||
      startedAt + phase.seconds * 1e6 > failure.since ||
      (choice.note !== null && isLikelyCause(choice.note))
    );
  }
  const { code, severity, subject } = choice.finding;
  const called = failure.code === 'request-failed' && 'service' in failure.figures.end && failure.figures.end.service;
  if (called && subject.kind === 'service' && subject.name !== called) return false;
  if (severity === 'note') return isLikelyCause(choice.finding);
  return TRAITS[code].harm !== 'worked-around' && code !== 'server-errors';
}

const isLikelyCause = ({ code }: Finding): boolean => TRAITS[code].told === 'as-cause';

function chooseAmong(story: StoryView | null, findings: readonly Finding[]): CaptionChoice {
  const moving = story && story.phase.is !== 'recap' ? story : null;
  // A command that waits for failing tasks is listed under their problem.
  const hang = findings.find((one) => one.code === 'command-waiting' && one.figures.obstacle.is !== 'tasks');
  // The answer to the latest command comes first.
  const refusal = findings.find(({ code, since }) => TRAITS[code].told === 'as-answer' && since >= (hang?.since ?? 0));
  if (refusal) return { is: 'finding', finding: refusal, story: moving };
  if (hang?.isNew && !moving) return { is: 'finding', finding: hang, story: null };
  const notes = findings.filter(({ severity, isNew }) => severity === 'note' && isNew);
  const load = loadInstead(story, findings);
  if (load) return { is: 'finding', finding: worstBeside(load, findings), story: moving };
  if (moving) {
    const note = hang ?? notes.find(({ code, since }) => TRAITS[code].told === 'at-once' && since >= moving.startedAt);
    return { is: 'story', story: moving, note: note ?? null };
  }
  if (story?.phase.is === 'recap') {
    const { blockedBy } = story.phase;
    const blocker = findings.find(({ id }) => id === blockedBy) ?? failingRequestsOf(story, findings);
    if (blocker) return { is: 'finding', finding: worstBeside(blocker, findings), story };
    const note = notes.find(
      (one) => one.since >= story.startedAt && TRAITS[one.code].told !== 'by-recap' && !isBesideThePoint(one, story),
    );
    return { is: 'story', story, note: note ?? null };
  }
  const finding =
    findings.find(
      (one) =>
        one.severity !== 'note' && TRAITS[one.code].harm !== 'worked-around' && !isBetweenAttempts(one, findings),
    ) ??
    notes.find(({ code }) => TRAITS[code].told !== 'by-recap') ??
    findings.find(({ severity }) => severity !== 'note') ??
    notes[0];
  return finding ? { is: 'finding', finding: worstBeside(finding, findings), story: null } : { is: 'healthy' };
}

/** Returns the finding about load that says more than the story: why a task was replaced, or whether a change was enough. */
function loadInstead(story: StoryView | null, findings: readonly Finding[]): Finding | undefined {
  if (!story) return undefined;
  const { phase, steps } = story;
  if (steps.includes('task-fails'))
    return findings.find(
      ({ id, code, figures }) => code === 'unhealthy' && figures.isOverloaded && story.findings.includes(id),
    );
  if (phase.is !== 'recap' || phase.blockedBy || phase.outcome.is === 'quorum') return undefined;
  const { outcome } = phase;
  const isScaling =
    outcome.is === 'service'
      ? outcome.services[0]?.from !== null
      : outcome.is === 'membership' && outcome.change === 'join';
  return findings.find((one) => isBehind(one) && (isScaling || story.findings.includes(one.id)));
}

export const effectsOf = ({ id }: Finding, findings: readonly Finding[]): Finding[] =>
  findings.filter(({ cause }) => cause && 'finding' in cause && cause.finding === id);

/** One fault can leave several services without tasks. One whose requests fail comes first. */
function worstBeside(finding: Finding, findings: readonly Finding[]): Finding {
  // An overload ends and begins again with each task that is replaced, whereas the finding about that lasts.
  const isReplacing = ({ code, subject, figures }: Finding): boolean =>
    code === 'unhealthy' && subject.id === finding.subject.id && figures.isOverloaded === true && figures.stopped > 0;
  if (finding.code === 'overloaded') return findings.find(isReplacing) ?? finding;
  const isMissed = (one: Finding): boolean =>
    one.code === finding.code &&
    !isBetweenAttempts(one, findings) &&
    effectsOf(one, findings).some(({ code }) => code === 'requests-failing');
  return (TRAITS[finding.code].failure === 'waiting' && findings.find(isMissed)) || finding;
}

/** Returns the finding of a service that runs no task, or whose clients fail through no node's fault. */
export const outageIn = (findings: readonly Finding[]): Finding | undefined =>
  findings.find(({ code, cause, figures }) =>
    code === 'tasks-missing' ? figures.running === 0 : code === 'requests-failing' && !cause && figures.from === null,
  );

/** A story has not ended well while requests fail because of it. Only a lost quorum does more harm. */
function failingRequestsOf(story: StoryView, findings: readonly Finding[]): Finding | undefined {
  if (story.steps.includes('quorum-lost'))
    return outageIn(findings) && findings.find(({ code }) => code === 'quorum-lost');
  return findings.find(
    ({ id, code, severity }) =>
      severity === 'problem' && TRAITS[code].harm === 'requests' && story.findings.includes(id),
  );
}

/** A note shortens the recap, which must not lose the tasks that have moved. */
function isBesideThePoint({ code, subject, figures }: Finding, { nodes, steps }: StoryView): boolean {
  if (code === 'node-paused') return steps.includes('rescheduled') && nodes.includes(subject.name);
  return code === 'volume-left-behind' && nodes.length > 0 && !nodes.includes(figures.from);
}
