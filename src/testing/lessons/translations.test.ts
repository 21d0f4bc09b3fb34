// @module-tag slow
/** Checks the catalogues of the lessons, scenes and talk plans. `npm run texts` adds new texts to them. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { getConfig } from '@lingui/conf';
import { generateMessageId } from '@lingui/message-utils/generateMessageId';
import { describe, expect, test } from 'vitest';
import { completeLanguages, readCatalog, translationsOf } from '../../content/locales/catalog.ts';
import { catalogFileOf, DOCUMENT_FOLDERS, documentsIn } from '../../content/locales/documents.ts';
import { proseOf } from '../../content/locales/prose.ts';
import { shippedTalks } from '../talks/shipped.ts';
import { courseFiles, lessonVariants } from './course-files.ts';

const documents = DOCUMENT_FOLDERS.flatMap(documentsIn);

describe.each(completeLanguages)('"%s" is complete', (language) => {
  test.each(documents)('for %s', (file) => {
    const texts = proseOf(readFileSync(file, 'utf8'));
    const catalog = readCatalog(catalogFileOf(file, language));
    const translations = translationsOf(catalog);
    const missing = texts.filter((text) => !translations.has(generateMessageId(text)));
    const stale = Object.values(catalog).flatMap(({ message }) => (texts.includes(message) ? [] : [message]));
    expect({ missing, stale }).toEqual({ missing: [], stale: [] });
  });

  test.each(DOCUMENT_FOLDERS)('and has no file without an English one in %s', (folder) => {
    const files = readdirSync(join(folder, language)).map((name) => join(folder, language, name));
    const expected = documentsIn(folder).map((file) => catalogFileOf(file, language));
    expect(files.filter((file) => !expected.includes(file))).toEqual([]);
  });
});

describe.each(getConfig().locales)('the translation "%s"', (language) => {
  test('keeps the glossary terms and the placeholders of every text', () => {
    const marksOf = (text) => text.match(/\]\(#[\w-]+\)|<<[\w-]+>>/g) ?? [];
    const differing = documents.flatMap((file) =>
      Object.values(readCatalog(catalogFileOf(file, language)))
        .filter(
          ({ message, translation }) => translation && marksOf(message).some((mark) => !translation.includes(mark)),
        )
        .map(({ message }) => `${file}: ${message}`),
    );
    expect(differing).toEqual([]);
  });

  test('gives lessons, scenes and talks that can be read', () => {
    for (const [id, source] of courseFiles(language)) expect(() => lessonVariants(source, id), id).not.toThrow();
    expect(() => shippedTalks(language)).not.toThrow();
  });
});
