/** Grades a result by the version of the assignment that its student had. Only the teacher's copy supplies versions. */
import { gradedSteps } from './challenge.ts';
import { type Grade, type GradedItem, gradeOf, gradeResult, type ItemGrade, type ReplayChallenge } from './grade.ts';
import type { Result } from './result.ts';
import { isSameLayout, layoutOf, withoutRightAnswers } from './work.ts';

type Version = readonly GradedItem[];

/** Returns an earlier item with the right answers of the newest one that asks the same, because those are corrections. */
export function withCorrections(item: GradedItem, newer: Version): GradedItem {
  const { id, lesson } = item;
  const layout = withoutRightAnswers(layoutOf(lesson));
  const newest = newer.find((other) => other.id === id && isSameLayout(layout, layoutOf(other.lesson)));
  if (!newest) return item;
  if (gradedSteps(lesson).length === 0) return newest;
  const steps = lesson.steps.map((step, index) => {
    const { predict } = newest.lesson.steps[index]!;
    return predict ? { ...step, predict } : step;
  });
  return { ...item, lesson: { ...lesson, steps } };
}

/** `versions` begins with the current one. `items` are those that the grade is for. */
export async function gradeByVersion(
  versions: readonly Version[],
  result: Result,
  replay: ReplayChallenge,
): Promise<{ grade: Grade; items: Version }> {
  const chosen: Attempt[] = [];
  const attempt = async (item: GradedItem): Promise<Attempt> => ({
    item,
    grade: (await gradeResult([item], result, replay)).items[0]!,
  });
  for (const item of versionOf(versions, result)) {
    let best = await attempt(item);
    // A layout shows neither an exercise's goals nor its cluster. Only a replay tells which of them the student had.
    for (const other of new Set(versions.flat())) {
      if (other === item || other.id !== item.id || !hasWorkOn(result, other) || doubtsOf(best, result) === 0) continue;
      const next = await attempt(other);
      if (next.grade.points >= best.grade.points && doubtsOf(next, result) < doubtsOf(best, result)) best = next;
    }
    chosen.push(best);
  }
  return { grade: gradeOf(chosen.map(({ grade }) => grade)), items: chosen.map(({ item }) => item) };
}

interface Attempt {
  item: GradedItem;
  grade: ItemGrade;
}

const hasWorkOn = ({ items }: Result, { id, lesson }: GradedItem): boolean =>
  Object.hasOwn(items, id) && isSameLayout(items[id]!.layout, layoutOf(lesson));

/** Of the versions with the lessons that the result names, returns the newest that most of its work fits. */
function versionOf(versions: readonly Version[], result: Result): Version {
  const { lessons } = result.assignment;
  const named = versions.filter(
    (items) => items.length === lessons?.length && items.every(({ id }) => lessons.includes(id)),
  );
  const fitting = (items: Version): number => items.filter((item) => hasWorkOn(result, item)).length;
  return (named.length > 0 ? named : versions).reduce((best, one) => (fitting(one) > fitting(best) ? one : best));
}

/** Counts the signs that the student had another version: other steps, and solved exercises that replay differently. */
function doubtsOf({ grade }: Attempt, { items }: Result): number {
  if (grade.failure) return Number.POSITIVE_INFINITY;
  const solved = grade.challenges.filter(({ step, state }) => state !== 'shown' && items[grade.id]?.work[step]?.solved);
  return solved.flatMap(({ replay }) => [replay?.isSolved, replay?.match === 'exact']).filter((holds) => !holds).length;
}
