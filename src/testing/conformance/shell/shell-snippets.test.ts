// @module-tag slow
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { beforeEach, describe, expect, test } from 'vitest';
import { quoteForReading } from '../../../lib/text/quoting.ts';
import { ShellFixture } from '../../fixtures/shell/shell-fixture.ts';
import { hasProgram, skipUnless } from '../../requirements.ts';
import { knownGap } from './known-gaps.ts';
import { type Answer, parseSnippets, runInBash, type Snippet } from './run-snippets.ts';

/** Answers are keyed by snippet source. `RECORD_SNIPPETS=all` or `=new` records them again, and needs bash. */
const answersPath = fileURLToPath(new URL('./answers.json', import.meta.url));
const files = ['snippets.txt', 'demanding.txt', 'tools.txt'];
const read = (name: string): Snippet[] =>
  parseSnippets(readFileSync(fileURLToPath(new URL(`./${name}`, import.meta.url)), 'utf8'));
const snippets = files.flatMap(read);
const answers = JSON.parse(existsSync(answersPath) ? readFileSync(answersPath, 'utf8') : '{}') as Record<
  string,
  Answer
>;
if (process.env.RECORD_SNIPPETS) {
  // `new` records only the snippets without an answer.
  const isKept = (source: string): boolean => process.env.RECORD_SNIPPETS === 'new' && source in answers;
  const recorded = Object.fromEntries(
    snippets.map(({ source }) => [source, isKept(source) ? answers[source]! : runInBash(source)]),
  );
  Object.assign(answers, recorded);
  writeFileSync(answersPath, `${JSON.stringify(recorded, null, 2)}\n`);
}

/** Runs a snippet in our shell, in the same way as `bash -c SOURCE bash`. */
async function inOurs(source: string): Promise<Answer> {
  const { out, status } = await new ShellFixture().run(`bash -c ${quoteForReading(source)} bash`);
  return { stdout: out, status };
}

describe('our shell matches bash', () => {
  test.each(snippets.filter(({ source }) => !knownGap(source)))('$topic: $source', async ({ source }) => {
    expect(await inOurs(source)).toEqual(answers[source]);
  });

  test('or the difference is listed, with a reason that still holds', async () => {
    const listed = snippets.filter(({ source }) => knownGap(source));
    const equal: string[] = [];
    for (const { source } of listed)
      if (JSON.stringify(await inOurs(source)) === JSON.stringify(answers[source])) equal.push(source);
    expect(equal).toEqual([]);
    expect(snippets.length).toBeGreaterThanOrEqual(450);
  });
});

// This machine's tools may differ from the recorded ones, so only bash's own features are run again.
const ownTopics = ['loops', 'functions', 'case', 'conditions', 'arithmetic', 'quoting', 'expansion', 'heredocs'];

describe('the recorded answers are those of bash', () => {
  // The snippets also call GNU's tools.
  const hasBash = process.platform === 'linux' && hasProgram('bash', /^GNU bash, version ([4-9]|\d\d)\./);
  beforeEach((context) => skipUnless(context, hasBash, 'needs Linux with bash 4 or newer'));

  test.each(snippets.filter(({ topic }) => ownTopics.includes(topic)))('$source', ({ source }) => {
    expect(runInBash(source)).toEqual(answers[source]);
  });
});
