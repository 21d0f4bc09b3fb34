/**
 * Checks the goals of the furthest step that the learner has opened against each new snapshot, event and command. It
 * writes their state to the lesson store, and marks the step as done when all are met.
 * A `StepWatch` does the checking, but can only move forwards in time. So this file rebuilds it whenever the learner
 * rewinds, undoes or switches branch. A `Moment` is a position in one branch of the cluster's history.
 * Snapshots, commands, terminal output and the end of a step's own actions all call `observe` (subscribed below).
 */

import type { Step } from '../../../course/format/lesson.ts';
import { goalFlags } from '../../../course/goals/goal-flags.ts';
import { withSettledFeedback } from '../../../course/goals/settled.ts';
import { type StepState, StepWatch } from '../../../course/goals/step-watch.ts';
import { isIncident } from '../../../course/incidents/incident.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';
import { eventsAfter, eventsUpTo } from '../../state/event-log.ts';
import { restrictHelp } from '../../state/findings.ts';
import { isFollowing } from '../../state/followed.ts';
import { setGoalFlags } from '../../state/goal-flags.ts';
import { showStepCount } from '../../state/request-count.ts';
import { onCommandRun, onTerminalOutput } from '../../state/worker-client.ts';
import { activeChallenge, confirmGoals, forgetVerdict } from '../homework/graded-challenge.ts';
import { notStarted, setGoalState, stepOf, updateVisit, useLesson, visitOf, workOf } from '../store/lesson-store.ts';
import { isNotUndone, type Moment, momentOf, precedes, type StepHistory } from '../store/step-history.ts';
import { hasActionSettled } from './action-settled.ts';
import { PromptFilter } from './prompt-filter.ts';
import { hidesAnswers, hidesRemedies } from './remedy-rule.ts';
import { updateStoryProgress } from './step-story.ts';
import { startTrials } from './trial-runner.ts';

interface WatchState {
  step: Step;
  /** Evaluates the goals from the snapshots, events and commands that it is given. */
  watch: StepWatch;
  /** Where the step began, and the latest moment that the watch has seen. */
  start: Moment & { snapshot: Snapshot };
  shown: Moment & { snapshot: Snapshot };
  /** The id of the last event that the watch has been given. */
  lastEvent: number;
  wasSettled?: boolean;
}

/** The watch of the moment that is shown, whether past or present. Null while no step is watched. */
let watching: WatchState | null = null;
/** The watch of the present, set aside while the learner looks at the past. Null in the present. */
let suspended: WatchState | null = null;

const withMoment = (snapshot: Snapshot): WatchState['shown'] => ({ ...momentOf(snapshot), snapshot });

/** The step's history keeps this many moments per goal, one for each time that the step was retried. */
const MAX_MOMENTS = 20;

const currentHistory = (): StepHistory | undefined =>
  visitOf(useLesson.getState(), useLesson.getState().reached).history;

/** Derives the goals of the furthest step from its history, and follows them from now on. */
export function watchGoals(): void {
  const state = useLesson.getState();
  const step = state.lesson?.steps[state.reached];
  const { start, history } = visitOf(state, state.reached);
  const { snapshot } = useCluster.getState();
  if (!step || !start || !history || !snapshot) return;
  watching = newWatch({ step, start: { ...history.start, snapshot: start }, shown: withMoment(snapshot) });
  suspended = null;
  setGoalState(withSettledFeedback(watching.watch.state, notStarted.watched, false));
  publishRequests(watching);
  if (start !== snapshot) observe();
}

/** Publishes the step's request counts. A step without goals has none, as it usually discusses earlier requests. */
function publishRequests({ step, watch, start, shown }: WatchState): void {
  // An `ambient` load is that of the background clients.
  const hasClients = shown.snapshot.network?.loads.some(({ ambient }) => ambient);
  showStepCount(step.goals && hasClients && precedes(start, shown) ? { ...watch.requests } : null);
}

/** Returns true if the furthest step's goals were met, and no Undo has taken that back. The points of homework stay. */
export function wereGoalsMet(): boolean {
  const state = useLesson.getState();
  return Boolean(currentHistory()?.done.some(isNotUndone) || (state.assigned && workOf(state, state.reached).solved));
}

