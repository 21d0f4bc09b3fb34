/** Stores the files that each learner has written in each lesson. */
import * as v from 'valibot';
import { readSetting, writeSetting } from '../../state/settings.ts';

const SETTING = 'swarmscope.lesson-files';
/** Homework shares the local storage, and must find room there. */
const MAX_CHARACTERS = 500_000;

const entrySchema = v.object({
  lesson: v.string(),
  /** Null outside an assignment. */
  student: v.nullable(v.string()),
  /** The furthest step at that time. */
  step: v.number(),
  /** Null if there was no room for them. */
  files: v.nullable(v.array(v.object({ host: v.string(), path: v.string(), text: v.string() }))),
});
const listSchema = v.fallback(v.pipe(v.string(), v.parseJson(), v.array(entrySchema)), []);

export type StoredFiles = v.InferOutput<typeof entrySchema>;
export type FileOwner = Pick<StoredFiles, 'lesson' | 'student'>;

export const isSameOwner = (a: FileOwner, b: FileOwner): boolean => a.lesson === b.lesson && a.student === b.student;

/** The newest come first. */
const readAll = (): StoredFiles[] => v.parse(listSchema, readSetting(SETTING));

export const readFiles = (owner: FileOwner): StoredFiles | undefined =>
  readAll().find((entry) => isSameOwner(entry, owner));

export function writeFiles(changed: StoredFiles): void {
  const entries = [changed, ...readAll().filter((entry) => !isSameOwner(entry, changed))];
  let room = MAX_CHARACTERS;
  const fitted = entries
    .filter(({ files }) => files?.length !== 0)
    .map((entry) => {
      const { length } = JSON.stringify(entry);
      if (length > room) return { ...entry, files: null };
      room -= length;
      return entry;
    });
  writeSetting(SETTING, JSON.stringify(fitted));
}

export function deleteFilesOf(students: readonly (string | null)[]): void {
  writeSetting(SETTING, JSON.stringify(readAll().filter(({ student }) => !students.includes(student))));
}
