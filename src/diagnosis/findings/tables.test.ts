// @module-tag slow
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RULES } from './rules.ts';

const HEADER = `// Generated from the folders by \`npx vitest run src/diagnosis/findings/tables.test.ts --update\`.
// biome-ignore-all assist/source/organizeImports: the list is sorted by code.
`;

const codes = readdirSync(new URL('.', import.meta.url), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name)
  .sort();

// The programs for Node.js are bundled without Vite, so they cannot import by a pattern.
test.each(['traits', 'words'])('the table of %s lists every folder', async (part) => {
  const lines = codes.map((code) =>
    existsSync(new URL(`./${code}/${part}.ts`, import.meta.url))
      ? `export { ${part} as '${code}' } from './${code}/${part}.ts';\n`
      : `export { DEFAULT_TRAITS as '${code}' } from './${part}.ts';\n`,
  );
  await expect(HEADER + lines.join('')).toMatchFileSnapshot(`./all-${part}.ts`);
});

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');

/** The first sentence of a rule's opening comment is written for users. The rest is for those who change the rule. */
function rowOf(code) {
  const comment = /^\/\*\*(.*?)\*\//s.exec(read(`./${code}/rule.ts`))[1].replace(/\n \*/g, '');
  return `\`${code}\` | ${comment.trim().split(/(?<=\.) /)[0]}\n`;
}

test('the manual lists every code with the first sentence of its rule', async () => {
  const path = '../../../docs/findings.md';
  const simulated = codes.filter((code) => RULES[code].needs === 'simulator');
  const groups = [codes.filter((code) => !simulated.includes(code)), simulated];
  const tables = /(?<=\nCode \| Meaning\n.*\n)(.+\n)+/g;
  expect(read(path).match(tables)).toHaveLength(groups.length);
  await expect(read(path).replace(tables, () => groups.shift().map(rowOf).join(''))).toMatchFileSnapshot(path);
});

test('every finding has cases', () => {
  expect(codes.filter((code) => !existsSync(new URL(`./${code}/cases.test.ts`, import.meta.url)))).toEqual([]);
});
