/** Lists every file of this build: in the service worker, and in `files.json` for the export of a SCORM package. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { PASSAGES_FILE } from '../../course/search/passage.ts';
import { PREVIEW_FILE } from '../site/link-preview.mjs';

export const offline: Plugin = {
  name: 'offline',
  apply: 'build',
  enforce: 'post',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const built = Object.keys(bundle).filter((name) => name !== 'index.html' && name !== PREVIEW_FILE);
      const copied = ['favicon.svg', 'manifest.webmanifest', 'page-frame.html'];
      const needed = [...copied, ...built].map((name) => `./${name}`);
      // The search's passages are added to the site after this build.
      this.emitFile({
        type: 'asset',
        fileName: 'files.json',
        source: JSON.stringify([...needed, `./${PASSAGES_FILE}`]),
      });
      const files = ['./', './files.json', ...needed];
      const page = bundle['index.html'];
      const template = readFileSync('src/ui/features/sharing/offline/service-worker.js', 'utf8');
      // The names of built files contain their hashes; everything else counts by its content.
      const hash = createHash('sha256').update(files.join() + template + (page?.type === 'asset' ? page.source : ''));
      for (const name of copied) hash.update(readFileSync(join('public', name)));
      const source = template
        .replace("['FILES']", JSON.stringify(files))
        .replace("'VERSION'", `'${hash.digest('hex').slice(0, 16)}'`);
      this.emitFile({ type: 'asset', fileName: 'sw.js', source });
    },
  },
};
