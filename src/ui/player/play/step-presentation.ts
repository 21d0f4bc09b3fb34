/** Applies a step's settings to the page (view, panels, spotlight), and pauses or plays time as the step asks. */

import type { Step } from '../../../course/format/lesson.ts';
import { setStepByStep } from '../../actions/step-by-step.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { endStepArrangement } from '../../state/dock.ts';
import { showDrawings } from '../../state/drawings.ts';
import { eventsAfter } from '../../state/event-log.ts';
import { offerSnippets } from '../../state/guide.ts';
import { requestLayers } from '../../state/layers.ts';
import { onCommandNeedsTime } from '../../state/paused-commands.ts';
import { requestPanels } from '../../state/requested-panels.ts';
import { spotlightStep } from '../../state/spotlight.ts';
import { useStories } from '../../state/stories.ts';
import { requestBrowserPage } from '../store/lesson-store.ts';
import { openStepPanels } from './step-panels.ts';
import type { StepSettings } from './step-settings.ts';

/** Time is paused until the learner does something after this event. */
let pausedAfterEvent: number | null = null;
/** The lesson, and not the learner, has turned on pausing at each step of a story. */
let isStepping = false;

export function applyStepSettings(settings: StepSettings): void {
  const { view, url, spotlight } = settings;
  const cluster = useCluster.getState();
  // The inspector would cover part of the view that the step is about to explain.
  if (cluster.view !== view || spotlight.length > 0) cluster.select(null);
  cluster.setView(view);
  spotlightStep(spotlight);
  showDrawings(settings.draw);
  requestLayers(settings.layers);
  offerSnippets(settings.snippets);
  openStepPanels(settings);
  if (url !== null) requestBrowserPage(url);
}

/** Lets time run. With `steps`, it pauses at each new caption. */
export function runTime(time: Step['time']): void {
  setStepping(time === 'steps');
  playUnlessHeld();
}

/** While Raft messages are held, time stays paused: agents and requests would time out while the learner thinks. */
export function playUnlessHeld(): void {
  if (useCluster.getState().snapshot?.raftHold) return pauseUntilAction();
  pausedAfterEvent = null;
  setPlaying(true);
}

/** Pauses until the learner acts after this event. */
export function pauseUntilAction(after = useCluster.getState().snapshot?.eventCount ?? 0): void {
  pausedAfterEvent = after;
  setPlaying(false);
}

export function releaseTime(): void {
  if (pausedAfterEvent !== null && !useCluster.getState().snapshot?.raftHold) playUnlessHeld();
}

/** A cluster that the lesson leaves behind stays paused for its return. Time runs only if it goes on in free play. */
export function releaseTimeInFreePlay(): void {
  if (pausedAfterEvent === null) return;
  const { sessionNumber } = useCluster.getState();
  const stop = useActivity.subscribe(({ phase, activity }) => {
    if (phase !== 'ready') return;
    stop();
    const now = useCluster.getState();
    if (activity.kind === 'free' && now.sessionNumber === sessionNumber && !now.snapshot?.raftHold) setPlaying(true);
  });
}

/** Undoes what a step has set. Time stays as it is. */
export function clearStepSettings(): void {
  spotlightStep([]);
  showDrawings();
  requestLayers();
  offerSnippets([]);
  endStepArrangement();
  requestPanels(null);
  setStepping(false);
  pausedAfterEvent = null;
}

function setStepping(isWanted: boolean): void {
  if (isWanted === isStepping || (isWanted && useStories.getState().stepByStep)) return;
  isStepping = isWanted;
  setStepByStep(isWanted);
}

onCommandNeedsTime(releaseTime);

// Ends the pause when the learner acts, which logs an `input.` event.
useCluster.subscribe(({ events, eventsVersion, snapshot }, before) => {
  if (pausedAfterEvent === null || !snapshot || eventsVersion === before.eventsVersion) return;
  const newEvents = eventsAfter(events.list, pausedAfterEvent);
  if (newEvents.some(({ id, kind }) => id <= snapshot.eventCount && kind.startsWith('input.'))) releaseTime();
});
