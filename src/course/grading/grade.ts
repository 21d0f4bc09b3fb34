/** Scores one student's work. The points of a challenge come from the replay of its recording, not from the file. */

import { t } from '@lingui/core/macro';
import type { ChallengeRecording, ChallengeReplay } from '../../protocol/challenge.ts';
import { blocksOf, type Lesson, type Step } from '../format/lesson.ts';
import { INCIDENT_STEPS, isIncident } from '../incidents/incident.ts';
import { outline } from '../outline.ts';
import { type Assignment, FORMAT_2_ENGINE } from './assignment.ts';
import { type Challenge, challengeOf, gradedSteps, withoutFailureTest } from './challenge.ts';
import type { ItemResult, Result } from './result.ts';
import { challengePoints, isRight, POINTS, percentOf } from './score.ts';
import { isSameLayout, layoutOf } from './work.ts';

/** A lesson, test or incident in the teacher's copy of the assignment. */
export interface GradedItem extends Pick<Assignment, 'predictions' | 'format'> {
  id: string;
  lesson: Lesson;
}

/** Replays a recording. Resolves to an error message if that is not possible. */
export type ReplayChallenge = (
  challenge: Challenge,
  recording: ChallengeRecording,
) => Promise<ChallengeReplay | string>;

export interface QuestionGrade {
  step: number;
  /** The indexes of the chosen answers, or the first cause that was named in an incident. Null without an answer. */
  answer: readonly number[] | string | null;
  isRight: boolean;
  isScored: boolean;
}

export interface ChallengeGrade {
  step: number;
  /**
   * `shown`: Show me was used. `unmet`: the replay misses a goal. `open`: no recording. `unreadable`: see `failure`.
   */
  state: 'passed' | 'shown' | 'unmet' | 'open' | 'unreadable';
  hints: number;
  points: number;
  replay?: ChallengeReplay;
  /** Only today's failure test fails the run, and the file says that it passed. `trusted`: the file's word counts. */
  disputedTest?: 'trusted' | 'overruled';
  /** The exercise is of a lecture that 2.0.0 kept. Today's replay misses its goals, and the file's word counts. */
  isTrustedLecture?: true;
  failure?: string;
}

export interface ItemGrade {
  id: string;
  questions: QuestionGrade[];
  challenges: ChallengeGrade[];
  /** The hints, and the uses of Show me, in all steps. */
  hints: number;
  solutions: number;
  points: number;
  total: number;
  /** The reason why the work does not count. */
  failure?: string;
}

