/**
 * Runs the story detectors and selects the story for the caption. A story is one change of the cluster, such as a
 * rolling update, shown step by step and then summed up in a recap. A story in progress wins, the latest action first;
 * otherwise the latest recap that is still true does. Overlapping stories become its parts.
 *
 * Limits: in a crowded cluster, two stories whose tasks keep waiting for a node can take turns. Opening a port or
 * restoring a link's quality begins no story. A deployment, a loss or a drain gets no recap if a slot needs more than
 * six tasks before one runs, and neither does an update whose tasks start only after Docker has completed it.
 */

import type { EventId } from '../protocol/events.ts';
import type { RequestCount, StoryView } from '../protocol/story.ts';
import { isAfter, SECOND, toSeconds } from './facts/history/event-ref.ts';
import { disconnectedManager } from './facts/situation/absent-nodes.ts';
import type { Situation } from './facts/situation/situation.ts';
import { type FindingEntry, type FindingSet, isFindingEntry } from './findings/rule.ts';
import { worstHarm } from './run-rules.ts';
import { acceptedStories } from './stories/accepted/story.ts';
import {
  type DetectedStory,
  type Ended,
  hasEnded,
  isInProgress,
  type Pacing,
  type StoryBase,
  type StoryDetector,
} from './stories/detected-story.ts';
import { drainStories } from './stories/drain/story.ts';
import { exitStories } from './stories/exit/story.ts';
import { jobStories } from './stories/job/story.ts';
import { currentStoryIn, overlappingStories, partsOf, progressOf } from './stories/joint/story.ts';
import { leaderStories } from './stories/leader/story.ts';
import { lossStories } from './stories/loss/story.ts';
import { memberStories } from './stories/member/story.ts';
import { visitorImpactOf } from './stories/noticed.ts';
import { quorumStories } from './stories/quorum/story.ts';
import { returnStories } from './stories/return/story.ts';
import { scaleStories } from './stories/scale/story.ts';
import { updateStories } from './stories/update/story.ts';

/** The order breaks ties between stories with the same action or the same end time. */
const DETECTORS: readonly StoryDetector[] = [
  quorumStories,
  leaderStories,
  returnStories,
  lossStories,
  drainStories,
  updateStories,
  scaleStories,
  jobStories,
  exitStories,
  memberStories,
  acceptedStories,
];

/** A recap is shown for this long before an older problem takes the caption back. */
const RECAP_OUTRANKS_PROBLEMS_FOR = 10 * SECOND;
/** A recap expires after this time on a watched (real) swarm, where no command is seen that would dismiss it. */
const WATCHED_RECAP_LIFETIME = 15 * SECOND;

export type RequestCounter = (from: EventId, to: EventId) => RequestCount | null;

/** `story` changes with the story, and with each command or fault in it. */
export type StoryPacing = Pacing & { story: string };

export interface SelectedStory {
  story: StoryView | null;
  pacing: StoryPacing | null;
}

const NO_STORY: SelectedStory = { story: null, pacing: null };

export function selectStory(situation: Situation, found: FindingSet, countRequests?: RequestCounter): SelectedStory {
  // With two swarms, the events of one would be read against the state of the other. While the user holds the Raft
  // messages, no story advances.
  if (situation.snapshot.stale || found.ofCluster('several-swarms', 'raft-held')) return NO_STORY;
  const stories = DETECTORS.flatMap((detect) => detect(situation, found)).filter((story) =>
    mayBeTold(story, situation, found),
  );
  const [active] = stories.filter(isInProgress).sort(byUrgency);
  if (active) {
    const { trigger, action } = active;
    const group = overlappingStories(active, stories);
    const { pacing } = currentStoryIn(group, situation.now) ?? active;
    return {
      story: { ...storyViewOf(active, group, situation, found), ...progressOf(active) },
      pacing: pacing ? { ...pacing, story: `${trigger.id} ${action?.id}` } : null,
    };
  }
  const [ended] = stories
    .filter(hasEnded)
    // A story that is stuck on a mere note, such as a task that has finished as it should, gets no recap.
    .filter(({ stuck }) => stuck?.finding.severity !== 'note')
    .sort((a, b) => b.ended.at - a.ended.at || (b.action?.id ?? 0) - (a.action?.id ?? 0));
  if (!ended) return NO_STORY;
  const group = overlappingStories(ended, stories);
  if (!isRecapStillTrue(ended, group, situation, found)) return NO_STORY;
  return {
    story: recapOf(withInterruptedNodes(ended, situation), group, situation, found, countRequests),
    pacing: null,
  };
}

/**
 * A change that is only requested has had no effect. Its story may begin during the milliseconds that a commit takes,
 * but if that is held up, a finding says so instead.
 */
function mayBeTold(story: DetectedStory, { history }: Situation, found: FindingSet): boolean {
  const isRequested = story.action !== null && history.proposals.has(story.action.id);
  return !isRequested || (isInProgress(story) && !found.ofCluster('change-uncommitted'));
}

/** Stories with an action come first, the latest leading. Then come those without one, then resumed ones, by age. */
function byUrgency(a: StoryBase, b: StoryBase): number {
  const rank = ({ action, isResumed }: StoryBase): number => (isResumed ? -1 : (action?.id ?? 0));
  return rank(b) - rank(a) || (rank(a) > 0 ? 0 : a.trigger.id - b.trigger.id);
}

