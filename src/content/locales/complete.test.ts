// @module-tag slow
/** Every message in the source has a translation that fills in the same values. `npm run texts` adds new messages to the catalogues. */
import { join } from 'node:path';
import { getCatalogs } from '@lingui/cli/api';
import { getConfig } from '@lingui/conf';
import { compileMessageOrThrow } from '@lingui/message-utils/compileMessage';
import { describe, expect, test } from 'vitest';
import { usesSynonym } from '../../testing/manual/synonyms.ts';
import { completeLanguages, readTranslations } from './catalog.ts';

const root = join(import.meta.dirname, '../../..');
const config = getConfig({ cwd: root });
const [catalog] = await getCatalogs(config);
const messages = Object.entries(await catalog.collect());

/** The placeholders and markup tags of compiled message tokens, including those inside plural forms. */
function placeholders(tokens) {
  return tokens.flatMap((token) => {
    if (typeof token === 'string') return token.match(/<\d+\/?>/g) ?? [];
    const [name, , forms = {}] = token;
    return [name, ...Object.values(forms).filter(Array.isArray).flatMap(placeholders)];
  });
}

const signature = (message) => [...new Set(placeholders(compileMessageOrThrow(message)))].sort().join();

test('the messages of the page are found', () => {
  expect(messages.map(([, { message }]) => message)).toContain('Kill the leader');
});

// Teachers present scenes, and keep and hand out a lecture's chapters. Errors in a file name its keys, programs read the
// class results, and the search knows old words.
const MAY_USE_SYNONYMS =
  /presenting|talks|features\/keep|player\/handout|course\/(format|playtest)|roster-table|palette\/keywords/;

test("they use the glossary's words, and no synonyms", () => {
  const checked = messages
    .filter(([, { origin }]) => origin.some(([file]) => !MAY_USE_SYNONYMS.test(file)))
    .map(([, { message }]) => message);
  expect(checked).toContain('Kill the leader');
  expect(checked.filter(usesSynonym)).toEqual([]);
});

describe.each(config.locales)('the catalogue "%s"', (language) => {
  const translations = readTranslations(root, language);

  test.runIf(completeLanguages.includes(language))('translates every message', () => {
    expect(messages.filter(([id]) => !translations.has(id)).map(([, { message }]) => message)).toEqual([]);
  });

  test('keeps the placeholders of every message', () => {
    const differing = messages.filter(
      ([id, { message }]) => translations.has(id) && signature(translations.get(id)) !== signature(message),
    );
    expect(differing.map(([, { message }]) => message)).toEqual([]);
  });
});
