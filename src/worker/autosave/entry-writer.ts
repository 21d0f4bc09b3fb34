/**
 * Writes one autosave entry. Each write checks inside its transaction what has become of the entry since the last:
 *
 * - Nothing: only the new inputs are added.
 * - It is gone, or another tab has saved it without working in it: it is written whole.
 * - Another tab has worked in it: that work stays, and this tab moves to a new entry.
 */

import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import { newEntryId } from './autosave-api.ts';
import { type AutosaveBatch, type AutosaveHead, commonInputs, type StoredEntry } from './autosave-entry.ts';
import type { AutosaveStore, EntryUpdate } from './autosave-store.ts';
import { lockEntry, type Unlock } from './entry-locks.ts';
import { migrateHead } from './migrate-head.ts';

/** The state to save. Its inputs must be a copy, because more may be added before the write runs. */
export type AutosaveState = Omit<AutosaveHead, 'id' | 'aside' | 'inputs'> & {
  start: NonNullable<AutosaveBatch['start']>;
  inputs: readonly RecordedInput[];
};

export class EntryWriter {
  id: string;
  /** The state of the latest write. */
  state: AutosaveState | null = null;
  /** That write has failed, so the state exists only here. */
  isUnsaved = false;
  /** The stored inputs. Null if the next write has to replace them all, and the scenario too. */
  storedInputs: readonly RecordedInput[] | null = null;
  #storedHead: AutosaveHead | null;
  #batches: number;
  #unlock: Unlock | null;

  constructor(id: string, taken?: StoredEntry & { unlock: Unlock }) {
    this.id = id;
    this.#storedHead = taken?.head ?? null;
    this.#batches = taken?.batches.length ?? 0;
    this.#unlock = taken?.unlock ?? null;
  }

  /** The entry as it would be stored, if it could not be. */
  get unsaved(): StoredEntry | null {
    const { state } = this;
    return this.isUnsaved && state ? { head: this.#headOf(state), batches: [this.#wholeBatch(state)] } : null;
  }

  /** Resolves to false, and writes nothing, if another tab has worked in the entry. */
  async write(store: AutosaveStore, locks: LockManager | undefined, state: AutosaveState): Promise<boolean> {
    this.state = state;
    this.#unlock ??= await lockEntry(locks, this.id);
    try {
      const written = await store.update(this.id, (stored) => this.#updateOf(state, stored && migrateHead(stored)));
      if (!written) return false;
      if (written.batch) this.#batches = written.batch.number + 1;
      this.#storedHead = written.head;
      this.storedInputs = state.inputs;
      this.isUnsaved = false;
      return true;
    } catch (error) {
      // The cluster may run on, and change what the state refers to.
      this.state = structuredClone(state);
      this.isUnsaved = true;
      throw error;
    }
  }

  /** Continues under a new id. Returns the time of this tab's last change that the old entry has. */
  move(): number {
    const sharedUpTo = this.#storedHead?.changedAt ?? 0;
    this.unlock();
    this.id = newEntryId();
    this.#storedHead = null;
    return sharedUpTo;
  }

  unlock(): void {
    this.#unlock?.();
    this.#unlock = null;
  }

  #updateOf(state: AutosaveState, stored: AutosaveHead | undefined): EntryUpdate | null {
    const [known, before] = [this.#storedHead, this.storedInputs];
    const head = { ...this.#headOf(state), actedAt: Math.max(stored?.actedAt ?? 0, state.actedAt) };
    if (!stored) return { head, batch: this.#wholeBatch(state) };
    if (!known || stored.changedAt !== known.changedAt) return null;
    const isOwn = stored.revision === known.revision && stored.savedAt === known.savedAt;
    if (!isOwn || !before) return { head, batch: this.#wholeBatch(state) };
    const from = commonInputs(before, state.inputs);
    if (from === before.length && from === state.inputs.length) return { head };
    return { head, batch: { id: this.id, number: this.#batches, from, inputs: state.inputs.slice(from) } };
  }

  #headOf({ start: _, inputs, ...rest }: AutosaveState): AutosaveHead {
    return { ...rest, id: this.id, revision: newEntryId(), inputs: inputs.length };
  }

  #wholeBatch({ start, inputs }: AutosaveState): AutosaveBatch {
    return { id: this.id, number: 0, start, from: 0, inputs: [...inputs] };
  }
}
