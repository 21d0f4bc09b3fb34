// Provides the module `#sql-binaries`: the WebAssembly of SQLite and of PostgreSQL's parser.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { deflateRawSync } from 'node:zlib';

export const SQL_PACKAGES = ['@sqlite.org/sqlite-wasm', 'libpg-query'];

/** @type {(path: string) => string} */
const packed = (path) => deflateRawSync(readFileSync(path)).toString('base64');

/** @type {import('rolldown').Plugin} */
export const sqlBinaries = {
  name: 'sql-binaries',
  resolveId: { filter: { id: /^#sql-binaries$/ }, order: 'pre', handler: () => '\0sql-binaries' },
  load: {
    filter: { id: /^\0sql-binaries$/ },
    handler() {
      const { resolve } = createRequire(import.meta.url);
      const sqlite = packed(resolve('@sqlite.org/sqlite-wasm/sqlite3.wasm'));
      const parser = packed(join(dirname(resolve('libpg-query')), 'libpg-query.wasm'));
      return `export const sqlite = '${sqlite}';\nexport const parser = '${parser}';`;
    },
  },
};
