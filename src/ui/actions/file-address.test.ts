import { expect, test } from 'vitest';
import { fileAddress, repositoryRoot } from './file-address.ts';

const PAGE = 'https://swarmscope.example/';
const RAW = 'https://raw.githubusercontent.com';
const GIST = 'https://gist.githubusercontent.com/me/0a1b/raw';

test.each([
  ['github.com/me/labs', `${RAW}/me/labs/HEAD/README.md`, `${RAW}/me/labs/HEAD/`],
  ['https://github.com/me/labs/tree/v1/a/', `${RAW}/me/labs/v1/a/README.md`, `${RAW}/me/labs/v1/`],
  ['https://github.com/me/labs/blob/main/a.md?plain=1#b', `${RAW}/me/labs/main/a.md`, `${RAW}/me/labs/main/`],
  ['https://gist.github.com/me/0a1b', GIST, `${GIST}/`],
  ['https://gist.github.com/me/0a1b#file-lab-2-md', `${GIST}/lab-2.md`, `${GIST}/`],
  ['https://gitlab.com/a/b/c', 'https://gitlab.com/a/b/c/-/raw/HEAD/README.md', 'https://gitlab.com/a/b/c/-/raw/HEAD/'],
  [
    'https://git.school.example/a/b/-/blob/main/c/d.md?ref_type=heads',
    'https://git.school.example/a/b/-/raw/main/c/d.md',
    'https://git.school.example/a/b/-/raw/main/',
  ],
  ['https://school.example/a.md?token=b', 'https://school.example/a.md?token=b', null],
])('%s', (typed, file, root) => {
  expect(fileAddress(typed, PAGE, 'README.md').href).toBe(file);
  expect(repositoryRoot(file)).toBe(root);
});

test.each([
  'https://github.com/me/labs',
  'https://github.com/me/labs/issues/1',
  'https://gist.github.com/me',
  'https://gitlab.com/a/b',
])('%s is no file', (typed) => expect(() => fileAddress(typed, PAGE)).toThrow('not a file'));
