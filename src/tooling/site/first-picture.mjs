// The Vite plugins that put the first picture into the HTML, and order the downloads around it.
import { fileURLToPath } from 'node:url';
import { rolldown } from 'rolldown';
import { Visitor } from 'rolldown/utils';

/** @typedef {import('vite').Plugin} Plugin */

/** @type {(file: string) => string} */
const source = (file) => fileURLToPath(new URL(`../../ui/app/first-picture/${file}`, import.meta.url));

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

/** @type {(input: string, plugins: Plugin[]) => Promise<any>} */
async function imported(input, plugins) {
  const code = await bundled({ input, plugins }, { format: 'esm' });
  return import(`data:text/javascript;base64,${Buffer.from(code).toString('base64')}`);
}

/** @type {Promise<unknown> | undefined} */
let recording;

/** @type {(translate: () => Plugin[]) => Promise<unknown>} */
function firstWorld(translate) {
  recording ??= imported('src/worker/first-world.ts', translate()).then(({ makeFirstWorld }) => makeFirstWorld());
  return recording;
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

/** The values of these JSX attributes are used only after input. */
const AFTER_INPUT = /^(?:on[A-Z]|sections$)/;

/**
 * Empties the effects, handlers and lazy parts, which a still picture never runs, so that their imports are dropped too.
 * @type {import('rolldown').Plugin}
 */
const stillComponents = {
  name: 'still-components',
  resolveId: { filter: { id: /^react(?:-dom|\/jsx-runtime)?$/ }, handler: () => source('still-react.ts') },
  resolveDynamicImport: (id) => ({ id, external: true }),
  transform: {
    filter: { id: /\/src\/ui\/.*\.tsx?$/, code: /useEffect|lazyAfter|lazyWithRetry|=\{/ },
    handler(code, id) {
      let [result, done] = ['', 0];
      /** @type {(node: { start: number, end: number }) => void} */
      const empty = ({ start, end }) => {
        if (start >= done) [result, done] = [`${result}${code.slice(done, start)}(() => {})`, end];
      };
      new Visitor({
        CallExpression(call) {
          if (call.callee.type === 'Identifier' && /^(?:useEffect|lazy[A-Z]\w+)$/.test(call.callee.name)) empty(call);
        },
        JSXAttribute({ name, value }) {
          if (AFTER_INPUT.test(String(name.name)) && value?.type === 'JSXExpressionContainer') empty(value.expression);
        },
      }).visit(this.parse(code, { lang: id.endsWith('x') ? 'tsx' : 'ts' }));
      return result + code.slice(done);
    },
  },
};

/** @type {(translate: () => Plugin[]) => import('rolldown').Plugin} */
const recordedModel = (translate) => ({
  name: 'recorded-model',
  load: {
    filter: { id: /\/overview\/use-model\.ts$/ },
    async handler() {
      const { firstModel } = await imported(source('first-model.ts'), translate());
      const model = JSON.stringify(firstModel(await firstWorld(translate)));
      return `const model = ${model}; export const useOverviewModel = () => model;`;
    },
  },
});

/** As a script's first line, this makes Chromium compile all of it in one pass, and a file even in the background. */
const COMPILE_HINT = '//# allFunctionsCalledOnLoad\n';

/** A worker starts only when the main thread is idle, and would ask for these much later. */
const WORKER_CHUNKS = [/\/engine-[\w-]{8}\.js$/, /\/commands-[\w-]{8}\.js$/];

/**
 * The layout depends on the window's exact size, so the HTML gets the components instead of their output.
 * @param {() => Plugin[]} translate
 * @param {import('rolldown').OutputOptions['minify'] & {}} minify
 * @returns {Plugin}
 */
export function firstPicture(translate, minify) {
  /** @type {(file: string, output: import('rolldown').OutputOptions) => Promise<string>} */
  const script = (file, output) =>
    bundled(
      {
        input: source(file),
        plugins: [...translate(), stillComponents, recordedModel(translate)],
        moduleTypes: { '.css': 'empty' },
        transform: {
          target: 'es2023',
          define: {
            'import.meta': '{}',
            'import.meta.env': '{}',
            'import.meta.env.SWARMSCOPE_STILL': 'true',
            'process.env.NODE_ENV': '"production"',
          },
        },
        treeshake: { moduleSideEffects: (id) => id.endsWith('i18n.ts'), manualPureFunctions: ['create', 't'] },
      },
      { format: 'iife', minify, comments: { legal: false }, ...output },
    );
  return {
    name: 'first-picture',
    apply: 'build',
    generateBundle: {
      // Vite would put a line of its own above a banner.
      order: 'post',
      handler(_, bundle) {
        for (const file of Object.values(bundle))
          if (file.type === 'chunk' && file.name === 'index') file.code = COMPILE_HINT + file.code;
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
        const [notices, draw] = await Promise.all([
          script('notices.ts', { name: 'hasFirstPicture' }),
          script('draw.tsx', {}),
        ]);
        const pageCode = /<script type="module".*<\/script>|<link rel="modulepreload".*>/g;
        // The browser's search for downloads stalls at the content security policy, so these come before it.
        const preloads = Object.entries({ style: [/\/index-.*\.css$/], font: [/atkinson/, /jetbrains/] }).flatMap(
          ([kind, files]) =>
            files.map((file) => `<link rel="preload" as="${kind}" crossorigin href="${address(file)}">`),
        );
        // It starts the worker at once. When the page imports it, it gets the instance that has already run.
        const boot = `<script type="module" async crossorigin src="${address(/\/boot-.*\.js$/)}"></script>`;
        const body = [
          // This script waits for the styles, so that they do not share the line with the downloads that follow.
          `<script>${inlineSafe(notices)}</script>`,
          ...(html.match(pageCode) ?? []),
          ...WORKER_CHUNKS.map((chunk) => `<link rel="prefetch" href="${address(chunk)}">`),
          `<script>${COMPILE_HINT}if(hasFirstPicture){${inlineSafe(draw)}}</script>`,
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
