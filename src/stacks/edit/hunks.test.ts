// @module-tag slow
/** The diffs are applied with the real tools, whose rules for context differ. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { hasProgram, skipUnless } from '../../testing/requirements.ts';
import { type Edit, editStack } from './edit-stack.ts';
import { hunksOf } from './hunks.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmscope-hunks-'));
afterAll(() => rmSync(folder, { recursive: true }));

const pin: Edit = { path: ['services', 'db', 'deploy', 'placement', 'constraints'], append: 'node.hostname == node4' };
const scale: Edit = { path: ['services', 'db', 'deploy', 'replicas'], set: 1 };
const hostname: Edit = { path: ['services', 'db', 'hostname'], set: 'db' };
const IMAGE = '    image: redis:7\n';
const DEPLOY = '    deploy:\n      replicas: 2\n';
const VARIABLES = '    environment:\n      HOOK: hunter2\n';
const stack = (body: string, between = ''): string => `services:\n  db:\n${body}${between}  web:\n${body}`;

function change(before: string, ...edits: Edit[]) {
  const after = editStack({ before }, ['before'], edits).before;
  const diff = hunksOf(before, after);
  expect(diff).not.toContain('hunter2');
  expect(parse(after).services.web).toEqual(parse(before).services.web);
  return { after, diff };
}

describe.for([
  ['git', 'apply', '-p0'],
  ['patch', '-p0'],
])('%s', ([tool, ...options]) => {
  beforeEach((context) => skipUnless(context, hasProgram(tool, /^(git|GNU) /), 'needs git and GNU patch'));

  function applied(text: string, diff: string): string {
    writeFileSync(join(folder, 's.yml'), text);
    const { status } = spawnSync(tool, options, { cwd: folder, input: `--- s.yml\n+++ s.yml\n${diff}\n` });
    return status === 0 ? readFileSync(join(folder, 's.yml'), 'utf8') : 'refused';
  }

  test.each([
    ['after variables', stack(IMAGE + VARIABLES)],
    ['before variables', stack(IMAGE + DEPLOY + VARIABLES)],
    ['before a blank line', stack(IMAGE + VARIABLES, '\n  # hunter2\n')],
    ['between variables and a comment', stack(IMAGE + VARIABLES, '  # hunter2\n')],
    ['before a comment', stack(IMAGE + DEPLOY, '  # hunter2\n')],
    ['before a command', stack(`${IMAGE}${DEPLOY}    command: run hunter2\n`)],
    ['at the end', `services:\n  db:\n${IMAGE}${VARIABLES}`],
    ['at an end without a line break', `services:\n  db:\n${IMAGE}${VARIABLES}`.trimEnd()],
    ['after a last public line without a line break', `services:\n  db:\n${IMAGE}`.trimEnd()],
  ])('adds to the right service %s', (_, text) => {
    for (const before of [text, text.replaceAll('\n', '\r\n')])
      for (const edits of [[pin], [pin, hostname]]) {
        const { after, diff } = change(before, ...edits);
        expect(applied(before, diff), diff).toBe(after);
      }
  });

  test('tells twins apart after their lines have moved', () => {
    const body = `${IMAGE}    init: true\n${DEPLOY}    tty: true\n    user: app\n`;
    const before = `services:\n  web:\n${body}  db:\n${body}  last:\n${body}`;
    const { after, diff } = change(before, scale);
    const added = '\n'.repeat(7);
    expect(applied(added + before, diff)).toBe(added + after);
  });

  test('never changes another service if the next line is private', () => {
    const before = stack(IMAGE + DEPLOY, '  # hunter2\n');
    const { after, diff } = change(before, scale);
    expect(applied(before, diff)).toBe(tool === 'git' ? 'refused' : after);
  });
});
