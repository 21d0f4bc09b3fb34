// Divides the long tier into parts that CI runs side by side.
// Each should take at most 20 minutes on 2 cores. `.github/workflows/long.yml` lists their names.

/** @typedef {{ runner: 'unit' | 'browser', args: string[] }} Shard */

/** The folders of the slowest unit tests. The shard `units` has all others, so a new test is never left out. */
const FOLDERS = {
  simulations: ['src/testing/mutants/', 'src/testing/runner/', 'src/testing/remedies/'],
  course: ['src/testing/lessons/', 'src/testing/classroom/'],
};
const BROWSER_SHARDS = 6;

/** @type {Record<string, Shard>} */
export const SHARDS = {};
for (const [name, args] of Object.entries(FOLDERS)) SHARDS[name] = { runner: 'unit', args };
SHARDS.units = {
  runner: 'unit',
  args: Object.values(FOLDERS)
    .flat()
    .map((folder) => `--exclude=${folder}**`),
};
for (let part = 1; part <= BROWSER_SHARDS; part++)
  SHARDS[`browser-${part}`] = { runner: 'browser', args: [`--shard=${part}/${BROWSER_SHARDS}`] };
