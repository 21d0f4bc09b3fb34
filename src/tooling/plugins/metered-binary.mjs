// Provides a package's WebAssembly with a fuel counter, deflated and in base64. As a script it loads alike in every build.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { deflateRawSync } from 'node:zlib';
import { withFuel } from './metered-wasm.mjs';

/**
 * @param {string} name The module is imported as `#NAME`.
 * @param {string} file As a package exports it.
 * @returns {import('rolldown').Plugin}
 */
export const meteredBinary = (name, file) => ({
  name,
  resolveId: { filter: { id: new RegExp(`^#${name}$`) }, order: 'pre', handler: () => `\0${name}` },
  load: {
    filter: { id: new RegExp(`^\0${name}$`) },
    handler() {
      const wasm = readFileSync(createRequire(import.meta.url).resolve(file));
      return `export default '${deflateRawSync(withFuel(wasm)).toString('base64')}';`;
    },
  },
});
