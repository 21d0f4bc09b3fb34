/** The built page: where it is, and that it is not older than its source. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** Builds the page of the project in `root` if it has not been, or its source is newer; gives its folder. Throws when it cannot be built. */
export function builtPage(root: string): string {
  const dist = join(root, 'dist');
  // An installed package has no source.
  if (!existsSync(join(root, 'src'))) return dist;
  if (builtAt(dist) < newestIn(join(root, 'src'))) buildPage(root);
  return dist;
}

/** When the page was built, by its file's time; 0: never. */
function builtAt(dist: string): number {
  const page = join(dist, 'index.html');
  return existsSync(page) ? statSync(page).mtimeMs : 0;
}

/** When the newest file below a folder was written. */
function newestIn(folder: string): number {
  const times = readdirSync(folder, { recursive: true })
    .map((name) => statSync(join(folder, String(name))))
    .filter((entry) => entry.isFile())
    .map(({ mtimeMs }) => mtimeMs);
  return Math.max(0, ...times);
}

function buildPage(root: string): void {
  console.log('Building the page ...');
  const build = join(root, 'src/tooling/build.mjs');
  const { status } = spawnSync(process.execPath, [build, '--logLevel', 'warn'], {
    cwd: root,
    stdio: 'inherit',
  });
  if (status !== 0) throw new Error('the page could not be built; see above');
}
