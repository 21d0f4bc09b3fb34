/**
 * Keeps the world of this tab as it goes. One world of the store belongs to one tab at a time: whoever has its lock writes it; the lock
 * goes when the tab goes, however that ends. Another world in the same tab is another one in the store.
 */
import { type AutosaveSummary, hasWork } from '../../../protocol/autosave.ts';
import type { ReplayReport } from '../../../protocol/replay.ts';
import { countUserInputs } from '../../history/ambient-clients.ts';
import type { RecordedInput } from '../../history/recording.ts';
import { withBookmarks } from '../saved-bookmarks.ts';
import { listSavedFiles } from '../saved-files.ts';
import { InvalidSessionError } from '../saved-session.ts';
import { type RestoredEntry, UnreadableEntryError } from './autosave-api.ts';
import {
  type AutosaveBatch,
  type AutosaveHead,
  commonInputs,
  readSavedShells,
  type SavedShells,
  sessionOf,
} from './autosave-entry.ts';
import type { AutosaveStore } from './autosave-store.ts';

/** What is to be kept now. */
export type AutosaveState = Omit<AutosaveHead, 'id' | 'form' | 'savedAt' | 'aside' | 'inputs'> & {
  start: NonNullable<AutosaveBatch['start']>;
  inputs: readonly RecordedInput[];
};

/** A tab that is reloaded may hold its lock a little longer than it is there. */
const LOCK_MS = 600;

const lockName = (id: string): string => `swarmscope.world.${id}`;

/** Locks are for pages from secure places only; without them a world is nobody else's business. */
const locks = (): LockManager | undefined => navigator.locks;

export class AutosaveWriter {
  readonly store: AutosaveStore;
  readonly #unixNow: () => number;
  #id: string | null = null;
  /** Lets the lock of this tab's world go. */
  #release: () => void = () => {};
  #owner: object | null = null;
  /** What the store has of it. */
  #savedInputs: readonly RecordedInput[] = [];
  #batches = 0;
  #head: AutosaveHead | null = null;
  #hasStart = false;
  /** A world that is being replayed. Until it is owned, this tab still writes to the entry that it had. */
  #taken: { release: () => void; batches: number } | null = null;
  /** Writing goes one after the other. */
  #writing: Promise<void> = Promise.resolve();

  constructor(store: AutosaveStore, unixNow: () => number) {
    this.store = store;
    this.#unixNow = unixNow;
  }

  /** The world of this tab in the store; null before anything of it has been kept. */
  get id(): string | null {
    return this.#id;
  }

  /** Has the store all of these inputs, of this very world? */
  hasAll(owner: object, inputs: readonly RecordedInput[]): boolean {
    return (
      owner === this.#owner && inputs.length === this.#savedInputs.length && inputs.at(-1) === this.#savedInputs.at(-1)
    );
  }

  /** Takes the first of these worlds that is there and that no other tab has; `missed`: one that another tab has. */
  async take(ids: readonly string[]): Promise<{ restored: RestoredEntry | null; missed: string | null }> {
    let missed: string | null = null;
    for (const id of ids) {
      const found = await this.store.read(id);
      if (!found) continue;
      const release = await lock(id, LOCK_MS);
      if (!release) {
        missed ??= id;
        continue;
      }
      try {
        const restored = restoreEntry(found.head, found.batches);
        this.#taken = { release, batches: found.batches.length };
        return { restored, missed };
      } catch (error) {
        release();
        if (!(error instanceof InvalidSessionError)) throw error;
        throw new UnreadableEntryError(id, error.message);
      }
    }
    return { restored: null, missed };
  }

  /** A copy of a world that another tab may have open. */
  async copy(id: string): Promise<RestoredEntry | null> {
    const found = await this.store.read(id);
    return found && restoreEntry(found.head, found.batches);
  }

