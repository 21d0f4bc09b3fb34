/**
 * Runs an incident (a troubleshooting exercise): hides its fault until it is diagnosed, and scores the repair. Its
 * steps are the diagnosis, the repair and the debrief. `assigned` is set if it is homework, which has its own points.
 */

import { t } from '@lingui/core/macro';
import { type CauseId, causes } from '../../../course/incidents/causes.ts';
import { changesBetween } from '../../../course/incidents/changes.ts';
import { INCIDENT_STEPS, type Incident, isIncident } from '../../../course/incidents/incident.ts';
import { maskSnapshot } from '../../../course/incidents/mask.ts';
import { hintCost, pointsFor } from '../../../course/incidents/points.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Inventory } from '../../../protocol/inventory.ts';
import type { BranchView } from '../../../protocol/worker-messages.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { setTerminalHost } from '../../state/dock.ts';
import { noteUserWork } from '../../state/stored-work.ts';
import { dismissRecaps } from '../../state/stories.ts';
import { call, fetchEvents, revealWithheld } from '../../state/worker-client.ts';
import { itemResultOf, noteGuess } from '../homework/assigned-work.ts';
import { recordUnsolved } from '../homework/graded-challenge.ts';
import {
  type LessonState,
  markSolutionShown,
  saveProgress,
  stepOf,
  updateVisit,
  useLesson,
  visitOf,
} from '../store/lesson-store.ts';
import {
  forfeitPoints,
  type IncidentAttempt,
  newAttempt,
  noteDiagnosisTime,
  noteFix,
  noteHints,
  noteIncidentResult,
  noteWrongGuess,
  replaceAttempt,
  setInitialInventory,
  useIncident,
} from './incident-store.ts';
import { noteSolutionShown } from './lesson-record.ts';

/** Returns true while the learner has yet to name the cause of an incident. */
export function isDiagnosing({ lesson, reached }: LessonState): boolean {
  return lesson !== null && isIncident(lesson) && reached === INCIDENT_STEPS.diagnosis;
}

/** Masks the cluster if the current lesson is an incident whose cause has not been named. */
export function hideFault(): void {
  const state = useLesson.getState();
  if (!isDiagnosing(state)) return;
  // Moves the terminal to the step's host, because one on the faulty host would announce that it goes down.
  setTerminalHost(stepOf(state)?.host ?? null);
  useCluster.getState().withhold(maskSnapshot);
}

/** Checks a guess. A correct one reveals the cluster, and resolves to true if the incident is still open by then. */
export async function submitGuess(cause: CauseId): Promise<boolean> {
  const { lesson, assigned } = useLesson.getState();
  if (!lesson || !isIncident(lesson)) return false;
  noteUserWork();
  if (assigned) noteGuess(assigned, lesson, cause);
  if (lesson.causes.includes(cause)) return revealCause(lesson);
  noteWrongGuess(cause);
  return false;
}

async function revealCause(lesson: Incident): Promise<boolean> {
  noteDiagnosisTime(elapsedSeconds());
  await revealWithheld();
  const state = useLesson.getState();
  if (state.lesson !== lesson || visitOf(state, INCIDENT_STEPS.diagnosis).isDone) return false;
  dismissRecaps(useCluster.getState().snapshot?.eventCount ?? 0);
  updateVisit(INCIDENT_STEPS.diagnosis, { isDone: true });
  return true;
}

/** Reveals the cause to a learner who gives up, and who then earns no points. */
export async function showCause(lesson: Incident): Promise<boolean> {
  await recordUnsolved();
  const state = useLesson.getState();
  if (state.lesson !== lesson || !isDiagnosing(state)) return false;
  noteSolutionShown();
  return revealCause(lesson);
}

/** Returns the label of the Hint button, with the cost of a hint if it has one. */
export function hintLabel({ lesson, assigned }: LessonState): string {
  const cost = lesson && isIncident(lesson) && !assigned ? hintCost(lesson.level) : 0;
  return cost > 0 ? t`Hint (−${cost})` : t`Hint`;
}

/** Continues the attempt that was saved with the cluster. The lesson must have been resumed. */
export function resumeIncident(saved: unknown): void {
  const { lesson, reached, assigned } = useLesson.getState();
  if (!lesson || !isIncident(lesson) || typeof saved !== 'object') return;
  const attempt: IncidentAttempt = { ...newAttempt, ...saved };
  replaceAttempt(attempt);
  if (attempt.wasShown) markSolutionShown();
  if (!assigned) updateVisit(reached, { hintsShown: attempt.hints[reached] ?? 0 });
  if (reached >= INCIDENT_STEPS.debrief && !attempt.fix) void recordFix();
}

