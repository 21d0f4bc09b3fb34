/** The worlds that are kept in this browser, as the pages ask for them. The store is opened when the first of them does. */
import { t } from '@lingui/core/macro';
import type { KeptView } from '../../../protocol/autosave.ts';
import type { PageCall, PageCallResult, WorkerMessage } from '../../../protocol/worker-messages.ts';
import { BadSession, type SharedMoment } from '../saved-session.ts';
import type { AutosavePlatform, Keepable, KeepingDoor, KeptPace } from './autosave-api.ts';

export class KeptWorlds {
  readonly #platform: AutosavePlatform;
  readonly #postAll: (message: WorkerMessage) => void;
  /** Null until a page asks for it, and where there is no store. */
  #door: KeepingDoor | null = null;

  constructor(platform: AutosavePlatform, postAll: (message: WorkerMessage) => void) {
    this.#platform = platform;
    this.#postAll = postAll;
  }

  /** Opens the store; null: there is none. */
  async open(): Promise<KeepingDoor | null> {
    const { loadKeeping, unixTime } = this.#platform;
    if (this.#door || !loadKeeping || !unixTime) return this.#door;
    const { openKeeping } = await loadKeeping();
    try {
      this.#door = await openKeeping(
        unixTime,
        (id) => this.#postAll({ type: 'kept', id }),
        (why, isFull) => this.#postAll({ type: 'kept-failed', why, isFull }),
      );
    } catch (error) {
      // Private windows, pages from files, a store that is broken: the world is there all the same.
      this.#postAll({ type: 'kept-failed', why: error instanceof Error ? error.message : String(error) });
    }
    return this.#door;
  }

  /** From now on this tab's world is kept, with how the page looks at it. */
  async keep(view: KeptView): Promise<Extract<PageCallResult, { call: 'keep' }>> {
    const door = await this.open();
    door?.look(view);
    return { call: 'keep', kept: door !== null, id: door?.id ?? null, besideNewer: door?.isBesideNewer ?? false };
  }

  async answer(ask: Extract<PageCall, { call: 'kept' }>['ask']): Promise<Extract<PageCallResult, { call: 'kept' }>> {
    const door = await this.open();
    if (!door) return { call: 'kept', list: [], text: null };
    if (ask !== 'list' && 'drop' in ask) await door.drop(ask.drop);
    const text = ask !== 'list' && 'text' in ask ? await door.text(ask.text) : null;
    return { call: 'kept', list: await door.list(), text };
  }

  /** A copy of what another tab may have open; throws `BadSession` when it is gone. */
  async copyOf(id: string): Promise<SharedMoment> {
    const returned = await (await this.open())?.copy(id);
    if (!returned) throw new BadSession(t`That cluster is no longer saved in this browser.`);
    return returned.moment;
  }

  /** How the page looks at the world from now on. */
  look(view: KeptView): void {
    this.#door?.look(view);
  }

  /** What has been put in is kept before anybody hears that it was done. Null: nothing is to be kept. `wall`: milliseconds. */
  keepDone(world: Keepable | null, pace: KeptPace, wall: number): Promise<void> | null {
    return (world && this.#door?.keepDone(world, pace, wall)) ?? null;
  }

  /** How far the world has come is kept now and then. */
  keepTime(world: Keepable, pace: KeptPace, wall: number): void {
    void this.#door?.keepTime(world, pace, wall);
  }
}
