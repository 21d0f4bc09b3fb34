/**
 * Reads and writes one browser tab's autosave entries. Each loaded cluster gets its own entry, which the tab locks
 * against other tabs. Reopening one takes three calls: `take` locks and reads it, `own` makes it current after its
 * inputs have been replayed, and `release` cleans up. An entry that the store has refused stays in memory, where it can
 * be listed and opened, until a write succeeds.
 */

import { type AutosaveSummary, hasWork } from '../../protocol/autosave.ts';
import type { ReplayReport } from '../../protocol/replay.ts';
import { InvalidSessionError, isSameEngine } from '../../sandbox/saved/saved-session.ts';
import { continuesEntry, type RestoredEntry, UnreadableEntryError } from './autosave-api.ts';
import {
  readSavedShells,
  restoreEntry,
  type SavedShells,
  type StoredEntry,
  summaryOf,
  withoutTerminals,
} from './autosave-entry.ts';
import type { AutosaveStore } from './autosave-store.ts';
import { lockEntry, lockedEntries } from './entry-locks.ts';
import { type AutosaveState, EntryWriter } from './entry-writer.ts';
import { migrateHead } from './migrate-head.ts';

/** This many entries without user work are kept, because Back can return to them. */
const MAX_UNUSED_ENTRIES = 12;

export abstract class TabEntries {
  readonly #store: AutosaveStore;
  readonly #locks: LockManager | undefined;
  /** The entry of the cluster that is shown. */
  protected current: EntryWriter | null = null;
  /** An entry that is being replayed. Until it is owned, this tab still writes to its previous entry. */
  #taken: EntryWriter | null = null;
  /** The entries that this tab holds: the two above, and those that it has left but not yet saved. */
  readonly #held = new Set<EntryWriter>();
  /** Serialises writes. It never rejects. */
  #writing: Promise<void> = Promise.resolve();

  constructor(store: AutosaveStore, locks: LockManager | undefined) {
    this.#locks = locks;
    this.#store = store;
  }

  /** Reports that the store could not be read or written. */
  protected abstract onFailure(error: unknown): void;

  /**
   * Reports that the current entry has a new id, because another tab has worked under the old one. The old entry has
   * this tab's work up to `sharedUpTo`.
   */
  protected abstract onMoved(id: string, sharedUpTo: number): void;

