// Tells whether a build is up to date. It compares contents, because modification times miss a deleted or restored file.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../ensure.mjs';

const STAMP = 'source-hash.txt';
const TESTS = /\.test\.tsx?$|(^|[\\/])(testing|testdata)[\\/]/;

/** The files and folders that the page is built from. */
export const PAGE_SOURCES = [
  'src',
  'public',
  'docs/images',
  'index.html',
  'vite.config.ts',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
  'LICENSE',
];
/** The site also has the manual, with the files that it links to. */
export const SITE_SOURCES = [...PAGE_SOURCES, 'docs', 'examples'];

/**
 * @param {readonly string[]} sources Relative to `project`.
 * @param {string} project
 * @returns {string}
 */
export function hashSources(sources, project = root) {
  const hash = createHash('sha256').update(process.env.SWARMSCOPE_SITE ?? '');
  /** @param {string} name */
  const add = (name) => {
    const path = join(project, name);
    // An editor's lock file may be a link to nowhere.
    const entry = TESTS.test(name) ? undefined : statSync(path, { throwIfNoEntry: false });
    if (entry?.isDirectory()) for (const child of readdirSync(path).sort()) add(join(name, child));
    else if (entry?.isFile()) hash.update(`\0${name}\0`).update(readFileSync(path));
  };
  for (const name of sources) add(name);
  return hash.digest('hex');
}

/**
 * @param {string} folder
 * @param {string} hash
 * @returns {boolean}
 */
export function isBuiltFrom(folder, hash) {
  const stamp = join(folder, STAMP);
  return existsSync(stamp) && readFileSync(stamp, 'utf8') === hash;
}

/**
 * The last step of a build. The first empties the folder, so an interrupted build has no stamp.
 * @param {string} folder
 * @param {string} hash Taken before the build began.
 */
export function stampBuild(folder, hash) {
  writeFileSync(join(folder, STAMP), hash);
}
