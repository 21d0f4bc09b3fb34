/** Answers an assignment's questions and plays its challenges as a student would. Returns the result file's text. */

import { correctAnswers, solutionOf } from '../../course/format/lesson.ts';
import { parseMove } from '../../course/format/move.ts';
import { studentSeed } from '../../course/grading/assignment.ts';
import { challengeOf, gradedSteps } from '../../course/grading/challenge.ts';
import { claimedGrade } from '../../course/grading/grade.ts';
import { type ItemResult, writeResult } from '../../course/grading/result.ts';
import type { MarkingScheme } from '../../course/grading/roster.ts';
import type { StepWork } from '../../course/grading/score.ts';
import { layoutOf } from '../../course/grading/work.ts';
import { isIncident } from '../../course/incidents/incident.ts';
import type { ChallengeRecording } from '../../protocol/challenge.ts';
import type { Call } from '../saved-work/page-calls.ts';
import { Student } from './student.ts';

export interface Habits {
  /** Virtual seconds before the first command of each challenge. */
  readingSeconds: number;
  hints: number;
  /** The student gives wrong answers, and plays each challenge's first wrong solution. */
  isWrong: boolean;
}

/** Virtual seconds between the last command and the end of a recording. */
const SETTLING_SECONDS = 60;

export async function doHomework(scheme: MarkingScheme, name: string, habits: Habits, call: Call): Promise<string> {
  const { readingSeconds, hints, isWrong } = habits;
  const items: Record<string, ItemResult> = {};
  for (const { id, lesson } of scheme.items) {
    const work: Record<string, StepWork> = {};
    const recordings: Record<string, ChallengeRecording> = {};
    for (const [index, { predict }] of lesson.steps.entries()) {
      const rights = predict ? correctAnswers(predict) : [];
      if (predict) work[index] = { answer: isWrong ? [rights.includes(0) ? 1 : 0] : rights };
    }
    for (const index of gradedSteps(lesson)) {
      const challenge = challengeOf(lesson, index);
      const student = await new Student(challenge, call).begin(studentSeed(scheme.id, name));
      await student.wait(readingSeconds);
      await student.play(isWrong ? (challenge.step.wrong?.[0] ?? []).map(parseMove) : solutionOf(challenge.step));
      const { metAt, ...recording } = await (await student.wait(SETTLING_SECONDS)).record(hints);
      recordings[index] = isWrong ? recording : { ...recording, metAt: metAt! };
      work[index] = { ...work[index], hints, ...(!isWrong && { solved: true }) };
    }
    const guesses = isIncident(lesson) ? [...(isWrong ? ['firewall'] : []), lesson.causes[0]] : undefined;
    items[id] = { layout: layoutOf(lesson), work, recordings, ...(guesses && { guesses }) };
  }
  const { id, title } = scheme;
  const { percent } = claimedGrade(scheme.items, { items });
  return writeResult({ assignment: { id, title }, id: name, name, date: '2026-12-01T09:30:00.000Z', percent, items });
}
