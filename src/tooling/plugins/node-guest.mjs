// Provides the module `#node-guest`: the Node.js that runs inside QuickJS (src/images/node/guest), as one script for each
// entry of its library, and further ones for the code that they share. The scripts of the databases' clients are large, so
// they are in `#node-clients`, each as a function that the page's build turns into a download (`on-demand.ts`).
import { createHash } from 'node:crypto';
import { existsSync, globSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { BUILT_IN, FROM_NPM, PARTS, REPLACED, REPLACED_FILES } from '../../images/node/guest/library.ts';
import { root } from '../ensure.mjs';

const GUEST = join(root, 'src/images/node/guest');
const ENTRY = '\0entry:';
const PACKAGE = /^[^\0]*?node_modules[\\/]((.*node_modules[\\/])?(@[^\\/]+[\\/])?[^\\/]+)/;
const CLIENT = /node_modules[\\/](pg|mysql2|(io)?redis\d*)[\\/]/;
const LACKING = '\0lacking:';

/** @type {(source: string) => string} */
const located = (source) => (source.startsWith('.') ? join(GUEST, source) : source);

/** @type {import('rolldown').Plugin} */
const guestModules = {
  name: 'guest-modules',
  resolveId(id) {
    if (id.startsWith(ENTRY)) return id;
    const name = id.replace(/^node:/, '');
    const replacement = Object.hasOwn(REPLACED, name) && REPLACED[name];
    if (replacement) return replacement.startsWith('.') ? located(replacement) : { id: replacement, external: true };
    if (Object.hasOwn(BUILT_IN, name)) return { id: name, external: true };
    return isBuiltin(id) ? LACKING + name : null;
  },
  load(id) {
    if (id.startsWith(ENTRY)) return `export { default } from ${JSON.stringify(located(id.slice(ENTRY.length)))};`;
    if (id.startsWith(LACKING))
      return `module.exports = require(${JSON.stringify(located('./gaps.ts'))}).missing('${id.slice(LACKING.length)}');`;
    const inPackage = id.replaceAll('\\', '/').replace(/.*node_modules\//, '');
    if (REPLACED_FILES[inPackage]) {
      const file = JSON.stringify(located(REPLACED_FILES[inPackage]));
      return `export * from ${file}; export { default } from ${file};`;
    }
    // A template engine is a package of the program, which must be installed.
    if (/^express4?\/lib\/view\.js$/.test(inPackage))
      return readFileSync(id, 'utf8').replace('require(mod)', "require('module').createRequire(process.argv[1])(mod)");
    // Express reads this whole table when it starts, but can only use the types that have an extension or a charset.
    if (inPackage === 'mime-db/db.json') {
      const types = Object.entries(JSON.parse(readFileSync(id, 'utf8')));
      const used = types.filter(([, { extensions, charset }]) => extensions || charset);
      return JSON.stringify(Object.fromEntries(used.map(([type, { compressible, ...rest }]) => [type, rest])));
    }
    return null;
  },
};

/** @typedef {{ boot: string, library: Record<string, string>, clients: Record<string, string>, packages: string[] }} GuestBundle */

/** @returns {Promise<GuestBundle>} */
async function bundle() {
  const { build } = await import('rolldown');
  const entries = Object.entries({ ...BUILT_IN, ...FROM_NPM, ...PARTS });
  /** @type {import('rolldown').BuildOptions} */
  const shared = {
    cwd: root,
    write: false,
    logLevel: 'warn',
    checks: { eval: false, bundlerTimings: false },
    // A bundle that lacks a package would stay in the cache after `npm install`.
    onLog: (level, log, report) => report(log.code === 'UNRESOLVED_IMPORT' ? 'error' : level, log),
  };
  // Programs print the names of classes and functions.
  const minify = { compress: { keepNames: { function: true, class: true } }, mangle: { keepNames: true } };
  const { output } = await build({
    ...shared,
    input: {
      main: located('./main.ts'),
      ...Object.fromEntries(entries.map(([name, source]) => [name.replaceAll('/', '+'), ENTRY + source])),
    },
    platform: 'neutral',
    resolve: { mainFields: ['main'] },
    // `ioredis` leaves the frames that name its folder out of a stack trace. `long` tries WebAssembly, which is a gap.
    transform: { define: { __dirname: '"node:"', WebAssembly: 'undefined' } },
    plugins: [guestModules],
    output: {
      format: 'cjs',
      exports: 'named',
      entryFileNames: '[name]',
      chunkFileNames: 'shared-[name]',
      sanitizeFileName: (name) => name.replace(/[\0:/]/g, '_'),
      comments: false,
      strict: false,
      minify,
    },
  });
  const boot = await build({ ...shared, input: located('./boot.ts'), output: { format: 'iife', minify: true } });
  const scripts = output.filter((file) => file.type === 'chunk');
  /** @type {(code: string) => string} */
  const wrapped = (code) => `(function(exports,require){const libraryLoader=require;${code}\n})`;
  /** @type {(isClient: boolean) => Record<string, string>} */
  const sources = (isClient) =>
    Object.fromEntries(
      scripts
        .filter(({ moduleIds }) => moduleIds.some((id) => CLIENT.test(id)) === isClient)
        .map(({ fileName, code }) => [fileName, wrapped(code)]),
    );
  return {
    boot: boot.output[0].code,
    library: sources(false),
    clients: sources(true),
    packages: [...new Set(scripts.flatMap(({ moduleIds }) => moduleIds).flatMap((id) => PACKAGE.exec(id)?.[1] ?? []))],
  };
}

/** The files on which the bundle depends. */
function guestFiles() {
  const sources = globSync('**/*.{ts,cjs,json}', { cwd: GUEST, exclude: ['**/*.test.ts'] }).sort();
  const shared = ['imports', 'dependencies/carried', 'dependencies/places'].map((name) => `src/images/node/${name}.ts`);
  const others = [...shared, 'package-lock.json', 'src/tooling/plugins/node-guest.mjs'];
  return [...sources.map((file) => join(GUEST, file)), ...others.map((file) => join(root, file))];
}

/**
 * `packages` are folders of `node_modules`, for the notices. The result is kept until a source changes.
 * @returns {Promise<GuestBundle>}
 */
export async function bundleGuest() {
  const hash = createHash('sha256').update(root);
  for (const file of guestFiles()) hash.update(readFileSync(file));
  const key = hash.digest('hex');
  const path = join(root, '.cache/node-guest.json');
  const kept = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : null;
  if (kept?.key === key) return kept.guest;
  const guest = await bundle();
  mkdirSync(dirname(path), { recursive: true });
  // Another build may be reading it.
  writeFileSync(`${path}.${process.pid}`, JSON.stringify({ key, guest }));
  renameSync(`${path}.${process.pid}`, path);
  return guest;
}

export const NODE_CLIENTS = '\0node-clients';

/**
 * @param {(name: string, script: string) => string} expressionOf Returns the code that yields a script.
 * @returns {Promise<string>}
 */
export async function clientsModule(expressionOf) {
  const scripts = Object.entries((await bundleGuest()).clients);
  const members = scripts.map(([name, script]) => `${JSON.stringify(name)}: () => ${expressionOf(name, script)}`);
  return `export default { ${members.join(', ')} };`;
}

/** @type {import('rolldown').Plugin} */
export const nodeGuest = {
  name: 'node-guest',
  resolveId: { filter: { id: /^#node-(guest|clients)$/ }, order: 'pre', handler: (id) => `\0${id.slice(1)}` },
  load: {
    filter: { id: /^\0node-(guest|clients)$/ },
    async handler(id) {
      if (id === NODE_CLIENTS) return clientsModule((_name, script) => JSON.stringify(script));
      const { boot, library } = await bundleGuest();
      return `export default ${JSON.stringify({ boot, library })};`;
    },
  },
};
