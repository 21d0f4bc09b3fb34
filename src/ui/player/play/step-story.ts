/**
 * Tracks whether the story (the caption's narration of what the learner's action has caused) is still playing. A
 * prediction is judged, and its step can be left, only after that. With `time: decisions`, time also pauses at each
 * decision in the story.
 */
import { isChapter } from '../../../course/format/recording.ts';
import { hasSettled } from '../../../course/goals/settled.ts';
import { mustWatchToEnd } from '../../../course/steps/prediction-timing.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { StoryView } from '../../../protocol/story.ts';
import { setStepByDecision } from '../../actions/step-by-step.ts';
import { type ClusterState, isPast, useCluster } from '../../state/cluster-store.ts';
import { followedIn, isFollowing } from '../../state/followed.ts';
import { useStories } from '../../state/stories.ts';
import {
  isStepComplete,
  type LessonState,
  type StepVisit,
  stepOf,
  updateVisit,
  useLesson,
} from '../store/lesson-store.ts';
import { isNotUndone } from '../store/step-history.ts';
import { isAboutToFollow } from './step-request.ts';

/** Returns the story that is shown, unless an earlier step has caused all of it. `trigger` is the id of its cause. */
function storySince(start: Snapshot, { story }: Snapshot): StoryView | null {
  return story && (story.parts?.at(-1) ?? story).trigger > start.eventCount ? story : null;
}

function isStoryPlaying(cluster: ClusterState, snapshot: Snapshot, story: StoryView | null): boolean {
  const followed = followedIn(cluster);
  if (followed) return followed.index < followed.story.steps.length - 1;
  // Time stands still while Raft messages are held, so no story could end.
  if (snapshot.raftHold) return false;
  return isAboutToFollow() || !hasSettled({ ...snapshot, story }, cluster.actions.runningSince);
}

/** Returns true if the learner has acted again after meeting the step's goals. What plays then is not the step's story. */
const hasMovedOn = ({ history }: StepVisit, { lastAction }: Snapshot): boolean =>
  history?.done.some((moment) => isNotUndone(moment) && moment.now < (lastAction?.at ?? 0)) ?? false;

/** Records whether the furthest step's story is playing. Once one has ended, later ones change nothing. */
export function updateStoryProgress(): void {
  const state = useLesson.getState();
  const cluster = useCluster.getState();
  const { lesson, reached, review, busy } = state;
  const visit = state.visits[reached];
  const { snapshot } = cluster;
  if (!lesson || !visit?.start || !snapshot) return;
  if (!mustWatchToEnd(lesson, reached) || isStepComplete(state, reached)) return;
  if (review || busy === 'beginning' || (isPast(cluster) && !isFollowing(cluster))) return;
  const story = storySince(visit.start, snapshot);
  // A lecture's recording decides for how long a chapter is watched.
  const awaitsStory = !isChapter(lesson, lesson.steps[reached]) && !hasMovedOn(visit, snapshot);
  const isUnfolding = busy === 'showing' || (awaitsStory && isStoryPlaying(cluster, snapshot, story));
  if (isUnfolding !== Boolean(visit.isStoryPlaying))
    updateVisit(reached, { isStoryPlaying: isUnfolding, story: story ?? undefined });
}

/** Returns false while the lesson runs its own actions, because their commands would never end in a pause. */
function waitsAtDecisions(state: LessonState): boolean {
  return stepOf(state)?.time === 'decisions' && state.busy === null && !isStepComplete(state);
}

useLesson.subscribe((state) => {
  const isWanted = waitsAtDecisions(state);
  if (isWanted !== useStories.getState().stepByDecision) setStepByDecision(isWanted);
});

// A followed request moves on without a new snapshot.
useCluster.subscribe(({ time }, before) => time.storyMs !== before.time.storyMs && updateStoryProgress());
