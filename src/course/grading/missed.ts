/** Finds the questions and goals that most students missed, for the teacher's summary of a class. */

import { correctAnswers, type Lesson } from '../format/lesson.ts';
import { type CauseId, causes } from '../incidents/causes.ts';
import { isIncident } from '../incidents/incident.ts';
import type { GradedItem, ItemGrade, QuestionGrade } from './grade.ts';
import { type GradedResult, gradedItemsOf, type MarkingScheme } from './roster.ts';

interface Missed {
  /** The lesson, in the version that these students had. */
  lesson: Lesson;
  step: number;
  /** The question or the goal, in which backquotes mark code. */
  text: string;
  /** How many students answered wrongly or missed the goal. Those who did not try are left out. */
  missed: number;
}

export interface MissedQuestion extends Missed {
  answers: { text: string; isRight: boolean; chosen: number }[];
}

export interface MissedGoal extends Missed {
  /** The most frequent feedback on the unmet goal, if it gave any. */
  saw: { text: string; students: number } | null;
}

const mostMissed = <One extends Missed>(all: One[]): One[] =>
  all.filter(({ missed }) => missed > 0).sort((a, b) => b.missed - a.missed);

type Rows = readonly Pick<GradedResult, 'grade' | 'earlierItems'>[];

/** Returns each version of an item with the grades on it. */
function gradesByItem(scheme: MarkingScheme, rows: Rows): [GradedItem, ItemGrade[]][] {
  const all = rows.flatMap((row) =>
    gradedItemsOf(scheme, row).map((item, at) => ({ item, grade: row.grade.items[at]! })),
  );
  return [...Map.groupBy(all, ({ item }) => item)].map(([item, some]) => [item, some.map(({ grade }) => grade)]);
}

export function missedQuestions(scheme: MarkingScheme, rows: Rows): MissedQuestion[] {
  const questions = gradesByItem(scheme, rows).flatMap(([{ lesson }, grades]) =>
    lesson.steps.map(({ title, predict }, step): MissedQuestion => {
      const given = grades.flatMap((grade) =>
        grade.questions.filter((one) => one.step === step && one.answer !== null),
      );
      const missed = given.filter(({ isRight }) => !isRight).length;
      return { lesson, step, text: predict?.question ?? title, missed, answers: answersOf(lesson, step, given) };
    }),
  );
  return mostMissed(questions);
}

function answersOf(lesson: Lesson, step: number, given: readonly QuestionGrade[]): MissedQuestion['answers'] {
  const chosen = (choice: number | string): number =>
    given.filter(({ answer }) => [answer].flat().includes(choice)).length;
  if (isIncident(lesson))
    return (Object.keys(causes) as CauseId[])
      .map((cause) => ({ text: causes[cause].label, isRight: lesson.causes.includes(cause), chosen: chosen(cause) }))
      .filter((answer) => answer.isRight || answer.chosen > 0);
  const { predict } = lesson.steps[step]!;
  if (!predict) return [];
  return predict.answers.map((text, at) => ({
    text,
    isRight: correctAnswers(predict).includes(at),
    chosen: chosen(at),
  }));
}

export function missedGoals(scheme: MarkingScheme, rows: Rows): MissedGoal[] {
  const goals = gradesByItem(scheme, rows).flatMap(([{ lesson }, grades]) =>
    lesson.steps.flatMap(({ goals = [] }, step) =>
      goals.map(({ say }, goal): MissedGoal => {
        const seen = grades.flatMap((grade) => {
          const outcome = grade.challenges.find((one) => one.step === step)?.replay?.goals[goal];
          return outcome && !outcome.isMet ? [outcome.saw] : [];
        });
        const counts = [...new Set(seen.filter(Boolean))].map((text) => ({
          text,
          students: seen.filter((other) => other === text).length,
        }));
        const [saw = null] = counts.sort((a, b) => b.students - a.students);
        return { lesson, step, text: say, missed: seen.length, saw };
      }),
    ),
  );
  return mostMissed(goals);
}
