/** Finds the built page, and rebuilds it if its source has changed. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the project's root. `argv[1]` is a command's main file, such as `src/node/serve/main.ts`. */
const ownRoot = (): string => join(process.argv[1] ?? '', '../../../..');

/**
 * Returns the folder of the page of the project in `root`, building it first if it is missing or outdated. Throws if
 * the build fails.
 */
export function builtPage(root = ownRoot()): string {
  const build = join(root, 'src/tooling/build.mjs');
  // An installed package has no source.
  if (existsSync(build)) {
    const { status } = spawnSync(process.execPath, [build, '--if-changed', '--logLevel', 'warn'], { stdio: 'inherit' });
    if (status !== 0) throw new Error('the page could not be built; see above');
  }
  return join(root, 'dist');
}
