// `npm run build`: builds the static site into `dist`, with each translation in a subfolder, and the manual, the lessons and the single file beside each page.
// With `--if-changed` it keeps a site that is up to date. Other arguments go to Vite.
import { join } from 'node:path';
import { ensurePackages, root } from './ensure.mjs';
import { buildPage, translations } from './site/build-page.mjs';
import { addFolder } from './site/side-folders.mjs';
import { buildSingleFile } from './site/single-file.mjs';
import { hashSources, isBuiltFrom, SITE_SOURCES, stampBuild } from './site/source-stamp.mjs';

ensurePackages();
const dist = join(root, 'dist');
const hash = hashSources(SITE_SOURCES);
if (process.argv.includes('--if-changed') && isBuiltFrom(dist, hash)) process.exit(0);

const viteArguments = process.argv.slice(2).filter((arg) => arg !== '--if-changed');
const languages = ['en', ...translations];
/** @type {(language: string) => string} */
const folderOf = (language) => join(dist, language === 'en' ? '' : language);

async function buildPages() {
  // English goes first, because its build empties the folder.
  for (const language of languages) if (!(await buildPage(language, viteArguments))) process.exit(1);
  for (const language of languages) if (!(await buildSingleFile(language, folderOf(language)))) process.exit(1);
}

// Imported late, because they need the packages that were installed above.
const { renderManual } = await import('./manual/render-manual.mjs');
const { Reading } = await import('./reading/render-reading.mjs');
const { searchFiles } = await import('./search/search-files.mjs');
const reading = new Reading();
// The lessons are played here while Vite works in its own process.
const [, ...lessons] = await Promise.all([buildPages(), ...languages.map(reading.allFiles)]);
const manual = await renderManual();
for (const [index, language] of languages.entries()) {
  const folder = folderOf(language);
  // A service worker covers only its own folder, so each language needs a copy to have the manual offline.
  addFolder(folder, 'docs', new Map([...manual, ...(await searchFiles(language))]));
  addFolder(folder, 'read', lessons[index]);
}
stampBuild(dist, hash);
