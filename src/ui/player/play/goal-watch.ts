/**
 * Checks the goals of the lesson's furthest step against each new snapshot, event and command. It publishes their
 * state, and marks the step as done. A `Moment` is a position in one branch of the cluster's history.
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
import { confirmGoals, forgetVerdict, openChallenge } from '../homework/graded-challenge.ts';
import { notStarted, showGoals, stepOf, updateVisit, useLesson, visitOf, workOf } from '../store/lesson-store.ts';
import { type Moment, momentOf, precedes, type StepHistory, stands } from '../store/step-history.ts';
import { hasActionSettled } from './action-settled.ts';
import { PromptFilter } from './prompt-filter.ts';
import { hidesAnswers, hidesRemedies } from './remedy-rule.ts';
import { noteStory } from './step-story.ts';
import { startTrials } from './trial-runner.ts';

interface Watching {
  step: Step;
  watch: StepWatch;
  start: Moment & { snapshot: Snapshot };
  shown: Moment & { snapshot: Snapshot };
  lastEvent: number;
  wasSettled?: boolean;
}

let watching: Watching | null = null;
/** The watch of the present, which is suspended while the learner looks at the past. */
let parked: Watching | null = null;

const withMoment = (snapshot: Snapshot): Watching['shown'] => ({ ...momentOf(snapshot), snapshot });

/** The step's history keeps this many moments per goal, one for each time that the step was retried. */
const MAX_MOMENTS = 20;

const historyNow = (): StepHistory | undefined => visitOf(useLesson.getState(), useLesson.getState().reached).history;

/** Derives the goals of the furthest step from its history, and follows them from now on. */
export function watchGoals(): void {
  const state = useLesson.getState();
  const step = state.lesson?.steps[state.reached];
  const { start, history } = visitOf(state, state.reached);
  const { snapshot } = useCluster.getState();
  if (!step || !start || !history || !snapshot) return;
  watching = newWatch({ step, start: { ...history.start, snapshot: start }, shown: withMoment(snapshot) });
  parked = null;
  showGoals(withSettledFeedback(watching.watch.state, notStarted.watched, false));
  publishRequests(watching);
  if (start !== snapshot) observe();
}

/**
 * Publishes the step's request counts. A step without goals has none, because it usually discusses earlier requests.
 */
function publishRequests({ step, watch, start, shown }: Watching): void {
  const hasClients = shown.snapshot.network?.loads.some(({ ambient }) => ambient);
  showStepCount(step.goals && hasClients && precedes(start, shown) ? { ...watch.requests } : null);
}

/** Returns true if the furthest step's goals were met, and no Undo has taken that back. The points of homework stay. */
export function wereGoalsMet(): boolean {
  const state = useLesson.getState();
  return Boolean(historyNow()?.done.some(stands) || (state.assigned && workOf(state, state.reached).solved));
}

function followUndo(): void {
  const { lesson, reached } = useLesson.getState();
  if (!watching) return;
  forgetVerdict();
  if (lesson?.steps[reached]?.goals && !wereGoalsMet())
    updateVisit(reached, { isDone: false, solvedIn: undefined, hasRunSolution: false });
  else if (lesson?.steps[reached]?.goals) updateVisit(reached, { isDone: true });
  watchGoals();
}

export function stopWatchingGoals(): void {
  watching = null;
  parked = null;
  showStepCount(null);
  forgetVerdict();
}

/** Returns a watch that knows what has happened between the step's start and the shown moment. */
function newWatch({ step, start, shown }: Omit<Watching, 'watch' | 'lastEvent'>): Watching {
  const events = eventsUpTo(eventsAfter(useCluster.getState().events.list, start.eventCount), shown.eventCount);
  const sighted = historyNow()?.sightings.map((moments) => moments.some((moment) => precedes(moment, shown)));
  const earlier = { start: start.snapshot, events, sighted };
  const watch = new StepWatch(step, shown.snapshot, precedes(start, shown) ? earlier : undefined);
  return { step, watch, start, shown, lastEvent: shown.eventCount };
}

/** Returns the watch for a newly shown snapshot. After a jump in time, that is a new watch or the suspended one. */
function watchingAt(current: Watching, snapshot: Snapshot): Watching {
  const cluster = useCluster.getState();
  const { step, start } = current;
  const shown = withMoment(snapshot);
  const resumed = !isPast(cluster) && parked !== null && parked.shown.branch === shown.branch ? parked : current;
  parked = isPast(cluster) ? (parked ?? current) : null;
  const isInStep = precedes(start, shown);
  // A branch from before the step's start begins the step anew. A puzzle has only one starting position.
  const moments = { shown, start: isInStep || parked || step.puzzle ? start : shown };
  const entersStep = (parked !== null || step.puzzle) && isInStep && !precedes(start, resumed.shown);
  if (precedes(resumed.shown, shown) && !entersStep) return { ...resumed, ...moments };
  return newWatch({ step, ...moments });
}

