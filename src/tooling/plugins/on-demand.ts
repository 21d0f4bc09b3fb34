/**
 * Moves code that the engine seldom needs out of the page's worker. The engine cannot await, so `import()` is of no use
 * to it. A file `NAME.on-demand.ts` has just `import * as code from './FILE.ts'` and `export const load = () => code`.
 * Here `FILE.ts` becomes a script of its own, which the first call of that function downloads. Other builds bundle it.
 * That script has its own copy of all that it imports, so it must share no class or variable with the worker.
 * Each script of `#node-clients` becomes such a download too.
 */
import { readFileSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { type OutputOptions, rolldown } from 'rolldown';
import type { Plugin } from 'vite';
import { clientsModule, NODE_CLIENTS } from './node-guest.mjs';

const IMPORT = `import { requiredScript } from ${JSON.stringify(resolve('src/lib/required-code.ts'))};`;
const SUFFIX = '.on-demand.ts';

export const onDemand = (plugins: () => Plugin[], minify: OutputOptions['minify']): Plugin => ({
  name: 'on-demand',
  apply: 'build',
  enforce: 'pre',
  async load(id) {
    if (id === NODE_CLIENTS) {
      const module = await clientsModule((name, script) => {
        const source = `exports.script = ${JSON.stringify(script)};`;
        const asset = this.emitFile({ type: 'asset', name: `node-client-${name.replace(/\W/g, '-')}.js`, source });
        return `requiredScript(import.meta.ROLLUP_FILE_URL_${asset}).script`;
      });
      return IMPORT + module;
    }
    if (!id.endsWith(SUFFIX)) return null;
    const [, file, name] = /import \* as code from '(.+?)';.*export const (\w+)/s.exec(readFileSync(id, 'utf8')) ?? [];
    if (!file) throw new Error(`${id} must import * as code, and export a function that returns it`);
    const bundle = await rolldown({ input: resolve(dirname(id), file), platform: 'browser', plugins: plugins() });
    const { output } = await bundle.generate({ format: 'cjs', codeSplitting: false, minify });
    await bundle.close();
    const asset = this.emitFile({ type: 'asset', name: `${basename(id, SUFFIX)}.js`, source: output[0].code });
    return `${IMPORT}
let code;
export const ${name} = () => (code ??= requiredScript(import.meta.ROLLUP_FILE_URL_${asset}));`;
  },
});
