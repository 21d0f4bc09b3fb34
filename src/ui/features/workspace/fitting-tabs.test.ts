import { expect, test } from 'vitest';
import { fittingTabs, tabLabel } from './fitting-tabs.ts';

const NAMES = ['stack.yml', 'index.js', 'api/index.js', 'api/db/index.js', 'web/db/index.js', 'api/db/pool.js'];

test('a label has only the folders that tell its file from the others', () => {
  expect(NAMES.map((name) => tabLabel(name, NAMES))).toEqual([...NAMES.slice(0, -1), 'pool.js']);
  expect(tabLabel('src/api/index.js', ['src/api/index.js', 'src/web/index.js'])).toBe('api/index.js');
});

test.each([
  [[], 30, ['stack.yml', 'index.js', 'api/index.js']],
  [['api/db/pool.js', 'deleted.js'], 35, ['stack.yml', 'index.js', 'api/db/pool.js']],
  [['index.js', 'api/db/pool.js'], 35, ['stack.yml', 'index.js', 'api/db/pool.js']],
  [['api/db/pool.js'], 1, ['api/db/pool.js']],
  [[], 100, NAMES],
])('after %j, a width of %i has the tabs %j', (wanted, width, tabs) => {
  expect(fittingTabs(NAMES, wanted, width, ({ length }) => length)).toEqual(tabs);
});
