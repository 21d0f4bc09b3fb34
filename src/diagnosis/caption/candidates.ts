/**
 * Proposes topics for the caption, the two lines of text that explain the cluster. Each source (page state, the user's
 * request, findings, the current story) offers candidates with a tier, and `caption-choice.ts` picks one. A tier is a
 * priority. A finding is a diagnosed problem or a harmless note. A story narrates one change and ends with a recap,
 * and a surprise is an unexpected side effect of it.
 */
import type { Micros } from '../../protocol/events.ts';
import type { Finding } from '../../protocol/finding.ts';
import { LOOP_GAP } from '../../protocol/request-story.ts';
import type { StoryView } from '../../protocol/story.ts';
import { captionRoleOf, TRAITS, yieldsToOf } from '../findings/finding-traits.ts';
import { aroseDuringStory } from '../findings/relations.ts';
import type { CaptionRole, YieldsTo } from '../findings/traits.ts';
import type { CaptionInput, CaptionTopic } from './caption-input.ts';
import type { Tier } from './tiers.ts';

export interface Candidate {
  tier: Tier;
  since: Micros;
  topic: CaptionTopic;
}

/** A successful request stays in the `answer` tier for this long. After that, a problem outranks it again. */
const ANSWER_FOR: Micros = 12_000_000;
const NEVER = Number.POSITIVE_INFINITY;

export const SOURCES: readonly ((input: CaptionInput) => Candidate[])[] = [
  pageCandidates,
  requestCandidates,
  findingCandidates,
  storyCandidates,
];

function pageCandidates({ now, raftHold, isFollowing, reportAt = NEVER }: CaptionInput): Candidate[] {
  const offers: [holds: unknown, candidate: Candidate][] = [
    [raftHold, { tier: 'exploring', since: NEVER, topic: { is: 'held-messages' } }],
    [isFollowing, { tier: 'exploring', since: NEVER, topic: { is: 'followed-request' } }],
    [now >= reportAt, { tier: 'news', since: reportAt, topic: { is: 'report' } }],
    [true, { tier: 'summary', since: -1, topic: { is: 'healthy' } }],
  ];
  return offers.filter(([holds]) => holds).map(([, candidate]) => candidate);
}

/**
 * Offers the request that the user typed. A loop that still runs, or that got no answer, is dated by its first request,
 * so that anything newer wins, such as the finding about its failure.
 */
function requestCandidates({ now, typedRequest: request, story }: CaptionInput): Candidate[] {
  if (!request) return [];
  // `run` is the series of repeated requests to which the latest one belongs.
  const hasRunEnded = now - request.endedAt > LOOP_GAP;
  const since = hasRunEnded && request.run.answers.length > 0 ? request.endedAt : request.run.since;
  const isAnswer = request.run.failed === 0 && now - request.run.since < ANSWER_FOR;
  const isOvertaken = endOf(story) > since;
  const candidate: Candidate = { tier: isAnswer ? 'answer' : 'news', since, topic: { is: 'request', request } };
  return isOvertaken ? [] : [candidate];
}

function storyCandidates({ story, now }: CaptionInput): Candidate[] {
  if (!story) return [];
  return [
    { tier: isInProgress(story) ? 'step' : 'news', since: Math.min(now, endOf(story)), topic: { is: 'story', story } },
  ];
}

export const isInProgress = (story: StoryView | null | undefined): boolean => endOf(story) === NEVER;

/** Returns when the story ended: `NEVER` while it is in progress, and -1 if there is none. */
function endOf(story: StoryView | null | undefined): Micros {
  if (!story) return -1;
  return story.phase.is === 'recap' ? story.phase.endedAt : NEVER;
}

function findingCandidates(input: CaptionInput): Candidate[] {
  const { findings = [], story } = input;
  return findings.flatMap((finding) => {
    const { defersToOther, outranksStory } = TRAITS[finding.code];
    if (defersToOther(finding, findings)) return [];
    const placer = finding.severity === 'note' ? PLACE_BY_ROLE[captionRoleOf(finding, findings)] : placeProblem;
    const placement =
      story && outranksStory(finding, story, input.reportAt) ? { tier: 'hold-up' as const } : placer(finding, input);
    return placement ? { since: finding.since, topic: { is: 'finding', finding }, ...placement } : [];
  });
}

/** Returns a finding's tier, and perhaps a later time by which to rank it. False keeps it out of the caption. */
type Placer = (finding: Finding, input: CaptionInput) => { tier: Tier; since?: Micros } | false;

/** Places a problem. While there is a story, one that Swarm does not work around is offered only if it blocks it. */
const placeProblem: Placer = (finding, input) => {
  const { story } = input;
  if (TRAITS[finding.code].harm === 'worked-around') return { tier: 'worked-around' };
  return (!story || blocksStory(finding, story, input)) && { tier: 'problem' };
};

/** Returns true if the finding blocks the story, or makes requests fail for a reason that no surprise gives. */
function blocksStory(
  { id, code, severity, subject }: Finding,
  story: StoryView,
  { findings = [], surprises = [] }: CaptionInput,
): boolean {
  const blocker = findings.find((one) => story.phase.is === 'recap' && one.id === story.phase.blockedBy);
  const failsRequests =
    severity === 'problem' && TRAITS[code].harm === 'requests' && surprises.every(({ is }) => is !== 'requests');
  // The blocker may defer to another finding, so one with the same subject or the same code counts too.
  if (blocker?.subject.id === subject.id) return true;
  if (!story.findings.includes(id)) return false;
  return blocker ? code === blocker.code : failsRequests && !isWithoutQuorum(story);
}

/** Returns true for the story of a lost quorum, whose recap lasts until the quorum is back. */
export const isWithoutQuorum = ({ steps }: StoryView): boolean => steps.includes('quorum-lost');

/** A note that is older than the story waits until that is over. */
const placeNote: Placer = ({ isNew }, { story }) => isNew && !story && { tier: 'news' };
/** A note that arose during the story is dated no earlier than the story's end, so that it can replace the recap. */
const inPlaceOfRecap: Placer = (note, input) =>
  aroseDuringStory(note, input.story)
    ? { tier: 'news', since: Math.max(note.since, endOf(input.story)) }
    : placeNote(note, input);

/** Returns true if a later request of the user, or a loop that also had answers, supersedes this failure. */
const isSuperseded = ({ since }: Finding, { typedRequest: request }: CaptionInput): boolean =>
  Boolean(request && request.run.answers.length > 0 && since <= request.endedAt);

/** A note that arose while the user's request was under way says more than the reply, as after a refused login. */
const placeFirst: Placer = (note, input) => {
  const { typedRequest: request } = input;
  if (request && request.ref.sentAt < note.since && note.since < request.endedAt)
    return { tier: 'answer', since: request.endedAt + 1 };
  return !isSuperseded(note, input) && { tier: 'answer' };
};

const PLACE_ANSWER: Record<YieldsTo, Placer> = {
  nothing: placeFirst,
  story: ({ isNew }, { story }) => isNew && !isInProgress(story) && { tier: 'answer' },
  problems: (note, input) => !isSuperseded(note, input) && { tier: 'news' },
};

const PLACE_BY_ROLE: Record<CaptionRole, Placer> = {
  answer: (note, input) => PLACE_ANSWER[yieldsToOf(note, input.findings ?? [])](note, input),
  warning: inPlaceOfRecap,
  remark: placeNote,
  background: ({ isNew }) => isNew && { tier: 'note' },
};
