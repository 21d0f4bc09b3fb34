/**
 * Stores autosave entries in IndexedDB. A connection that fails, or that the browser closes, is opened again by the next
 * request. A database that a newer version has upgraded is left alone, and a fallback database is used instead.
 */

import { t } from '@lingui/core/macro';
import type { AutosaveBatch, AutosaveHead } from './autosave-entry.ts';
import type { StoredHead } from './migrate-head.ts';

const NAME = 'swarmscope';
const VERSION = 1;

/**
 * A browser may never answer the request for its database, or never begin a transaction that waits behind another
 * page's. Commands must not wait for ever.
 */
const PATIENCE_MS = 10_000;
const STORES = ['heads', 'batches'];

class NoAnswer extends Error {
  constructor() {
    super(t`its storage does not answer`);
  }
}

export interface EntryUpdate {
  head: AutosaveHead;
  /** Batch 0 replaces all others. */
  batch?: AutosaveBatch;
}

/** Every method rejects while IndexedDB is unavailable. */
export interface AutosaveStore {
  /** Resolves to true if the default database belongs to a newer version. */
  usesFallback(): Promise<boolean>;
  /** Reads the head and writes what `decide` returns, in one transaction. Resolves to that when it has committed. */
  update(id: string, decide: (stored: StoredHead | undefined) => EntryUpdate | null): Promise<EntryUpdate | null>;
  heads(): Promise<StoredHead[]>;
  read(id: string): Promise<{ head: StoredHead; batches: readonly AutosaveBatch[] } | null>;
  drop(id: string): Promise<void>;
}

type Work<Result> = (heads: IDBObjectStore, batches: IDBObjectStore) => Promise<Result>;

const batchesOf = (id: string): IDBKeyRange => IDBKeyRange.bound([id, 0], [id, Number.MAX_SAFE_INTEGER]);

export class IndexedStore implements AutosaveStore {
  #connection: Promise<IDBDatabase> | null = null;
  #isBlocked = false;

  async usesFallback(): Promise<boolean> {
    return (await this.#connect()).name !== NAME;
  }

  update(...[id, decide]: Parameters<AutosaveStore['update']>): Promise<EntryUpdate | null> {
    return this.#transact('readwrite', async (heads, batches) => {
      const update = decide(await answer<StoredHead | undefined>(heads.get(id)));
      if (update?.batch?.number === 0) batches.delete(batchesOf(id));
      if (update?.batch) batches.put(update.batch);
      if (update) heads.put(update.head);
      heads.transaction.commit();
      return update;
    });
  }

  heads(): Promise<StoredHead[]> {
    return this.#transact('readonly', (heads) => answer(heads.getAll()));
  }

  read(id: string): Promise<{ head: StoredHead; batches: readonly AutosaveBatch[] } | null> {
    return this.#transact('readonly', async (heads, batches) => {
      const [head, all] = await Promise.all([
        answer<StoredHead | undefined>(heads.get(id)),
        answer<AutosaveBatch[]>(batches.getAll(batchesOf(id))),
      ]);
      return head ? { head, batches: all } : null;
    });
  }

  drop(id: string): Promise<void> {
    return this.#transact('readwrite', async (heads, batches) => {
      heads.delete(id);
      batches.delete(batchesOf(id));
    });
  }

  /** A browser need not announce that it has closed a connection, so a failure is tried once more on a new one. */
  async #transact<Result>(mode: IDBTransactionMode, work: Work<Result>): Promise<Result> {
    const connection = this.#connect();
    const database = await connection;
    try {
      return await this.#unlessBlocked(database, mode, work);
    } catch (error) {
      if (error instanceof NoAnswer || isNamed(error, 'QuotaExceededError')) throw error;
      database.close();
      if (this.#connection === connection) this.#connection = null;
      return this.#unlessBlocked(await this.#connect(), mode, work);
    }
  }

  /** After a transaction has missed its deadline, others fail at once until one that changes nothing gets its turn. */
  async #unlessBlocked<Result>(database: IDBDatabase, mode: IDBTransactionMode, work: Work<Result>): Promise<Result> {
    if (this.#isBlocked) throw new NoAnswer();
    try {
      return await transact(database, mode, work);
    } catch (error) {
      if (error instanceof NoAnswer && !this.#isBlocked) {
        const probe = database.transaction(STORES, mode);
        this.#isBlocked = true;
        probe.objectStore('heads').getKey('');
        probe.oncomplete = probe.onabort = () => {
          this.#isBlocked = false;
        };
      }
      throw error;
    }
  }

  /** After the deadline, requests fail at once until the browser has answered. */
  #connect(): Promise<IDBDatabase> {
    this.#connection ??= new Promise((resolve, reject) => {
      let isLate = false;
      const deadline = setTimeout(() => {
        isLate = true;
        reject(new NoAnswer());
      }, PATIENCE_MS);
      const onOpen = (database: IDBDatabase): void => {
        if (isLate) this.#connection = Promise.resolve(database);
        resolve(database);
      };
      const onError = (error: unknown): void => {
        this.#connection = null;
        reject(error);
      };
      void open(NAME)
        .catch((error: unknown) =>
          isNamed(error, 'VersionError') ? open(`${NAME}-${VERSION}`) : Promise.reject(error),
        )
        .then(onOpen, onError)
        .finally(() => clearTimeout(deadline));
    });
    return this.#connection;
  }
}

const isNamed = (error: unknown, name: string): boolean => error instanceof DOMException && error.name === name;

function open(name: string): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name, VERSION);
    request.onupgradeneeded = () => {
      request.result.createObjectStore('heads', { keyPath: 'id' });
      request.result.createObjectStore('batches', { keyPath: ['id', 'number'] });
    };
    request.onsuccess = () => {
      // A newer version in another tab may upgrade the database.
      request.result.onversionchange = () => request.result.close();
      resolve(request.result);
    };
    request.onerror = () => reject(request.error);
  });
}

/** Resolves when the transaction has committed. If `work` throws, none of its writes count. */
function transact<Result>(database: IDBDatabase, mode: IDBTransactionMode, work: Work<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(STORES, mode);
    const heads = transaction.objectStore('heads');
    // The deadline is for its beginning, because a large entry takes its time.
    const result = Promise.all([inTime(heads.getKey('')), work(heads, transaction.objectStore('batches'))]).then(
      ([, value]) => value,
    );
    transaction.oncomplete = () => resolve(result);
    transaction.onabort = () => reject(transaction.error ?? new Error('the store gave up'));
    result
      .catch((error: unknown) => {
        reject(error);
        transaction.abort();
      })
      // Aborting throws if the browser has done so already.
      .catch(reject);
  });
}

function inTime(request: IDBRequest): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const deadline = setTimeout(() => reject(new NoAnswer()), PATIENCE_MS);
    void answer(request)
      .then(resolve, reject)
      .finally(() => clearTimeout(deadline));
  });
}

function answer<Value>(request: IDBRequest): Promise<Value> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result as Value);
    request.onerror = () => reject(request.error);
  });
}
