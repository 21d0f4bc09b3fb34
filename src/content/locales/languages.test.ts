import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { plural, select, t } from '@lingui/core/macro';
import { generateMessageId } from '@lingui/message-utils/generateMessageId';
import { expect, test } from 'vitest';
import { compileMessages } from './compile.ts';
import * as english from './english.ts';
import { htmlTexts } from './html-texts.ts';
import { HTML_TEXT } from './plugin.ts';

const source = "import { t } from '@lingui/core/macro';\nexport const text = (node: string) => t`Kill ${node}`;";

test('a translation is compiled into the place where it is used, whatever the file is called', async () => {
  const german = new Map([[generateMessageId('Kill {node}'), '{node} abschalten']]);
  for (const file of ['/src/ui/a.ts', '/src/ui/moved/b.tsx']) {
    const code = await compileMessages(source, file, german);
    expect(code).toContain('[["node"], " abschalten"]');
    expect(code).not.toContain('Kill');
  }
});

test('a message without a translation stays English', async () => {
  expect(await compileMessages(source, '/src/ui/a.ts', new Map())).toContain('["Kill ", ["node"]]');
});

test('a malformed translation fails the build', async () => {
  const broken = new Map([[generateMessageId('Kill {node}'), '{node abschalten']]);
  await expect(compileMessages(source, '/src/ui/a.ts', broken)).rejects.toThrow();
});

test.each([0, 1, 2, 1500])('the stand-in for Node.js programs agrees with Lingui for a count of %i', (count) => {
  const role = count === 1 ? 'manager' : 'worker';
  expect(english.t`${role} runs ${english.plural(count, { 0: 'nothing', one: '# task', other: '# tasks' })}.`).toBe(
    t`${role} runs ${plural(count, { 0: 'nothing', one: '# task', other: '# tasks' })}.`,
  );
  expect(english.select(role, { manager: 'votes', other: 'does not vote' })).toBe(
    select(role, { manager: 'votes', other: 'does not vote' }),
  );
});

test('every text of index.html is listed for extraction', () => {
  const html = readFileSync(join(import.meta.dirname, '../../../index.html'), 'utf8');
  expect(html.match(HTML_TEXT)).toEqual(htmlTexts);
});
