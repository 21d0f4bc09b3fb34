/** Answers the pages' autosave calls. The store is opened on the first call. */
import type { AnswerOf, PageCall } from '../../protocol/worker-messages.ts';
import type { Autosave, AutosaveHost, AutosavePlatform } from './autosave-api.ts';

export class LazyAutosave {
  readonly #platform: AutosavePlatform;
  readonly #host: AutosaveHost;
  /** Null until a page asks for autosave, and outside a browser. */
  current: Autosave | null = null;

  constructor(platform: AutosavePlatform, host: AutosaveHost) {
    this.#platform = platform;
    this.#host = host;
  }

  open(): Autosave | null {
    this.current ??= this.#platform.createAutosave?.(this.#host) ?? null;
    return this.current;
  }

  /** Turns autosave on for this tab. */
  async enable(): Promise<AnswerOf<'keep'>> {
    const autosave = this.open();
    return { kept: autosave !== null, besideNewer: (await autosave?.usesFallbackStore()) ?? false };
  }

  async answer(ask: PageCall<'kept'>['ask']): Promise<AnswerOf<'kept'>> {
    const autosave = this.open();
    if (!autosave) return { list: [], text: null };
    if (ask !== 'list' && 'drop' in ask) await autosave.drop(ask.drop);
    const text = ask !== 'list' && 'text' in ask ? await autosave.text(ask.text) : null;
    return { list: await autosave.list(), text };
  }
}
