/** Lets a teacher replay a student's recording of a challenge (a graded exercise), from the student's start. */
import { create } from 'zustand';
import type { Lesson } from '../../../../course/format/lesson.ts';
import { challengeOf } from '../../../../course/grading/challenge.ts';
import type { ChallengeGrade } from '../../../../course/grading/grade.ts';
import type { Result } from '../../../../course/grading/result.ts';
import { type GradedResult, gradedItemsOf, type MarkingScheme } from '../../../../course/grading/roster.ts';
import type { Micros } from '../../../../protocol/events.ts';
import { openSession } from '../../../actions/share-link.ts';
import { seekTo, setPlaying } from '../../../actions/time-control.ts';
import { onNewSession, useCluster } from '../../../state/cluster-store.ts';
import { closeDialog, useDialog } from '../../../state/dialog.ts';
import { setWatchingRun } from '../../../state/guide.ts';
import { call } from '../../../state/worker-client.ts';
import { reportClassFailure } from './results-store.ts';

/** One student's attempt at a challenge, with its grade. */
export interface StudentRun {
  result: Result;
  /** The id of the item. */
  item: string;
  lesson: Lesson;
  grade: ChallengeGrade;
}

/** A command line among the inputs of a session file. */
export interface TypedCommand {
  kind: 'typed';
  at: Micros;
  host: string;
  command: string;
}

interface WatchedRunState {
  opening: StudentRun | null;
  watched: StudentRun | null;
  /** The student's commands in the watched run, oldest first. A terminal shows nothing of a replay. */
  commands: readonly TypedCommand[];
}

export const useWatchedRun = create<WatchedRunState>()(() => ({ opening: null, watched: null, commands: [] }));

export function runsOf(scheme: MarkingScheme, row: GradedResult): StudentRun[] {
  const { result, grade } = row;
  return gradedItemsOf(scheme, row).flatMap(({ id, lesson }, index) =>
    grade.items[index]!.challenges.map((challenge) => ({ result, item: id, lesson, grade: challenge })),
  );
}

export async function watchRun(run: StudentRun): Promise<void> {
  if (useWatchedRun.getState().opening) return;
  useWatchedRun.setState({ opening: run });
  try {
    await openRun(run);
  } catch (error) {
    reportClassFailure((error as Error).message);
  } finally {
    useWatchedRun.setState({ opening: null });
  }
}

async function openRun(run: StudentRun): Promise<void> {
  const { result, item, lesson, grade } = run;
  const { replay } = await call({
    call: 'replay-challenge',
    challenge: challengeOf(lesson, grade.step),
    recording: result.items[item]!.recordings[grade.step]!,
    withSession: true,
  });
  if (typeof replay === 'string') throw new Error(replay);
  // A teacher who has closed the page meanwhile keeps their cluster. A session that fails to open reports that itself.
  if (useDialog.getState().dialog !== 'class-results' || !(await openSession({ file: replay.session! }))) return;
  await seekTo({ at: replay.began });
  useCluster.getState().setView(lesson.steps[grade.step]!.view ?? lesson.view ?? 'cluster');
  const { inputs } = JSON.parse(replay.session!) as { inputs: { kind: string; at: Micros }[] };
  const commands = inputs.filter((input): input is TypedCommand => input.kind === 'typed' && input.at >= replay.began);
  useWatchedRun.setState({ watched: run, commands });
  setWatchingRun(true);
  closeDialog();
  setPlaying(true);
}

onNewSession(() => {
  useWatchedRun.setState({ watched: null });
  setWatchingRun(false);
});
