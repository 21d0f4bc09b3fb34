/** The state of an incident: its fault is hidden until the learner names the cause, and fixing it earns points. */

import { create } from 'zustand';
import type { CauseId } from '../../../content/lessons/incidents/causes.ts';
import type { Incident } from '../../../content/lessons/incidents/incident.ts';
import { maskSnapshot } from '../../../content/lessons/incidents/mask.ts';
import { pointsFor } from '../../../content/lessons/incidents/points.ts';
import type { Lesson } from '../../../content/lessons/lesson.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useDock } from '../../state/dock.ts';
import { dismissRecaps } from '../../state/stories.ts';
import { revealWithheld } from '../../state/worker-client.ts';
import { type LessonState, saveProgress, stepOf, updateVisit, useLesson, visitOf } from './lesson-store.ts';

interface IncidentState {
  wrongGuesses: readonly CauseId[];
  /** The simulated time that the diagnosis took. It is unknown in an incident that was resumed after it. */
  diagnosisSeconds: number | null;
  /** The outcome of a fixed incident. It earns no points if the cause or the solution was shown. */
  result: { seconds: number; points: number; shown: boolean } | null;
}

const unsolved: IncidentState = { wrongGuesses: [], diagnosisSeconds: null, result: null };

export const useIncident = create<IncidentState>()(() => unsolved);

export function isIncident(lesson: Lesson): lesson is Incident {
  return 'causes' in lesson;
}

/** Returns true while the learner has yet to name the cause of an incident. */
export function isDiagnosing({ lesson, reached }: LessonState): boolean {
  return lesson !== null && isIncident(lesson) && reached === 0;
}

/** Masks the cluster if the current lesson is an incident whose cause has not been named. */
export function hideFault(): void {
  const state = useLesson.getState();
  if (!isDiagnosing(state)) return;
  // An open terminal would announce that its host goes down.
  useDock.getState().set({ terminalHost: stepOf(state)?.host ?? null });
  useCluster.getState().withhold(maskSnapshot);
}

/** Checks a guess. A correct one reveals the cluster, and resolves to true if the incident is still open by then. */
export async function nameCause(cause: CauseId): Promise<boolean> {
  const { lesson } = useLesson.getState();
  if (!lesson || !isIncident(lesson)) return false;
  if (!lesson.causes.includes(cause)) {
    useIncident.setState(({ wrongGuesses }) => ({ wrongGuesses: [...new Set([...wrongGuesses, cause])] }));
    return false;
  }
  useIncident.setState({ diagnosisSeconds: elapsedSeconds() });
  await revealWithheld();
  const state = useLesson.getState();
  if (state.lesson !== lesson || visitOf(state, 0).isDone) return false;
  dismissRecaps(useCluster.getState().snapshot?.eventCount ?? 0);
  updateVisit(0, { isDone: true });
  return true;
}

/** Names the cause for the learner, who then earns no points. */
export function showCause({ causes: [cause] }: Incident): Promise<boolean> {
  useLesson.setState({ wasSolutionShown: true });
  return nameCause(cause);
}

function elapsedSeconds(): number {
  const began = Object.values(useLesson.getState().visits)[0]?.start?.now ?? 0;
  return Math.max(0, (useCluster.getState().snapshot?.now ?? began) - began) / 1e6;
}

function awardPoints({ id, level }: Incident): void {
  const { progress, wasSolutionShown: shown } = useLesson.getState();
  const { diagnosisSeconds, wrongGuesses } = useIncident.getState();
  const earned = pointsFor(level, diagnosisSeconds ?? Number.POSITIVE_INFINITY, wrongGuesses.length);
  const points = shown || progress.done.includes(id) ? 0 : earned;
  useIncident.setState({ result: { seconds: elapsedSeconds(), points, shown } });
  if (points > 0) saveProgress({ points: progress.points + points });
}

useLesson.subscribe((state, before) => {
  const { lesson, reached, busy } = state;
  if (lesson !== before.lesson || busy === 'beginning') useIncident.setState(unsolved);
  if (!lesson || !isIncident(lesson) || useIncident.getState().result) return;
  if (lesson.steps[reached]?.goals && visitOf(state, reached).isDone) awardPoints(lesson);
});
