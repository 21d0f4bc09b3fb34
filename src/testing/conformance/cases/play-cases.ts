/** `npm run cases "--" [--print] FILE [PART-OF-AN-ID ...]`: plays terminal cases, with `--print` showing every screen. */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { playCase, type TerminalCase } from './terminal-case.ts';

const { values, positionals } = parseArgs({ allowPositionals: true, options: { print: { type: 'boolean' } } });
const [file, ...parts] = positionals;
if (!file) {
  console.error('usage: npm run cases "--" [--print] FILE [PART-OF-AN-ID ...]');
  process.exit(2);
}

const all: TerminalCase[] = JSON.parse(readFileSync(file, 'utf8'));
const cases = all.filter(({ id }) => parts.length === 0 || parts.some((part) => id.includes(part)));
let passed = 0;
for (const testCase of cases) {
  const problem = await playCase(testCase, values.print ? console.log : undefined);
  if (problem === null) passed++;
  else console.log(`FAIL ${testCase.id}: ${problem}`);
}
console.log(`${passed} of ${cases.length} cases`);
process.exitCode = cases.length > 0 && passed === cases.length ? 0 : 1;
