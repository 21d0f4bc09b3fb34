/** React Aria ships its own texts in over thirty languages, and skips those that are undefined. The page needs only its own. */
import type { Plugin } from 'vite';
import { translations } from '../site/build-page.mjs';

export const ariaLocales: Plugin = {
  name: 'aria-locales',
  enforce: 'pre',
  load: {
    filter: {
      id: {
        include: /node_modules\/react-(?:aria|stately)[^/]*\/.*\/intl\/(?:.*\/)?[a-z]{2}-[A-Z]{2}\.mjs$/,
        exclude: new RegExp(`/(${['en', ...translations].join('|')})(-[A-Z]{2})?\\.mjs$`),
      },
    },
    handler: () => 'export default undefined;',
  },
};
