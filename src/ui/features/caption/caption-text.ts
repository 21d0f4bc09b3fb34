/**
 * Builds the caption, the headline above the view, from a snapshot. `chooseCaption` picks the topic and this file words
 * it. It is pure, so the page, its exports and the tests share it.
 */

import { type CaptionChoice, chooseCaption } from '../../../diagnosis/caption/caption-choice.ts';
import type { CaptionInput, CaptionTopic } from '../../../diagnosis/caption/caption-input.ts';
import { describeFinding } from '../../../diagnosis/caption/finding-caption.ts';
import { isRecapOld } from '../../../diagnosis/caption/old-recap.ts';
import { withSecondLine } from '../../../diagnosis/caption/second-line.ts';
import { describeStory } from '../../../diagnosis/stories/story-words.ts';
import { type CaptionText, captionLines } from '../../../diagnosis/words/wording.ts';
import type { EventId, Micros, ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { FailureReport } from '../../../protocol/failure-test.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { currentOf, type StoryView } from '../../../protocol/story.ts';
import { captionAtLevel } from '../../narration/levels.ts';
import type { Followed } from '../../state/followed.ts';
import type { NarratorLevel } from '../../state/settings.ts';
import { stepCaption } from '../../views/shared/request/step-caption.ts';
import { typedCaption } from '../../views/shared/request/typed-caption.ts';
import { describeHold } from './hold-text.ts';
import { describeHealthy, type IdleCaptionOptions } from './idle-caption.ts';

export interface CaptionContext extends IdleCaptionOptions {
  level: NarratorLevel;
  isPlaying: boolean;
  /** The page is in Presentation mode. */
  isProjected?: boolean;
  /** The page has the buttons that deliver and drop held Raft messages. */
  hasMoves: boolean;
  /** The request that the user is following hop by hop. */
  followed: Followed | null;
  /** The result of the failure test, from its panel or the checklist. */
  report: (Pick<FailureReport, 'headline' | 'lead' | 'at'> & { isSuccess?: true }) | null;
  /** The report is a standing goal, which returns to the caption. */
  isGoal?: boolean;
  stepBeganAt: CaptionInput['stepBeganAt'];
  /** Returns an event, if the page still has it. */
  eventWithId(id: EventId): TraceEvent | undefined;
}

export interface Caption extends CaptionText, Partial<Pick<CaptionChoice, 'offer'>>, Pick<CaptionChoice, 'story'> {
  topic: CaptionTopic['is'];
  /** The ids of the findings (diagnosed problems) that the text covers. The problem count stands for the others. */
  told: readonly string[];
}

export function captionOf(snapshot: Snapshot, context: CaptionContext): Caption {
  const { followed, report, stepBeganAt, isProjected, invites } = context;
  // A teacher who lectures freely has moved on, while a learner or a talk's speaker may still need the recap.
  const dropsRecap = isProjected && invites && isRecapOld(snapshot);
  // The request that has completed the promises must not hide that they are kept.
  const { typedRequest: request, ...rest } = snapshot;
  const dropsAnswer = report?.isSuccess && request?.run.failed === 0 && request.endedAt <= report.at;
  const choice = chooseCaption({
    ...(dropsAnswer ? rest : snapshot),
    ...(dropsRecap && { story: null }),
    isFollowing: followed !== null,
    reportAt: report && context.isGoal ? goalTime(report.at, snapshot) : report?.at,
    stepBeganAt,
  });
  const { topic, story, offer, told } = choice;
  const describe = DESCRIBERS[topic.is] as Describer<CaptionTopic['is']>;
  const text = withSecondLine(describe(topic, snapshot, context), choice, snapshot.findings ?? []);
  return { ...text, topic: topic.is, story, offer, told };
}

/** The answer to a typed request keeps the caption from the goal for this long. */
const ANSWER_STAYS = 15_000_000;

/** Dates a goal so that it outlasts the recap of its deployment, and gives way to whatever the user does after it. */
function goalTime(announcedAt: Micros, { now, lastAction, typedRequest }: Snapshot): Micros {
  const askedAt = typedRequest?.endedAt ?? 0;
  const isBusy = (lastAction?.at ?? 0) > announcedAt || (askedAt > announcedAt && now - askedAt < ANSWER_STAYS);
  return isBusy ? announcedAt : now;
}

type Describer<Name extends CaptionTopic['is']> = (
  topic: CaptionTopic & { is: Name },
  snapshot: Snapshot,
  context: CaptionContext,
) => CaptionText;

const DESCRIBERS: { [Name in CaptionTopic['is']]: Describer<Name> } = {
  'held-messages': (_, snapshot, { view, hasMoves, isPlaying }) =>
    describeHold(snapshot, view === 'raft' && hasMoves, isPlaying),
  'followed-request': (_, snapshot, { followed }) => stepCaption(followed!, snapshot),
  request: ({ request }, snapshot) => typedCaption(request, snapshot),
  story: ({ story }, _, context) => ({ ...storyText(story, context), why: whySubjectOf(currentOf(story)) }),
  finding: ({ finding }, { findings }) => describeFinding(finding, findings!),
  report: (_, __, { report }) => captionLines(report!.headline, report!.lead),
  healthy: (_, snapshot, context) => describeHealthy(snapshot, context),
  nothing: () => captionLines(''),
};

/**
 * Describes a story (a narrated change, such as a failover). While time plays, there is time to read only the first
 * sentence. A real swarm cannot be paused, so it gets the full text.
 */
function storyText(story: StoryView, { level, isPlaying, isWatched, eventWithId }: CaptionContext): CaptionText {
  const { phase } = story;
  const { isJoint, ...text } = describeStory(story);
  // A joint story tells of several changes that overlap.
  if (isJoint) return { keepsReason: phase.is !== 'recap', ...text };
  if (isPlaying && !isWatched && phase.is !== 'recap') return { ...text, rest: '' };
  return captionAtLevel(text, phase.is, level, eventWithId(story.cause));
}

/** Returns the object that Why? opens. No event explains silence, so those steps open the node or the quorum. */
function whySubjectOf({ phase, steps, cause }: StoryView): ObjectRef {
  if (phase.is === 'heartbeats') return `machine:${phase.node}`;
  return steps.includes('quorum-lost') ? 'swarm:quorum' : `event:${cause}`;
}
