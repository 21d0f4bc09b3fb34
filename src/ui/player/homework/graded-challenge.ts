/**
 * Runs the graded challenges (exercise steps) of an assignment. Each starts from a prepared cluster. It counts as
 * solved only if a replay of the student's recorded inputs meets its goals, because that is how the teacher's page
 * grades it.
 */

import { create } from 'zustand';
import type { Lesson } from '../../../course/format/lesson.ts';
import { studentSeed } from '../../../course/grading/assignment.ts';
import { challengeOf, gradedSteps } from '../../../course/grading/challenge.ts';
import { claimedHints } from '../../../course/grading/grade.ts';
import { addWork } from '../../../course/grading/score.ts';
import { INCIDENT_STEPS, isIncident } from '../../../course/incidents/incident.ts';
import type { ChallengeRecording, ChallengeReplay } from '../../../protocol/challenge.ts';
import type { Micros } from '../../../protocol/events.ts';
import { unlessAborted } from '../../state/abortable.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';
import { call, onCommandRun } from '../../state/worker-client.ts';
import { type AssignedItem, type LessonState, updateVisit, useLesson } from '../store/lesson-store.ts';
import { itemResultOf, updateItemResult } from './assigned-work.ts';
import { isStepDecided } from './homework-items.ts';
import { homeworkOf, useHomework } from './homework-store.ts';

export type ChallengeNotice =
  | { is: 'checking' }
  /** The replay missed goals. If it `isFirst`, it may only lag behind the page, and the next one will tell. */
  | { is: 'unconfirmed'; goals: ChallengeReplay['goals']; isFirst: boolean }
  /** The cluster that is shown has no recording of the challenge. */
  | { is: 'unrecorded' }
  | { is: 'failed'; why: string };

export const useChallenge = create<{ notice: ChallengeNotice | null }>()(() => ({ notice: null }));

const notify = (notice: ChallengeNotice | null): void => useChallenge.setState({ notice });
const errorMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error));

export interface AssignedChallenge {
  assigned: AssignedItem;
  lesson: Lesson;
  /** The index of the graded step. */
  step: number;
}

/** Returns the challenge whose recording covers a step. That of an incident begins with the diagnosis. */
export function challengeAt({ assigned, lesson }: LessonState, index: number): AssignedChallenge | null {
  if (!assigned || !lesson) return null;
  const step = isIncident(lesson) && index === INCIDENT_STEPS.diagnosis ? INCIDENT_STEPS.repair : index;
  return gradedSteps(lesson).includes(step) ? { assigned, lesson, step } : null;
}

/** Returns the challenge that runs in the current cluster, unless its points are decided. */
export function activeChallenge(state = useLesson.getState()): AssignedChallenge | null {
  const isRunning = state.busy !== 'beginning' && state.visits[state.reached]?.start;
  const challenge = isRunning ? challengeAt(state, state.reached) : null;
  return challenge && !isStepDecided(challenge.lesson, challenge.step, state) ? challenge : null;
}

/** Replaces the current cluster by that of the challenge. Returns false, with a notice, if that fails. */
export async function openPreparedCluster(
  { assigned, lesson, step }: AssignedChallenge,
  signal: AbortSignal,
): Promise<boolean> {
  const seed = studentSeed(assigned.assignment, homeworkOf(useHomework.getState(), assigned.assignment)?.name ?? '');
  const open = async (): Promise<string | null> => {
    const challenge = challengeOf(lesson, step);
    const { file } = await unlessAborted(signal, call({ call: 'prepare-challenge', challenge, seed }));
    return (await call({ call: 'open', moment: { file } })).failure;
  };
  const why = await unlessAborted(signal, open().catch(errorMessage));
  if (why !== null) notify({ is: 'failed', why });
  return why === null;
}

/** Fetches the challenge's recording. Returns null if the cluster that is shown is not the challenge's. */
async function fetchRecording(
  { assigned, lesson, step }: AssignedChallenge,
  metAt?: Micros,
): Promise<ChallengeRecording | null> {
  const { sessionNumber } = useCluster.getState();
  const hints = claimedHints(lesson, step, itemResultOf(assigned));
  const { recording } = await call({ call: 'record-challenge', hints, ...(metAt !== undefined && { metAt }) });
  return useCluster.getState().sessionNumber === sessionNumber ? recording : null;
}

/**
 * Stores a recording, unless the step's points are decided. Only a solved one keeps `metAt`, when the goals were met.
 */
function saveRecording(
  { assigned, lesson, step }: AssignedChallenge,
  recording: ChallengeRecording,
  isSolved: boolean,
): void {
  const { metAt: _, ...unsolved } = recording;
  updateItemResult(assigned, ({ work, recordings }) => {
    if (isStepDecided(lesson, step, { work })) return {};
    if (!isSolved) return { recordings: { ...recordings, [step]: unsolved } };
    return { recordings: { ...recordings, [step]: recording }, work: addWork(work, { [step]: { solved: true } }) };
  });
}

/** Replays a recording, and saves it as solved if it meets the goals. Resolves to a message if the replay fails. */
export async function replayAndSave(
  challenge: AssignedChallenge,
  recording: ChallengeRecording,
): Promise<ChallengeReplay | string> {
  const request = { challenge: challengeOf(challenge.lesson, challenge.step), recording };
  const { replay } = await call({ call: 'replay-challenge', ...request });
  // If only the replay saw the goals met, its time is saved as `metAt`, so that a later release checks that time too.
  if (typeof replay !== 'string' && replay.isSolved)
    saveRecording(challenge, { metAt: replay.recordedAt, ...recording }, true);
  return replay;
}

