/** Fills the manual's two tables of findings: those of any swarm, and those that need the simulator. */
import { readFileSync } from 'node:fs';
import { TRAITS } from '../../diagnosis/findings/finding-traits.ts';
import type { FindingCode } from '../../protocol/finding.ts';
import { findingCodes } from './finding-tables.ts';
import type { GeneratedFile } from './generated-file.ts';

const PAGE = 'docs/findings.md';
const TABLE_ROWS = /(?<=\nCode \| Meaning\n.*\n)(.+\n)+/g;

export function generate(): GeneratedFile[] {
  const simulated = findingCodes.filter(({ code }) => TRAITS[code as FindingCode].needs === 'simulator');
  const groups = [findingCodes.filter((code) => !simulated.includes(code)), simulated];
  const page = readFileSync(PAGE, 'utf8');
  if (page.match(TABLE_ROWS)?.length !== groups.length)
    throw new Error(`${PAGE} must have ${groups.length} tables with the heading "Code | Meaning"`);
  return [
    {
      path: PAGE,
      text: page.replace(TABLE_ROWS, () =>
        groups
          .shift()!
          .map(({ code, meaning }) => `\`${code}\` | ${meaning}\n`)
          .join(''),
      ),
    },
  ];
}
