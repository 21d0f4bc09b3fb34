/** Puts the search's passages into the HTML, because the single file can fetch nothing. It has no manual. */
import type { Plugin } from 'vite';
import { inlineSafe } from '../site/page-loading.mjs';

export const inlinePassages = (language: string): Plugin => ({
  name: 'inline-passages',
  async transformIndexHtml() {
    const { passagesOfCourse } = await import('../search/search-files.mjs');
    const children = inlineSafe(JSON.stringify(await passagesOfCourse(language)));
    return [{ tag: 'script', attrs: { type: 'application/json', id: 'passages' }, children, injectTo: 'body' }];
  },
});
