/** What a lesson does if it is a lecture: its steps are stretches of a recording, between which time stands still. */
import type { Lesson } from '../../../course/format/lesson.ts';
import type { Move } from '../../../course/format/move.ts';
import { isChapter, type Recording, recordingOf, stretchOf } from '../../../course/format/recording.ts';
import { cached } from '../../../lib/cached.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { printRequest } from '../../actions/follow-request.ts';
import { unlessAborted } from '../../state/abortable.ts';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { setTerminalHost, showTerminal } from '../../state/dock.ts';
import { printNote } from '../../state/terminal-sessions.ts';
import { call } from '../../state/worker-client.ts';
import { type LessonState, updateVisit, useLesson } from '../store/lesson-store.ts';
import { noteLessonFiles } from './learner-files.ts';
import { HELD_MOVE_DELAY_MS, latestSnapshot, waitForLatestSnapshot } from './lesson-moves.ts';
import { hasLeftRecording, openRecording, playLines, reachLine, useRecording } from './recording-player.ts';
import { pauseUntilAction, playUnlessHeld } from './step-presentation.ts';
import { sendStepRequest } from './step-request.ts';

const recordings = new WeakMap<Lesson, Recording>();
const recordingFor = (lesson: Lesson): Recording => cached(recordings, lesson, recordingOf);

/** The recording's own inputs must not let time run, as the learner's do in any other lesson. */
export const holdTime = (): void => pauseUntilAction(Number.POSITIVE_INFINITY);

/** Plays the recording in the lesson's new cluster, up to a step. Returns the snapshot before each earlier step. */
export async function playChaptersBefore(lesson: Lesson, index: number, signal: AbortSignal): Promise<Snapshot[]> {
  await unlessAborted(signal, openRecording(recordingFor(lesson), { runsOnBranch: true }));
  const starts: Snapshot[] = [];
  for (let step = 0; step <= index; step++) {
    await reachStep(lesson, step, signal);
    if (step < index) starts.push(await latestSnapshot());
  }
  return starts;
}

/** Goes on to the moment of a step's first action. Returns false if the cluster is no longer on the recording. */
export async function reachStep(lesson: Lesson, index: number, signal: AbortSignal): Promise<boolean> {
  const { first, end } = stretchOf(recordingFor(lesson), index);
  holdTime();
  if (!(await unlessAborted(signal, reachLine(first, first < end)))) return false;
  noteLessonFiles();
  await unlessAborted(signal, waitForLatestSnapshot());
  return true;
}

export const isChapterOver = (lesson: Lesson, index: number): boolean =>
  (useRecording.getState().state?.next ?? 0) >= stretchOf(recordingFor(lesson), index).end;

export const leaveRecording = (): Promise<unknown> => call({ call: 'leave-recording' });

/** Returns the index in the recording of a chapter's nth button, or null if the step is no chapter. */
export function lineOfButton(
  { lesson, stepIndex }: Pick<LessonState, 'lesson' | 'stepIndex'>,
  nth: number,
): number | null {
  const isPlayed = lesson && isChapter(lesson, lesson.steps[stepIndex]);
  return isPlayed ? stretchOf(recordingFor(lesson), stepIndex).first + nth : null;
}

/**
 * Returns the lines that playing a chapter through this one leaves to do: from where the cluster stands, and with the
 * waits after it. Without `isReached`, the cluster has to return to the chapter's start first.
 */
export async function linesToPlay(
  lesson: Lesson,
  index: number,
  through?: number,
): Promise<{ first: number; end: number; isReached: boolean }> {
  const recording = recordingFor(lesson);
  const chapter = stretchOf(recording, index);
  const after = recording.lines.findIndex(({ move }, line) => line > (through ?? chapter.end) && move.kind !== 'wait');
  const end = after < 0 ? chapter.end : Math.min(after, chapter.end);
  const next = useRecording.getState().state?.next ?? end;
  const isReached = next >= chapter.first && next < end && (await reachLine(next, true));
  return { first: isReached ? next : chapter.first, end, isReached };
}

/** Returns false if the student has acted meanwhile. */
export async function playChapterLines(
  lesson: Lesson,
  first: number,
  end: number,
  abandon: AbortSignal,
): Promise<boolean> {
  let isPlayed = false;
  let isFirst = true;
  const announce = async (move: Move): Promise<void> => {
    if (!isFirst && (await latestSnapshot()).raftHold) await new Promise((end) => setTimeout(end, HELD_MOVE_DELAY_MS));
    isFirst = false;
    showAction(move);
  };
  holdTime();
  await sendStepRequest(async () => {
    isPlayed = await playLines(
      recordingFor(lesson),
      first,
      end,
      { abandon, skip: new AbortController().signal },
      announce,
    );
  });
  abandon.throwIfAborted();
  if (isPlayed) noteLessonFiles();
  else if (hasLeftRecording()) playUnlessHeld();
  await unlessAborted(abandon, waitForLatestSnapshot());
  return isPlayed;
}

function showAction(move: Move): void {
  // On a phone, the terminal would cover half of the view.
  if (move.kind === 'command') (isPhoneNow() ? setTerminalHost : showTerminal)(move.host);
  else if (move.kind === 'request') printRequest(move.host, move.port);
  else if (move.kind === 'fault' && 'machine' in move.fault && move.fault.machine)
    printNote(move.fault.machine, move.words);
}

// Time runs on the student's own branch.
useRecording.subscribe((now, before) => {
  const { lesson, busy, reached } = useLesson.getState();
  if (!lesson?.isLecture || busy === 'beginning' || !hasLeftRecording(now) || hasLeftRecording(before)) return;
  if (isChapter(lesson, lesson.steps[reached])) updateVisit(reached, { isOnBranch: true });
  playUnlessHeld();
});
