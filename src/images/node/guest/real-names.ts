/** Marks as gaps all that real Node.js has under the names in `real-names.json`, which a test compares with it. */

import { fillGaps } from './gaps.ts';
import listed from './real-names.json' with { type: 'json' };

/** The keys are modules, `globalThis`, and classes such as `http#Server`. */
const REAL_NAMES: Readonly<Record<string, string>> = listed;

export function isRealModule(name: string): boolean {
  return name !== 'globalThis' && !name.includes('#') && Object.hasOwn(REAL_NAMES, name);
}

export const realModules = (): string[] => Object.keys(REAL_NAMES).filter(isRealModule);

export function fillRealNames<Exports extends object>(module: string, exports: Exports): Exports {
  fillGaps(exports, module === 'globalThis' ? '' : `${module}.`, REAL_NAMES[module] ?? '');
  for (const [key, names] of Object.entries(REAL_NAMES)) {
    if (!key.startsWith(`${module}#`)) continue;
    const name = key.slice(module.length + 1);
    fillGaps(Reflect.get(exports as object, name).prototype, `${module}.${name}#`, names);
  }
  return exports;
}