function elapsedSeconds(): number {
  const firstStepStart = Object.values(useLesson.getState().visits)[0]?.start;
  const began = useIncident.getState().before?.now ?? firstStepStart?.now ?? 0;
  return Math.max(0, (useCluster.getState().snapshot?.now ?? began) - began) / 1e6;
}

async function takeInventory(): Promise<Inventory> {
  return (await call({ call: 'inventory' })).inventory;
}

async function recordStart(): Promise<void> {
  const { lesson } = useLesson.getState();
  const before = await takeInventory();
  const now = useLesson.getState();
  if (now.lesson === lesson && now.busy !== 'beginning') setInitialInventory(before);
}

/** Records what the learner has changed since the incident began, for the review in the debrief. */
async function recordFix(): Promise<void> {
  const { before } = useIncident.getState();
  if (!before) return;
  const after = await takeInventory();
  const all = await fetchEvents({ from: before.eventCount + 1, limit: after.eventCount });
  const events = all.filter(({ id }) => id <= after.eventCount);
  if (useIncident.getState().before !== before) return;
  noteFix({ began: before.now, changes: changesBetween(before, after, events), after });
}

/** Restarting a step rewinds to the last event before it, which can be this long before the incident began. */
const RESTART_MARGIN: Micros = 2_000_000;

/**
 * Returns true if the learner has gone back to before the incident began, or is on a branch from there. The argument is
 * the cluster as it was when the incident began.
 */
function isRewound({ now, eventCount }: Inventory): boolean {
  const { snapshot, branches, branch } = useCluster.getState();
  const originOf = (id: number): BranchView['from'] | undefined => branches.find((one) => one.id === id)?.from;
  for (let from = originOf(branch); from; from = originOf(from.branch)) if (from.at < now - RESTART_MARGIN) return true;
  return snapshot !== null && (snapshot.eventCount < eventCount || snapshot.now < now - RESTART_MARGIN);
}

/** Scores a repair. Homework, a shown solution, a rewind and an incident that was fixed before earn nothing. */
function awardPoints({ id, formerId, level }: Incident): void {
  const { progress, assigned } = useLesson.getState();
  const { diagnosisSeconds, wrongGuesses, hints, wasShown, before } = useIncident.getState();
  const hintCount = hints.reduce((sum, count) => sum + count, 0);
  const earned = pointsFor(level, diagnosisSeconds ?? Number.POSITIVE_INFINITY, wrongGuesses.length, hintCount);
  const wasRewound = before !== null && isRewound(before);
  const wasFixedBefore = progress.done.some((done) => done === id || done === formerId);
  const points = assigned || wasShown || wasRewound || wasFixedBefore ? 0 : earned;
  noteIncidentResult({ seconds: elapsedSeconds(), points, wasRewound });
  if (points > 0) saveProgress({ points: progress.points + points });
}

/** Copies the help that was used into the attempt. Restarting a step takes none of it back. */
function syncHelpUsed(state: LessonState): void {
  const attempt = useIncident.getState();
  const hints = [INCIDENT_STEPS.diagnosis, INCIDENT_STEPS.repair].map((step) =>
    Math.max(attempt.hints[step] ?? 0, visitOf(state, step).hintsShown),
  );
  if (hints.some((count, step) => count !== attempt.hints[step])) noteHints(hints);
  if (state.wasSolutionShown && !attempt.wasShown) forfeitPoints();
}

/** Returns the attempt to start with. In an assignment, earlier wrong guesses and hints still count. */
function initialAttempt({ lesson, assigned }: LessonState): IncidentAttempt {
  if (!assigned || !lesson || !isIncident(lesson)) return newAttempt;
  const { guesses = [], work } = itemResultOf(assigned);
  const knownGuesses = guesses.filter((guess): guess is CauseId => Object.hasOwn(causes, guess));
  const wrongGuesses = knownGuesses.filter((guess) => !lesson.causes.includes(guess));
  const hints = [INCIDENT_STEPS.diagnosis, INCIDENT_STEPS.repair].map((step) => work[step]?.hints ?? 0);
  return { ...newAttempt, wrongGuesses, hints, wasShown: Object.values(work).some(({ shown }) => shown) };
}

// Follows the lesson: resets the attempt while the cluster is set up (`beginning`), records the cluster at the start
// and at the debrief, and awards the points once the repair is done.
useLesson.subscribe((state, before) => {
  const { lesson, reached, busy } = state;
  if (lesson !== before.lesson || busy === 'beginning') return replaceAttempt(initialAttempt(state));
  if (!lesson || !isIncident(lesson)) return;
  if (before.busy === 'beginning' && reached < INCIDENT_STEPS.debrief) void recordStart();
  if (reached === INCIDENT_STEPS.debrief && before.reached < reached) void recordFix();
  if (useIncident.getState().result) return;
  syncHelpUsed(state);
  if (reached === INCIDENT_STEPS.repair && visitOf(state, reached).isDone) awardPoints(lesson);
});
