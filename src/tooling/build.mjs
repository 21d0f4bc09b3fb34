// `npm run build`: builds the static site into `dist`, with each translation in a subfolder, and the manual beside each page.
// With `--if-changed` it keeps a site that is up to date. Other arguments go to Vite.
import { join } from 'node:path';
import { ensurePackages, root } from './ensure.mjs';
import { addManual } from './manual/add-manual.mjs';
import { buildPage, translations } from './site/build-page.mjs';
import { hashSources, isBuiltFrom, SITE_SOURCES, stampBuild } from './site/source-stamp.mjs';

ensurePackages();
const dist = join(root, 'dist');
const hash = hashSources(SITE_SOURCES);
if (process.argv.includes('--if-changed') && isBuiltFrom(dist, hash)) process.exit(0);

const viteArguments = process.argv.slice(2).filter((arg) => arg !== '--if-changed');
// English goes first, because its build empties the folder.
for (const language of ['en', ...translations]) if (!(await buildPage(language, viteArguments))) process.exit(1);

// Imported late, because it needs the packages that were installed above.
const { renderManual } = await import('./manual/render-manual.mjs');
const manual = await renderManual();
// A service worker covers only its own folder, so each language needs a copy to have the manual offline.
for (const folder of ['', ...translations]) addManual(join(dist, folder), manual);
stampBuild(dist, hash);
