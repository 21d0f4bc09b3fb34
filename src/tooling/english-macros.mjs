// A Rolldown plugin for all that is built in English: Lingui's macros become plain English functions.
import { fileURLToPath } from 'node:url';

const english = fileURLToPath(new URL('../content/locales/english.ts', import.meta.url));

/** @type {import('rolldown').Plugin} */
export const englishMacros = {
  name: 'english-macros',
  resolveId: { filter: { id: /^@lingui\/(core|react)\/macro$/ }, order: 'pre', handler: () => english },
};
