/** Checks the goals of the furthest step against the same snapshots and events as the rest of the page draws. */

import type { Step } from '../../../course/format/lesson.ts';
import { goalFlags } from '../../../course/goals/goal-flags.ts';
import { StepWatch } from '../../../course/goals/step-watch.ts';
import { isIncident } from '../../../course/incidents/incident.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';
import { eventsAfter, eventsUpTo, eventWithId } from '../../state/event-log.ts';
import { useRemedies } from '../../state/findings.ts';
import { setGoalFlags } from '../../state/goal-flags.ts';
import { onCommandRun, onTerminalOutput } from '../../state/worker-client.ts';
import { confirmGoals, forgetVerdict, openChallenge } from '../assigned/graded-challenge.ts';
import { awaitsAnswer, stepOf, updateVisit, useLesson, visitOf } from '../store/lesson-store.ts';
import { PromptFilter } from './prompt-filter.ts';
import { hidesRemedies } from './remedy-rule.ts';
import { startTrials } from './trial-runner.ts';

/** A moment of one branch. Event ids repeat between branches, so the time of its last event tells them apart. */
interface Moment {
  snapshot: Snapshot;
  branch: number;
  lastEventAt: Micros | undefined;
}

interface Watching {
  step: Step;
  watch: StepWatch;
  start: Moment;
  shown: Moment;
  lastEvent: number;
}

let watching: Watching | null = null;
/** The watch of the newest moment, which is set aside while an earlier one is shown. */
let parked: Watching | null = null;

function momentOf(snapshot: Snapshot): Moment {
  const { branch, events } = useCluster.getState();
  return { snapshot, branch, lastEventAt: eventWithId(events.list, snapshot.eventCount)?.at };
}

function precedes({ snapshot, branch, lastEventAt }: Moment, later: Moment): boolean {
  if (later.snapshot.eventCount < snapshot.eventCount || later.snapshot.now < snapshot.now) return false;
  return branch === later.branch || momentOf(snapshot).lastEventAt === lastEventAt;
}

export function watchGoals(step: Step, snapshot: Snapshot): void {
  const start = momentOf(snapshot);
  watching = { step, watch: new StepWatch(step, snapshot), start, shown: start, lastEvent: snapshot.eventCount };
  parked = null;
  useLesson.setState({ watched: watching.watch.state });
}

export function stopWatchingGoals(): void {
  [watching, parked] = [null, null];
  forgetVerdict();
}

/** Returns the watch for a newly shown snapshot. That is another one if the learner has moved in time. */
function watchingAt(current: Watching, snapshot: Snapshot): Watching {
  const cluster = useCluster.getState();
  const { step, start } = current;
  const shown = momentOf(snapshot);
  const resumed = !isPast(cluster) && parked?.shown.branch === shown.branch ? parked : current;
  parked = isPast(cluster) ? (parked ?? current) : null;
  const isInStep = precedes(start, shown);
  // A branch from before the step's start begins the step anew.
  const moments = { shown, start: isInStep || parked ? start : shown };
  const entersStep = parked !== null && isInStep && !precedes(start, resumed.shown);
  if (precedes(resumed.shown, shown) && !entersStep) return { ...resumed, ...moments };
  const events = eventsUpTo(eventsAfter(cluster.events.list, start.snapshot.eventCount), snapshot.eventCount);
  const watch = new StepWatch(step, snapshot, isInStep ? { start: start.snapshot, events } : undefined);
  return { step, watch, ...moments, lastEvent: snapshot.eventCount };
}

function observe(): void {
  const cluster = useCluster.getState();
  const { snapshot, events } = cluster;
  if (!watching || !snapshot) return;
  if (snapshot !== watching.shown.snapshot) watching = watchingAt(watching, snapshot);
  const { step, watch, lastEvent } = watching;
  const fresh = eventsAfter(events.list, lastEvent).filter(({ id }) => id <= snapshot.eventCount);
  watching.lastEvent = fresh.at(-1)?.id ?? lastEvent;
  const watched = watch.observe(snapshot, fresh);
  const state = useLesson.getState();
  if (JSON.stringify(watched) !== JSON.stringify(state.watched)) useLesson.setState({ watched });
  const graded = step.goals && openChallenge(state);
  if (graded) confirmGoals(graded, watched.done, snapshot.now, observe);
  else if (step.goals && watched.done && !isPast(cluster) && !visitOf(state, state.reached).isDone)
    updateVisit(state.reached, { isDone: true });
  if (!visitOf(useLesson.getState(), state.reached).isDone) startTrials(watch, observe);
}

/** Tells the picture what the goals still lack, unless that would give away a prediction, a challenge or an incident. */
function publishGoalFlags(): void {
  const { snapshot } = useCluster.getState();
  const state = useLesson.getState();
  const step = stepOf(state);
  const goals = step?.kind === 'challenge' ? undefined : step?.goals;
  if (!state.lesson || !goals || !snapshot || !watching) return setGoalFlags([]);
  if (visitOf(state).isDone || awaitsAnswer(state) || isIncident(state.lesson)) return setGoalFlags([]);
  const open = goals.flatMap(({ check }, index) => (state.watched.goals[index] ? [] : [check]));
  setGoalFlags(goalFlags(open, snapshot));
}

/** A command in the past that begins no branch, such as `cat`, counts for the newest moment too. */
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
useLesson.subscribe((state) => useRemedies.setState({ areHidden: hidesRemedies(state) }));

useCluster.subscribe((state, before) => {
  if (state.snapshot === before.snapshot || state.sessionNumber !== before.sessionNumber) return;
  observe();
  publishGoalFlags();
});
