/**
 * Stores autosave entries in IndexedDB. A database that a newer version has upgraded is left alone, and a fallback
 * database is used instead.
 */
import type { AutosaveBatch, AutosaveHead } from './autosave-entry.ts';

const NAME = 'swarmscope';
const VERSION = 1;

export interface AutosaveStore {
  /** True if the default database belongs to a newer version, so a fallback is used. */
  readonly usesFallbackStore: boolean;
  /** Writes both in one transaction, and resolves when it has committed. */
  put(head: AutosaveHead, batch: AutosaveBatch | null): Promise<void>;
  heads(): Promise<AutosaveHead[]>;
  read(id: string): Promise<{ head: AutosaveHead; batches: AutosaveBatch[] } | null>;
  drop(id: string): Promise<void>;
}

/** Rejects where IndexedDB is unavailable (private windows, pages opened from a file). */
export async function openAutosaveStore(): Promise<AutosaveStore> {
  try {
    return storeOn(await open(NAME), false);
  } catch (error) {
    if (!(error instanceof DOMException) || error.name !== 'VersionError') throw error;
    return storeOn(await open(`${NAME}-${VERSION}`), true);
  }
}

function open(name: string): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name, VERSION);
    request.onupgradeneeded = () => {
      request.result.createObjectStore('heads', { keyPath: 'id' });
      request.result.createObjectStore('batches', { keyPath: ['id', 'number'] });
    };
    request.onsuccess = () => {
      // A newer version in another tab may upgrade the database. This tab then continues without autosave.
      request.result.onversionchange = () => request.result.close();
      resolve(request.result);
    };
    request.onerror = () => reject(request.error);
  });
}

function storeOn(database: IDBDatabase, usesFallbackStore: boolean): AutosaveStore {
  const inBoth = (mode: IDBTransactionMode) => {
    const transaction = database.transaction(['heads', 'batches'], mode);
    return {
      heads: transaction.objectStore('heads'),
      batches: transaction.objectStore('batches'),
      done: ended(transaction),
    };
  };
  const batchesOf = (id: string) => IDBKeyRange.bound([id, 0], [id, Number.MAX_SAFE_INTEGER]);
  return {
    usesFallbackStore,
    async put(head, batch) {
      const { heads, batches, done } = inBoth('readwrite');
      if (batch) batches.put(batch);
      heads.put(head);
      heads.transaction.commit();
      await done;
    },
    async heads() {
      return answer<AutosaveHead[]>(inBoth('readonly').heads.getAll());
    },
    async read(id) {
      const { heads, batches } = inBoth('readonly');
      const [head, all] = await Promise.all([
        answer<AutosaveHead | undefined>(heads.get(id)),
        answer<AutosaveBatch[]>(batches.getAll(batchesOf(id))),
      ]);
      return head ? { head, batches: all } : null;
    },
    async drop(id) {
      const { heads, batches, done } = inBoth('readwrite');
      heads.delete(id);
      batches.delete(batchesOf(id));
      await done;
    },
  };
}

function answer<Value>(request: IDBRequest): Promise<Value> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result as Value);
    request.onerror = () => reject(request.error);
  });
}

function ended(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve();
    transaction.onabort = () => reject(transaction.error ?? new Error('the store gave up'));
  });
}
