// Keeps node_modules in step with the lock file. Needs only Node.js and npm.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ensureNodeVersion } from './node-version.mjs';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/** @typedef {{ version: string, integrity?: string, optional?: boolean, os?: string[], cpu?: string[] }} LockedPackage */

/** npm's own record of what it has installed. It is written last, so an interrupted `npm ci` leaves none. */
const INSTALLED = 'node_modules/.package-lock.json';

/** @type {(file: string) => Map<string, LockedPackage>} */
function packagesIn(file) {
  const { packages } = JSON.parse(readFileSync(join(root, file), 'utf8'));
  return new Map(Object.entries(packages).filter(([folder]) => folder !== ''));
}

/** @type {(folder: string) => string | null} */
function versionIn(folder) {
  const manifest = join(root, folder, 'package.json');
  return existsSync(manifest) ? JSON.parse(readFileSync(manifest, 'utf8')).version : null;
}

/** @returns {boolean} */
function isInstalled() {
  if (!existsSync(join(root, INSTALLED))) return false;
  const installed = packagesIn(INSTALLED);
  const wanted = packagesIn('package-lock.json');
  for (const [folder, { version, integrity }] of installed)
    if (wanted.get(folder)?.version !== version || wanted.get(folder)?.integrity !== integrity) return false;
  // The record alone is not enough: `--package-lock-only` rewrites it without installing anything.
  for (const [folder, { optional, version }] of wanted) if (!optional && versionIn(folder) !== version) return false;
  // `--omit=optional`, or npm on another system, installs none of these. Some may be for another C library.
  const native = [...wanted].filter(([, { os, cpu }]) => os?.includes(process.platform) && cpu?.includes(process.arch));
  return native.length === 0 || native.some(([folder, { version }]) => versionIn(folder) === version);
}

/** Runs `npm ci` unless the installed packages are those of the lock file, whoever installed them. */
export function ensurePackages() {
  ensureNodeVersion();
  if (isInstalled()) return;
  // Standard output belongs to the command that follows, which may be writing a report.
  console.error('Installing packages ...');
  // On Windows npm is a batch file, which needs a shell. Node.js 24 warns if a shell is given a list of arguments.
  const { status } = spawnSync('npm ci --include=dev --include=optional --no-audit --no-fund --loglevel=error', {
    cwd: root,
    stdio: ['inherit', process.stderr, 'inherit'],
    shell: true,
  });
  if (status !== 0) {
    console.error('swarmscope: npm ci failed; see above.');
    process.exit(status ?? 1);
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) ensurePackages();
