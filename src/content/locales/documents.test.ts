import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readDocument, updateCatalog } from './documents.ts';

const folder = mkdtempSync(join(tmpdir(), 'documents-'));
const [file, catalog] = [join(folder, 'en/one.md'), join(folder, 'fr/one.po')];
for (const language of ['en', 'fr']) mkdirSync(join(folder, language));
afterAll(() => rmSync(folder, { recursive: true }));

const HEADER = 'msgid ""\nmsgstr ""\n"Language: fr\\n"\n\n';
const entry = (english, french) => `msgid ${JSON.stringify(english)}\nmsgstr ${JSON.stringify(french)}\n\n`;
const block = (name, text, fence = '```') => `${fence}${name}\n${text}\n${fence}\n`;

function inFrench(english, entries = entry('Yes', 'Oui') + entry('No', 'Non, pas')) {
  writeFileSync(file, english);
  writeFileSync(catalog, HEADER + entries);
  return readDocument(file, 'fr');
}

test.each([
  '---\ntitle: Yes\n---\n\n## Yes\n\nYes\n\n- Yes\n\n1. Yes\n\n> Yes\n',
  block('predict', 'question: Yes\nanswers:\n  - say: Yes\n    feedback: Yes'),
  block('scene', `---\nabout: Yes\n---\n${block('hints', '- say: Yes')}`, '````'),
])('%j is prose', (english) => {
  expect(inFrench(english)).toBe(english.replaceAll('Yes', 'Oui'));
});

test.each([block('do', 'Yes'), block('yaml', 'say: Yes'), block('goals', '- check: { labels: { title: Yes } }')])(
  '%j is not prose',
  (english) => expect(inFrench(english)).toBe(english),
);

test.each([
  ['- say: Yes', 'Oui: "a" #1', '- say: "Oui: \\"a\\" #1"'],
  ['- { say: Yes }', 'Oui, oui', '- { say: "Oui, oui" }'],
  ['- say: >-\n    Yes\n  when: {}', 'Oui', '- say: Oui\n  when: {}'],
])('%j stays valid YAML with the translation %j', (english, text, french) => {
  expect(inFrench(block('hints', english), entry('Yes', text))).toBe(block('hints', french));
});

test('a line break in a translation does not split a heading', () => {
  expect(inFrench('## Yes', entry('Yes', 'Mais\n\noui\n'))).toBe('## Mais oui');
});

test('a moved text keeps its translation, and a reworded one is English', () => {
  expect(inFrench('- No\r\n- Yes\r\n- Yes!')).toBe('- Non, pas\n- Oui\n- Yes!');
});

test('an empty entry, a fuzzy entry and a missing file leave the English text', () => {
  expect(inFrench('Yes', entry('Yes', ''))).toBe('Yes');
  expect(inFrench('Yes', `#, fuzzy\n${entry('Yes', 'Non')}`)).toBe('Yes');
  expect(readDocument(file, 'es')).toBe('Yes');
});

test('an update adds new texts, and keeps old translations to copy from', async () => {
  inFrench('- Maybe\n- Yes');
  await updateCatalog(file, 'fr');
  expect(readFileSync(catalog, 'utf8')).toContain(`${entry('Maybe', '')}${entry('Yes', 'Oui')}#~ msgid "No"`);
});
