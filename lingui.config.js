// Tells `npm run texts` (lingui extract) where the page's texts are. See src/ui/README.md.
import babel from '@lingui/cli/api/extractors/babel';
import { formatter } from '@lingui/format-po';
import { translations } from './src/tooling/site/build-page.mjs';

export default {
  sourceLocale: 'en',
  locales: translations,
  catalogs: [
    {
      path: '<rootDir>/src/content/locales/{locale}',
      include: ['ui', 'content', 'diagnosis', 'sandbox', 'stacks', 'course', 'worker'].map(
        (folder) => `<rootDir>/src/${folder}`,
      ),
      exclude: ['**/*.test.*'],
    },
  ],
  // Most files have no text, and parsing them would take most of the time.
  extractors: [
    { ...babel, extract: (file, code, ...rest) => /lingui|i18n/.test(code) && babel.extract(file, code, ...rest) },
  ],
  // Entries name no source file, so moving code leaves the catalogue untouched.
  format: formatter({ origins: false, printPlaceholdersInComments: false }),
  orderBy: 'message',
  runtimeConfigModule: { i18n: ['#i18n', 'i18n'] },
};
