/** Provides `#page-runtime`: the first document of the simulated Browser's sandboxed frame, with its script inline. */
import { rolldown } from 'rolldown';
import type { Plugin } from 'vite';
import { inlineSafe } from '../site/page-loading.mjs';
import { hashOf } from './content-security-policy.ts';

const ID = '\0page-runtime';

/**
 * The policy adds to that of `public/page-frame.html`. Only this script and those that it inserts can run, so a page
 * cannot get back what the script takes away, such as WebRTC, by running code in a frame of its own.
 */
export async function runtimeDocument(plugins: Plugin[] = []): Promise<string> {
  const input = 'src/ui/features/terminal/browser/frame/runtime.ts';
  const bundle = await rolldown({ input, platform: 'browser', plugins, transform: { target: 'es2024' } });
  const minify = { compress: true, mangle: true, codegen: { removeWhitespace: true, asciiOnly: true } };
  const { output } = await bundle.generate({ format: 'iife', minify, comments: { legal: false } });
  await bundle.close();
  const script = inlineSafe(output[0].code);
  const policy = `script-src ${hashOf(script)} 'strict-dynamic' 'unsafe-eval'; require-trusted-types-for 'script'`;
  return `<!doctype html><meta http-equiv="Content-Security-Policy" content="${policy}"><script>${script}</script>`;
}

export const pageRuntime = (plugins: Plugin[]): Plugin => ({
  name: 'page-runtime',
  enforce: 'pre',
  resolveId: (id) => (id === '#page-runtime' ? ID : null),
  load: async (id) => (id === ID ? `export default ${JSON.stringify(await runtimeDocument(plugins))};` : null),
});