function observe(): void {
  const cluster = useCluster.getState();
  const { events } = cluster;
  // A followed request shows earlier snapshots, but the cluster stays at the moment from which it is followed.
  const snapshot = isFollowing(cluster) ? watching?.shown.snapshot : cluster.snapshot;
  if (!watching || !snapshot) return;
  if (snapshot !== watching.shown.snapshot) watching = watchingAt(watching, snapshot);
  const isNewest = isFollowing(cluster) ? parked === null : !isPast(cluster);
  const { step, watch, start, shown, lastEvent } = watching;
  const fresh = eventsAfter(events.list, lastEvent).filter(({ id }) => id <= snapshot.eventCount);
  watching.lastEvent = fresh.at(-1)?.id ?? lastEvent;
  const isSettled = hasActionSettled();
  if (isSettled && !watching.wasSettled) watch.noteSettled();
  watching.wasSettled = isSettled;
  const seen = withSettledFeedback(watch.observe(snapshot, fresh), useLesson.getState().watched, isSettled);
  publishRequests(watching);
  const watched: StepState =
    step.puzzle && !precedes(start, shown) ? { ...notStarted.watched, foul: 'before-start' } : seen;
  if (isNewest) {
    saveHistory(watching, watched.done);
    noteMoves(watched);
  }
  noteStory();
  const state = useLesson.getState();
  if (JSON.stringify(watched) !== JSON.stringify(state.watched)) showGoals(watched);
  const graded = step.goals && openChallenge(state);
  if (graded) confirmGoals(graded, watched.done, snapshot.now, observe);
  else if (step.goals && watched.done && isNewest && !visitOf(state, state.reached).isDone)
    updateVisit(state.reached, { isDone: true });
  if (!visitOf(useLesson.getState(), state.reached).isDone) startTrials(watch, observe);
}

function saveHistory({ step, watch, start: { snapshot: _, ...start }, shown }: Watching, isDone: boolean): void {
  const before = historyNow();
  if (!before) return;
  const now = momentOf(shown);
  const noted = (moments: Moment[] = [], isSeen: boolean): Moment[] =>
    isSeen && !moments.some((moment) => precedes(moment, now)) ? [...moments, now].slice(-MAX_MOMENTS) : moments;
  const history: StepHistory = {
    ...before,
    start,
    // A branch from before the step's start does not contain the actions of the step's `run`.
    openedAfter: start.eventCount === before.start.eventCount ? before.openedAfter : undefined,
    sightings: watch.sighted.map((was, index) => noted(before.sightings[index], was)),
    // Only a replay confirms the goals of a graded challenge.
    done: noted(before.done, isDone && step.goals !== undefined && !openChallenge()),
  };
  if (JSON.stringify(history) !== JSON.stringify(before)) updateVisit(useLesson.getState().reached, { history });
}

/** Records how many moves a puzzle took. Undoing the last of them makes it unsolved again. */
function noteMoves({ moves, foul, done }: StepState): void {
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
  const open = goals.flatMap(({ check }, index) => (state.watched.goals[index] ? [] : [check]));
  setGoalFlags(goalFlags(open, snapshot));
}

/** Returns both watches, because a read-only command in the past, such as `cat`, counts for the present too. */
const watches = (): Set<StepWatch> => new Set([watching, parked].flatMap((one) => one?.watch ?? []));

onCommandRun((host, command) => {
  for (const watch of watches()) watch.noteCommand(host, command);
  observe();
});

const prompts = new PromptFilter();

onTerminalOutput((host, output) => {
  const printed = prompts.filter(host, output);
  for (const watch of watches()) watch.noteOutput(host, printed);
  observe();
});

useLesson.subscribe(publishGoalFlags);
useLesson.subscribe(({ busy }, before) => busy === null && before.busy !== null && queueMicrotask(observe));
useLesson.subscribe((state) => restrictHelp({ areHidden: hidesRemedies(state), isGraded: hidesAnswers(state) }));

useCluster.subscribe((state, before) => {
  const hasEnded = state.actions.runningSince === null && before.actions.runningSince !== null;
  if ((state.snapshot === before.snapshot && !hasEnded) || state.sessionNumber !== before.sessionNumber) return;
  if (state.actions.jumps !== before.actions.jumps) followUndo();
  else observe();
  publishGoalFlags();
});
