// Keeps node_modules in step with the lock file. Needs only Node.js and npm.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ensureNodeVersion } from './node-version.mjs';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/** Holds the hash of the lock file that the packages were installed from. */
const stamp = join(root, 'node_modules', '.swarmscope-lock');

function lockHash() {
  return createHash('sha256')
    .update(readFileSync(join(root, 'package-lock.json')))
    .digest('hex');
}

/** Accepts the packages that npm itself has just installed into a fresh clone, so that they are not installed twice. */
export function adoptPackages() {
  if (!existsSync(stamp) && existsSync(join(root, 'node_modules', 'vite'))) writeFileSync(stamp, lockHash());
}

/** Runs `npm ci` if the packages are missing or the lock file has changed since they were installed. */
export function ensurePackages() {
  ensureNodeVersion();
  const wanted = lockHash();
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === wanted) return;
  // Standard output belongs to the command that follows, which may be writing a report.
  console.error('Installing packages ...');
  const npm = process.platform === 'win32' ? 'npm.cmd' : 'npm';
  const { status } = spawnSync(npm, ['ci', '--include=dev', '--no-audit', '--no-fund', '--loglevel=error'], {
    cwd: root,
    stdio: ['inherit', process.stderr, 'inherit'],
    shell: process.platform === 'win32',
  });
  if (status !== 0) {
    console.error('swarmscope: npm ci failed; see above.');
    process.exit(status ?? 1);
  }
  writeFileSync(stamp, wanted);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) ensurePackages();
