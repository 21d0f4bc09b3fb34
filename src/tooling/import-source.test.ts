/** Outside Vite, a module's id is the system's own path, which on Windows has a drive letter and backslashes. */
import { expect, test } from 'vitest';
import { inLanguage } from '../content/locales/plugin.ts';
import { root } from './ensure.mjs';
import { EXTERNAL } from './import-source.mjs';

test.each([
  ['C:\\My Course\\src\\main.ts', false],
  ['d:/course/src/main.ts', false],
  ['\\\\server\\share\\src\\main.ts', false],
  ['/course/src/main.ts', false],
  ['./main.ts', false],
  ['#i18n', false],
  ['@lingui/core/macro', false],
  ['@lingui/core', true],
  ['yaml', true],
  ['node:fs', true],
])('%s is left to Node.js: %s', (id, isExternal) => {
  expect(EXTERNAL.some((pattern) => pattern.test(id))).toBe(isExternal);
});

test.each(['/course/src/content/locales/i18n.ts', 'C:\\My Course\\src\\content\\locales\\i18n.ts'])(
  'a translation sets its language in %s',
  async (id) => {
    const { code } = await inLanguage('de', root).transform.handler("export const language = 'en';", id);
    expect(code).toBe("export const language = 'de';");
  },
);
