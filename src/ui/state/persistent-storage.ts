/** Asks the browser not to evict this site's storage. Firefox prompts the user, so call it only when there is work. */
import { create } from 'zustand';
import { readSetting, writeSetting } from './settings.ts';

const STORAGE_KEY = 'swarmscope.persist-asked';

/** A refusal is respected for this long. Browsers that decide by themselves may agree later. */
const ASK_AGAIN_MS = 7 * 24 * 3600 * 1000;

let hasAsked = false;

/** True once the browser has promised to keep this site's storage. */
export const usePersistence = create<{ isPersisted: boolean }>()(() => ({ isPersisted: false }));

/**
 * Returns true for Safari, and for every browser on iOS. They delete a site's storage after seven days of use without a
 * visit. No feature reveals that, and Chromium names WebKit too.
 */
export const isWebKit = (): boolean => /^(?!.*(Chrom(e|ium)\/|Android)).*AppleWebKit\//.test(navigator.userAgent);

/** Returns whether the storage is persistent, without asking for it. */
export async function checkPersistence(): Promise<boolean> {
  // Pages that are not served over HTTPS have no storage manager.
  const storage: StorageManager | undefined = globalThis.navigator?.storage;
  const isPersisted = (await storage?.persisted?.().catch(warnUnavailable)) === true;
  usePersistence.setState({ isPersisted });
  return isPersisted;
}

/** Autosave works without persistence, and reports its own failures. */
function warnUnavailable(error: unknown): false {
  console.warn('Persistent storage is not available:', error);
  return false;
}

export async function askForPersistentStorage(): Promise<void> {
  const storage: StorageManager | undefined = globalThis.navigator?.storage;
  if (hasAsked || !storage?.persist || Date.now() - Number(readSetting(STORAGE_KEY)) < ASK_AGAIN_MS) return;
  hasAsked = true;
  if (await checkPersistence()) return;
  writeSetting(STORAGE_KEY, String(Date.now()));
  usePersistence.setState({ isPersisted: await storage.persist().catch(warnUnavailable) });
}
