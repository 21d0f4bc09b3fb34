/** `rimraf PATH...` and `rm -rf PATH...`, with which a build script begins. */

import { rmSync } from 'node:fs';

export default function rimraf(paths: readonly string[]): void {
  for (const path of paths) rmSync(path, { recursive: true, force: true });
}
