// `npm run build`: builds the static site into `dist`, with each translation in a subfolder.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ensurePackages, root } from './ensure.mjs';

ensurePackages();
const catalogs = readdirSync(join(root, 'src/content/locales')).filter((name) => name.endsWith('.po'));
// English goes first, because its build empties the folder.
for (const language of ['en', ...catalogs.map((name) => basename(name, '.po'))]) {
  const vite = join(root, 'node_modules/vite/bin/vite.js');
  const { status } = spawnSync(process.execPath, [vite, 'build', ...process.argv.slice(2)], {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, SWARMSCOPE_LANGUAGE: language },
  });
  if (status !== 0) process.exit(status ?? 1);
}
