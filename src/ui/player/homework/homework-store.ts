/**
 * The store of the assignments that this browser has received, with the work of every student who has used it. One
 * student per assignment is the current one. Each change rereads local storage (`homework-storage.ts`) before it
 * writes, so that two tabs do not overwrite each other's work.
 */

import { create } from 'zustand';
import { type Assignment, nameKey } from '../../../course/grading/assignment.ts';
import { withoutEarlierVersions } from '../../../course/grading/earlier-versions.ts';
import type { Result } from '../../../course/grading/result.ts';
import { setAbsentStudents } from '../../state/cluster-owner.ts';
import { askForPersistentStorage } from '../../state/persistent-storage.ts';
import {
  onChangeInOtherTab,
  type ReceivedAssignment,
  readReceived,
  readStudents,
  removeStoredAssignment,
  type StudentWork,
  storedAssignmentIds,
  writeReceived,
  writeStudents,
} from './homework-storage.ts';

/** An assignment with the work of the student who is taking it. */
export interface Homework extends ReceivedAssignment, StudentWork {
  /** The work of the other students who have used this browser. */
  others: readonly StudentWork[];
  /** True in a learning platform (SCORM), which names the student and stores the work instead of the browser. */
  isOnPlatform: boolean;
  /** Each flag is set if local storage has refused that data. */
  unsaved: { assignment: boolean; work: boolean };
}

export interface HomeworkState {
  homework: readonly Homework[];
  /** The id of the assignment that the dialog shows. */
  shown: string | null;
}

const allSaved: Homework['unsaved'] = { assignment: false, work: false };

export const useHomework = create<HomeworkState>()(() => ({
  homework: storedAssignmentIds().flatMap((id) => readHomework(id) ?? []),
  shown: null,
}));

export function homeworkOf({ homework }: HomeworkState, assignmentId: string | null): Homework | undefined {
  return homework.find(({ assignment }) => assignment.id === assignmentId);
}

export const chooseHomework = (shown: string): void => useHomework.setState({ shown });

const findHomework = (assignmentId: string): Homework | undefined => homeworkOf(useHomework.getState(), assignmentId);

function newStudent(name = ''): StudentWork {
  const id = [...crypto.getRandomValues(new Uint32Array(3))].map((part) => part.toString(36)).join('');
  return { id, name, formerNames: [], items: {}, reached: {} };
}

export const studentIdsOf = ({ id, formerIds = [] }: StudentWork): string[] => [...formerIds, id];

export function studentsOf(homework: Homework): StudentWork[] {
  const { id, formerIds, name, formerNames, items, reached, otherVersions, others } = homework;
  return [{ id, formerIds, name, formerNames, items, reached, otherVersions }, ...others];
}

/** Turns a list of students into the fields of a `Homework`. The first is the one at work. */
function withStudents([current = newStudent(), ...others]: readonly StudentWork[]): StudentWork &
  Pick<Homework, 'others'> {
  // The optional fields are named, so that they replace those of the previous student.
  return { ...current, otherVersions: current.otherVersions, formerIds: current.formerIds, others };
}

function readHomework(id: string): Homework | null {
  const received = readReceived(id);
  return received && { ...received, ...withStudents(readStudents(id)), isOnPlatform: false, unsaved: allSaved };
}

function upsertHomework(changed: Homework): void {
  const before = findHomework(changed.assignment.id);
  useHomework.setState(({ homework }) => ({
    homework: before ? homework.map((one) => (one === before ? changed : one)) : [...homework, changed],
  }));
}

/** Returns the stored work, together with what this tab could not store. */
function latestStudents(homework: Homework): StudentWork[] {
  const inMemory = studentsOf(homework);
  const saved = homework.isOnPlatform ? [] : readStudents(homework.assignment.id);
  if (saved.length > 0 && !homework.unsaved.work) return saved;
  const merged = inMemory.map((student) => {
    const { items, reached } = saved.find(({ id }) => id === student.id) ?? student;
    return { ...student, items: { ...items, ...student.items }, reached: { ...reached, ...student.reached } };
  });
  return [...merged, ...saved.filter(({ id }) => !inMemory.some((student) => student.id === id))];
}

/** Changes the list of an assignment's students and stores it. An assignment that is still unsaved is stored too. */
export function changeStudents(assignmentId: string, change: (students: StudentWork[]) => StudentWork[]): void {
  const homework = findHomework(assignmentId);
  if (!homework) return;
  const changed = { ...homework, ...withStudents(change(latestStudents(homework))) };
  if (homework.isOnPlatform) return upsertHomework(changed);
  if (changed.name !== '') void askForPersistentStorage();
  // Writes the work first in case storage is nearly full, because only the assignment can be fetched again.
  const isWorkUnsaved = !writeStudents(assignmentId, studentsOf(changed));
  upsertHomework({
    ...changed,
    unsaved: { work: isWorkUnsaved, assignment: homework.unsaved.assignment && !writeReceived(homework) },
  });
}

