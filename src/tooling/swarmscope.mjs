#!/usr/bin/env node
// The entry point of `npx swarmscope`. The package contains the built page and one file per command
// (`bundle-for-node.mjs`).
import module from 'node:module';
import { fileURLToPath } from 'node:url';
import { ensureNodeVersion } from './node-version.mjs';

ensureNodeVersion();
module.enableCompileCache();

const sources = {
  page: 'src/node/serve/page-main.ts',
  check: 'src/node/check/main.ts',
  grade: 'src/node/grade/main.ts',
  serve: 'src/node/serve/main.ts',
  watch: 'src/node/watch/main.ts',
};
const name = ['check', 'grade', 'serve', 'watch'].includes(process.argv[2]) ? process.argv.splice(2, 1)[0] : 'page';
// As in a checkout, commands find the page from the path of their source.
process.argv[1] = fileURLToPath(new URL(`../${sources[name]}`, import.meta.url));
await import(`./${name}.mjs`);
