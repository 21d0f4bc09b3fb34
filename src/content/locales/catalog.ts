/** Reads the translations: one gettext catalogue per language (`de.po`), kept up to date by `npm run texts`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatter } from '@lingui/format-po';

/** The languages besides English. */
export const languages = ['de'] as const;
export type Language = (typeof languages)[number];

/** Translations by Lingui's message id. Obsolete and untranslated entries are left out. */
export type Translations = ReadonlyMap<string, string>;

export function readTranslations(root: string, language: Language): Translations {
  const filename = join(root, 'src/content/locales', `${language}.po`);
  const catalog = formatter().parse(readFileSync(filename, 'utf8'), { locale: language, sourceLocale: 'en', filename });
  if (catalog instanceof Promise) throw new Error('the PO parser is expected to be synchronous');
  const usable = Object.entries(catalog).filter(([, entry]) => entry.translation && !entry.obsolete);
  return new Map(usable.map(([id, { translation }]) => [id, translation]));
}