/** Adds an assignment, or updates the one with its id. The work on it stays. */
export function receiveAssignment(received: Assignment, origin: string | null): void {
  const assignment = withoutEarlierVersions(received);
  const before = findHomework(assignment.id) ?? { ...withStudents([]), isOnPlatform: false, unsaved: allSaved };
  upsertHomework({ ...before, assignment, origin, unsaved: { ...before.unsaved, assignment: !before.isOnPlatform } });
  // This stores the assignment, which is marked as unsaved above.
  changeStudents(assignment.id, (students) => students);
}

/** Loads the work that a learning platform (SCORM) has stored. The name is then fixed, and no file is handed in. */
export function restoreHomework(
  assignment: Assignment,
  name: string,
  items: Result['items'],
  key = nameKey(name),
): void {
  const student = { id: `platform ${key}`, name, formerNames: [], items, reached: {} };
  upsertHomework({ assignment, origin: null, ...student, others: [], isOnPlatform: true, unsaved: allSaved });
}

export function changeStudent(
  assignmentId: string,
  studentId: string,
  change: (student: StudentWork) => Partial<StudentWork>,
): void {
  changeStudents(assignmentId, (students) =>
    students.map((student) => (student.id === studentId ? { ...student, ...change(student) } : student)),
  );
}

export const hasBegun = ({ items }: StudentWork): boolean => Object.keys(items).length > 0;

export function studentNamed(students: readonly StudentWork[], name: string): StudentWork | undefined {
  return students.find((student) => nameKey(student.name) === nameKey(name));
}

/** Sets a student's name. They keep their work, and replace a student with the same name who has none. */
export function nameStudent(assignmentId: string, studentId: string, name: string): void {
  const isOtherName = (other: string): boolean => nameKey(other) !== nameKey(name);
  const named = (student: StudentWork): StudentWork => {
    const formerNames = [...student.formerNames, student.name].filter(isOtherName);
    // A renamed student without work gets a new id. Somebody may have handed in an empty result under the old one,
    // and two results with one id look like a copy.
    const keepsId = hasBegun(student) || formerNames.length === 0;
    return keepsId ? { ...student, name, formerNames } : { ...newStudent(name), formerIds: studentIdsOf(student) };
  };
  changeStudents(assignmentId, (students) =>
    students
      .filter((student) => student.id === studentId || hasBegun(student) || isOtherName(student.name))
      .map((student) => (student.id === studentId ? named(student) : student)),
  );
}

/** Puts the current work aside, and continues that of the earlier student with this name or begins afresh. */
export function switchStudent(assignmentId: string, name = ''): void {
  changeStudents(assignmentId, (students) => {
    // An earlier release allowed several students with one name. They are chosen in turn.
    const next = studentNamed(students.toReversed(), name) ?? newStudent(name);
    return [next, ...students.filter((student) => student !== next && student.name !== '')];
  });
}

/** Deletes one student's work. The assignment goes with it, unless somebody else has used it in this browser. */
export function removeHomework(assignmentId: string, studentId: string): void {
  const homework = findHomework(assignmentId);
  if (!homework) return;
  const others = latestStudents(homework).filter(({ id, name }) => id !== studentId && name !== '');
  // Nobody is at work afterwards, so that the next visitor does not continue under another's name.
  if (others.length > 0) return changeStudents(assignmentId, () => [newStudent(), ...others]);
  removeStoredAssignment(assignmentId);
  useHomework.setState(({ homework }) => ({
    homework: homework.filter(({ assignment }) => assignment.id !== assignmentId),
  }));
}

function publishAbsentStudents({ homework }: HomeworkState): void {
  setAbsentStudents(homework.flatMap(({ others }) => others.flatMap(studentIdsOf)));
}

publishAbsentStudents(useHomework.getState());
useHomework.subscribe(publishAbsentStudents);

onChangeInOtherTab((id, part) => {
  const homework = findHomework(id);
  if (homework?.isOnPlatform) return;
  if (part === 'removed')
    return useHomework.setState((state) => ({ homework: state.homework.filter((one) => one !== homework) }));
  const changed = homework
    ? { ...homework, ...(part === 'assignment' && readReceived(id)), ...withStudents(latestStudents(homework)) }
    : readHomework(id);
  if (changed) upsertHomework(changed);
});
