// Before `npm pack`: builds the page, and bundles the commands with all that they need, so that `npx` installs one package and no other.
import { spawnSync } from 'node:child_process';
import { chmodSync, copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { englishMacros } from './english-macros.mjs';
import { ensurePackages, root } from './ensure.mjs';

ensurePackages();
const { status } = spawnSync(process.execPath, [join(root, 'src/tooling/build.mjs'), '--logLevel', 'warn'], {
  stdio: 'inherit',
});
if (status !== 0) process.exit(status ?? 1);

const { rolldown } = await import('rolldown');
const folder = join(root, 'dist-command');
mkdirSync(folder, { recursive: true });
for (const [name, input] of [
  ['watch', 'src/watch/main.ts'],
  ['serve', 'src/server/main.ts'],
]) {
  const bundle = await rolldown({
    input: join(root, input),
    platform: 'node',
    plugins: [englishMacros],
    // Sockets do without these, which would have to be compiled.
    external: [/^node:/, 'bufferutil', 'utf-8-validate'],
    logLevel: 'warn',
  });
  await bundle.write({ file: join(folder, `${name}.mjs`), format: 'esm', codeSplitting: false, minify: true });
  await bundle.close();
}
copyFileSync(join(root, 'src/tooling/swarmscope.mjs'), join(folder, 'swarmscope.mjs'));
chmodSync(join(folder, 'swarmscope.mjs'), 0o755);
