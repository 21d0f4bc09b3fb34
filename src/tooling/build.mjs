// `npm run build`: the static folder `dist`, in English, and in each other language in a folder of its own below it.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ensurePackages, root } from './ensure.mjs';

ensurePackages();
const catalogs = readdirSync(join(root, 'src/content/locales')).filter((name) => name.endsWith('.po'));
// English first: it empties the folder.
for (const language of ['en', ...catalogs.map((name) => basename(name, '.po'))]) {
  const vite = join(root, 'node_modules/vite/bin/vite.js');
  const { status } = spawnSync(process.execPath, [vite, 'build', ...process.argv.slice(2)], {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, SWARMSCOPE_LANGUAGE: language },
  });
  if (status !== 0) process.exit(status ?? 1);
}
