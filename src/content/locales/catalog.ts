/** Reads and writes gettext catalogues. The interface has one per language (`de.po`), kept up to date by `npm run texts`. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { CatalogType } from '@lingui/conf';
import { formatter } from '@lingui/format-po';

/** The tests require every text in these languages. In any other, a missing text stays English. */
export const completeLanguages: readonly string[] = ['de'];

/** Translations by Lingui's message id, which is a hash of the English text. */
export type Translations = ReadonlyMap<string, string>;

export function readTranslations(root: string, language: string): Translations {
  return translationsOf(readCatalog(join(root, 'src/content/locales', `${language}.po`)));
}

/** Leaves out untranslated and obsolete entries, and fuzzy ones, which a translator's tool has guessed from a similar text. */
export function translationsOf(catalog: CatalogType): Translations {
  const usable = Object.entries(catalog as CatalogType<{ flags?: string[] }>).filter(
    ([, { translation, obsolete, extra }]) => translation && !obsolete && !extra?.flags?.includes('fuzzy'),
  );
  return new Map(usable.map(([id, { translation }]) => [id, translation!]));
}

/** A missing file is an empty catalogue. */
export function readCatalog(filename: string): CatalogType {
  const catalog = formatter().parse(contentOf(filename), { locale: undefined, sourceLocale: 'en', filename });
  if (catalog instanceof Promise) throw new Error('the PO parser is expected to be synchronous');
  return catalog;
}

/** Keeps the header of an existing file. */
export async function writeCatalog(filename: string, language: string, catalog: CatalogType): Promise<void> {
  const context = { locale: language, sourceLocale: 'en', filename, existing: contentOf(filename) };
  mkdirSync(dirname(filename), { recursive: true });
  writeFileSync(filename, await formatter().serialize(catalog, context));
}

function contentOf(filename: string): string {
  return existsSync(filename) ? readFileSync(filename, 'utf8') : '';
}
