// Puts the manual beside the page, as `docs/`: in a build, and in the servers of `npm start` and `npm run dev`.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';

/** @typedef {import('./render-manual.mjs').Site} Site */

/**
 * Writes the manual into a built page's folder, and adds it to the files that the service worker keeps for offline use.
 * It stays out of `files.json`, because a SCORM package has no manual.
 * @param {string} folder
 * @param {Site} site
 */
export function addManual(folder, site) {
  const hash = createHash('sha256');
  for (const [name, content] of site) {
    const path = join(folder, 'docs', name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
    hash.update(name).update(content);
  }
  const worker = join(folder, 'sw.js');
  const source = readFileSync(worker, 'utf8');
  const [, version, files] = /^const version = '(\w+)';\nconst files = (.*);$/m.exec(source) ?? [];
  if (!version || !files) throw new Error(`${worker} has no version and list of files to add the manual to`);
  const all = [...JSON.parse(files), ...[...site.keys()].map((name) => `./docs/${name}`)];
  // A change to the manual alone is a new release too.
  const newVersion = hash.update(version).digest('hex').slice(0, version.length);
  writeFileSync(worker, source.replace(version, newVersion).replace(files, JSON.stringify(all)));
}

/**
 * Serves the manual beside each language. It is rendered at the first request, and by the development server again after `docs` has changed.
 * @returns {import('vite').Plugin}
 */
export function serveManual() {
  /** @type {Promise<Site> | null} */
  let site = null;
  /** @type {import('vite').Connect.NextHandleFunction} */
  const handle = (request, response, next) => {
    const [, folder, slash, path] = /^((?:\/[a-z]{2})?\/docs)(?:(\/)([^?]*))?(?:\?|$)/.exec(request.url ?? '') ?? [];
    if (!folder) return next();
    if (!slash) return void response.writeHead(302, { Location: `${folder}/` }).end();
    const name = path || 'index.html';
    site ??= import('./render-manual.mjs').then(({ renderManual }) => renderManual());
    site.then((files) => {
      if (!files.has(name)) return void response.writeHead(404).end();
      response
        .writeHead(200, { 'Content-Type': TYPES[extname(name)] ?? 'application/octet-stream' })
        .end(files.get(name));
    }, next);
  };
  return {
    name: 'manual',
    configureServer({ middlewares, watcher }) {
      watcher.on('all', (_, path) => {
        if (/[\\/](docs|manual)[\\/]/.test(path)) site = null;
      });
      middlewares.use(handle);
    },
    configurePreviewServer: ({ middlewares }) => void middlewares.use(handle),
  };
}

/**
 * Browsers recognise the other files by their content.
 * @type {Readonly<Record<string, string>>}
 */
const TYPES = { '.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript', '.svg': 'image/svg+xml' };
