// The single file beside each language's page, from which **Save as a web page** makes its file.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../ensure.mjs';
import { buildPage, translations } from './build-page.mjs';
import { hashSources, isBuiltFrom, PAGE_SOURCES, stampBuild } from './source-stamp.mjs';

const NAME = 'swarmscope.html';

/**
 * Adds the file to a folder, and returns whether its build succeeded.
 * @type {(language: string, folder: string) => Promise<boolean>}
 */
export const buildSingleFile = (language, folder) =>
  buildPage(language, ['--logLevel', 'error', '--outDir', folder, '--no-emptyOutDir'], { isSingle: true });

/** @type {(language: string) => Promise<Buffer>} */
async function upToDateFile(language) {
  const [folder, hash] = [join(root, 'node_modules/.cache/swarmscope-single', language), hashSources(PAGE_SOURCES)];
  if (!isBuiltFrom(folder, hash)) {
    rmSync(folder, { recursive: true, force: true });
    if (!(await buildSingleFile(language, folder))) throw new Error('the single file could not be built');
    stampBuild(folder, hash);
  }
  return readFileSync(join(folder, NAME));
}

/**
 * The servers of `npm start` and `npm run dev` build the file when it is asked for.
 * @returns {import('vite').Plugin}
 */
export function serveSingleFile() {
  /** @type {Map<string, Promise<Buffer>>} */
  const runningBuilds = new Map();
  /** @type {import('vite').Connect.NextHandleFunction} */
  const handle = (request, response, next) => {
    const path = request.url?.split('?')[0];
    const language = path === `/${NAME}` ? 'en' : translations.find((code) => path === `/${code}/${NAME}`);
    if (!language) return next();
    const build = runningBuilds.get(language) ?? upToDateFile(language).finally(() => runningBuilds.delete(language));
    runningBuilds.set(language, build);
    build.then((file) => response.writeHead(200, { 'Content-Type': 'text/html' }).end(file), next);
  };
  return {
    name: 'single-file',
    configureServer: ({ middlewares }) => void middlewares.use(handle),
    configurePreviewServer: ({ middlewares }) => void middlewares.use(handle),
  };
}
