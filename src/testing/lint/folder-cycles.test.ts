import { expect, it } from 'vitest';
import { folderCycles } from './folder-cycles.ts';

const cyclesOf = (...pairs) => folderCycles(pairs.map(([from, to]) => ({ from, to }))).map(({ members }) => members);

it('finds a cycle between folders whose files form none', () => {
  expect(cyclesOf(['src/x/a/deep/1.ts', 'src/x/b/2.ts'], ['src/x/b/3.ts', 'src/x/a/4.ts'])).toEqual([
    ['src/x/a/', 'src/x/b/'],
  ]);
});

it('finds a cycle between a folder and a file beside it', () => {
  expect(cyclesOf(['src/a/1.ts', 'src/main.ts'], ['src/main.ts', 'src/a/2.ts'])).toEqual([['src/a/', 'src/main.ts']]);
});

it('allows an entry file above a folder and a shared file below it', () => {
  expect(cyclesOf(['src/main.ts', 'src/a/1.ts'], ['src/a/1.ts', 'src/shared.ts'])).toEqual([]);
});