/** The recordings and replays that are under way. None of them rejects. */
const jobs = new Set<Promise<void>>();

function track(job: Promise<void>): Promise<void> {
  const tracked = job.catch((error: unknown) => notify({ is: 'failed', why: errorMessage(error) }));
  jobs.add(tracked);
  return tracked.then(() => void jobs.delete(tracked));
}

/** Resolves when every recording that has been begun is stored. The cluster must not be replaced before. */
export async function recordingsStored(): Promise<void> {
  await Promise.all(jobs);
}

/** The student has acted, or the goals have changed, since the latest recording. */
let hasUnrecordedChanges = false;

/** Records the open challenge as it stands, so that the teacher sees which goals were missed. */
export async function recordUnsolved(): Promise<void> {
  const challenge = activeChallenge();
  if (!challenge) return;
  hasUnrecordedChanges = false;
  await track(
    fetchRecording(challenge).then((recording) => void (recording && saveRecording(challenge, recording, false))),
  );
}

/** The latest replay that has not confirmed the goals. The next is due after `wait`, or as soon as the student acts. */
let unconfirmed: { at: Micros; wait: Micros; commands: number } | null = null;
let commandCount = 0;
/** Counts the starts and ends of challenges, so that a late replay says nothing about another run. */
let runCount = 0;

const FIRST_RETRY_DELAY: Micros = 1_000_000;

export function forgetVerdict(): void {
  runCount++;
  unconfirmed = null;
  notify(null);
}

/**
 * Starts a replay to confirm goals that the page sees as met. Calls `onVerdict` after the replay. While the replays
 * disagree with the page, they are repeated at doubling intervals of virtual time.
 */
export function confirmGoals(challenge: AssignedChallenge, areMet: boolean, now: Micros, onVerdict: () => void): void {
  if (useChallenge.getState().notice?.is === 'checking') return;
  if (!areMet) {
    if (unconfirmed) forgetVerdict();
    return;
  }
  const isTooSoon =
    unconfirmed?.commands === commandCount && now >= unconfirmed.at && now < unconfirmed.at + unconfirmed.wait;
  if (isTooSoon) return;
  const isFirst = unconfirmed === null;
  const wait = unconfirmed ? 2 * unconfirmed.wait : FIRST_RETRY_DELAY;
  unconfirmed = { at: now, wait, commands: commandCount };
  const run = runCount;
  notify({ is: 'checking' });
  const check = async (): Promise<void> => {
    const recording = await fetchRecording(challenge, now);
    if (recording) saveRecording(challenge, recording, false);
    const replay = recording && (await replayAndSave(challenge, recording));
    if (run !== runCount) return;
    notify(noticeOf(replay, isFirst));
    onVerdict();
  };
  void track(check());
}

function noticeOf(replay: ChallengeReplay | string | null, isFirst: boolean): ChallengeNotice | null {
  if (replay === null) return { is: 'unrecorded' };
  if (typeof replay === 'string') return { is: 'failed', why: replay };
  return replay.isSolved ? null : { is: 'unconfirmed', goals: replay.goals, isFirst };
}

/** An unsolved challenge is recorded at this interval, so a closed tab loses no more than that. */
const RECORDING_INTERVAL_MS = 5000;
let timer: ReturnType<typeof setTimeout> | undefined;

/** The `sessionNumber` of a cluster whose challenge began before this page did. */
let resumedSession: number | null = null;

/** Continues a challenge after a reload. The page has missed earlier events, so every recording is now replayed. */
export function resumeChallenge(): void {
  resumedSession = useCluster.getState().sessionNumber;
  scheduleRecording();
}

async function recordChanges(): Promise<void> {
  clearTimeout(timer);
  timer = undefined;
  const challenge = activeChallenge();
  const cluster = useCluster.getState();
  if (!challenge || !hasUnrecordedChanges || isPast(cluster)) return;
  await recordUnsolved();
  const recording = itemResultOf(challenge.assigned).recordings[challenge.step];
  if (recording && cluster.sessionNumber === resumedSession && activeChallenge())
    await track(replayAndSave(challenge, recording).then(() => {}));
}

function scheduleRecording(): void {
  if (!activeChallenge()) return;
  hasUnrecordedChanges = true;
  timer ??= setTimeout(recordChanges, RECORDING_INTERVAL_MS);
}

onCommandRun(() => {
  commandCount++;
  scheduleRecording();
});

// Completes a step that has just been solved, and records the challenge again when its hints or goals change.
useLesson.subscribe(({ watched, work, assigned, reached, visits }, before) => {
  if (!assigned) return;
  if (work[reached]?.solved && !before.work[reached]?.solved && visits[reached]?.start) {
    forgetVerdict();
    updateVisit(reached, { isDone: true });
  }
  // A recording includes the number of hints, so a new hint outdates it.
  const hasNewHint = Object.entries(work).some(([step, { hints }]) => hints !== before.work[step]?.hints);
  if (hasNewHint || watched.goals.join() !== before.watched.goals.join()) scheduleRecording();
});

globalThis.addEventListener?.('visibilitychange', recordChanges);
