// Type-checks each folder of src with its own tsconfig, so that the engine is compiled without the DOM library.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { root } from './ensure.mjs';

const projects = readdirSync(join(root, 'src'), { recursive: true })
  .filter((file) => basename(file) === 'tsconfig.json')
  .map((file) => join('src', dirname(file)));
let failed = 0;
for (const project of projects) {
  const tsc = join(root, 'node_modules/@typescript/native/bin/tsc');
  // Not incremental: incremental mode has reported stale results for a file after one of its imports changed.
  const { status } = spawnSync(process.execPath, [tsc, '-p', project], { cwd: root, stdio: 'inherit' });
  if (status !== 0) {
    console.error(`types: ${project} has errors`);
    failed++;
  }
}
console.log(`types: ${projects.length - failed} projects passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
