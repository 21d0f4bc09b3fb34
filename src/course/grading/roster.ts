/** Grades the files of a class, and notes what a teacher should check. The page and `swarmscope grade` share this. */

import { t } from '@lingui/core/macro';
import { cached } from '../../lib/cached.ts';
import type { ChallengeReplay } from '../../protocol/challenge.ts';
import { encodingProblem } from '../opening/text-file.ts';
import {
  type Assignment,
  type AssignmentItem,
  areSimilarNames,
  type CourseSource,
  lessonOfItem,
  nameKey,
  studentSeed,
} from './assignment.ts';
import { answersTo, idsOfLessonFile, isLessonFile } from './assignment-file.ts';
import type { Grade, GradedItem, ReplayChallenge } from './grade.ts';
import { gradeByVersion, withCorrections } from './grade-by-version.ts';
import { BadResult, type Result, readResult } from './result.ts';
import { haveSameQuestions } from './same-questions.ts';
import { layoutOf, OUTDATED } from './work.ts';

/** The teacher's copy of an assignment, with its lessons parsed. */
export interface MarkingScheme extends Pick<Assignment, 'id' | 'title'> {
  items: readonly GradedItem[];
  /** The items of the earlier versions, newest first. */
  earlier?: readonly (readonly GradedItem[])[];
}

export interface GradedResult {
  file: string;
  result: Result;
  grade: Grade;
  /** The items that `grade` is for, if they are not the scheme's current ones. */
  earlierItems?: readonly GradedItem[];
}

export const gradedItemsOf = (scheme: MarkingScheme, row: Pick<GradedResult, 'earlierItems'>): readonly GradedItem[] =>
  row.earlierItems ?? scheme.items;

export interface RejectedFile {
  file: string;
  reason: string;
}

export interface Remark {
  /** `note` does not suggest that the student did anything wrong. */
  level: 'warning' | 'note';
  text: string;
}

export interface Roster {
  /** In order of the names. */
  rows: (GradedResult & { remarks: Remark[] })[];
  rejected: RejectedFile[];
}

/** Parses the lessons of an assignment. Throws `BadLesson`. */
export function markingSchemeOf(assignment: Assignment, courseSource: CourseSource): MarkingScheme {
  const { id, title, predictions, format } = assignment;
  const isNamedByTitle = isLessonFile(assignment) && id === idsOfLessonFile(title).assignment;
  const parse = (item: AssignmentItem): GradedItem => {
    const lesson = lessonOfItem(item, courseSource);
    return { id: item.id, lesson: isNamedByTitle ? { ...lesson, isNamedByTitle } : lesson, predictions, format };
  };
  // Holds the newest items first. Versions share those that they have in common.
  const parsed = new Map(assignment.items.map((item) => [item, parse(item)]));
  const items = [...parsed.values()];
  const earlier = assignment.earlier?.map((version) =>
    version.map((item) => cached(parsed, item, () => withCorrections(parse(item), [...parsed.values()]))),
  );
  return { id, title, items, ...(earlier && { earlier }) };
}

/** Returns the result with its work under the ids of the scheme's items. Throws `BadResult` if it is another's. */
function matched(scheme: MarkingScheme, result: Result): Result {
  const { id, title } = result.assignment;
  if (!answersTo(scheme, id)) throw new BadResult(t`This result belongs to another assignment: “${title}” (${id}).`);
  const byTitle = idsOfLessonFile(scheme.title);
  if (!isLessonFile(scheme) || id !== byTitle.assignment || !Object.hasOwn(result.items, byTitle.item)) return result;
  const work = result.items[byTitle.item]!;
  const item = scheme.items[0]!;
  if (work.layout !== OUTDATED && !haveSameQuestions(work.layout, layoutOf({ ...item.lesson, isNamedByTitle: true })))
    throw new BadResult(
      t`This result is for a lesson with the same title, “${title}”, but with other questions. Grade it with the file that this student had.`,
    );
  return { ...result, items: { [item.id]: work } };
}

/** Grades one result file, or rejects it with a reason. `text` is null if the file is not text. */
export async function gradeFile(
  scheme: MarkingScheme,
  file: string,
  text: string | null,
  replay: ReplayChallenge,
): Promise<GradedResult | RejectedFile> {
  if (text === null) return { file, reason: encodingProblem() };
  try {
    const result = matched(scheme, readResult(text));
    const { grade, items } = await gradeByVersion([scheme.items, ...(scheme.earlier ?? [])], result, replay);
    const isCurrent = items.length === scheme.items.length && items.every((item, at) => item === scheme.items[at]);
    return { file, result, grade, ...(!isCurrent && { earlierItems: items }) };
  } catch (error) {
    if (error instanceof BadResult) return { file, reason: error.message };
    throw error;
  }
}

/** Builds the class's table. If a student has handed in several times from one browser, the latest file counts. */
export function rosterOf(files: readonly (GradedResult | RejectedFile)[]): Roster {
  const rejected = files.filter((one) => 'reason' in one);
  const graded = files.filter((one) => 'grade' in one);
  const latest = new Map<string, GradedResult>();
  for (const submission of graded.toSorted((a, b) => Date.parse(b.result.date) - Date.parse(a.result.date))) {
    const key = `${submission.result.id} ${nameKey(submission.result.name)}`;
    const kept = latest.get(key);
    if (kept) rejected.push({ file: submission.file, reason: whyReplaced(submission.result, kept) });
    else latest.set(key, submission);
  }
  const students = [...latest.values()].sort((a, b) => compareNames(a.result.name, b.result.name)).map(studentOf);
  return { rows: students.map((one) => ({ ...one.graded, remarks: remarksOn(one, students) })), rejected };
}

