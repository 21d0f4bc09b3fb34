/** Silently plays a step's solution, to build the cluster that a later step expects. */

import { type Step, solutionOf } from '../../../course/format/lesson.ts';
import { parseMove, resolveHostPlaceholders } from '../../../course/format/move.ts';
import { StepWatch } from '../../../course/goals/step-watch.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { unlessAborted } from '../../state/abortable.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { eventsAfter } from '../../state/event-log.ts';
import { latestSnapshot, performSilently, waitForLatestSnapshot } from './lesson-moves.ts';
import { runTrials } from './trial-runner.ts';

/** Virtual seconds that the goals may take after the solution. The lesson then goes on without them. */
const TIMEOUT_SECONDS = 90;
const SLICE_SECONDS = 2;

/** Plays the step's `run` and solution, and lets time pass until its goals are met. Returns the snapshot before it. */
export async function replayStep(step: Step, signal: AbortSignal): Promise<Snapshot> {
  setPlaying(false);
  const start = await unlessAborted(signal, latestSnapshot());
  const watch = new StepWatch(step, start);
  let lastEvent = start.eventCount;
  const observe = async (): Promise<void> => {
    await unlessAborted(signal, waitForLatestSnapshot());
    const { snapshot, events } = useCluster.getState();
    if (!snapshot) return;
    const newEvents = eventsAfter(events.list, lastEvent).filter(({ id }) => id <= snapshot.eventCount);
    lastEvent = newEvents.at(-1)?.id ?? lastEvent;
    watch.observe(snapshot, newEvents);
  };
  for (const unresolved of [...(step.run ?? []).map(parseMove), ...solutionOf(step)]) {
    const move = resolveHostPlaceholders(unresolved, start);
    const output = await performSilently(move, true);
    if (move.kind === 'command') {
      watch.noteCommand(move.host, move.command);
      watch.noteOutput(move.host, output);
    }
    await observe();
  }
  for (let passed = 0; passed < TIMEOUT_SECONDS && !watch.state.done; passed += SLICE_SECONDS) {
    await performSilently({ kind: 'wait', seconds: SLICE_SECONDS });
    await observe();
    await unlessAborted(signal, runTrials(watch));
  }
  return start;
}
