/** The only script that the host runs. It compiles the others when they are first required. */

import type { Native } from '../bridge.ts';

type Script = (exports: object, require: (name: string) => unknown) => void;

const { native } = globalThis as unknown as { native: Native };
const scripts = new Map<string, { default?: unknown }>();

function run(name: string): { default?: unknown } {
  let exports = scripts.get(name);
  if (!exports) {
    scripts.set(name, (exports = {}));
    (native.library(name) as Script)(exports, load);
  }
  return exports;
}

/** `name` is a key of a table in `library.ts`, or the path of a script that the bundler has made for shared code. */
function load(name: string): unknown {
  return name.startsWith('.') ? run(name.slice(2)) : run(name.replaceAll('/', '+')).default;
}

load('main');
