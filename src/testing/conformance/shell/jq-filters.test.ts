// @module-tag slow
/** Compares our jq's values, errors and exit statuses with the real jq's, for each line of `jq-filters.txt`. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { quoteForReading } from '../../../lib/text/quoting.ts';
import { ShellFixture } from '../../fixtures/shell/shell-fixture.ts';

interface JqAnswer {
  stdout: string;
  stderr: string;
  status: number;
}

const pathOf = (name: string): string => fileURLToPath(new URL(`./${name}`, import.meta.url));
const filters = readFileSync(pathOf('jq-filters.txt'), 'utf8').trimEnd().split('\n');

function askRealOne(filter: string): JqAnswer {
  const { stdout, stderr, status } = spawnSync('jq', ['-nc', filter], {
    input: '',
    encoding: 'utf8',
    env: { PATH: process.env.PATH ?? '/usr/bin:/bin', TZ: 'UTC' },
  });
  return { stdout, stderr, status: status ?? -1 };
}

// `RECORD_SNIPPETS=all` records the answers again. It needs jq 1.6.
if (process.env.RECORD_SNIPPETS === 'all') {
  const recorded = Object.fromEntries(filters.map((filter) => [filter, askRealOne(filter)]));
  writeFileSync(pathOf('jq-answers.json'), `${JSON.stringify(recorded, null, 2)}\n`);
}
const answers = JSON.parse(readFileSync(pathOf('jq-answers.json'), 'utf8')) as Record<string, JqAnswer>;

describe('our jq matches the real jq', () => {
  test.each(filters)('%s', async (filter) => {
    const { out, err, status } = await new ShellFixture().run(`jq -nc ${quoteForReading(filter)}`);
    expect({ stdout: out, stderr: err, status }).toEqual(answers[filter]);
  });
});
