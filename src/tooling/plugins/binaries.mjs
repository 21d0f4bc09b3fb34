// The plugins that provide WebAssembly and other prepared code as modules. Every bundler of the sources needs them.
import { meteredBinary } from './metered-binary.mjs';
import { bundleGuest, nodeGuest } from './node-guest.mjs';
import { SQL_PACKAGES, sqlBinaries } from './sql-binaries.mjs';

/** Returns the packages that are shipped this way, so that no chunk names them. */
export const binaryPackages = async () => [
  'jq-wasm',
  'quickjs-wasi',
  ...SQL_PACKAGES,
  ...(await bundleGuest()).packages,
];

/** @type {import('rolldown').Plugin[]} */
export const binaries = [
  meteredBinary('jq-binary', 'jq-wasm/jq.wasm'),
  meteredBinary('quickjs-binary', 'quickjs-wasi/quickjs.wasm'),
  sqlBinaries,
  nodeGuest,
];
