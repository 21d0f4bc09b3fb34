// The Vite plugins that put the first snapshot and the loading notices into the HTML, and order its downloads.
import { rolldown } from 'rolldown';

/** @typedef {import('vite').Plugin} Plugin */

/**
 * Inline code must not contain text that would close its element.
 * @type {(code: string) => string}
 */
export const inlineSafe = (code) => code.replace(/<(?=\/script|!--)/g, '\\u003c');

/**
 * @param {import('rolldown').InputOptions} input
 * @param {import('rolldown').OutputOptions} output
 * @returns {Promise<string>}
 */
async function bundled(input, output) {
  const bundle = await rolldown({ checks: { moduleLevelDirective: false }, ...input });
  const built = await bundle.generate({ codeSplitting: false, ...output });
  await bundle.close();
  return built.output[0].code;
}

/** @type {(translate: () => Plugin[]) => Promise<unknown>} */
async function firstWorld(translate) {
  const code = await bundled({ input: 'src/worker/first-world.ts', plugins: translate() }, { format: 'esm' });
  const { makeFirstWorld } = await import(`data:text/javascript;base64,${Buffer.from(code).toString('base64')}`);
  return makeFirstWorld();
}

/**
 * Records the default scenario's first snapshot with this build's engine.
 * @param {() => Plugin[]} translate
 * @returns {Plugin}
 */
export const firstSnapshot = (translate) => ({
  name: 'first-snapshot',
  apply: 'build',
  async transformIndexHtml(html) {
    const json = inlineSafe(JSON.stringify(await firstWorld(translate)));
    return html.replace('</body>', () => `<script type="application/json" id="first-snapshot">${json}</script></body>`);
  },
});

/** As a script's first line, this makes Chromium compile all of it in one pass, and a file even in the background. */
const COMPILE_HINT = '//# allFunctionsCalledOnLoad\n';
const COMPILED_AHEAD = ['libraries', 'lower-layers', 'index', 'common', 'player', 'lesson-activity', 'presenter'];

/**
 * Inlines the loading notices, and starts each download as early as it is useful.
 * @param {() => Plugin[]} translate
 * @param {import('rolldown').OutputOptions['minify'] & {}} minify
 * @param {(bundle: import('rolldown').OutputBundle) => object} partsOf
 * @returns {Plugin}
 */
export function pageLoading(translate, minify, partsOf) {
  return {
    name: 'page-loading',
    apply: 'build',
    generateBundle: {
      // Vite would put a line of its own above a banner.
      order: 'post',
      handler(_, bundle) {
        for (const file of Object.values(bundle))
          if (file.type === 'chunk' && COMPILED_AHEAD.includes(file.name)) file.code = COMPILE_HINT + file.code;
      },
    },
    transformIndexHtml: {
      order: 'post',
      async handler(html, { bundle = {} }) {
        /** @type {(name: RegExp) => string} */
        const address = (name) => {
          const [file, other] = Object.keys(bundle).filter((one) => name.test(one));
          if (!file || other) throw new Error(`the build must have exactly one file like ${name}`);
          return `./${file}`;
        };
        /** @type {(input: string) => Promise<string>} */
        const script = (input) =>
          bundled(
            {
              input,
              plugins: translate(),
              transform: {
                target: 'es2024',
                define: {
                  CODE_PARTS: JSON.stringify(partsOf(bundle)),
                  'import.meta': '{}',
                  'import.meta.env': '{}',
                  'process.env.NODE_ENV': '"production"',
                },
              },
              treeshake: { moduleSideEffects: (id) => id.endsWith('i18n.ts') },
            },
            { format: 'iife', minify, comments: { legal: false } },
          ).then((code) => `<script>${inlineSafe(code)}</script>`);
        const pageCode = /<script type="module".*<\/script>|<link rel="modulepreload".*>/g;
        // The browser's search for downloads stalls at the content security policy, so these come before it.
        const preloads = Object.entries({ style: [/\/index-.*\.css$/], font: [/atkinson/, /jetbrains/] }).flatMap(
          ([kind, files]) =>
            files.map((file) => `<link rel="preload" as="${kind}" crossorigin href="${address(file)}">`),
        );
        // These keep the line busy while the styles are parsed, and run while the rest of the page's code arrives.
        const lowerLayers = address(/\/lower-layers-.*\.js$/);
        for (const file of [address(/\/libraries-.*\.js$/), lowerLayers])
          preloads.push(`<link rel="modulepreload" crossorigin href="${file}">`);
        // It starts the worker at once. When the page imports it, it gets the instance that has already run.
        const boot = `<script type="module" async crossorigin src="${address(/\/boot-.*\.js$/)}"></script>`;
        const body = [
          // This script waits for the styles, so that they do not share the line with the downloads that follow.
          await script('src/ui/app/loading-frame.ts'),
          await script('src/ui/app/early-downloads.ts'),
          `<script type="module" crossorigin src="${lowerLayers}"></script>`,
          ...(html.match(pageCode) ?? []),
        ];
        return html
          .replace(pageCode, '')
          .replace('<head>', `<head>\n${preloads.join('\n')}`)
          .replace('</head>', `${boot}\n</head>`)
          .replace('</body>', () => `\n${body.join('\n')}\n</body>`);
      },
    },
  };
}
