/**
 * The browser's real storage, for what the platform does not hold. Everyone who uses this browser shares it, so each
 * entry belongs to an owner.
 */
import type { MarkingScheme } from '../../../../course/grading/roster.ts';
import { sha256 } from '../../../../lib/sha256.ts';
import type { FileStorage } from '../../../player/store/stored-files.ts';
import type { PlatformSession } from './platform-session.ts';

/** `private-storage.js` leaves the real local storage under this name. */
declare const window: { browserStorage: Storage };

/** Returns null if nothing may be kept: the visit is not recorded, or the platform does not say who the student is. */
export function ownerOf(scheme: MarkingScheme, { isRecorded, studentId, studentName }: PlatformSession): string | null {
  return isRecorded && studentName !== '' ? sha256(JSON.stringify([scheme.id, studentId, studentName])) : null;
}

/** Returns undefined if the storage is blocked or full. */
export function withStorage<Value>(use: (storage: Storage) => Value): Value | undefined {
  try {
    return use(window.browserStorage);
  } catch (error) {
    if (error instanceof DOMException) return undefined;
    throw error;
  }
}

/** Returns false if the storage is blocked or full. */
export function writeStored(key: string, text: string): boolean {
  const write = (storage: Storage): true => {
    storage.setItem(key, text);
    return true;
  };
  return withStorage(write) ?? false;
}

/** All students share one list and its limit, so that their files cannot fill the platform's storage. */
const FILES_KEY = 'swarmscope.scorm.files';

export const storedFiles: FileStorage = {
  read: () => withStorage((storage) => storage.getItem(FILES_KEY)),
  write: (text) => writeStored(FILES_KEY, text),
};
