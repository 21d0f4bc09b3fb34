/**
 * Chooses the topic of the caption, the two lines of text that explain the cluster: the best candidate of the highest
 * tier. It also picks the second line, which is a surprise (an unexpected side effect) or another finding.
 */
import type { Micros } from '../../protocol/events.ts';
import type { Finding } from '../../protocol/finding.ts';
import { LOOP_FROM } from '../../protocol/request-story.ts';
import { beginningOf, type StoryView } from '../../protocol/story.ts';
import type { Surprise } from '../../protocol/surprise.ts';
import { captionRoleOf, TRAITS, yieldsToOf } from '../findings/finding-traits.ts';
import { aroseDuringStory, causeOf, effectsOf } from '../findings/relations.ts';
import { surpriseKindOf } from '../surprises/kinds.ts';
import { type Candidate, isInProgress, isWithoutQuorum, SOURCES } from './candidates.ts';
import type { CaptionInput, CaptionTopic } from './caption-input.ts';
import { TIERS } from './tiers.ts';

export interface CaptionChoice {
  topic: CaptionTopic;
  /** The story whose controls the caption offers. A finding may stand in front of it. */
  story: StoryView | null;
  surprise: Surprise | undefined;
  /** A finding whose symptom follows the story's headline. */
  note: Finding | undefined;
  /** The ids of the findings that it covers. */
  told: string[];
  /** The request whose path the caption offers to follow. */
  offer: 'typed' | 'failed' | undefined;
}

const NOTHING: Candidate = { tier: 'summary', since: 0, topic: { is: 'nothing' } };

export function chooseCaption(input: CaptionInput): CaptionChoice {
  const { topic, takesSurprise } = bestOf(candidatesOf(input));
  const { story = null, surprises = [] } = input;
  return {
    topic,
    story: ['story', 'finding'].includes(topic.is) ? story : null,
    told: coveredFindingIds(topic),
    surprise: surprises.find((one) => takesSurprise && mayFollow(one, topic, input)),
    note: topic.is === 'story' ? noteForStory(topic.story, input) : undefined,
    offer: requestToOffer(topic, input),
  };
}

/** Collects the candidates, without those from before the lesson's step. With a story, all count as new. */
function candidatesOf(input: CaptionInput): Candidate[] {
  const { story, stepBeganAt = -1 } = input;
  const begin = story ? -1 : stepBeganAt;
  return [...SOURCES.flatMap((source) => source(input)).filter(({ since }) => since >= begin), NOTHING];
}

function bestOf(candidates: readonly Candidate[]): Candidate & { takesSurprise: boolean } {
  const { name, order, takesSurprise } = TIERS.find(({ name }) => candidates.some(({ tier }) => tier === name))!;
  const inTier = candidates.filter(({ tier }) => tier === name);
  if (order === 'newest') inTier.sort((a, b) => b.since - a.since);
  return { ...inTier[0]!, takesSurprise };
}

/** Returns the ids of the findings that a topic covers. A finding that blocks a story covers only itself. */
function coveredFindingIds(topic: CaptionTopic): string[] {
  if (topic.is === 'story') return topic.story.findings;
  return topic.is === 'finding' ? [topic.finding.id] : [];
}

/** Returns true if the surprise may be the second line of this topic. A note keeps its own second line. */
function mayFollow(surprise: Surprise, topic: CaptionTopic, { now, story, lastAction }: CaptionInput): boolean {
  const kind = surpriseKindOf(surprise);
  const actedAt = lastAction?.at ?? 0;
  if (topic.is === 'story') {
    // A story that began by itself is an after-effect of the latest action.
    const aroseInStory =
      surprise.since >= Math.min(beginningOf(topic.story), topic.story.beganByItself ? actedAt : now);
    const isRecap = !isInProgress(story);
    // Each kind of surprise says what it may follow: any story or only the one in which it arose, or only the recap.
    const isAllowed = {
      'any-story': true,
      'own-story': aroseInStory,
      'any-recap': isRecap,
      'own-recap': aroseInStory && isRecap,
    };
    return isAllowed[kind.follows];
  }
  const isAboutCluster = topic.is === 'finding' ? topic.finding.severity !== 'note' : topic.is === 'healthy';
  return isAboutCluster && (kind.isPresent || surprise.since >= actedAt);
}

/** A fault that has no story of its own, such as a firewall's rule, overlaps a story that begins within this time. */
const OVERLAP: Micros = 15_000_000;

/**
 * Returns the finding to mention below a story. While the story is in progress, that can only be the user's latest
 * fault or a note. The recap of a lost quorum lasts, so it must not hide an older outage.
 */
function noteForStory(story: StoryView, { findings = [] }: CaptionInput): Finding | undefined {
  const others = findings.filter(({ subject }) => !story.nodes.includes(subject.name));
  const faults = others.filter((one) => isFault(one, findings) && !story.findings.includes(one.id));
  const mayFollowHeadline = (one: Finding): boolean =>
    isInProgress(story)
      ? captionRoleOf(one) === 'answer' && yieldsToOf(one, findings) === 'story'
      : captionRoleOf(one) === 'remark';
  const note = others.find((one) => one.severity === 'note' && mayFollowHeadline(one) && aroseDuringStory(one, story));
  const overlaps = (one: Finding): boolean =>
    isInProgress(story)
      ? aroseDuringStory(one, story) && TRAITS[one.code].failure === null
      : one.since > beginningOf(story) - OVERLAP || (isWithoutQuorum(story) && failsRequests(one, findings));
  return faults.find(overlaps) ?? note;
}

/** Returns true for a problem that does harm and is not the effect of another finding. */
const isFault = (finding: Finding, findings: readonly Finding[]): boolean =>
  finding.severity === 'problem' && TRAITS[finding.code].harm !== 'worked-around' && !causeOf(finding, findings);

/** Returns which request to offer for following. A loop during a story is left out, so the story keeps its button. */
function requestToOffer(
  topic: CaptionTopic,
  { typedRequest: request, story, findings = [], stepBeganAt = -1 }: CaptionInput,
): CaptionChoice['offer'] {
  const begin = Math.max(stepBeganAt, story?.startedAt ?? 0);
  const isRecent = request && request.run.since >= begin && !(story && request.run.count >= LOOP_FROM);
  if (topic.is === 'request' || isRecent) return 'typed';
  return topic.is === 'finding' && failsRequests(topic.finding, findings) ? 'failed' : undefined;
}

const failsRequests = (finding: Finding, findings: readonly Finding[]): boolean =>
  [finding, ...effectsOf(finding, findings)].some(({ code }) => TRAITS[code].harm === 'requests');
