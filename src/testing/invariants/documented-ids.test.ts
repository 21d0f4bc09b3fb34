/** Keeps the table of invariants in `README.md` in step with the ids that the test code uses. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';

const root = new URL('../', import.meta.url);
const ID = /(?<![\w^$-])[A-Z](?:0|[1-9]\d?)\b/g;
/** Words that look like an id and are none. */
const NOT_IDS = new Set(['V8']);

/** The rows of the table: an id, and the files that check it. */
const rows = [
  ...readFileSync(new URL('invariants/README.md', root), 'utf8').matchAll(/^\| ([A-Z]\d+) \|.*\| (`.*`) \|$/gm),
].map(([, id, files]) => ({ id: id!, files: files!.replaceAll('`', '').split(', ') }));

/** Conformance and integration tests are left out: they are full of shell output and name no invariants. */
const sources = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => /^(invariants|simulation|runner|mutants|planted-bugs)\/.*\.ts$/.test(path))
  .map((path) => ({ path, ids: new Set(readFileSync(new URL(path, root), 'utf8').match(ID)) }));

test('every invariant id in the code is in the table', () => {
  const documented = new Set(rows.map(({ id }) => id));
  const undocumented = sources.flatMap(({ path, ids }) =>
    [...ids].filter((id) => !documented.has(id) && !NOT_IDS.has(id)).map((id) => `${id} in ${path}`),
  );
  expect(undocumented).toEqual([]);
});

test('every file that the table names uses the id of its row', () => {
  const stale = rows.flatMap(({ id, files }) =>
    files
      .filter((file) => !sources.some(({ path, ids }) => basename(path, '.ts') === file && ids.has(id)))
      .map((file) => `${id} in ${file}`),
  );
  expect(rows).not.toEqual([]);
  expect(stale).toEqual([]);
});
