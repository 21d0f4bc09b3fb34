/**
 * Proposes topics for the caption, the two lines of text that explain the cluster. Each source (page state, the user's
 * request, findings, the current story) offers candidates with a tier, and `caption-choice.ts` picks one.
 */
import type { Micros } from '../../protocol/events.ts';
import type { Finding } from '../../protocol/finding.ts';
import { LOOP_GAP } from '../../protocol/request-story.ts';
import { beginningOf, type StoryView } from '../../protocol/story.ts';
import { TRAITS, toldAs } from '../findings/finding-traits.ts';
import type { Told } from '../findings/traits.ts';
import type { Moment, Topic } from './moment.ts';
import type { Tier } from './tiers.ts';

export interface Candidate {
  tier: Tier;
  since: Micros;
  topic: Topic;
}

/** A successful request counts as an answer for this long. Then a problem that it did not meet returns. */
const ANSWER_FOR: Micros = 12_000_000;
const NEVER = Number.POSITIVE_INFINITY;

export const SOURCES: readonly ((moment: Moment) => Candidate[])[] = [ofPage, ofRequest, ofFindings, ofStory];

function ofPage({ now, raftHold, isFollowing, reportAt = NEVER }: Moment): Candidate[] {
  const offers: [unknown, Candidate][] = [
    [raftHold, { tier: 'exploring', since: NEVER, topic: { is: 'held-messages' } }],
    [isFollowing, { tier: 'exploring', since: NEVER, topic: { is: 'followed-request' } }],
    [now >= reportAt, { tier: 'news', since: reportAt, topic: { is: 'report' } }],
    [true, { tier: 'summary', since: -1, topic: { is: 'healthy' } }],
  ];
  return offers.filter(([holds]) => holds).map(([, candidate]) => candidate);
}

/**
 * Offers the request that the user typed. A running loop of requests is dated by its first one, so anything newer wins.
 * So is a request without an answer, so that the finding about its failure wins.
 */
function ofRequest({ now, typedRequest: request, story }: Moment): Candidate[] {
  if (!request) return [];
  const since =
    now - request.endedAt > LOOP_GAP && request.run.answers.length > 0 ? request.endedAt : request.run.since;
  const isAnswer = request.run.failed === 0 && now - request.run.since < ANSWER_FOR;
  const isOvertaken = endOf(story) > since;
  const candidate: Candidate = { tier: isAnswer ? 'answer' : 'news', since, topic: { is: 'request', request } };
  return isOvertaken ? [] : [candidate];
}

function ofStory({ story, now }: Moment): Candidate[] {
  if (!story) return [];
  return [
    { tier: isMoving(story) ? 'step' : 'news', since: Math.min(now, endOf(story)), topic: { is: 'story', story } },
  ];
}

export const isMoving = (story: StoryView | null | undefined): boolean => endOf(story) === NEVER;

/** Returns when the story ended: `NEVER` while it is in progress, and -1 if there is none. */
function endOf(story: StoryView | null | undefined): Micros {
  if (!story) return -1;
  return story.phase.is === 'recap' ? story.phase.endedAt : NEVER;
}

function ofFindings(moment: Moment): Candidate[] {
  const { findings = [], story } = moment;
  return findings.flatMap((finding) => {
    const { yields, outranksStory } = TRAITS[finding.code];
    if (yields(finding, findings)) return [];
    const offer = finding.severity === 'note' ? NOTES[toldAs(finding, findings)] : ofProblem;
    const place = story && outranksStory(finding, story) ? { tier: 'hold-up' as const } : offer(finding, moment);
    return place ? { since: finding.since, topic: { is: 'finding', finding }, ...place } : [];
  });
}

type Offer = (finding: Finding, moment: Moment) => { tier: Tier; since?: Micros } | false;

/** Places a problem. A story's recap exists only while it outranks other problems, so only its own displace it. */
const ofProblem: Offer = (finding, moment) => {
  const { story } = moment;
  if (TRAITS[finding.code].harm === 'worked-around') return { tier: 'worked-around' };
  return (!story || holdsUp(finding, story, moment)) && { tier: 'problem' };
};

/** Returns true if the finding blocks the story, or makes requests fail for a reason that no surprise gives. */
function holdsUp(
  { id, code, severity, subject }: Finding,
  story: StoryView,
  { findings = [], surprises = [] }: Moment,
): boolean {
  const blocker = findings.find((one) => story.phase.is === 'recap' && one.id === story.phase.blockedBy);
  const failsRequests =
    severity === 'problem' && TRAITS[code].harm === 'requests' && surprises.every(({ is }) => is !== 'requests');
  // The blocker may yield to another finding of its service, or to one of its kind.
  if (blocker?.subject.id === subject.id) return true;
  return story.findings.includes(id) && (blocker ? code === blocker.code : failsRequests && !isWithoutQuorum(story));
}

/** Returns true for the story of a lost quorum, whose recap lasts until the quorum is back. */
export const isWithoutQuorum = ({ steps }: StoryView): boolean => steps.includes('quorum-lost');

/** Returns true if the finding arose during the story, and no command or fault has followed it. */
export const isOfStory = ({ isNew, since }: Finding, story: StoryView | null | undefined): boolean =>
  isNew && since >= (story ? beginningOf(story) : NEVER);

/** A note that is older than the story waits until that is over. */
const ofNote: Offer = ({ isNew }, { story }) => isNew && !story && { tier: 'news' };
const inPlaceOfRecap: Offer = (note, moment) =>
  isOfStory(note, moment.story)
    ? { tier: 'news', since: Math.max(note.since, endOf(moment.story)) }
    : ofNote(note, moment);

/** Returns true if a later request of the user, or a loop that also had answers, supersedes this failure. */
const isSuperseded = ({ since }: Finding, { typedRequest: request }: Moment): boolean =>
  Boolean(request && request.run.answers.length > 0 && since <= request.endedAt);

const NOTES: Record<Told, Offer> = {
  'as-answer': (note, moment) => !isSuperseded(note, moment) && { tier: 'answer' },
  'as-symptom': (note, moment) => !isSuperseded(note, moment) && { tier: 'news' },
  'at-once': (note, moment) => (isOfStory(note, moment.story) ? { tier: 'hold-up' } : ofNote(note, moment)),
  'beside-story': ({ isNew }, { story }) => isNew && !isMoving(story) && { tier: 'answer' },
  'as-cause': inPlaceOfRecap,
  'for-recap': inPlaceOfRecap,
  'beside-recap': ofNote,
  'by-recap': ({ isNew }) => isNew && { tier: 'note' },
  'by-cause': ofNote,
  'for-cause': ofNote,
};