  protected get hasUnsaved(): boolean {
    return [...this.#held].some(({ isUnsaved }) => isUnsaved);
  }

  usesFallbackStore(): Promise<boolean> {
    return this.#withFallback(this.#store.usesFallback(), false);
  }

  /**
   * Locks and reads the first available entry. With `orCopy`, one that another tab has locked is read as a copy. If
   * none is available, `missed` is the first that was locked. `own` and `release` follow the replay.
   */
  async take(
    ids: readonly string[],
    orCopy: boolean,
  ): Promise<{ restored: RestoredEntry | null; missed: string | null }> {
    let missed: string | null = null;
    await this.#writing;
    for (const id of ids) {
      this.#taken = this.#unsavedEntry(id) ?? null;
      const unlock = this.#taken ? null : await lockEntry(this.#locks, id);
      // The tab that had the lock may have written until now.
      const found = await this.#read(id);
      if (!found) {
        unlock?.();
        continue;
      }
      if (unlock) this.#taken = this.#hold(new EntryWriter(id, { ...found, unlock }));
      if (this.#taken || orCopy) return { restored: { id, isCopy: !this.#taken, ...restoreOrThrow(found) }, missed };
      missed ??= id;
    }
    return { restored: null, missed };
  }

  /** Makes the entry from `take` the current one, if its replay can continue it. */
  own({ id, session, head }: RestoredEntry, match: ReplayReport['match']): void {
    const entry = this.#taken;
    if (!entry) return;
    const { aside, ...original } = head;
    if (!continuesEntry(match)) {
      if (aside !== undefined) void this.#setAside(id, undefined);
      return;
    }
    // The stored inputs can be reused only if they are saved, the replay was exact, and they needed no migration.
    // Otherwise this session's start and inputs replace them.
    const { start, earlier, inputs } = session;
    const isStored = !entry.isUnsaved && match === 'exact' && isSameEngine(session);
    entry.storedInputs = isStored ? inputs : null;
    entry.state ??= { ...original, ...(earlier && { earlier }), start, inputs };
    this.current = entry;
  }

  /** Ends what `take` began. The entry is unlocked unless it has become the current one or is still unsaved. */
  release(): void {
    const entry = this.#taken;
    this.#taken = null;
    if (entry) void this.#queue(async () => this.#unlockIfIdle(entry));
  }

  /** Lets other tabs, and this one, open the current entry once its writes have committed. */
  protected leaveEntry(): void {
    const entry = this.current;
    this.current = null;
    if (entry) void this.#queue(async () => this.#unlockIfIdle(entry));
  }

  /** Makes `id` the current entry, and resolves when the write has committed or its failure has been reported. */
  protected save(id: string, state: AutosaveState): Promise<void> {
    if (this.current?.id !== id) {
      this.current = this.#hold(new EntryWriter(id));
      void this.#queue(() => this.#dropUnusedEntries(id));
    }
    const entry = this.current;
    return this.#queue(() => this.#write(entry, state));
  }

  /** Saves a change of the current entry, whose position stays as it was saved last. */
  protected amend(change: Partial<AutosaveState>): Promise<void> {
    const entry = this.current;
    return this.#queue(async () => entry?.state && this.#write(entry, { ...entry.state, ...change }));
  }

  /** Tries again to save the entries that have been left. */
  protected saveLeftEntries(): void {
    for (const entry of this.#held)
      void this.#queue(async () => {
        if (!entry.isUnsaved || !this.#held.has(entry) || this.#isInUse(entry)) return;
        await this.#write(entry, entry.state!);
        this.#unlockIfIdle(entry);
      });
  }

  async markUnreadable(id: string, why: string): Promise<SavedShells['files']> {
    await this.#setAside(id, why);
    return readSavedShells((await this.#read(id))?.head.shells).files;
  }

  async list(): Promise<AutosaveSummary[]> {
    await this.#writing;
    return (await this.#summaries()).filter(({ actedAt, aside }) => actedAt > 0 || aside !== null);
  }

  /** Returns an entry as the text of a session file. An invalid entry is exported raw. */
  async text(id: string): Promise<string | null> {
    const found = await this.#read(id);
    if (!found) return null;
    try {
      return JSON.stringify({ ...restoreEntry(found).session, sheet: found.head.view?.sheet });
    } catch (error) {
      if (!(error instanceof InvalidSessionError)) throw error;
      return JSON.stringify(withoutTerminals(found));
    }
  }

  drop(id: string): Promise<void> {
    return this.#queue(() => this.#drop(id));
  }

  /** Writes an entry. If another tab has changed it meanwhile, this tab's work moves to a new id. */
  async #write(entry: EntryWriter, state: AutosaveState): Promise<void> {
    if (await entry.write(this.#store, this.#locks, state)) return;
    const sharedUpTo = entry.move();
    if (entry === this.current) this.onMoved(entry.id, sharedUpTo);
    await entry.write(this.#store, this.#locks, state.changedAt === sharedUpTo ? { ...state, actedAt: 0 } : state);
  }

  /** Stores the reason why an entry could not be opened. Undefined clears it. */
  #setAside(id: string, aside: string | undefined): Promise<void> {
    return this.#queue(() =>
      this.#store.update(id, (stored) => (stored ? { head: { ...migrateHead(stored), aside } } : null)),
    );
  }

  #queue(work: () => Promise<unknown>): Promise<void> {
    this.#writing = this.#withFallback(this.#writing.then(work), null).then(() => {});
    return this.#writing;
  }

  #withFallback<Value>(request: Promise<Value>, fallback: Value): Promise<Value> {
    return request.catch((error: unknown) => {
      this.onFailure(error);
      return fallback;
    });
  }

  #hold(entry: EntryWriter): EntryWriter {
    this.#held.add(entry);
    return entry;
  }

  #isInUse(entry: EntryWriter): boolean {
    return entry === this.current || entry === this.#taken;
  }

  #unlockIfIdle(entry: EntryWriter): void {
    if (entry.isUnsaved || this.#isInUse(entry)) return;
    this.#held.delete(entry);
    entry.unlock();
  }

  #unsavedEntry(id: string): EntryWriter | undefined {
    return [...this.#held].find((entry) => entry.id === id && entry.isUnsaved);
  }

  async #read(id: string): Promise<StoredEntry | null> {
    return structuredClone(this.#unsavedEntry(id)?.unsaved) ?? this.#readStored(id);
  }

  async #readStored(id: string): Promise<StoredEntry | null> {
    const stored = await this.#withFallback(this.#store.read(id), null);
    return stored && { ...stored, head: migrateHead(stored.head) };
  }

  /** Lists all entries, the one with the latest action first. */
  async #summaries(): Promise<AutosaveSummary[]> {
    const [stored, locked] = await Promise.all([
      this.#withFallback(this.#store.heads(), []),
      lockedEntries(this.#locks),
    ]);
    const heads = new Map(stored.map((head) => [head.id, migrateHead(head)]));
    for (const { id, unsaved } of this.#held) {
      locked.delete(id);
      if (unsaved) heads.set(id, unsaved.head);
    }
    return [...heads]
      .map(([id, head]) => ({ ...summaryOf(head), elsewhere: locked.has(id), isUnsaved: !!this.#unsavedEntry(id) }))
      .sort((a, b) => b.actedAt - a.actedAt);
  }

  #drop(id: string): Promise<void> {
    const entry = this.#unsavedEntry(id);
    if (entry) {
      entry.isUnsaved = false;
      this.#unlockIfIdle(entry);
    }
    return this.#store.drop(id);
  }

  /** Drops older entries without user work, which their scenario can recreate. Only the user deletes other entries. */
  async #dropUnusedEntries(newId: string): Promise<void> {
    const unused = (await this.#summaries()).filter(
      (entry) => entry.id !== newId && !entry.elsewhere && !hasWork(entry),
    );
    for (const { id } of unused.sort((a, b) => b.savedAt - a.savedAt).slice(MAX_UNUSED_ENTRIES)) await this.#drop(id);
  }
}

function restoreOrThrow(found: StoredEntry): ReturnType<typeof restoreEntry> {
  try {
    return restoreEntry(found);
  } catch (error) {
    throw error instanceof InvalidSessionError ? new UnreadableEntryError(found.head.id, error.message) : error;
  }
}
