// Type-checks each folder of src with its own tsconfig, so that the engine is compiled without the DOM library.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './ensure.mjs';

const worlds = readdirSync(join(root, 'src'))
  .map((name) => `src/${name}`)
  .filter((folder) => existsSync(join(root, folder, 'tsconfig.json')));
let failed = 0;
for (const world of worlds) {
  const tsc = join(root, 'node_modules/@typescript/native/bin/tsc');
  // Not incremental: that has kept its old verdict on a file after a change to one that it imports.
  const { status } = spawnSync(process.execPath, [tsc, '-p', world], { cwd: root, stdio: 'inherit' });
  if (status !== 0) {
    console.error(`types: ${world} has errors`);
    failed++;
  }
}
console.log(`types: ${worlds.length - failed} projects passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
