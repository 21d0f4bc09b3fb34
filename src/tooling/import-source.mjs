// Imports a TypeScript file of the project into Node.js: bundles it first, since Node.js only strips types and expands no macros.
import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { englishMacros } from './english-macros.mjs';
import { root } from './ensure.mjs';
import { binaries } from './plugins/binaries.mjs';

/** What Node.js loads itself. A package's name begins with a letter, but so does a path on Windows. */
export const EXTERNAL = [/^node:/, /node_modules/, /^(?!@lingui\/core\/macro$|[a-z]:)[@a-z]/i];

/**
 * `ensure.mjs` finds the project's folder by its own place, so it must not move into the bundle.
 * @type {import('rolldown').Plugin}
 */
const keepsRoot = {
  name: 'keeps-root',
  resolveId: {
    filter: { id: /\/ensure\.mjs$/ },
    handler: () => ({ id: new URL('ensure.mjs', import.meta.url).href, external: true }),
  },
};

/**
 * @param {string} file Relative to the project's folder.
 * @param {import('rolldown').Plugin} language Puts its messages into a language.
 * @returns {Promise<any>} Its exports.
 */
export async function importSource(file, language = englishMacros) {
  const { rolldown } = await import('rolldown');
  const folder = join(root, 'node_modules', '.cache', 'swarmscope');
  mkdirSync(folder, { recursive: true });
  const output = join(folder, `${basename(file, '.ts')}-${randomUUID()}.mjs`);
  const bundle = await rolldown({
    input: resolve(root, file),
    platform: 'node',
    plugins: [keepsRoot, language, ...binaries],
    external: EXTERNAL,
    logLevel: 'warn',
    checks: { bundlerTimings: false },
  });
  // A single file is enough: Node.js does not need the page's lazy loading.
  await bundle.write({ file: output, format: 'esm', sourcemap: 'inline', codeSplitting: false });
  await bundle.close();
  try {
    return await import(pathToFileURL(output).href);
  } finally {
    rmSync(output, { force: true });
  }
}
