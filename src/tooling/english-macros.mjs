// A Rolldown plugin for programs that Node.js runs: Lingui's macros become plain English functions.
import { fileURLToPath } from 'node:url';

const english = fileURLToPath(new URL('../content/locales/english.ts', import.meta.url));

/** @type {import('rolldown').Plugin} */
export const englishMacros = {
  name: 'english-macros',
  resolveId: { filter: { id: /^@lingui\/core\/macro$/ }, handler: () => english },
};
