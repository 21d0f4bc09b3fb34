// The site of `npm start`: the bundled page, whose translations are built when they are first asked for.
import { join } from 'node:path';
import { root } from '../ensure.mjs';
import { buildPage, languageName, translations } from './build-page.mjs';
import { hashSources, isBuiltFrom, PAGE_SOURCES, stampBuild } from './source-stamp.mjs';

/** Not `dist`, which is always a whole site, and which `npm test` replaces while this one is served. */
export const LOCAL_SITE = join(root, 'node_modules/.cache/swarmscope-start');

/** The real one would keep answering on this port, in place of a newer build, `npm run dev` or another project. */
const NO_SERVICE_WORKER = "self.addEventListener('activate', () => self.registration.unregister());";

/** @type {(language: string) => string} */
const folderOf = (language) => join(LOCAL_SITE, language === 'en' ? '' : language);

/** @type {(language: string) => boolean} */
const isUpToDate = (language) => isBuiltFrom(folderOf(language), hashSources(PAGE_SOURCES));

/**
 * Builds a language unless it is up to date, and returns whether it can be served. English goes first, because its build empties the site.
 * @param {string} language
 * @returns {Promise<boolean>}
 */
export async function ensurePage(language) {
  const [folder, hash] = [folderOf(language), hashSources(PAGE_SOURCES)];
  if (isBuiltFrom(folder, hash)) return true;
  const isBuilt = await buildPage(language, ['--logLevel', 'error', '--outDir', folder, '--emptyOutDir']);
  if (isBuilt) stampBuild(folder, hash);
  return isBuilt;
}

/**
 * Reloads itself when the build has ended, which is when the server answers for one of its files.
 * @type {(language: string) => string}
 */
const waitingPage = (language) => `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark"><link rel="icon" href="../favicon.svg"><title>Swarmscope</title>
<p role="status" style="margin: 30vh 2em; font: 18px/2 system-ui; text-align: center">
Building the ${languageName(language)} page. It will open here in a moment.<br><progress></progress></p>
<script>
const fail = () => { document.querySelector('p').textContent = 'The page could not be built. See the output of npm start.'; };
fetch('favicon.svg', { method: 'HEAD' }).then(({ ok }) => (ok ? location.reload() : fail()), fail);
</script>`;

/**
 * @param {string} home The language that `/` leads to.
 * @returns {import('vite').Plugin}
 */
export function serveLocalSite(home) {
  /** @type {Map<string, Promise<boolean>>} */
  const runningBuilds = new Map();
  /** @type {import('vite').Connect.NextHandleFunction} */
  const handle = (request, response, next) => {
    // Vite would compress every file for every request, which takes longer than sending it.
    delete request.headers['accept-encoding'];
    const [, path = '', query = ''] = /^([^?]*)(.*)$/.exec(request.url ?? '') ?? [];
    if (path.endsWith('/sw.js'))
      return void response.writeHead(200, { 'Content-Type': 'text/javascript' }).end(NO_SERVICE_WORKER);
    const [, language = '', file] = path === '/' ? ['', home] : path.split('/');
    if (!translations.includes(language)) return next();
    if (file === undefined) return void response.writeHead(302, { Location: `/${language}/${query}` }).end();

    const isPage = file === '' || file === 'index.html';
    if (isPage && !runningBuilds.has(language) && !isUpToDate(language))
      runningBuilds.set(
        language,
        ensurePage(language).finally(() => runningBuilds.delete(language)),
      );
    const build = runningBuilds.get(language);
    if (!build) next();
    else if (isPage)
      response.writeHead(202, { 'Content-Type': 'text/html', 'Cache-Control': 'no-store' }).end(waitingPage(language));
    else build.then((isBuilt) => (isBuilt ? next() : response.writeHead(500).end()), next);
  };
  return { name: 'local-site', configurePreviewServer: ({ middlewares }) => void middlewares.use(handle) };
}
