// Builds what the package contains: the page in `dist`, and the commands and the library in `dist-command`.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { ensurePackages, root } from './ensure.mjs';

ensurePackages();
const { status } = spawnSync(process.execPath, [join(root, 'src/tooling/build.mjs'), '--logLevel', 'warn'], {
  stdio: 'inherit',
});
if (status !== 0) process.exit(status ?? 1);

// Imported late, because it needs the packages that were installed above.
const { bundleForNode } = await import('./bundle-for-node.mjs');
await bundleForNode(join(root, 'dist-command'));
