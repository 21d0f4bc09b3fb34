/** `node:module`. */

import { pathOfUrl } from '../core/file-url.ts';
import { isRealModule, realModules } from '../real-names.ts';
import { newModule, requireFor } from './commonjs.ts';

export default {
  builtinModules: realModules(),
  createRequire: (file: string | URL) => requireFor(newModule(pathOfUrl(String(file)), null)),
  isBuiltin: (name: string): boolean => isRealModule(name.replace(/^node:/, '')),
};
