import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RULES } from './rules.ts';

test('the manual lists every code, and says which ones a watched swarm has', () => {
  const manual = readFileSync(new URL('../../../docs/findings.md', import.meta.url), 'utf8');
  const [codes] = manual.split('## Codes')[1].split('\n## ');
  const listed = [...codes.matchAll(/^\| `([a-z-]+)` \|.*\|( yes | )\|$/gm)].map(([, code, watch]) => [
    code,
    watch === ' yes ',
  ]);
  expect(Object.fromEntries(listed)).toEqual(
    Object.fromEntries(Object.entries(RULES).map(([code, { needs }]) => [code, needs !== 'simulator'])),
  );
});
