/** Persists in local storage the files that each learner has written on the hosts in each lesson. */
import * as v from 'valibot';
import type { SavedFile } from '../../../protocol/autosave.ts';
import { readSetting, writeSetting } from '../../state/settings.ts';

const STORAGE_KEY = 'swarmscope.lesson-files';
/** The limit for all stored files, which leaves space in local storage for homework. */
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

/** Holds the text of the list. */
export interface FileStorage {
  read(): string | null | undefined;
  /** Returns false if the text was refused. */
  write(text: string): boolean;
}

const LOCAL_STORAGE: FileStorage = {
  read: () => readSetting(STORAGE_KEY),
  write: (text) => writeSetting(STORAGE_KEY, text),
};
const ownStorages = new Map<string | null, FileStorage>();
const storageOf = ({ student }: FileOwner): FileStorage => ownStorages.get(student) ?? LOCAL_STORAGE;

/** For a student on a learning platform, where the page's local storage ends with the page. */
export function keepFilesOf(student: string, storage: FileStorage): void {
  ownStorages.set(student, storage);
}

/** The newest come first. */
const readAll = (storage = LOCAL_STORAGE): StoredFiles[] => v.parse(listSchema, storage.read());

export const readFiles = (owner: FileOwner): StoredFiles | undefined =>
  readAll(storageOf(owner)).find((entry) => isSameOwner(entry, owner));

/** The owners whose last change the storage has refused. */
let unstored: FileOwner[] = [];

/** Returns the stored files, with other tabs' changes. Falls back to `known` if they could not be stored. */
export function latestFiles(owner: FileOwner, known: SavedFile[]): SavedFile[] {
  const files = readFiles(owner)?.files;
  return files === null || unstored.some((one) => isSameOwner(one, owner)) ? known : (files ?? []);
}

export function writeFiles(changed: StoredFiles): void {
  const storage = storageOf(changed);
  const entries = [changed, ...readAll(storage).filter((entry) => !isSameOwner(entry, changed))];
  let spaceLeft = MAX_CHARACTERS;
  const fitted = entries
    .filter(({ files }) => files?.length !== 0)
    .map((entry) => {
      const { length } = JSON.stringify(entry);
      if (length > spaceLeft) return { ...entry, files: null };
      spaceLeft -= length;
      return entry;
    });
  unstored = unstored.filter((one) => !isSameOwner(one, changed));
  if (!storage.write(JSON.stringify(fitted))) unstored.push(changed);
}

export function deleteFilesOf(students: readonly (string | null)[]): void {
  LOCAL_STORAGE.write(JSON.stringify(readAll().filter(({ student }) => !students.includes(student))));
}