function handleUndo(): void {
  const { lesson, reached } = useLesson.getState();
  if (!watching) return;
  forgetVerdict();
  const goals = lesson?.steps[reached]?.goals;
  if (goals && wereGoalsMet()) updateVisit(reached, { isDone: true });
  else if (goals) updateVisit(reached, { isDone: false, solvedIn: undefined, hasRunSolution: false });
  watchGoals();
}

export function stopWatchingGoals(): void {
  watching = null;
  suspended = null;
  showStepCount(null);
  forgetVerdict();
}

/** Returns a watch that knows what has happened between the step's start and the shown moment. */
function newWatch({ step, start, shown }: Omit<WatchState, 'watch' | 'lastEvent'>): WatchState {
  const events = eventsUpTo(eventsAfter(useCluster.getState().events.list, start.eventCount), shown.eventCount);
  // Some checks cannot be recomputed from events, so the history has the moments at which they were met.
  const sighted = currentHistory()?.sightings.map((moments) => moments.some((moment) => precedes(moment, shown)));
  const earlier = { start: start.snapshot, events, sighted };
  const watch = new StepWatch(step, shown.snapshot, precedes(start, shown) ? earlier : undefined);
  return { step, watch, start, shown, lastEvent: shown.eventCount };
}

/** Returns the watch for a newly shown snapshot. After a jump in time, that is a new watch or the suspended one. */
function watchFor(current: WatchState, snapshot: Snapshot): WatchState {
  const cluster = useCluster.getState();
  const { step, start } = current;
  const shown = withMoment(snapshot);
  // Back in the present of the same branch, the suspended watch is the one to continue. Otherwise the current one is.
  const candidate = !isPast(cluster) && suspended && suspended.shown.branch === shown.branch ? suspended : current;
  suspended = isPast(cluster) ? (suspended ?? current) : null;
  const isInStep = precedes(start, shown);
  // If the present is on a branch from before the step's start, the step begins anew here. The start stays if the
  // learner only looks at the past (`suspended` is set), and in a puzzle, which has only one starting position.
  const keepsStart = isInStep || suspended || step.puzzle;
  const moments = { shown, start: keepsStart ? start : shown };
  // Where the start stays, a watch from before it must be rebuilt on passing it, so that it counts from the start.
  const crossesStart = (suspended !== null || step.puzzle) && isInStep && !precedes(start, candidate.shown);
  // A watch can only move forwards. After any other move, a new one is built from the events.
  if (precedes(candidate.shown, shown) && !crossesStart) return { ...candidate, ...moments };
  return newWatch({ step, ...moments });
}

/**
 * Brings the watch up to the snapshot that is shown, publishes the state of the goals, and completes the step if they
 * are met. Looking at the past changes what is shown, but not the step's history.
 */
function observe(): void {
  const cluster = useCluster.getState();
  const { events } = cluster;
  // A followed request shows earlier snapshots, but the cluster stays at the moment from which it is followed.
  const snapshot = isFollowing(cluster) ? watching?.shown.snapshot : cluster.snapshot;
  if (!watching || !snapshot) return;
  if (snapshot !== watching.shown.snapshot) watching = watchFor(watching, snapshot);
  const isNewest = isFollowing(cluster) ? suspended === null : !isPast(cluster);
  const { step, watch, start, shown, lastEvent } = watching;
  const newEvents = eventsAfter(events.list, lastEvent).filter(({ id }) => id <= snapshot.eventCount);
  watching.lastEvent = newEvents.at(-1)?.id ?? lastEvent;
  // Hints wait until the learner's last action has had its effect.
  const isSettled = hasActionSettled();
  if (isSettled && !watching.wasSettled) watch.noteSettled();
  watching.wasSettled = isSettled;
  const observedState = withSettledFeedback(
    watch.observe(snapshot, newEvents),
    useLesson.getState().watched,
    isSettled,
  );
  publishRequests(watching);
  // Rewinding to before a puzzle's start breaks its rules (a `foul`).
  const watched: StepState =
    step.puzzle && !precedes(start, shown) ? { ...notStarted.watched, foul: 'before-start' } : observedState;
  if (isNewest) {
    saveHistory(watching, watched.done);
    recordPuzzleMoves(watched);
  }
  updateStoryProgress();
  const state = useLesson.getState();
  if (JSON.stringify(watched) !== JSON.stringify(state.watched)) setGoalState(watched);
  // Completes the step, though a graded challenge first needs a replay to confirm it.
  const gradedChallenge = step.goals && activeChallenge(state);
  if (gradedChallenge) confirmGoals(gradedChallenge, watched.done, snapshot.now, observe);
  else if (step.goals && watched.done && isNewest && !visitOf(state, state.reached).isDone)
    updateVisit(state.reached, { isDone: true });
  // Trials are checks that the worker tries on a copy of the cluster. Their results call `observe` again.
  if (!visitOf(useLesson.getState(), state.reached).isDone) startTrials(watch, observe);
}

