/**
 * Classifies the files that a teacher adds for grading, and finds the teacher's copy of the assignment. That copy
 * decides every score. A student can hand in an assignment file too, so one from a folder or a zip is only offered.
 */
import { t } from '@lingui/core/macro';
import { lessonFileOf } from '../../../../course/format/lesson-formats.ts';
import { BadLesson } from '../../../../course/format/markdown/mistake.ts';
import type { CourseSource } from '../../../../course/grading/assignment.ts';
import { answersTo, readAssignment, writeAssignment } from '../../../../course/grading/assignment-file.ts';
import { BadResult, readResult } from '../../../../course/grading/result.ts';
import { markingSchemeOf, type RejectedFile } from '../../../../course/grading/roster.ts';
import { unpackFiles } from '../../../../course/grading/unpack.ts';
import { decodeTextFile, encodingProblem } from '../../../../course/opening/text-file.ts';
import { MERGED_LESSONS } from '../../../../course/outline.ts';
import { bytesOf } from '../../../../lib/blob-bytes.ts';
import type { ChosenFile } from '../../../components/chosen-files.ts';
import { useOwnAssignments } from '../../../player/homework/own-assignments.ts';
import { draftProblem, isWrittenHere, normalizeLesson, useUserLessons } from '../../../player/store/user-lessons.ts';
import { courseSource } from '../../../player/store/whole-course.ts';
import {
  type AssignmentCopy,
  addClassFiles,
  adoptCopy,
  type ClassResults,
  clearClass,
  type ResultFile,
  rejectCopy,
  reportClassFailure,
  useClassResults,
  whileReading,
} from './results-store.ts';

const get = useClassResults.getState;

const currentSource: CourseSource = (id) => courseSource(MERGED_LESSONS.get(id) ?? id);

/** Only a result has `text`, and only a rejected file has `reason`. */
type ClassifiedFile = ResultFile | AssignmentCopy | RejectedFile;

/** With `mayBeAnotherClass`, the files replace the present class if none of them belongs to its assignment. */
export async function addFiles(
  chosen: Promise<readonly ChosenFile[]>,
  { mayBeAnotherClass = false } = {},
): Promise<void> {
  await whileReading(async () => {
    const files = await classifyFiles(await chosen);
    if (files.length === 0) return reportClassFailure(t`There are no files in what you added.`);
    const results = files.filter((one) => 'text' in one);
    const copies = files.filter((one): one is AssignmentCopy => 'assignment' in one && !('text' in one));
    const inUse = get().copy?.assignment;
    const commonId = mostCommonAssignment(get().results)?.id;
    const belongs = ({ assignment: { id } }: ResultFile): boolean => (inUse ? answersTo(inUse, id) : id === commonId);
    if (mayBeAnotherClass && !results.some(belongs)) clearClass();
    const unusable = files.filter((one) => 'reason' in one);
    addClassFiles(results, copies, unusable);
    const copy = get().copy ? undefined : trustedCopy(copies);
    if (copy) gradeAgainst(copy);
  });
}

/** Uses a file that the teacher has chosen as their copy. */
export async function chooseCopyFile(chosen: readonly ChosenFile[]): Promise<void> {
  await whileReading(async () => {
    const [classified] = await classifyFiles(chosen);
    if (classified && 'reason' in classified) reportClassFailure(`${classified.file}: ${classified.reason}`);
    else if (!classified || 'text' in classified)
      reportClassFailure(t`This is not the file of an assignment or a lesson.`);
    else gradeAgainst(classified);
  });
}

/** Grades all results against this copy, unless it has the same content as the one in use. */
export function gradeAgainst(copy: AssignmentCopy): void {
  const current = get().copy;
  if (current && isSameCopy(current, copy)) return;
  try {
    adoptCopy(copy, markingSchemeOf(copy.assignment, currentSource));
  } catch (error) {
    if (!(error instanceof BadLesson)) throw error;
    rejectCopy(error.message);
  }
}

/** Returns the assignment that most results name. */
export function mostCommonAssignment(results: readonly ResultFile[]): ResultFile['assignment'] | undefined {
  const counts = new Map<string, number>();
  for (const { assignment } of results) counts.set(assignment.id, (counts.get(assignment.id) ?? 0) + 1);
  const maxCount = Math.max(...counts.values());
  return results.find(({ assignment }) => counts.get(assignment.id) === maxCount)?.assignment;
}

/** Returns the added assignment files that differ from the copy in use, with that as their reason. */
export function unusedCopies({ copy, foundCopies }: Pick<ClassResults, 'copy' | 'foundCopies'>): RejectedFile[] {
  return foundCopies
    .filter((found) => copy && !isSameCopy(found, copy))
    .map(({ file }) => ({
      file: file ?? '',
      reason: t`This is an assignment or a lesson, not a result. It was not used.`,
    }));
}

/** Lists the teacher's assignments in this browser, and the lessons written here, which students can hand in alone. */
export function storedCopies(): AssignmentCopy[] {
  const lessons = useUserLessons
    .getState()
    .lessons.filter((lesson) => isWrittenHere(lesson) && draftProblem(lesson) === null)
    .map((lesson) => readAssignment(lessonFileOf(normalizeLesson(lesson)).text, currentSource));
  return [...useOwnAssignments.getState().assignments, ...lessons].map((assignment) => ({ assignment, file: null }));
}

/** Returns a copy that needs no confirmation: one stored in this browser, or a single file outside any folder. */
function trustedCopy(added: readonly AssignmentCopy[]): AssignmentCopy | undefined {
  const id = mostCommonAssignment(get().results)?.id;
  const storedAssignment = useOwnAssignments.getState().assignments.find((assignment) => assignment.id === id);
  if (storedAssignment) return { assignment: storedAssignment, file: null };
  const [only, ...others] = added.filter(({ assignment }) => id === undefined || answersTo(assignment, id));
  return others.length === 0 && !only?.file?.includes('/') ? only : undefined;
}

const isSameCopy = (a: AssignmentCopy, b: AssignmentCopy): boolean =>
  writeAssignment(a.assignment) === writeAssignment(b.assignment);

async function classifyFiles(chosen: readonly ChosenFile[]): Promise<ClassifiedFile[]> {
  const files: ClassifiedFile[] = [];
  const ordered = chosen.toSorted((a, b) => a.path.localeCompare(b.path));
  for await (const entry of unpackFiles(ordered))
    files.push('blob' in entry ? await classifyFile(entry.file, entry.blob) : entry);
  return files;
}

async function classifyFile(file: string, blob: Blob): Promise<ClassifiedFile> {
  const bytes = await bytesOf(blob);
  if (!bytes) return { file, reason: t`This file cannot be read.` };
  const text = decodeTextFile(bytes);
  if (text === null) return { file, reason: encodingProblem() };
  try {
    const isAssignment = /\.(md|markdown|lesson\.json)$/i.test(file) || text.startsWith('---');
    if (isAssignment && !text.includes('"swarmscopeResult"'))
      return { file, assignment: readAssignment(text, currentSource) };
    return { file, text, assignment: readResult(text).assignment };
  } catch (error) {
    if (error instanceof BadResult) return { file, reason: error.message };
    if (!(error instanceof BadLesson)) throw error;
    return { file, reason: t`This is not a result, and it cannot be read as an assignment. ${error.message}` };
  }
}
