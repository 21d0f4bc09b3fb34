/** A student meets one word for each thing, in the page and in the manual. The glossary lists those words. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { usesSynonym } from './synonyms.ts';

const section = (file, title) => readFileSync(file, 'utf8').split(`## ${title}\n`)[1].split('\n## ')[0];

test('the glossary has at most 16 nouns of our own', () => {
  expect(section('docs/glossary.md', 'Swarmscope').match(/^[a-z].* \| /gm).length).toBeLessThanOrEqual(16);
});

test.each(section('docs/index.md', 'Students').match(/[\w-]+\.md/g))('%s uses no synonym', (page) => {
  const lines = readFileSync(`docs/${page}`, 'utf8').split('\n');
  expect(lines.filter((line) => usesSynonym(line))).toEqual([]);
});