/** Records the moments at which checks and the whole step were met, so that a rewind or Undo can take them back. */
function saveHistory({ step, watch, start: { snapshot: _, ...start }, shown }: WatchState, isDone: boolean): void {
  const before = currentHistory();
  if (!before) return;
  const now = momentOf(shown);
  const withNowIfMet = (moments: Moment[] = [], isSeen: boolean): Moment[] =>
    isSeen && !moments.some((moment) => precedes(moment, now)) ? [...moments, now].slice(-MAX_MOMENTS) : moments;
  const history: StepHistory = {
    ...before,
    start,
    // A branch from before the step's start does not contain the actions of the step's `run`.
    openedAfter: start.eventCount === before.start.eventCount ? before.openedAfter : undefined,
    sightings: watch.sighted.map((was, index) => withNowIfMet(before.sightings[index], was)),
    // Only a replay confirms the goals of a graded challenge.
    done: withNowIfMet(before.done, isDone && step.goals !== undefined && !activeChallenge()),
  };
  if (JSON.stringify(history) !== JSON.stringify(before)) updateVisit(useLesson.getState().reached, { history });
}

/** Records how many moves a puzzle took. Undoing the last of them makes it unsolved again. */
function recordPuzzleMoves({ moves, foul, done }: StepState): void {
  if (moves === undefined || foul) return;
  const state = useLesson.getState();
  const { solvedIn } = visitOf(state, state.reached);
  if (solvedIn === undefined && done) updateVisit(state.reached, { solvedIn: moves });
  else if (solvedIn !== undefined && moves < solvedIn)
    updateVisit(state.reached, { solvedIn: undefined, isDone: false, hasRunSolution: false });
}

/** Flags the unmet goals in the views, unless that would give away a prediction, a challenge or an incident. */
function publishGoalFlags(): void {
  const { snapshot } = useCluster.getState();
  const state = useLesson.getState();
  const step = stepOf(state);
  const goals = step?.kind === 'challenge' ? undefined : step?.goals;
  if (!state.lesson || !goals || !snapshot || snapshot.followed || !watching) return setGoalFlags([]);
  if (visitOf(state).isDone || step?.predict || isIncident(state.lesson)) return setGoalFlags([]);
  const unmetChecks = goals.flatMap(({ check }, index) => (state.watched.goals[index] ? [] : [check]));
  setGoalFlags(goalFlags(unmetChecks, snapshot));
}

/** Returns both watches, because a read-only command in the past, such as `cat`, counts for the present too. */
const activeWatches = (): Set<StepWatch> => new Set([watching, suspended].flatMap((one) => one?.watch ?? []));

onCommandRun((host, command) => {
  for (const watch of activeWatches()) watch.noteCommand(host, command);
  observe();
});

const prompts = new PromptFilter();

onTerminalOutput((host, output) => {
  const printed = prompts.filter(host, output);
  for (const watch of activeWatches()) watch.noteOutput(host, printed);
  observe();
});

useLesson.subscribe(publishGoalFlags);
useLesson.subscribe(({ busy }, before) => busy === null && before.busy !== null && queueMicrotask(observe));
useLesson.subscribe((state) => restrictHelp({ areHidden: hidesRemedies(state), isGraded: hidesAnswers(state) }));

useCluster.subscribe((state, before) => {
  const hasActionEnded = state.actions.runningSince === null && before.actions.runningSince !== null;
  if ((state.snapshot === before.snapshot && !hasActionEnded) || state.sessionNumber !== before.sessionNumber) return;
  // `jumps` counts the uses of Undo and Redo.
  if (state.actions.jumps !== before.actions.jumps) handleUndo();
  else observe();
  publishGoalFlags();
});
