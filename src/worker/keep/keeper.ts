/**
 * Keeps the world of this tab as it goes. One world of the store belongs to one tab at a time: whoever has its lock writes it; the lock
 * goes when the tab goes, however that ends. Another world in the same tab is another one in the store; the last few stay.
 */
import type { KeptSummary } from '../../protocol/kept.ts';
import { countUserInputs } from '../ambient-clients.ts';
import type { RecordedInput } from '../recording.ts';
import { BadSession } from '../session-link.ts';
import { type Returned, SetAside } from './keeping-door.ts';
import type { KeptStore } from './kept-store.ts';
import { commonInputs, type KeptBatch, type KeptHead, momentOf, shellsOf } from './kept-world.ts';

/** What is to be kept now. */
export type KeptState = Omit<KeptHead, 'id' | 'form' | 'savedAt' | 'aside' | 'inputs'> & {
  start: NonNullable<KeptBatch['start']>;
  inputs: readonly RecordedInput[];
};

/** So many worlds that no tab has open stay. */
const MAX_WORLDS = 8;

/** A tab that is reloaded may hold its lock a little longer than it is there. */
const LOCK_MS = 600;

const lockName = (id: string): string => `swarmscope.world.${id}`;

/** Locks are for pages from secure places only; without them a world is nobody else's business. */
const locks = (): LockManager | undefined => navigator.locks;

export class Keeper {
  readonly store: KeptStore;
  readonly #unixNow: () => number;
  #id: string | null = null;
  /** Lets the lock of this tab's world go. */
  #release: () => void = () => {};
  #owner: object | null = null;
  /** What the store has of it. */
  #kept: readonly RecordedInput[] = [];
  #batches = 0;
  /** Writing goes one after the other. */
  #writing: Promise<void> = Promise.resolve();

  constructor(store: KeptStore, unixNow: () => number) {
    this.store = store;
    this.#unixNow = unixNow;
  }

  /** The world of this tab in the store; null before anything of it has been kept. */
  get id(): string | null {
    return this.#id;
  }

  /** Has the store all of these inputs, of this very world? */
  hasAll(owner: object, inputs: readonly RecordedInput[]): boolean {
    return owner === this.#owner && inputs.length === this.#kept.length && inputs.at(-1) === this.#kept.at(-1);
  }

  /** Takes the first of these worlds that is there and that no other tab has; `missed`: one that another tab has. */
  async take(ids: readonly string[]): Promise<{ returned: Returned | null; missed: string | null }> {
    let missed: string | null = null;
    for (const id of ids) {
      const found = await this.store.read(id);
      if (!found || found.head.aside !== undefined) continue;
      const release = await lock(id, LOCK_MS);
      if (!release) {
        missed ??= id;
        continue;
      }
      try {
        const moment = momentOf(found.head, found.batches);
        this.#adopt(id, release);
        this.#kept = moment.inputs;
        this.#batches = found.batches.length;
        return { returned: { id, moment, head: { ...found.head, shells: shellsOf(found.head.shells) } }, missed };
      } catch (error) {
        release();
        if (!(error instanceof BadSession)) throw error;
        throw new SetAside(id, error.message);
      }
    }
    return { returned: null, missed };
  }

  /** A copy of a world that another tab may have open. */
  async copy(id: string): Promise<Returned | null> {
    const found = await this.store.read(id);
    return found && { id, moment: momentOf(found.head, found.batches), head: found.head };
  }

  /** The world that was taken is the one that this tab has now. */
  own(owner: object): void {
    this.#owner = owner;
  }

  /** Keeps the world as it is now. Resolves when the store has it. */
  save(owner: object, state: KeptState): Promise<void> {
    // What is there now is what is kept, however long the writing takes.
    const { inputs, start, ...rest } = state;
    const now = [...inputs];
    const work = this.#writing.then(async () => {
      if (owner !== this.#owner) await this.#beginAnother(owner);
      const common = commonInputs(this.#kept, now);
      const isFirst = this.#batches === 0;
      const isSame = common === now.length && common === this.#kept.length;
      const batch: KeptBatch | null =
        isSame && !isFirst
          ? null
          : {
              id: this.#id!,
              number: this.#batches,
              ...(isFirst && { start }),
              from: common,
              inputs: now.slice(common),
            };
      const head: KeptHead = {
        ...rest,
        id: this.#id!,
        form: 1,
        inputs: now.length,
        userInputs: countUserInputs(now),
        savedAt: this.#unixNow(),
      };
      await this.store.put(head, batch);
      if (batch) this.#batches++;
      this.#kept = now;
    });
    this.#writing = work.catch(() => {});
    return work;
  }

  /** It can no longer be shown; it stays to be downloaded. */
  async setAside(id: string, why: string): Promise<void> {
    if (this.#id === id) {
      this.#release();
      this.#id = null;
      this.#owner = null;
    }
    const found = await this.store.read(id);
    if (found) await this.store.put({ ...found.head, aside: why }, null);
  }

  async list(): Promise<KeptSummary[]> {
    const [heads, held] = await Promise.all([this.store.heads(), openElsewhere()]);
    return heads
      .filter(({ id }) => id !== this.#id)
      .map(({ id, title, at, inputs, userInputs, savedAt, aside }) => ({
        id,
        title: String(title),
        at: Number(at),
        inputs: Number(userInputs ?? inputs),
        savedAt: Number(savedAt),
        elsewhere: held.has(lockName(id)),
        aside: aside ?? null,
      }))
      .sort((a, b) => b.savedAt - a.savedAt);
  }

  /** Everything that the store has of a world, as text: also of one that makes no sense. */
  async text(id: string): Promise<string | null> {
    const found = await this.store.read(id);
    if (!found) return null;
    try {
      return JSON.stringify(momentOf(found.head, found.batches));
    } catch (error) {
      if (!(error instanceof BadSession)) throw error;
      return JSON.stringify(found);
    }
  }

  async #beginAnother(owner: object): Promise<void> {
    const before = this.#id;
    const isEmpty = countUserInputs(this.#kept) === 0;
    const id = newId();
    this.#adopt(id, (await lock(id, LOCK_MS)) ?? (() => {}));
    this.#owner = owner;
    // Nothing was done in it: its start makes it again.
    if (before !== null && isEmpty) await this.store.drop(before);
    await this.#tidy();
  }

  #adopt(id: string, release: () => void): void {
    this.#release();
    this.#id = id;
    this.#release = release;
    this.#kept = [];
    this.#batches = 0;
  }

  /** Of worlds that no tab has open only the newest stay. */
  async #tidy(): Promise<void> {
    // Without locks nobody knows what other tabs have open.
    if (!locks()) return;
    const others = (await this.list()).filter(({ elsewhere }) => !elsewhere);
    const idle = others.filter(({ inputs }) => inputs === 0);
    const old = others.filter(({ inputs }) => inputs > 0).slice(MAX_WORLDS);
    for (const { id } of [...idle, ...old]) await this.store.drop(id);
  }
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
