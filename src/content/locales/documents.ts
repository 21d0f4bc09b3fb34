/**
 * Translates documents: the lessons, scenes and talk plans. `en/ID.md` is the document, and `de/ID.po` holds its prose in German.
 * Entries are keyed by the English text, so a moved text keeps its translation and a reworded one loses it.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { CatalogType } from '@lingui/conf';
import { generateMessageId } from '@lingui/message-utils/generateMessageId';
import { readCatalog, translationsOf, writeCatalog } from './catalog.ts';
import { proseOf, replaceProse } from './prose.ts';

/** Relative to the project's folder. */
export const DOCUMENT_FOLDERS = ['src/content/lessons/course', 'src/content/talks/scenes', 'src/content/talks/plans'];

/** Returns the Markdown of an English file in this language. A text without a translation stays English. */
export function readDocument(file: string, language: string): string {
  const english = readFileSync(file, 'utf8');
  if (language === 'en') return english;
  const translations = translationsOf(readCatalog(catalogFileOf(file, language)));
  return replaceProse(english, (text) => translations.get(generateMessageId(text)));
}

export function documentsIn(folder: string): string[] {
  return readdirSync(join(folder, 'en'))
    .filter((name) => name.endsWith('.md'))
    .map((name) => join(folder, 'en', name));
}

export function catalogFileOf(file: string, language: string): string {
  return join(file, '../..', language, `${basename(file, '.md')}.po`);
}

/** Lists the document's texts in its catalogue. The translation of a text that is gone stays as an obsolete entry, to copy from. */
export async function updateCatalog(file: string, language: string): Promise<void> {
  const catalogFile = catalogFileOf(file, language);
  const before = readCatalog(catalogFile);
  const after: CatalogType = {};
  for (const message of proseOf(readFileSync(file, 'utf8'))) {
    const id = generateMessageId(message);
    after[id] = { message, translation: '', ...before[id], obsolete: false };
  }
  for (const [id, entry] of Object.entries(before)) if (entry.translation) after[id] ??= { ...entry, obsolete: true };
  await writeCatalog(catalogFile, language, after);
}
