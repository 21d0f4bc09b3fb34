import { afterEach, expect, test, vi } from 'vitest';
import { mockWeb } from '../../testing/fixtures/ui/mock-web.ts';
import { fetchLinked } from './fetch-text.ts';
import { repositoryRoot } from './file-address.ts';

const GIST = 'https://gist.githubusercontent.com/me/0a1b/raw';
const API = 'https://git.school.example/api/v4/projects/me%2Flabs/repository/files/';
const PROJECT = 'https://git.school.example/me/labs/-';

afterEach(() => vi.unstubAllGlobals());

const open = (typed: string): ReturnType<typeof fetchLinked> =>
  fetchLinked(typed, 'https://swarmscope.example/', 1000, new AbortController().signal);

test.each([
  ['#file-lab-md-L12', 'lab.md'],
  ['#file-lab-2-md-L3-L9', 'lab-2.md'],
  ['#file-readme-md', 'README.md'],
  ['#file-swarm-lab-md', 'swarm_lab.md'],
  ['#file-swarm-lab-md', 'Swarm-lab.md'],
  ['#file-swarm-lab-md-L4', 'Swarm_Lab.md'],
  ['#file-dockerfile', 'Dockerfile'],
])("a gist's anchor %s leads to %s", async (anchor, name) => {
  mockWeb({ [GIST]: 'first', [`${GIST}/${name}`]: 'meant' });
  expect((await open(`https://gist.github.com/me/0a1b${anchor}`)).text).toBe('meant');
});

test('an anchor that leads to no file says so, and the first file does not take its place', async () => {
  mockWeb({ [GIST]: 'first', [`${GIST}/mySwarmLab.md`]: 'meant' });
  await expect(open('https://gist.github.com/me/0a1b#file-myswarmlab-md-L2')).rejects.toThrow(
    'No file of the gist was found for #file-myswarmlab-md-L2',
  );
});

test.each([
  ['blob/year/2/lab/a.md', 'lab%2Fa.md', 'year%2F2'],
  ['tree/year/2', 'README.md', 'year%2F2'],
  ['tree/a/b/c/lab', 'lab%2Findex.json', 'a%2Fb%2Fc'],
])("GitLab's %s is %s on the branch %s, which its neighbours share", async (page, file, branch) => {
  mockWeb({ [`${API}${file}/raw?ref=${branch}`]: 'meant' });
  const { text, source } = await open(`${PROJECT}/${page}`);
  expect([text, repositoryRoot(source.href)]).toEqual(['meant', `${PROJECT}/raw/${branch}/`]);
});

test('a file that no branch has is reported by the address that was given', async () => {
  mockWeb({});
  await expect(open(`${PROJECT}/blob/year/2/a.md`)).rejects.toThrow('raw/year/2/a.md was not found');
});

test('no further address is tried after status 429', async () => {
  const asked = mockWeb({}, 429);
  await expect(open(`${PROJECT}/tree/year/2`)).rejects.toThrow('too many requests');
  expect(asked).toHaveLength(1);
});

const apiOf = (root: string, project: string, file: string, ref = 'main'): string =>
  `https://${root}/api/v4/projects/${project}/repository/files/${file}/raw?ref=${ref}`;

test.each([
  ['gitlab.com/a/b/-/raw/main/c/d e.md', apiOf('gitlab.com', 'a%2Fb', 'c%2Fd%20e.md')],
  ['www.gitlab.com/a/b/-/blame/main/d.md', apiOf('gitlab.com', 'a%2Fb', 'd.md')],
  ['gitlab.com/a/b/raw/main/d.md?inline=false', apiOf('gitlab.com', 'a%2Fb', 'd.md')],
  ['gitlab.com/a/b/c/blob/main/raw/d.md', apiOf('gitlab.com', 'a%2Fb%2Fc', 'raw%2Fd.md')],
  ['gitlab.com/a/b/tree/main', apiOf('gitlab.com', 'a%2Fb', 'README.md')],
  ['gitlab.school.example/a/b.git', apiOf('gitlab.school.example', 'a%2Fb', 'README.md', 'HEAD')],
  ['school.example/gitlab/a/b', apiOf('school.example/gitlab', 'a%2Fb', 'README.md', 'HEAD')],
  ['school.example/gitlab/a/b/-/blob/main/d.md', apiOf('school.example/gitlab', 'a%2Fb', 'd.md')],
  ['school.example/git/a/b/c/-/raw/main/d.md', apiOf('school.example/git', 'a%2Fb%2Fc', 'd.md')],
  [
    'school.example/tools/git/a/b/-/tree/v/2/lab',
    apiOf('school.example/tools/git', 'a%2Fb', 'lab%2FREADME.md', 'v%2F2'),
  ],
  ['school.example/a/b/raw/main/d.md', apiOf('school.example', 'a%2Fb', 'd.md')],
  ['school.example/git/a/b/blob/v/2/d.md', apiOf('school.example/git', 'a%2Fb', 'd.md', 'v%2F2')],
  ['school.example/a/b/tree/main/lab', apiOf('school.example', 'a%2Fb', 'lab%2FREADME.md')],
  [apiOf('gitlab.com', '7', 'd.md'), apiOf('gitlab.com', '7', 'd.md')],
])("GitLab's %s comes through its API", async (typed, api) => {
  mockWeb({ [api]: 'meant' });
  expect((await open(typed)).text).toBe('meant');
});

test('a site that answers every address with a page does not hide the GitLab below it', async () => {
  const above = apiOf('school.example', 'git%2Fa%2Fb', 'd.md');
  mockWeb({ [above]: '<!doctype html>', [apiOf('school.example/git', 'a%2Fb', 'd.md')]: 'meant' }, 403);
  const { text, source } = await open('school.example/git/a/b/raw/main/d.md');
  expect([text, repositoryRoot(source.href)]).toEqual(['meant', 'https://school.example/git/a/b/-/raw/main/']);
});

test('another site with such paths is asked once, and its errors name the address as given', async () => {
  const address = 'https://school.example/a/b/raw/branch/main/d.md';
  const asked = mockWeb({ [address]: 'meant' });
  expect([(await open(address)).text, asked]).toEqual(['meant', [address]]);
  await expect(open(`${address}x`)).rejects.toThrow('school.example/a/b/raw/branch/main/d.mdx was not found');
});
