// @module-tag medium
/** A student meets one word for each thing, in the page and in the manual. The glossary lists those words. */
import { readFileSync } from 'node:fs';
import { getCatalogs } from '@lingui/cli/api';
import { getConfig } from '@lingui/conf';
import { expect, test } from 'vitest';

const SYNONYMS =
  /\b(scenes?|presets?|stor(y|ies)|chapters?|challenges?|puzzles?|incidents?|homework|tour|timeline|scrubber|autosave[sd]?|findings|(this|your|saved) session|(next|previous) moment)\b/i;

// Teachers present scenes, and keep and hand out a lecture's chapters. Errors in a file name its keys, programs read the
// class results, and the search knows old words.
const EXEMPT =
  /presenting|talks|features\/keep|player\/handout|course\/(format|playtest)|roster-table|palette\/keywords/;

const section = (file, title) => readFileSync(file, 'utf8').split(`## ${title}\n`)[1].split('\n## ')[0];
const proseOf = (text) => text.replace(/`[^`]*`|\]\([^)]*\)|\{\w+[,}]|incident-\d/g, '');

test('the glossary has at most 16 nouns of our own', () => {
  expect(section('docs/glossary.md', 'Swarmscope').match(/^[a-z].* \| /gm).length).toBeLessThanOrEqual(16);
});

test.each(section('docs/index.md', 'Students').match(/[\w-]+\.md/g))('%s uses no synonym', (page) => {
  const lines = readFileSync(`docs/${page}`, 'utf8').split('\n');
  expect(lines.filter((line) => SYNONYMS.test(proseOf(line)))).toEqual([]);
});

test('the page uses no synonym', { tags: ['long'] }, async () => {
  const [catalog] = await getCatalogs(getConfig());
  const messages = Object.values(await catalog.collect())
    .filter(({ origin }) => origin.some(([file]) => !EXEMPT.test(file)))
    .map(({ message }) => message);
  expect(messages).toContain('Kill the leader');
  expect(messages.filter((message) => SYNONYMS.test(proseOf(message)))).toEqual([]);
});
