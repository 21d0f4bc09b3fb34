/** The worlds that are kept in this browser, as the pages ask for them. The store is opened when the first of them does. */
import { t } from '@lingui/core/macro';
import type { SavedView } from '../../../protocol/autosave.ts';
import type { PageCall, PageCallResult, WorkerMessage } from '../../../protocol/worker-messages.ts';
import { InvalidSessionError, type SavedSession } from '../saved-session.ts';
import type { Autosave, AutosavePlatform, AutosaveSource, SavedPace } from './autosave-api.ts';

export class LazyAutosave {
  readonly #platform: AutosavePlatform;
  readonly #postAll: (message: WorkerMessage) => void;
  /** Null until a page asks for it, and where there is no store. */
  #autosave: Autosave | null = null;

  constructor(platform: AutosavePlatform, postAll: (message: WorkerMessage) => void) {
    this.#platform = platform;
    this.#postAll = postAll;
  }

  /** Opens the store; null: there is none. */
  async open(): Promise<Autosave | null> {
    const { loadAutosave, unixTime } = this.#platform;
    if (this.#autosave || !loadAutosave || !unixTime) return this.#autosave;
    const { openAutosave } = await loadAutosave();
    try {
      this.#autosave = await openAutosave(
        unixTime,
        (id) => this.#postAll({ type: 'kept', id }),
        (why, isFull) => this.#postAll({ type: 'kept-failed', why, isFull }),
      );
    } catch (error) {
      // Private windows, pages from files, a store that is broken: the world is there all the same.
      this.#postAll({ type: 'kept-failed', why: error instanceof Error ? error.message : String(error) });
    }
    return this.#autosave;
  }

  /** From now on this tab's world is kept, with how the page looks at it. */
  async enable(view: SavedView): Promise<Extract<PageCallResult, { call: 'keep' }>> {
    const autosave = await this.open();
    autosave?.setView(view);
    return {
      call: 'keep',
      kept: autosave !== null,
      id: autosave?.id ?? null,
      besideNewer: autosave?.usesFallbackStore ?? false,
    };
  }

  async answer(ask: Extract<PageCall, { call: 'kept' }>['ask']): Promise<Extract<PageCallResult, { call: 'kept' }>> {
    const autosave = await this.open();
    if (!autosave) return { call: 'kept', list: [], text: null };
    if (ask !== 'list' && 'drop' in ask) await autosave.drop(ask.drop);
    const text = ask !== 'list' && 'text' in ask ? await autosave.text(ask.text) : null;
    return { call: 'kept', list: await autosave.list(), text };
  }

  /** A copy of what another tab may have open; throws `BadSession` when it is gone. */
  async copyOf(id: string): Promise<SavedSession> {
    const restored = await (await this.open())?.copy(id);
    if (!restored) throw new InvalidSessionError(t`That cluster is no longer saved in this browser.`);
    return restored.session;
  }

  /** How the page looks at the world from now on. */
  setView(view: SavedView): void {
    this.#autosave?.setView(view);
  }

  /** What has been put in is kept before anybody hears that it was done. Null: nothing is to be kept. `wall`: milliseconds. */
  saveInputs(world: AutosaveSource | null, pace: SavedPace, wall: number): Promise<void> | null {
    return (world && this.#autosave?.saveInputs(world, pace, wall)) ?? null;
  }

  /** How far the world has come is kept now and then. */
  saveProgress(world: AutosaveSource, pace: SavedPace, wall: number): void {
    void this.#autosave?.saveProgress(world, pace, wall);
  }
}