export interface Grade {
  items: ItemGrade[];
  points: number;
  total: number;
  percent: number;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

export async function gradeResult(
  items: readonly GradedItem[],
  result: Pick<Result, 'items'>,
  replay: ReplayChallenge,
): Promise<Grade> {
  const grades: ItemGrade[] = [];
  for (const item of items) {
    const submitted = submittedWork(item, result);
    const challenges: ChallengeGrade[] = [];
    for (const step of gradedSteps(item.lesson))
      challenges.push(await replayedChallenge(item, step, submitted, replay));
    grades.push(itemGrade(item, result, challenges));
  }
  return gradeOf(grades);
}

/** Scores the work as the file states it. The student's page uses this, because it has replayed each pass already. */
export function claimedGrade(items: readonly GradedItem[], result: Pick<Result, 'items'>): Grade {
  const gradeItem = (item: GradedItem): ItemGrade => {
    const submitted = submittedWork(item, result);
    const challenges = gradedSteps(item.lesson).map((step) => {
      const state = submitted.work[step]?.solved ? 'passed' : 'open';
      return challengeGrade(item.lesson, step, submitted, state, claimedHints(item.lesson, step, submitted));
    });
    return itemGrade(item, result, challenges);
  };
  return gradeOf(items.map(gradeItem));
}

export function gradeOf(items: ItemGrade[]): Grade {
  const points = sum(items.map((item) => item.points));
  const total = sum(items.map((item) => item.total));
  return { items, points, total, percent: percentOf(points, total) };
}

const storedResult = ({ id }: GradedItem, { items }: Pick<Result, 'items'>): ItemResult | undefined =>
  Object.hasOwn(items, id) ? items[id] : undefined;

/** Returns the student's work on an item. It is empty if the lesson had other steps or answers at the time. */
function submittedWork(item: GradedItem, result: Pick<Result, 'items'>): ItemResult {
  const layout = layoutOf(item.lesson);
  const stored = storedResult(item, result);
  return stored && isSameLayout(stored.layout, layout) ? stored : { layout, work: {}, recordings: {} };
}

function itemGrade(item: GradedItem, result: Pick<Result, 'items'>, challenges: ChallengeGrade[]): ItemGrade {
  const { id, lesson } = item;
  const submitted = submittedWork(item, result);
  const stored = storedResult(item, result);
  const questions = questionGrades(item, submitted);
  const scored = questions.filter(({ isScored }) => isScored);
  const challengeSteps = challenges.flatMap(({ step }) => coveredSteps(lesson, step));
  const otherWork = lesson.steps.flatMap((_, step) =>
    challengeSteps.includes(step) ? [] : [submitted.work[step] ?? {}],
  );
  return {
    id,
    questions,
    challenges,
    hints: sum([...challenges, ...otherWork].map(({ hints = 0 }) => hints)),
    solutions: lesson.steps.filter((_, step) => submitted.work[step]?.shown).length,
    points: scored.filter((one) => one.isRight).length * POINTS.question + sum(challenges.map((one) => one.points)),
    total: scored.length * POINTS.question + challenges.length * POINTS.challenge,
    ...(stored &&
      stored !== submitted && { failure: t`“${lesson.title}” had other steps or answers when this student took it.` }),
  };
}

/** Returns true for a built-in lesson. Those ask first, and explain in the feedback or the next step. */
const isCourseLesson = (id: string): boolean => outline.some(({ lessons }) => lessons.includes(id));

/** Returns true if the step's question precedes its explanation. A test asks only what has been taught. */
const isPrediction = ({ id, pass }: Lesson, step: Step): boolean =>
  pass === undefined &&
  (isCourseLesson(id) ||
    step.goals !== undefined ||
    step.predict?.experiment !== undefined ||
    blocksOf(step).at(-1)?.kind !== 'question');

function questionGrades({ lesson, predictions }: GradedItem, { work, guesses = [] }: ItemResult): QuestionGrade[] {
  if (isIncident(lesson)) {
    const [answer = null] = guesses;
    const isNamed = lesson.causes.some((cause) => cause === answer);
    return [
      {
        step: INCIDENT_STEPS.diagnosis,
        answer,
        isRight: isNamed && !work[INCIDENT_STEPS.diagnosis]?.shown,
        isScored: true,
      },
    ];
  }
  return lesson.steps.flatMap(({ predict }, step) => {
    if (!predict) return [];
    const answer = work[step]?.answer ?? null;
    const isScored = predictions !== 'unscored' || !isPrediction(lesson, lesson.steps[step]!);
    return [{ step, answer, isRight: isRight(predict, answer ?? []), isScored }];
  });
}

/** Returns the steps that one recording covers. */
const coveredSteps = (lesson: Lesson, step: number): number[] =>
  isIncident(lesson) ? [INCIDENT_STEPS.diagnosis, step] : [step];

/** Returns the hint count that the file states for a challenge. The recording's `seal` ties this count to the run. */
export function claimedHints(lesson: Lesson, step: number, { work }: Pick<ItemResult, 'work'>): number {
  return sum(coveredSteps(lesson, step).map((index) => work[index]?.hints ?? 0));
}

async function replayedChallenge(
  { lesson, format }: GradedItem,
  step: number,
  submitted: ItemResult,
  replayChallenge: ReplayChallenge,
): Promise<ChallengeGrade> {
  const claimed = claimedHints(lesson, step, submitted);
  const recording = submitted.recordings[step];
  if (!recording) return challengeGrade(lesson, step, submitted, 'open', claimed);
  const challenge = { ...challengeOf(lesson, step), ...(format === 2 && { oldestEngine: FORMAT_2_ENGINE }) };
  const tested = await replayChallenge(challenge, recording);
  // Earlier releases had laxer failure tests. A result can be forged, so only the assignment shows that one applied.
  const isDisputed = format !== 2 && submitted.work[step]?.solved && typeof tested !== 'string' && !tested.isSolved;
  const lenient = isDisputed ? withoutFailureTest(challenge) : null;
  const untested = lenient && (await replayChallenge(lenient, recording));
  const replay = untested && format === 1 ? untested : tested;
  if (typeof replay === 'string')
    return { ...challengeGrade(lesson, step, submitted, 'unreadable', claimed), failure: replay };
  // If the hint count was edited, the seal does not match and every hint counts, so editing gains nothing.
  const isTrusted = !replay.isSolved && submitted.work[step]?.solved && isOfFormerLecture(lesson, recording, replay);
  const isPassed = replay.isSolved || isTrusted;
  const hints = isPassed ? (replay.hints ?? challenge.hints) : claimed;
  const grade = challengeGrade(lesson, step, submitted, isPassed ? 'passed' : 'unmet', hints);
  if (isTrusted && grade.state === 'passed') return { ...grade, replay, isTrustedLecture: true };
  const failsOnlyTest = typeof untested === 'object' && untested?.isSolved && grade.state !== 'shown';
  return { ...grade, replay, ...(failsOnlyTest && { disputedTest: format === 1 ? 'trusted' : 'overruled' }) };
}

/** The last version of the engine that played a lecture on the student's clock. */
const FORMER_LECTURE_ENGINE = 16;

/** Such an exercise began in a cluster that no longer comes about. A result can be forged, so the lesson must be as old. */
function isOfFormerLecture(lesson: Lesson, { metAt }: ChallengeRecording, { engine, match }: ChallengeReplay): boolean {
  const isFormer = lesson.isLecture === true && !lesson.recorded;
  return isFormer && engine <= FORMER_LECTURE_ENGINE && match === 'adapted' && metAt !== undefined;
}

function challengeGrade(
  lesson: Lesson,
  step: number,
  { work }: ItemResult,
  outcome: ChallengeGrade['state'],
  hints: number,
): ChallengeGrade {
  const state = coveredSteps(lesson, step).some((index) => work[index]?.shown) ? 'shown' : outcome;
  return { step, state, hints, points: state === 'passed' ? challengePoints(hints) : 0 };
}