/**
 * Returns true if an ended story's recap may stay in the caption. A later command ends it, and so does a problem that
 * is no part of the story, although an older one waits until the recap could be read.
 */
function isRecapStillTrue(
  story: StoryBase & Ended,
  group: readonly DetectedStory[],
  { now, history, isWatched, reach }: Situation,
  found: FindingSet,
): boolean {
  const age = now - (story.toldAt ?? story.ended.at);
  if (isAfter(history.lastInput, story.ended) || (isWatched && !story.stuck && age > WATCHED_RECAP_LIFETIME))
    return false;
  // Only the quorum's own recap is true of a swarm that cannot react.
  if (story.outcome.is === 'quorum') return true;
  if (found.leaderOutage || (story.outcome.is === 'nodes' && disconnectedManager(reach))) return false;
  // The failed requests of any part are shown below the recap.
  const related = [
    ...findingsOf([story], found),
    ...findingsOf(group, found).filter(({ traits }) => traits.harm === 'requests'),
  ];
  const unrelatedProblems = found.all.filter(
    (entry) => entry.severity === 'problem' && entry.traits.harm !== 'worked-around' && !related.includes(entry),
  );
  if (story.stuck?.finding.severity === 'problem')
    return age < RECAP_OUTRANKS_PROBLEMS_FOR || worstHarm(related, now) >= worstHarm(unrelatedProblems, now);
  if (unrelatedProblems.length === 0) return true;
  // The recap of a replaced task gives way if an update has paused since, which the task's end may have caused.
  const hasPaused = ({ code, since }: FindingEntry): boolean =>
    code === 'update-paused' && since.at >= story.trigger.at;
  if (story.outcome.is === 'container' && unrelatedProblems.some(hasPaused)) return false;
  // The recap of an update gives way to a problem that its service has had since the update began.
  const updated = story.outcome.is === 'update' ? story.outcome.service : null;
  if (unrelatedProblems.some(({ subject, since }) => subject.name === updated && since.at >= story.trigger.at))
    return false;
  return (
    story.action !== null &&
    age < RECAP_OUTRANKS_PROBLEMS_FOR &&
    unrelatedProblems.every(({ origin }) => origin.at <= story.ended.at)
  );
}

/** Returns the findings of these stories, their causes, and all effects of those. */
function findingsOf(stories: readonly DetectedStory[], found: FindingSet): FindingEntry[] {
  const related = new Set(
    stories.flatMap((story) => [...story.findings, hasEnded(story) ? story.stuck?.finding : undefined]),
  );
  for (const entry of related) if (entry && isFindingEntry(entry.cause)) related.add(entry.cause);
  for (const entry of found.all) if (isFindingEntry(entry.cause) && related.has(entry.cause)) related.add(entry);
  return found.all.filter((entry) => related.has(entry));
}

function storyViewOf(
  story: DetectedStory,
  group: readonly DetectedStory[],
  { now }: Situation,
  found: FindingSet,
): Omit<StoryView, 'step' | 'phase' | 'cause'> {
  const { trigger, steps, nodes = [] } = story;
  return {
    trigger: trigger.id,
    startedAt: trigger.at,
    steps,
    nodes,
    ...(story.action === null && { beganByItself: true }),
    findings: findingsOf([story, ...group], found).map(({ id }) => id),
    ...(group.length > 0 && { parts: partsOf(group, now) }),
  };
}

/** Adds the working nodes that lost their tasks because a leader that was out of contact marked them Down. */
function withInterruptedNodes(story: StoryBase & Ended, { history, nodeWithId }: Situation): StoryBase & Ended {
  const { outcome, action } = story;
  if (outcome.is !== 'nodes') return story;
  const interrupted = [...history.nodes.nodes].flatMap(([id, { down, ready }]) => {
    if (!down || !isAfter(down, action) || !isAfter(ready, down)) return [];
    const hadTasks = history.services
      .tasksOn(id)
      .some(({ running, stopped }) => running && stopped && Math.abs(stopped.at - down.at) < SECOND);
    return (hadTasks && nodeWithId(id)?.machine) || [];
  });
  return interrupted.length > 0 ? { ...story, outcome: { ...outcome, interrupted: interrupted.sort() } } : story;
}

function recapOf(
  story: StoryBase & Ended,
  group: readonly DetectedStory[],
  situation: Situation,
  found: FindingSet,
  countRequests?: RequestCounter,
): StoryView {
  const { trigger, steps, ended, stuck, outcome } = story;
  const { snapshot, now } = situation;
  const requests = stuck || outcome.is === 'quorum' ? null : countRequests?.(trigger.id, ended.id);
  const noticed =
    snapshot.visitors && visitorImpactOf(snapshot.visitors, (group[0] ?? story).trigger.at, ended.at, now);
  return {
    ...storyViewOf(story, group, situation, found),
    step: stuck ? Math.max(0, steps.indexOf(stuck.at)) : steps.length,
    cause: stuck?.finding.event || ended.id || trigger.id,
    phase: {
      is: 'recap',
      outcome,
      seconds: toSeconds(story.took ?? ended.at - trigger.at),
      requests: requests?.total ? requests : null,
      endedAt: ended.at,
      blockedBy: stuck?.finding.id ?? null,
      ...(noticed && { noticed }),
    },
  };
}
