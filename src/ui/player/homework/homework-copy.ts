/** Copies one student's assignments for a file, and merges such a copy into this browser's. */
import * as v from 'valibot';
import { areSimilarNames, nameKey } from '../../../course/grading/assignment.ts';
import type { ItemResult } from '../../../course/grading/result.ts';
import { addWork } from '../../../course/grading/score.ts';
import { isSameLayout, redactForFile, withoutRightAnswers } from '../../../course/grading/work.ts';
import {
  type ItemVersion,
  type ReceivedAssignment,
  receivedSchema,
  type StudentWork,
  studentSchema,
} from './homework-storage.ts';
import {
  changeStudents,
  type Homework,
  hasBegun,
  homeworkOf,
  receiveAssignment,
  studentIdsOf,
  studentNamed,
  studentsOf,
  useHomework,
} from './homework-store.ts';

export interface HomeworkCopy extends ReceivedAssignment {
  student: StudentWork;
}

export const homeworkCopySchema: v.GenericSchema<unknown, HomeworkCopy> = v.object({
  ...receivedSchema.entries,
  student: studentSchema,
});

/**
 * Returns the assignments of the student who is at `running`, and never the work of others who use this browser. Without
 * `running`, the student is known only if every assignment is at work under one name.
 */
export function copyHomework(all: readonly Homework[], running?: Homework): HomeworkCopy[] {
  const names = running ? [running.name] : all.flatMap(({ name }) => name || []);
  const [name] = names;
  if (name === undefined || !names.every((other) => areSimilarNames(other, name))) return [];
  return all.flatMap((homework) => {
    const students = studentsOf(homework);
    // A student may spell their name differently in each assignment.
    const isOnlyStudent = students.length === 1 && homework.name !== '' && areSimilarNames(homework.name, name);
    const student = isOnlyStudent ? students[0] : studentNamed(students, name);
    const { assignment, origin, isOnPlatform } = homework;
    return student && !isOnPlatform ? [{ assignment, origin, student: withoutAnswerKey(student) }] : [];
  });
}

function withoutAnswerKey({ items, otherVersions, ...student }: StudentWork): StudentWork {
  const redacted = ({ result, ...version }: ItemVersion): ItemVersion => ({
    ...version,
    result: { ...result, layout: withoutRightAnswers(result.layout) },
  });
  return { ...student, items: redactForFile(items), otherVersions: otherVersions?.map(redacted) };
}

/** Adds what this browser lacks. Its own version of the assignment stays, and so does the student who is at work. */
export function mergeHomework({ assignment, origin, student }: HomeworkCopy): void {
  if (!homeworkOf(useHomework.getState(), assignment.id)) receiveAssignment(assignment, origin);
  const hasSameId = (local: StudentWork): boolean => studentIdsOf(student).includes(local.id);
  changeStudents(assignment.id, (students) => {
    const same = students.find(hasSameId) ?? students.find(({ name }) => nameKey(name) === nameKey(student.name));
    if (same) return students.map((local) => (local === same ? mergeStudent(local, student) : local));
    const [current, ...others] = students;
    return current && (current.name !== '' || hasBegun(current)) ? [...students, student] : [student, ...others];
  });
}

const versionsOf = ({ items, reached, otherVersions = [] }: StudentWork): ItemVersion[] => [
  ...Object.entries(items).map(([item, result]) => ({ item, result, reached: reached[item] ?? 0 })),
  ...otherVersions,
];

function mergeStudent(local: StudentWork, copy: StudentWork): StudentWork {
  const versions = versionsOf(local);
  for (const added of versionsOf(copy)) {
    const at = versions.findIndex(
      ({ item, result }) => item === added.item && isSameLayout(result.layout, added.result.layout),
    );
    const { result, reached } = versions[at] ?? added;
    const merged = { ...added, result: mergeItem(result, added.result), reached: Math.max(reached, added.reached) };
    versions[at < 0 ? versions.length : at] = merged;
  }
  const latest = versions.filter((version) => version === versions.find(({ item }) => item === version.item));
  // With the copy's id, a later result replaces one that was handed in before the work was lost.
  const id = hasBegun(local) ? local.id : copy.id;
  return {
    id,
    name: local.name,
    formerNames: [...new Set([...local.formerNames, ...copy.formerNames, copy.name])].filter(
      (name) => nameKey(name) !== nameKey(local.name),
    ),
    formerIds: [...new Set([...studentIdsOf(local), ...studentIdsOf(copy)])].filter((former) => former !== id),
    items: Object.fromEntries(latest.map(({ item, result }) => [item, result])),
    reached: { ...local.reached, ...Object.fromEntries(latest.map(({ item, reached }) => [item, reached])) },
    otherVersions: versions.filter((version) => !latest.includes(version)),
  };
}

/** An answer of this browser stands, help stays counted, and a challenge keeps the recording that has decided it. */
export function mergeItem(local: ItemResult, copy: ItemResult): ItemResult {
  const isDecided = ({ work }: ItemResult, step: string): boolean => Boolean(work[step]?.solved || work[step]?.shown);
  const decisive = Object.entries(copy.recordings).filter(([step]) => isDecided(copy, step) && !isDecided(local, step));
  const guesses = [...new Set([...(local.guesses ?? []), ...(copy.guesses ?? [])])];
  return {
    layout: local.layout,
    work: addWork(local.work, copy.work),
    recordings: { ...copy.recordings, ...local.recordings, ...Object.fromEntries(decisive) },
    ...(guesses.length > 0 && { guesses }),
  };
}
