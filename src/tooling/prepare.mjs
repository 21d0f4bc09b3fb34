// npm's `prepare`, the only script that npm runs when it installs this package from a git URL: builds what `npm pack` would.
// npm also runs it after `npm ci` and during `npm pack` in a checkout, where it does nothing.
import { realpathSync } from 'node:fs';
import { root } from './ensure.mjs';

/** The project that npm was started for. The `npm ci` of `ensure.mjs` sets it to this one, so that cannot recurse. */
const project = process.env.npm_config_local_prefix;

if (project !== undefined && realpathSync.native(project) !== realpathSync.native(root)) await import('./pack.mjs');
