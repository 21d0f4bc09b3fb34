// Makes the folder `read`: a page for each lesson, their index and the summary. Nothing is done before a file needs it.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { rolldown } from 'rolldown';
import { compile } from 'tailwindcss';
import { root } from '../ensure.mjs';
import { importSource } from '../import-source.mjs';
import { styles } from '../manual/styles.mjs';
import { translation } from '../site/translation.mjs';

/** @typedef {Map<string, string | Buffer>} Files */

const SOURCES = 'src/ui/features/reading';

/** @type {(path: string) => string} */
const read = (path) => readFileSync(join(root, path), 'utf8');

/** Plays each lesson once, for all languages. */
export class Reading {
  /** @type {Map<string, Promise<any>>} */
  #made = new Map();

  /** @type {(name: string, language: string) => Promise<string | Buffer | undefined>} */
  file = async (name, language) =>
    name.endsWith('.html') ? (await this.#pages(language)).get(name)?.() : (await this.#assets()).get(name);

  /** @type {(language: string) => Promise<Files>} */
  allFiles = async (language) => {
    const files = new Map(await this.#assets());
    for (const [name, render] of await this.#pages(language)) files.set(name, await render());
    return files;
  };

  /** @param {string} language */
  #pages(language) {
    return this.#once(`pages ${language}`, async () => {
      const { plugin, markdownOf } = await translation(language);
      /** @type {typeof import('../../ui/features/reading/pages.tsx')} */
      const { readingPages } = await importSource(`${SOURCES}/pages.tsx`, plugin);
      const themeScript = read('src/tooling/manual/theme.js');
      return readingPages({ language, themeScript, markdownOf, recordingOf: (id) => this.#recording(id) });
    });
  }

  /** @param {string} id */
  async #recording(id) {
    /** @type {typeof import('./recorder.ts')} */
    const { record } = await this.#once('recorder', () => importSource('src/tooling/reading/recorder.ts'));
    return this.#once(`recording ${id}`, async () => record((await translation('en')).markdownOf(id), id));
  }

  #assets() {
    return this.#once('assets', async () => {
      const own = ['reading.css', 'print.css'].map((name) => read(`${SOURCES}/${name}`));
      return styles('reading.css', [await drawingRules(), ...own]).set('reading.js', await script());
    });
  }

  /**
   * @template T
   * @param {string} key
   * @param {() => Promise<T>} make
   * @returns {Promise<T>}
   */
  #once(key, make) {
    const made = this.#made.get(key) ?? make();
    this.#made.set(key, made);
    return made;
  }
}

/** The drawings in a lesson's text are the player's, so they need their Tailwind classes. */
async function drawingRules() {
  const folder = 'src/ui/player/text/figures';
  const theme = read('src/ui/look/page.css').match(/^@theme.*?^\}/gms) ?? [];
  const { build } = await compile(
    [read('node_modules/tailwindcss/theme.css'), ...theme, '@tailwind utilities;'].join('\n'),
  );
  return build(readdirSync(join(root, folder)).flatMap((name) => read(`${folder}/${name}`).split(/[\s'"`]+/)));
}

async function script() {
  const bundle = await rolldown({ input: join(root, SOURCES, 'script.ts'), logLevel: 'warn' });
  const { output } = await bundle.generate({ format: 'esm', minify: true });
  await bundle.close();
  return output[0].code;
}
