// The plugins that provide WebAssembly and other prepared code as modules. Every bundler of the sources needs them.
import { meteredBinary } from './metered-binary.mjs';

/** The packages that are shipped this way, so that no chunk names them. */
export const BINARY_PACKAGES = ['jq-wasm', 'quickjs-wasi'];

/** @type {import('rolldown').Plugin[]} */
export const binaries = [
  meteredBinary('jq-binary', 'jq-wasm/jq.wasm'),
  meteredBinary('quickjs-binary', 'quickjs-wasi/quickjs.wasm'),
];
