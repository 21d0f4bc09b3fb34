/** The Vite plugin that builds a translation of the page. Compiled files are cached, because Babel takes longer than the rest of the build. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateMessageId } from '@lingui/message-utils/generateMessageId';
import type { Plugin } from 'vite';
import { readTranslations } from './catalog.ts';
import { catalogFileOf, readDocument } from './documents.ts';

/** The title, description and no-script notice of `index.html`; `../html-texts.ts` lists them for extraction. */
export const HTML_TEXT = /(?<=<title>|name="description"\s+content="|<noscript>)[^<"]+/g;

const digest = (text: string): string => createHash('sha256').update(text).digest('hex');

/** `root` is the project's folder. */
export function inLanguage(language: string, root: string): Plugin {
  const translations = readTranslations(root, language);
  const compiler = ['package-lock.json', 'src/content/locales/compile.ts'].map((file) =>
    readFileSync(join(root, file)),
  );
  const version = digest(JSON.stringify([compiler.join(), [...translations]]));
  const cache = join(root, 'node_modules/.cache/swarmscope-messages');
  mkdirSync(cache, { recursive: true });

  async function compiled(code: string, file: string): Promise<string> {
    const cached = join(cache, digest(version + code));
    if (existsSync(cached)) return readFileSync(cached, 'utf8');
    const { compileMessages } = await import('./compile.ts');
    const result = await compileMessages(code, file, translations);
    // Renamed into place, so that a parallel build never reads half a file.
    writeFileSync(`${cached}.${process.pid}`, result);
    renameSync(`${cached}.${process.pid}`, cached);
    return result;
  }

  return {
    name: 'in-language',
    enforce: 'pre',
    load: {
      filter: { id: /\/(lessons\/course|talks\/\w+)\/en\/[\w-]+\.md\?raw$/ },
      handler(id) {
        const file = id.replace(/\?raw$/, '');
        const catalog = catalogFileOf(file, language);
        if (existsSync(catalog)) this.addWatchFile(catalog);
        return `export default ${JSON.stringify(readDocument(file, language))};`;
      },
    },
    transform: {
      filter: { id: /\/src\/.*\.tsx?(\?|$)/, code: /^import .* from '@lingui\/(core|core\/macro|react\/macro)';$/m },
      async handler(code, id) {
        // Unlike Vite, Rolldown alone keeps the backslashes of Windows.
        const file = id.replace(/\?.*$/, '').replaceAll('\\', '/');
        if (file.endsWith('src/content/locales/i18n.ts'))
          return { code: code.replace("language = 'en'", `language = '${language}'`), map: null };
        // Lines are retained, so stack traces stay right without a source map.
        return { code: await compiled(code, file), map: null };
      },
    },
    transformIndexHtml: {
      order: 'pre',
      handler: (html) =>
        html
          .replace('<html lang="en"', `<html lang="${language}"`)
          .replace(HTML_TEXT, (text) => translations.get(generateMessageId(text)) ?? text),
    },
  };
}
