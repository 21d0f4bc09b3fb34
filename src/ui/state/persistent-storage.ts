/** Asks the browser not to evict this site's storage. Firefox prompts the user, so call it only when there is work. */
import { readSetting, writeSetting } from './settings.ts';

const STORAGE_KEY = 'swarmscope.persist-asked';

/** A refusal is respected for this long. Browsers that decide by themselves may agree later. */
const ASK_AGAIN_MS = 7 * 24 * 3600 * 1000;

let hasAsked = false;

export async function askForPersistentStorage(): Promise<void> {
  // Pages that are not served over HTTPS have no storage manager.
  const storage: StorageManager | undefined = globalThis.navigator?.storage;
  if (hasAsked || !storage?.persist || Date.now() - Number(readSetting(STORAGE_KEY)) < ASK_AGAIN_MS) return;
  hasAsked = true;
  try {
    if (await storage.persisted()) return;
    writeSetting(STORAGE_KEY, String(Date.now()));
    await storage.persist();
  } catch (error) {
    // Autosave works without it, and reports its own failures.
    console.warn('Persistent storage is not available:', error);
  }
}
