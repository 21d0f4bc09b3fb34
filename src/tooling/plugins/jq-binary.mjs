// Provides the module `#jq-binary`: jq's WebAssembly with a fuel counter. As a script it loads alike in every build.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { deflateRawSync } from 'node:zlib';
import { withFuel } from './metered-wasm.mjs';

export const JQ_PACKAGE = 'jq-wasm';

/** @type {import('rolldown').Plugin} */
export const jqBinary = {
  name: 'jq-binary',
  resolveId: { filter: { id: /^#jq-binary$/ }, order: 'pre', handler: () => '\0jq-binary' },
  load: {
    filter: { id: /^\0jq-binary$/ },
    handler() {
      const wasm = readFileSync(createRequire(import.meta.url).resolve(`${JQ_PACKAGE}/jq.wasm`));
      return `export default '${deflateRawSync(withFuel(wasm)).toString('base64')}';`;
    },
  },
};
