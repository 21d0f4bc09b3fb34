/**
 * Detects that the learner has made the current step unsolvable, and shows a notice. Two things must hold: the cluster
 * has drifted from what the lesson expects, and a rehearsal of the solution on a copy fails. So harmless exploring
 * shows none. The notice waits until the last action has settled, and stays for as long as it is true.
 */

import { DriftWatch, initialDrift } from '../../../course/dead-ends/drift.ts';
import { obstacleOf } from '../../../course/dead-ends/obstacle.ts';
import { type Lesson, type Step, solutionOf } from '../../../course/format/lesson.ts';
import { isChapter } from '../../../course/format/recording.ts';
import { isIncident } from '../../../course/incidents/incident.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';
import { useLesson, visitOf } from '../store/lesson-store.ts';
import { hasActionSettled } from './action-settled.ts';
import { forgetObstacles, noteStartingDrift, setDiffers, showObstacle, useObstacle } from './obstacle-store.ts';
import { wouldCompleteStep } from './step-rehearsal.ts';

interface WatchState {
  step: Step;
  watch: DriftWatch;
  /** The step was done at the previous snapshot, and the action that completed it had ended. */
  wasDone: boolean;
  /** The cluster state of the latest rehearsal, as JSON, and whether the solution failed in it. */
  rehearsed: { situation: string; fails: boolean } | null;
  isRehearsing: boolean;
}

let watching: WatchState | null = null;

/** The least real time between two rehearsals, because a cluster in trouble changes all the time. */
const REHEARSAL_PAUSE_MS = 1000;

/** Forgets the cluster, because the lesson ends or loads another one. */
export function stopWatchingObstacles(): void {
  watching = null;
  forgetObstacles();
}

/** Starts watching a step. A restarted step reuses the drift with which it first began. */
export function watchObstacles(lesson: Lesson, index: number, start: Snapshot): void {
  const step = lesson.steps[index];
  if (!step || isIncident(lesson)) return;
  const { drifts } = useObstacle.getState();
  const drift = drifts[index] ?? watching?.watch.drift ?? initialDrift(start);
  const watch = new DriftWatch(lesson, index, start, drift);
  watch.observe(start, false);
  watching = { step, watch, wasDone: false, rehearsed: null, isRehearsing: false };
  noteStartingDrift(index, drift);
}

export const hasDrifted = (): boolean => (watching?.watch.differences.length ?? 0) > 0;

function observeSnapshot(): void {
  const cluster = useCluster.getState();
  if (!watching || !cluster.snapshot || isPast(cluster) || useLesson.getState().review) return publish();
  watching.watch.observe(cluster.snapshot, watching.wasDone);
  const state = useLesson.getState();
  // Waits for the action to end: a long shell loop can meet the goals early, and its later changes are not drift.
  const hasEnded = cluster.actions.runningSince === null && hasActionSettled();
  watching.wasDone = visitOf(state, state.reached).isDone && (watching.wasDone || hasEnded);
  publish();
}

/** Restarts the watch after Undo, because its expected state includes the learner's actions and cannot be rewound. */
function handleUndo(): void {
  const state = useLesson.getState();
  const { start } = visitOf(state, state.reached);
  if (watching && state.lesson && start && !state.review) watchObstacles(state.lesson, state.reached, start);
}

/** Writes the obstacle and the drift to the store. Each appears only after an action has settled, but goes at once. */
function publish(): void {
  const published = useObstacle.getState();
  const isSettled = hasActionSettled();
  const obstacle = isSettled || published.obstacle ? currentObstacle() : null;
  if (JSON.stringify(obstacle) !== JSON.stringify(published.obstacle)) showObstacle(obstacle);
  const differs =
    (isSettled || published.differs) &&
    watching?.step.kind !== 'challenge' &&
    // A lecture's commands can be any shell code, whose changes would count as the student's.
    !useLesson.getState().lesson?.isLecture &&
    !isPast(useCluster.getState()) &&
    hasDrifted();
  if (differs !== published.differs) setDiffers(differs);
}

/** Returns the obstacle according to the latest rehearsal, and starts a new rehearsal if that one is out of date. */
function currentObstacle(): ReturnType<typeof obstacleOf> {
  const cluster = useCluster.getState();
  const state = useLesson.getState();
  const { snapshot } = cluster;
  if (!watching || !snapshot || isPast(cluster) || state.busy || state.review || visitOf(state, state.reached).isDone)
    return null;
  // Playing a chapter returns to the recording.
  if (isChapter(state.lesson, watching.step)) return null;
  const { differences } = watching.watch;
  const obstacle = obstacleOf(watching.step, state.watched.goals, differences, snapshot);
  if (!obstacle) {
    watching.rehearsed = null;
    return null;
  }
  // Rehearses again when a container stops, because those of a removed service go on answering for a moment.
  const running = snapshot.machines.map(({ containers }) => containers.filter((one) => one.state === 'running').length);
  const situation = JSON.stringify([watching.watch.drift.actual, running, state.watched.goals, state.watched.broken]);
  if (situation !== watching.rehearsed?.situation && !watching.isRehearsing) void rehearse(watching, situation);
  return watching.rehearsed?.fails ? obstacle : null;
}

async function rehearse(watchState: WatchState, situation: string): Promise<void> {
  watchState.isRehearsing = true;
  try {
    watchState.rehearsed = { situation, fails: !(await wouldCompleteStep(solutionOf(watchState.step))) };
  } catch (error) {
    // The worker refuses a rehearsal whose cluster has been replaced, and nobody needs its verdict then.
    if (watchState === watching) throw error;
  }
  publish();
  await new Promise((resolve) => setTimeout(resolve, REHEARSAL_PAUSE_MS));
  watchState.isRehearsing = false;
  publish();
}

useLesson.subscribe(publish);

useCluster.subscribe((state, before) => {
  const hasChanged = state.snapshot !== before.snapshot || state.actions.runningSince !== before.actions.runningSince;
  if (!hasChanged || state.sessionNumber !== before.sessionNumber) return;
  // `jumps` counts the uses of Undo and Redo.
  if (state.actions.jumps !== before.actions.jumps) handleUndo();
  observeSnapshot();
});
