/** What an incident adds to a lesson: its setup is hidden, and fixing it earns points. */
import { create } from 'zustand';
import { levelOf, pointsFor } from '../../../content/lessons/incidents.ts';
import type { Lesson } from '../../../content/lessons/lesson.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import { weightiestEvent } from '../../narration/event-weight.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { revealWithheld } from '../../state/worker-client.ts';
import { latestSnapshot } from './lesson-moves.ts';
import { saveProgress, useLesson, visitOf } from './lesson-store.ts';

interface IncidentState {
  /** The outcome of a fixed incident. It earns no points if the solution was shown. */
  result: { seconds: number; points: number; shown: boolean } | null;
  /** The event that best shows an incident's effect. Its chain of causes leads to the fault. */
  evidence: TraceEvent | null;
}

export const useIncident = create<IncidentState>()(() => ({ result: null, evidence: null }));

export function isIncident({ id }: Lesson): boolean {
  return id.startsWith('incident-');
}

/** Runs an incident's setup and withholds its events. */
export async function setUpHidden(setUp: () => Promise<void>): Promise<void> {
  const { sessionNumber } = useCluster.getState();
  useCluster.getState().withhold();
  await setUp();
  const { eventCount } = await latestSnapshot();
  if (useCluster.getState().sessionNumber === sessionNumber) useCluster.getState().withholdUpTo(eventCount);
}

/** Awards the points and reveals the withheld events. */
async function completeIncident({ id }: Lesson): Promise<void> {
  const state = useLesson.getState();
  const { progress, wasSolutionShown: shown } = state;
  const began = Object.values(state.visits)[0]?.start?.now ?? 0;
  const seconds = ((useCluster.getState().snapshot?.now ?? began) - began) / 1e6;
  const points = shown || progress.done.includes(id) ? 0 : pointsFor(levelOf(id), seconds);
  useIncident.setState({ result: { seconds, points, shown } });
  if (points > 0) saveProgress({ points: progress.points + points });
  useIncident.setState({ evidence: weightiestEvent(await revealWithheld()) });
}

useLesson.subscribe((state, before) => {
  const { lesson, reached, busy } = state;
  if (lesson !== before.lesson || busy === 'beginning') useIncident.setState({ result: null, evidence: null });
  if (!lesson || !isIncident(lesson) || useIncident.getState().result) return;
  if (lesson.steps[reached]?.goals && visitOf(state, reached).isDone) void completeIncident(lesson);
});
