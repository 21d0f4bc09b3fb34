import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateMessageId } from '@lingui/message-utils/generateMessageId';
import { expect, test } from 'vitest';
import { htmlTexts } from '../html-texts.ts';
import { compileMessages } from './compile.ts';
import * as english from './english.ts';
import { i18n } from './i18n.ts';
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

test.each([0, 1, 2, 1500])('the English stand-in agrees with Lingui for a count of %i', (count) => {
  const role = count === 1 ? 'manager' : 'worker';
  expect(english.t`${role} runs ${english.plural(count, { 0: 'nothing', one: '# task', other: '# tasks' })}.`).toBe(
    i18n._('{role} runs {count, plural, =0 {nothing} one {# task} other {# tasks}}.', { role, count }),
  );
  expect(english.select(role, { manager: 'votes', other: 'does not vote' })).toBe(
    i18n._('{role, select, manager {votes} other {does not vote}}', { role }),
  );
  const reason = 'entry #5 of node1/#/top';
  expect(english.plural(count, { other: `# failed (${reason})` })).toBe(
    i18n._('{count, plural, other {# failed ({reason})}}', { count, reason }),
  );
});

test('every text of index.html is listed for extraction', () => {
  const html = readFileSync(join(import.meta.dirname, '../../../index.html'), 'utf8');
  expect(html.match(HTML_TEXT)).toEqual(htmlTexts);
});