  /**
   * The world that was taken is the one that this tab has now. If its outcome may differ from the saved one, the tab continues in a new entry and the
   * original stays as it is.
   */
  own(owner: object, { id, session, head }: RestoredEntry, match: ReplayReport['match']): Promise<void> {
    const taken = this.#taken;
    if (!taken) throw new Error('no autosave has been taken');
    this.#taken = null;
    return this.#write(async () => {
      if (match === 'different' || match === 'unverified') {
        taken.release();
        const { aside, ...original } = head;
        if (aside !== undefined) await this.store.put(original, null);
        return;
      }
      this.#adopt(id, taken.release);
      this.#owner = owner;
      this.#head = head;
      this.#batches = taken.batches;
      // An adapted replay has another start and other inputs, which replace the stored ones.
      this.#hasStart = match === 'exact';
      this.#savedInputs = match === 'exact' ? session.inputs : [];
    });
  }

  release(): void {
    this.#taken?.release();
    this.#taken = null;
  }

  /** Keeps the world as it is now. Resolves when the store has it. */
  save(owner: object, state: AutosaveState): Promise<void> {
    // What is there now is what is kept, however long the writing takes.
    const { inputs, start, ...rest } = state;
    const now = [...inputs];
    return this.#write(async () => {
      if (owner !== this.#owner) await this.#beginEntry(owner);
      const id = this.#id!;
      const common = commonInputs(this.#savedInputs, now);
      const isSame = this.#hasStart && common === now.length && common === this.#savedInputs.length;
      const batch: AutosaveBatch | null = isSame
        ? null
        : { id, number: this.#batches, ...(!this.#hasStart && { start }), from: common, inputs: now.slice(common) };
      const runs = [now, ...(rest.branches ?? []).map((branch) => branch.inputs)];
      const head: AutosaveHead = {
        ...rest,
        id,
        form: 2,
        inputs: now.length,
        userInputs: runs.reduce((sum, run) => sum + countUserInputs(run), 0),
        savedAt: this.#unixNow(),
      };
      await this.store.put(head, batch);
      if (batch) this.#batches++;
      this.#hasStart = true;
      this.#savedInputs = now;
      this.#head = head;
    });
  }

  /** Keeps only the files and screens, beside the moment that was saved last. */
  saveShells(owner: object, shells: SavedShells): Promise<void> {
    return this.#write(async () => {
      if (owner !== this.#owner || !this.#head) return;
      this.#head = { ...this.#head, shells, savedAt: this.#unixNow() };
      await this.store.put(this.#head, null);
    });
  }

  #write(work: () => Promise<void>): Promise<void> {
    const done = this.#writing.then(work);
    // The caller hears of a failure; the next write is tried all the same.
    this.#writing = done.catch(() => {});
    return done;
  }

  /** Notes why a world could not be opened, and returns its files. */
  async markUnreadable(id: string, why: string): Promise<SavedShells['files']> {
    const found = await this.store.read(id);
    if (!found) return {};
    // The note is only a hint in the list. A full storage must not keep the user from the files.
    await Promise.allSettled([this.store.put({ ...found.head, aside: why }, null)]);
    return readSavedShells(found.head.shells).files;
  }

  async list(): Promise<AutosaveSummary[]> {
    const [heads, held] = await Promise.all([this.store.heads(), openElsewhere()]);
    return heads
      .filter(({ id }) => id !== this.#id)
      .map((head) => summaryOf(head, held.has(lockName(head.id))))
      .sort((a, b) => b.savedAt - a.savedAt);
  }

  /** A world as a session file. One that makes no sense comes as the store has it. */
  async text(id: string): Promise<string | null> {
    const found = await this.store.read(id);
    if (!found) return null;
    try {
      return JSON.stringify(restoreEntry(found.head, found.batches).session);
    } catch (error) {
      if (!(error instanceof InvalidSessionError)) throw error;
      return JSON.stringify(found);
    }
  }

  async #beginEntry(owner: object): Promise<void> {
    const before = this.#head;
    const id = newId();
    this.#adopt(id, (await lock(id, LOCK_MS)) ?? (() => {}));
    this.#owner = owner;
    if (before && !hasWork(summaryOf(before, false))) await this.store.drop(before.id);
    await this.#dropUnusedEntries();
  }

  #adopt(id: string, release: () => void): void {
    this.#release();
    this.#id = id;
    this.#release = release;
    this.#head = null;
    this.#hasStart = false;
    this.#savedInputs = [];
    this.#batches = 0;
  }

  /** Drops the worlds in which nothing was done: their scenario makes them again. Only the user deletes any other. */
  async #dropUnusedEntries(): Promise<void> {
    // Without locks nobody knows what other tabs have open.
    if (!locks()) return;
    for (const world of await this.list()) if (!world.elsewhere && !hasWork(world)) await this.store.drop(world.id);
  }
}

/** Throws `BadSession`. */
function restoreEntry(stored: AutosaveHead, batches: readonly AutosaveBatch[]): RestoredEntry {
  const head = { ...stored, shells: readSavedShells(stored.shells) };
  const marks = head.view?.marks;
  const session = withBookmarks(sessionOf(head, batches), Array.isArray(marks) ? marks : [], head.branch ?? 1);
  return { id: head.id, session: { ...session, files: head.shells.files }, head };
}

function summaryOf(head: AutosaveHead, elsewhere: boolean): AutosaveSummary {
  const { id, title, at, inputs, userInputs, savedAt, aside, shells, view } = head;
  return {
    id,
    title: String(title),
    at: Number(at),
    inputs: Number(userInputs ?? inputs),
    files: listSavedFiles(readSavedShells(shells).files).length,
    marks: view?.marks?.length ?? 0,
    savedAt: Number(savedAt),
    elsewhere,
    aside: aside ?? null,
  };
}

/** Null: another tab has it. */
function lock(id: string, withinMs: number): Promise<(() => void) | null> {
  const manager = locks();
  if (!manager) return Promise.resolve(() => {});
  return new Promise((resolve) => {
    const holding = manager.request(
      lockName(id),
      { signal: AbortSignal.timeout(withinMs) },
      () => new Promise<void>((release) => resolve(release)),
    );
    holding.catch(() => resolve(null));
  });
}

async function openElsewhere(): Promise<Set<string>> {
  const { held = [] } = (await locks()?.query()) ?? {};
  return new Set(held.map(({ name }) => name ?? ''));
}

function newId(): string {
  return [...crypto.getRandomValues(new Uint8Array(9))].map((byte) => byte.toString(36).padStart(2, '0')).join('');
}
