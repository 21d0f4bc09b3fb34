/**
 * Lets the learner see what their action causes. A prediction is judged, and its step can be left, only when that story
 * is over. With `time: decisions`, the story also waits for the learner at each decision.
 */
import { hasSettled } from '../../../course/goals/settled.ts';
import { mustWatchToEnd } from '../../../course/steps/prediction-timing.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { StoryView } from '../../../protocol/story.ts';
import { setStepByDecision } from '../../actions/step-by-step.ts';
import { type ClusterState, isPast, useCluster } from '../../state/cluster-store.ts';
import { followedIn, isFollowing } from '../../state/followed.ts';
import { useStories } from '../../state/stories.ts';
import { isWatched, type LessonState, stepOf, updateVisit, useLesson } from '../store/lesson-store.ts';
import { isAboutToFollow } from './step-request.ts';

/** Returns the story that is shown, unless an earlier step has caused all of it. */
function storySince(start: Snapshot, { story }: Snapshot): StoryView | null {
  return story && (story.parts?.at(-1) ?? story).trigger > start.eventCount ? story : null;
}

function isUnderWay(cluster: ClusterState, snapshot: Snapshot, story: StoryView | null): boolean {
  const followed = followedIn(cluster);
  if (followed) return followed.index < followed.story.steps.length - 1;
  // Time stands still while Raft messages are held, so no story could end.
  if (snapshot.raftHold) return false;
  return isAboutToFollow() || !hasSettled({ ...snapshot, story }, cluster.actions.runningSince);
}

/** Notes whether the furthest step's story is under way. Once the learner has seen its end, a later story changes nothing. */
export function noteStory(): void {
  const [state, cluster] = [useLesson.getState(), useCluster.getState()];
  const { lesson, reached, review, busy } = state;
  const [visit, { snapshot }] = [state.visits[reached], cluster];
  if (!lesson || !visit?.start || !snapshot || !mustWatchToEnd(lesson, reached) || isWatched(state, reached)) return;
  if (review || busy === 'beginning' || (isPast(cluster) && !isFollowing(cluster))) return;
  const story = storySince(visit.start, snapshot);
  const isUnfolding = busy === 'showing' || isUnderWay(cluster, snapshot, story);
  if (isUnfolding !== Boolean(visit.isUnfolding)) updateVisit(reached, { isUnfolding, story: story ?? undefined });
}

/** The lesson's own actions play through, because their commands would never end in a pause. */
function waitsAtDecisions(state: LessonState): boolean {
  return stepOf(state)?.time === 'decisions' && state.busy === null && !isWatched(state);
}

useLesson.subscribe((state) => {
  const isWanted = waitsAtDecisions(state);
  if (isWanted !== useStories.getState().stepByDecision) setStepByDecision(isWanted);
});

// A followed request moves on without a new snapshot.
useCluster.subscribe(({ time }, before) => time.storyMs !== before.time.storyMs && noteStory());
