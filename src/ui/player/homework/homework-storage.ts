/**
 * Keeps assignments and the work on them in local storage, apart from the learner's own progress. An assignment can be
 * large and rarely changes, so it has another key than its work.
 */
import * as v from 'valibot';
import {
  type Assignment,
  formatSchema,
  instructionsSchema,
  predictionsSchema,
} from '../../../course/grading/assignment.ts';
import { type ItemResult, itemResultSchema, type Result } from '../../../course/grading/result.ts';
import { readSetting, writeSetting } from '../../state/settings.ts';

export interface ReceivedAssignment {
  assignment: Assignment;
  /** The host that served it, its file's name, or one of `link`, `lesson-link` and `saved-page`. Null for the teacher's own. */
  origin: string | null;
}

export interface ItemVersion {
  item: string;
  result: ItemResult;
  reached: number;
}

/** One student's work on an assignment. `id` is that of their result files, and `name` is empty until it is entered. */
export interface StudentWork extends Required<Pick<Result, 'id' | 'name' | 'formerNames' | 'items'>> {
  /** The furthest step of each item. One past the last means that the item is finished. */
  reached: Readonly<Record<string, number>>;
  /** The work on other versions of the items than those in `items`. */
  otherVersions?: readonly ItemVersion[] | undefined;
  /** The student's earlier ids. Entering a name before any work changes the id, but autosaves keep the old one. */
  formerIds?: readonly string[] | undefined;
}

const ASSIGNMENT_KEY_PREFIX = 'swarmscope.homework.assignment.';
const WORK_KEY_PREFIX = 'swarmscope.homework.work.';

const json = v.pipe(v.string(), v.parseJson());
const step = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

export const receivedSchema = v.object({
  assignment: v.object({
    id: v.string(),
    title: v.string(),
    instructions: instructionsSchema,
    predictions: predictionsSchema,
    format: v.optional(formatSchema),
    items: v.array(v.object({ id: v.string(), source: v.exactOptional(v.string()) })),
  }),
  origin: v.nullable(v.string()),
});

/** A file is accepted whole or not at all. */
export const studentSchema = v.object({
  id: v.string(),
  name: v.string(),
  formerNames: v.array(v.string()),
  formerIds: v.optional(v.array(v.string())),
  items: v.record(v.string(), itemResultSchema),
  reached: v.record(v.string(), step),
  otherVersions: v.optional(v.array(v.object({ item: v.string(), result: itemResultSchema, reached: step }))),
});

/** In storage, a damaged item is dropped, so that the others survive. */
const studentsSchema = v.pipe(
  json,
  v.array(
    v.object({
      ...studentSchema.entries,
      formerNames: v.fallback(studentSchema.entries.formerNames, []),
      formerIds: v.fallback(studentSchema.entries.formerIds, undefined),
      items: v.pipe(
        v.record(v.string(), v.fallback(v.nullable(itemResultSchema), null)),
        v.transform((items) =>
          Object.fromEntries(Object.entries(items).flatMap(([id, item]) => (item ? [[id, item] as const] : []))),
        ),
      ),
      reached: v.fallback(studentSchema.entries.reached, {}),
      otherVersions: v.fallback(studentSchema.entries.otherVersions, undefined),
    }),
  ),
);

export const readReceived = (id: string): ReceivedAssignment | null =>
  v.parse(v.fallback(v.nullable(v.pipe(json, receivedSchema)), null), readSetting(ASSIGNMENT_KEY_PREFIX + id));

/** Returns the work of each student who has used this browser, the current student's first. */
export const readStudents = (id: string): StudentWork[] =>
  v.parse(v.fallback(studentsSchema, []), readSetting(WORK_KEY_PREFIX + id));

/** Both writers return false if the storage is full or blocked. */
export const writeReceived = ({ assignment, origin }: ReceivedAssignment): boolean =>
  writeSetting(ASSIGNMENT_KEY_PREFIX + assignment.id, JSON.stringify({ assignment, origin }));

export const writeStudents = (id: string, students: readonly StudentWork[]): boolean =>
  writeSetting(WORK_KEY_PREFIX + id, JSON.stringify(students));

export function removeStoredAssignment(id: string): void {
  for (const key of [WORK_KEY_PREFIX + id, ASSIGNMENT_KEY_PREFIX + id])
    if (readSetting(key) !== null) localStorage.removeItem(key);
}

export function storedAssignmentIds(): string[] {
  try {
    const keys = Object.keys(globalThis.localStorage ?? {}).filter((key) => key.startsWith(ASSIGNMENT_KEY_PREFIX));
    return keys.map((key) => key.slice(ASSIGNMENT_KEY_PREFIX.length)).sort();
  } catch (error) {
    // Blocked storage holds nothing. The first write reports it.
    if (error instanceof DOMException) return [];
    throw error;
  }
}

/** Reports the id of each assignment that another tab changes. */
export function onChangeInOtherTab(listener: (id: string, part: 'assignment' | 'work' | 'removed') => void): void {
  globalThis.addEventListener?.('storage', ({ key, newValue }) => {
    if (key?.startsWith(ASSIGNMENT_KEY_PREFIX))
      listener(key.slice(ASSIGNMENT_KEY_PREFIX.length), newValue ? 'assignment' : 'removed');
    else if (key?.startsWith(WORK_KEY_PREFIX) && newValue) listener(key.slice(WORK_KEY_PREFIX.length), 'work');
  });
}