function whyReplaced(result: GradedResult['result'], kept: GradedResult): string {
  if (kept.result.date !== result.date) return t`${kept.file} is a later result of the same student.`;
  return JSON.stringify(kept.result) === JSON.stringify(result)
    ? t`This is a duplicate of ${kept.file}.`
    : t`${kept.file} has the same student and date but other work, so one of the two has been edited.`;
}

/** The first collator is slow to create, and every lesson loads this file. */
let collator: Intl.Collator | undefined;
const compareNames = (a: string, b: string): number =>
  (collator ??= new Intl.Collator(undefined, { numeric: true })).compare(a, b);

/**
 * The values by which students are compared. They are computed once, as the page rebuilds the roster after each file.
 */
interface Student {
  graded: GradedResult;
  key: string;
  /** The key of the name, and those of its earlier spellings. */
  spellings: readonly string[];
  replays: ChallengeReplay[];
  /** The result's id, and its runs' hashes and seeds. Two students share none of these unless one has copied. */
  fingerprints: ReadonlySet<string>;
}

function studentOf(graded: GradedResult): Student {
  const { result, grade } = graded;
  const replays = grade.items.flatMap(({ challenges }) => challenges.flatMap(({ replay }) => replay ?? []));
  const marks = [`id ${result.id}`, ...replays.flatMap(({ hash, seed }) => [`hash ${hash}`, `seed ${seed}`])];
  const { name, formerNames = [] } = result;
  const spellings = [name, ...formerNames.filter((former) => areSimilarNames(former, name))].map(nameKey);
  return { graded, key: nameKey(name), spellings, replays, fingerprints: new Set(marks) };
}

function remarksOn(student: Student, all: readonly Student[]): Remark[] {
  const { result, grade } = student.graded;
  const { replays } = student;
  const marks = [...student.fingerprints];
  const seeds = student.spellings.map((name) => studentSeed(result.assignment.id, name));
  const formerNames = result.formerNames?.join(', ');
  const others = all.filter((other) => other !== student);
  const hasSameName = (other: Student): boolean => other.key === student.key;
  const sharesRun = (other: Student): boolean => marks.some((mark) => other.fingerprints.has(mark));
  // True for the same student's file under a corrected name. Both keep their rows, as two students can have similar
  // names.
  const isRespelled = (other: Student): boolean =>
    other.graded.result.id === result.id && other.spellings.some((name) => student.spellings.includes(name));
  const nameOf = ({ graded }: Student): string => graded.result.name;
  const sameRunNames = others
    .filter((other) => !hasSameName(other) && !isRespelled(other) && sharesRun(other))
    .map(nameOf);
  const laterNames = others
    .filter((other) => isRespelled(other) && other.spellings.includes(student.key))
    .map(nameOf)
    .join(', ');
  const challenges = grade.items.flatMap((item) => item.challenges);
  const warnings = [
    result.percent > grade.percent && t`The file claims ${result.percent}\u00a0%.`,
    sameRunNames.length > 0 && t`Same run as ${sameRunNames.join(', ')}.`,
    replays.some((replay) => !seeds.includes(replay.seed)) && t`Recorded under another name.`,
    replays.some(({ match, hints }) => match === 'altered' || hints === null) && t`A recording has been changed.`,
    ...[...grade.items, ...challenges].map(({ failure }) => failure),
  ];
  const notes = [
    student.graded.earlierItems && t`Graded by the earlier version of the assignment that this student had.`,
    formerNames && t`The name was changed from ${formerNames}.`,
    laterNames && t`Also handed in as ${laterNames}.`,
    others.some(hasSameName) && t`Another result has the same name.`,
    Object.values(result.items).some(({ recordings }) => Object.values(recordings).some((one) => one.lacksValues)) &&
      t`The student has kept private values out of an exercise, so it was graded with placeholders.`,
    challenges.some(({ disputedTest }) => disputedTest === 'overruled') &&
      t`Only today's failure test fails this work. Releases up to 1.3.0 had a laxer one, which counts only for an assignment with “swarmscopeAssignment: 1”.`,
    challenges.some(({ disputedTest }) => disputedTest === 'trusted') &&
      t`Today's failure test fails this work. The assignment is of an earlier release, so that verdict was taken from the file.`,
    challenges.some(({ isTrustedLecture }) => isTrustedLecture) &&
      t`The replay misses the goals of an exercise. Its lecture was kept by an earlier release and now plays differently, so that verdict was taken from the file.`,
    replays.some(({ match }) => match === 'adapted') &&
      t`Made with another version of Swarmscope or of a lesson, so the replay is approximate.`,
  ];
  const remarks = (level: Remark['level'], texts: (string | false | undefined)[]): Remark[] =>
    [...new Set(texts)].flatMap((text) => (text ? [{ level, text }] : []));
  return [...remarks('warning', warnings), ...remarks('note', notes)];
}
