// `npm start`, and with `--dev` `npm run dev`: installs missing packages, serves the page and prints its URL.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensurePackages, root } from './ensure.mjs';
import { ensurePage, LOCAL_SITE, serveLocalSite } from './site/local-site.mjs';
import { serveFolder } from './site/side-folders.mjs';
import { serveSingleFile } from './site/single-file.mjs';

const USAGE = `usage: npm start     serves the page, and builds it first if its source has changed
       npm run dev   serves the source, and reloads the page when you save

The environment variables PORT (default 5173) and HOST (default localhost) say where.`;

const args = process.argv.slice(2);
if (args.includes('--help') || args.includes('-h')) {
  console.log(USAGE);
  process.exit(0);
}
if (args.includes('--version')) {
  console.log(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version);
  process.exit(0);
}

/** @type {(message: string, status: number) => never} */
function fail(message, status) {
  console.error(`swarmscope: ${message}`);
  process.exit(status);
}

const port = Number(process.env.PORT || 5173);
const host = process.env.HOST || 'localhost';
if (!Number.isInteger(port) || port < 0 || port > 65_535)
  fail(`PORT must be 0 to 65535, not "${process.env.PORT}".`, 2);

ensurePackages();

const sideFolders = [
  serveFolder('docs', /[\\/](docs|src)[\\/]/, async () => {
    let manual;
    const search = {};
    return async (name, language) => {
      if (name.startsWith('search')) {
        search[language] ??= import('./search/search-files.mjs').then(({ searchFiles }) => searchFiles(language));
        return (await search[language]).get(name);
      }
      manual ??= import('./manual/render-manual.mjs').then(({ renderManual }) => renderManual());
      return (await manual).get(name);
    };
  }),
  serveFolder('read', /[\\/]src[\\/]/, async () => {
    const { Reading } = await import('./reading/render-reading.mjs');
    return new Reading().file;
  }),
  serveSingleFile(),
];

async function serveSource() {
  const { createServer } = await import('vite');
  return (await createServer({ root, plugins: sideFolders, server: { port, host } })).listen();
}

async function serveBundle() {
  const [isBuilt, { preview }] = await Promise.all([ensurePage('en'), import('vite')]);
  if (!isBuilt) fail('the page could not be built; see above.', 1);
  return preview({
    root,
    configFile: false,
    appType: 'mpa',
    plugins: [...sideFolders, serveLocalSite(process.env.SWARMSCOPE_LANGUAGE ?? 'en')],
    build: { outDir: LOCAL_SITE },
    preview: { port, host },
  });
}

const { resolvedUrls } = await (args.includes('--dev') ? serveSource() : serveBundle()).catch((error) => {
  if (!['listen', 'getaddrinfo'].includes(error.syscall)) throw error;
  fail(`cannot listen on ${host}:${port} (${error.code}). Choose another address with HOST and PORT.`, 1);
});
const address = resolvedUrls.local[0] ?? resolvedUrls.network[0];
console.log(`\n  Swarmscope is at ${address}\n  Its manual is at ${address}docs/\n  Stop it with Ctrl-C.\n`);
