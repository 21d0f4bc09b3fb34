// The style sheet of the manual, which the lessons' pages extend.
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { root } from '../ensure.mjs';

/** @type {(path: string) => string} */
const read = (path) => readFileSync(join(root, 'src', path), 'utf8');

/**
 * Returns the style sheet, with the colours and typefaces of the page, and the font files that it names.
 * @param {string} name
 * @param {readonly string[]} furtherRules
 * @returns {Map<string, string | Buffer>}
 */
export function styles(name = 'manual.css', furtherRules = []) {
  /** @type {Map<string, string | Buffer>} */
  const files = new Map();
  const tokens = read('ui/look/tokens.css');
  const others = [
    'ui/look/fallback-fonts.css',
    'ui/look/fonts.css',
    'ui/look/symbol-fonts.css',
    'tooling/manual/manual.css',
  ].map(read);
  const sheet = [tokens, lightRules(tokens), ...others, ...furtherRules].join('\n');
  const local = sheet.replaceAll(/\.\/typefaces\/[^"]+/g, (font) => {
    files.set(basename(font), readFileSync(join(root, 'src/ui/look', font)));
    return basename(font);
  });
  return files.set(name, local);
}

/**
 * Paper is always light. Without scripts no theme is set, and the system's applies.
 * @param {string} tokens
 * @returns {string}
 */
function lightRules(tokens) {
  const colours = /^\[data-theme="light"\] (\{[^}]+\})/m.exec(tokens)?.[1];
  if (!colours) throw new Error('tokens.css has no light theme');
  return `@media print { :root ${colours} }\n@media (prefers-color-scheme: light) { :root:not([data-theme]) ${colours} }`;
}
