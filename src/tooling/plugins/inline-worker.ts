/** Inlines the worker and starts it from a blob, because a `file:` page may not start a worker from a file. */
import type { Plugin } from 'vite';

export const inlineWorker: Plugin = {
  name: 'inline-worker',
  enforce: 'pre',
  transform(code, id) {
    if (!id.endsWith('src/ui/app/boot.ts')) return null;
    const started = code.replace(
      /new Worker\(new URL\('(.+?)', import\.meta\.url\), \{ type: 'module' \}\)/,
      'new InlineWorker()',
    );
    if (started === code) throw new Error('boot.ts starts its worker in another way than is expected here');
    return `import InlineWorker from '../../worker/worker.ts?worker&inline';\n${started}`;
  },
};
