/** Builds the page or the library of an earlier commit from the git history, with its own packages, for comparison within one run. */
import { execFileSync, execSync } from 'node:child_process';
import { existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The latest release. */
export const RELEASE = '80abd5eb';

/** Returns the folder of the built page, which is kept for later runs, or null if the history lacks the commit. */
export function buildEarlierPage(root: string, commit: string): string | null {
  return buildEarlier(root, commit, 'page', (folder) => [
    join('node_modules', 'vite', 'bin', 'vite.js'),
    'build',
    '--logLevel',
    'error',
    '--emptyOutDir',
    '--outDir',
    folder,
  ]);
}

/** Does the same for any product. `builder` gives the arguments with which Node.js builds it in a checkout. */
export function buildEarlier(
  root: string,
  commit: string,
  product: string,
  builder: (folder: string) => string[],
): string | null {
  const folder = join(root, 'node_modules', '.cache', 'swarmscope', `${product}-${commit}`);
  if (existsSync(folder)) return folder;
  const sources = checkOut(root, commit);
  if (sources === null) return null;
  try {
    const unfinished = `${folder}-unfinished`;
    execFileSync(process.execPath, builder(unfinished), { cwd: sources });
    renameSync(unfinished, folder);
    return folder;
  } finally {
    rmSync(sources, { recursive: true, force: true });
  }
}

/** Returns a folder with the commit's sources and packages, which the caller removes, or null if the history lacks the commit. */
export function checkOut(root: string, commit: string): string | null {
  // Tailwind and the message macros skip sources below `node_modules`.
  const sources = mkdtempSync(join(tmpdir(), 'swarmscope-'));
  const archive = join(sources, 'sources.tar');
  let isReady = false;
  try {
    try {
      execFileSync('git', ['archive', '--output', archive, commit], { cwd: root });
    } catch (error) {
      console.warn(`Commit ${commit} is not available for comparison: ${(error as Error).message}`);
      return null;
    }
    execFileSync('tar', ['-xf', archive], { cwd: sources });
    execSync('npm ci --include=dev --ignore-scripts --prefer-offline --no-audit', { cwd: sources });
    isReady = true;
    return sources;
  } finally {
    if (!isReady) rmSync(sources, { recursive: true, force: true });
  }
}
