/** Puts placeholders for the private values of saved work, and lists what has become of each file and value. */
import { isImported, type SharedItem } from '../../protocol/import.ts';
import type { Start } from '../../protocol/start.ts';
import type { Placeholders } from '../../stacks/masking/masks.ts';
import { type Options, PrivateValues } from '../../stacks/masking/private-values.ts';
import { configsIn, EMPTIED, type FileContents, fileContents, withContents } from './file-contents.ts';
import { materialOf } from './material.ts';
import { type SavedWork, withoutUnusedFiles } from './unused-files.ts';

const ONLY_PLACEHOLDERS = /^((-----[A-Z ]+-----|placeholder(\d*|-password))\s*)+$/;

/** An import brings files that the simulation does not read. Other work has only the files that the user wrote. */
export const contentsOf = (work: SavedWork): FileContents =>
  isImported(work.start) ? fileContents(work.start, materialOf(work)) : { replacements: new Map(), passwords: [] };

/** Values that the import has made up are not private. */
export function optionsFor({ imported }: Start, published: unknown, { passwords }: FileContents): Options {
  const madeUp = imported?.assumptions.filter(
    ({ id, kind }) => (kind === 'variable' || kind === 'external') && imported.request.choices?.[id] === undefined,
  );
  return { published: [published, madeUp?.map(({ value }) => value)], secrets: passwords };
}

export class MaskedWork<Saved extends SavedWork> {
  /** The name of each value and file content that is replaced. */
  readonly names = new Map<string, string>();
  /** The work with all of them replaced. */
  readonly masked: Saved;
  readonly #original: Saved;
  readonly #used: Saved;
  readonly #files: FileContents;
  readonly #values: PrivateValues;
  readonly #placeholders: Placeholders;

  constructor(original: Saved, placeholders: Placeholders, published?: unknown) {
    this.#original = original;
    this.#placeholders = placeholders;
    this.#used = isImported(original.start) ? withoutUnusedFiles(original) : original;
    this.#files = contentsOf(this.#used);
    this.#values = new PrivateValues(this.#emptied(new Set()), optionsFor(original.start, published, this.#files));
    for (const [text, name] of this.#fileTexts()) if (this.#files.replacements.has(text)) this.names.set(text, name);
    const standIn = placeholders.for(this.#values);
    this.masked = this.#values.mask(this.#emptied(new Set()), (value, spelling) => {
      const placeholder = standIn(value, spelling);
      this.names.set(value, this.#values.found.get(value)?.holder?.name || placeholder);
      return placeholder;
    });
  }

  /** Returns the work with all but these values replaced. */
  keeping(kept: ReadonlySet<string>): Saved {
    return this.#values.mask(this.#emptied(kept), this.#placeholders.for(this.#values, kept));
  }

  contents(kept: ReadonlySet<string> = new Set()): SharedItem[] {
    const rewrite = this.#values.rewriter(this.#placeholders.for(this.#values, kept));
    const items = new Map<string, SharedItem>();
    const note = (kind: SharedItem['kind'], name: string, is: SharedItem['is']): void => {
      // A name may have several values, and a file several versions.
      const other = items.get(`${kind} ${name}`)?.is ?? 'left-out';
      items.set(`${kind} ${name}`, { kind, name, is: other === 'left-out' || other === is ? is : 'partly-replaced' });
    };
    const stateOf = (text: string, shared: string): SharedItem['is'] => {
      if (shared.startsWith(EMPTIED) || ONLY_PLACEHOLDERS.test(shared)) return 'replaced';
      return shared === text ? 'kept' : 'partly-replaced';
    };
    for (const [path] of materialOf(this.#original).files) note('file', path, 'left-out');
    for (const [text, name] of this.#fileTexts()) {
      const shared = (!kept.has(text) && this.#files.replacements.get(text)) || text;
      note('file', name, stateOf(text, rewrite(shared, { kind: 'file', name })));
    }
    for (const [text, place] of this.#values.parts) {
      const { holder } = place;
      if (!holder || holder.kind === 'file' || text === '' || (place.isTemplate && text.includes('$'))) continue;
      const is = stateOf(text, rewrite(text, place));
      if (is !== 'kept' || holder.kind === 'variable' || place.kind === 'secret') note(holder.kind, holder.name, is);
    }
    return [...items.values()];
  }

  #emptied(kept: ReadonlySet<string>): Saved {
    const replacements = new Map([...this.#files.replacements].filter(([text]) => !kept.has(text)));
    return replacements.size === 0 ? this.#used : withContents(this.#used, { ...this.#files, replacements });
  }

  /** A config that was pasted or typed has no file. */
  #fileTexts(): (readonly [text: string, name: string])[] {
    const { files, requests } = materialOf(this.#used);
    const texts = new Set(files.map(([, text]) => text));
    const configs = configsIn(requests).filter(({ text }) => !texts.has(text));
    return [
      ...files.map(([path, text]) => [text, path] as const),
      ...configs.map(({ name, text }) => [text, name] as const),
    ];
  }
}
