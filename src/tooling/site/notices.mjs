// Collects the licences of the packages in a build. Vite's own `build.license` misses workers, style sheets and fonts.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../ensure.mjs';

export const NOTICES_FILE = 'third-party-notices.txt';

/** The packages that reach the page through its style sheet, so no chunk names them. */
export const STYLE_PACKAGES = [
  '@fontsource-variable/atkinson-hyperlegible-next',
  '@fontsource-variable/jetbrains-mono',
  'dejavu-fonts-ttf',
  'tailwindcss',
];

const RULE = '='.repeat(80);

/**
 * `collect` goes into the plugins of each bundle. `text` returns the notices of all that it has seen, and of `others`.
 * @param {string[]} others The names of packages that are shipped without being bundled.
 * @returns {{ collect: import('rolldown').Plugin, text: () => string }}
 */
export function createNotices(others = []) {
  const folders = new Set(others.map((name) => join(root, 'node_modules', name)));
  return {
    collect: {
      name: 'collect-notices',
      renderChunk(_, { moduleIds }) {
        for (const id of moduleIds) {
          const folder = /^[^\0]*[\\/]node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(id)?.[0];
          if (folder) folders.add(folder);
        }
      },
    },
    text() {
      const notices = [...new Set([...folders].map(noticeOf))].sort();
      const own = readFileSync(join(root, 'LICENSE'), 'utf8').trim();
      const head = `Swarmscope\n\n${own}\n\nSwarmscope contains the following software and fonts, under their own licences.`;
      return `${[head, ...notices].join(`\n\n${RULE}\n`)}\n`;
    },
  };
}

/**
 * Throws for a package that names no licence, because it may not be shipped.
 * @param {string} folder
 */
function noticeOf(folder) {
  const { name, version, license, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|copying|notice)/i.test(file))
    .map((file) => readFileSync(join(folder, file), 'utf8').trim());
  if (texts.length === 0 && !license) throw new Error(`The package ${name} names no licence.`);
  const byline = `${author ? `By ${author.name ?? author}. ` : ''}The package contains no licence text.`;
  return `${name} ${version}${license ? ` (${license})` : ''}\n\n${texts.join('\n\n') || byline}`;
}
