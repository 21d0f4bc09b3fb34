import { expect, test } from 'vitest';
import { recognise, recogniseFolder } from '../opening/recognise.ts';
import { blockAt, isPageLink, isSamePage } from './pages.ts';
import { readSheet } from './read-sheet.ts';
import { inReadingOrder, readScenarioIndex, scenarioPages } from './tutorial-pages.ts';

const read = (source, more = {}) => readSheet({ source, corrections: {}, values: {}, ...more });
const block = (text) => `\n~~~\n${text}\n~~~\n`;

test('anchors lead to headings and to named places, on each page', () => {
  const sheet = read('# Lab\n\n## Step 2.1: Größe!\n\n## Step\n\n## Step\n\n# <a name="end"></a>Last {#fin}', {
    pages: [{ location: 'file:///b.md', source: '---\ntitle: Second\n---\nText\n\n## Step' }],
  });
  const at = (page, hash) => blockAt(sheet, page, hash);
  expect(['#step-21-gr%C3%B6%C3%9Fe', '#step', '#step-1', '#end', '#fin', '#none'].map((hash) => at(0, hash))).toEqual([
    1, 2, 3, 4, 4, 0,
  ]);
  expect([at(1, ''), at(1, '#step')]).toEqual([5, 7]);
  expect(sheet.blocks[5]).toEqual({ kind: 'heading', depth: 0, text: 'Second' });
});

test("Hugo's button is a link to a page", () => {
  expect(read('{{< button text="Next" url="b.md" >}}{{% include "c.md" %}}').blocks).toEqual([
    { kind: 'paragraph', text: [{ kind: 'jump', text: 'Next', href: 'b.md', page: 0 }] },
  ]);
});

test('links to pages are told from other links', () => {
  expect(['#a', 'b.md#c', '../d/', 'e.html', '/f.md'].filter(isPageLink)).toHaveLength(5);
  expect(['#', 'a.yml', 'javascript:a', '//b/c.md', '/about', 'mailto:a'].filter(isPageLink)).toEqual([]);
  expect(
    ['file:///a/', 'file:///a/_index.md#b', 'file:///a.html'].every((one) => isSamePage(one, 'file:///a/README.md')),
  ).toBe(true);
  expect(isSamePage('file:///a/b.md', 'file:///b.md')).toBe(false);
});

test.each([
  [
    { 'b.md': '---\nweight: 10\n---\n', 'a.md': '---\nweight: 20\n---\n', '_index.md': '' },
    ['_index.md', 'b.md', 'a.md'],
  ],
  [{ '10.md': '', '2.md': '', 'README.md': '[a](10.md)' }, ['README.md', '2.md', '10.md']],
  [
    {
      'README.md': '[a](init.md)',
      'init.md': '[a](join.md)',
      'join.md': '[a](./deploy.md#b)',
      'deploy.md': '',
      'extra.md': '',
    },
    ['README.md', 'init.md', 'join.md', 'deploy.md', 'extra.md'],
  ],
])('the order of %j', (files, expected) => expect(inReadingOrder(files, Object.keys(files))).toEqual(expected));

test('a folder is one tutorial, and its pages are offered too if they may be separate labs', () => {
  const found = (second) =>
    recogniseFolder({ '1.md': block('docker swarm init'), '2.md': block(second), 'LICENSE.md': 'MIT' }).map(
      ({ path, pages }) => [path, pages],
    );
  expect(found('docker service create nginx')).toEqual([['1.md', ['2.md']]]);
  expect(found('docker swarm init')).toEqual([
    ['1.md', ['2.md']],
    ['1.md', undefined],
    ['2.md', undefined],
  ]);
});

test("Killercoda's index lists the pages", async () => {
  const text = JSON.stringify({
    title: 'Lab',
    details: { finish: { text: 'z.md' }, steps: [{ title: 'One', text: 's/1.md' }], intro: { text: 'i.md' } },
  });
  expect(recognise(text, 'index.json')).toEqual(['sheet']);
  expect(
    recogniseFolder({ 'index.json': text, 'i.md': block('docker ps'), 'a.yml': 'services:\n  a:\n    image: b' }),
  ).toMatchObject([{ path: 'index.json' }]);
  expect(await scenarioPages(readScenarioIndex(text), 'file:///k/index.json', () => 'text')).toMatchObject([
    { location: 'file:///k/i.md', title: 'Lab' },
    { location: 'file:///k/s/1.md', title: 'One' },
    { location: 'file:///k/z.md' },
  ]);
  await expect(scenarioPages(readScenarioIndex(text), 'file:///index.json', () => undefined)).rejects.toThrow('i.md');
  expect(['{"details": 1}', '{"details"', '{"details": {"steps": [1]}}'].map(readScenarioIndex)).toEqual([
    null,
    null,
    null,
  ]);
});

test('a running cluster keeps its hosts when a page is added', () => {
  const { setup, parts } = read(block('docker service ls'), {
    begun: { start: 'swarm', hosts: ['node1', 'w2'] },
    pages: [{ location: 'file:///b.md', source: block('m1$ docker node ls\nw1$ docker ps\nw2$ docker ps') }],
  });
  expect(setup).toEqual({ start: 'swarm', hosts: ['node1', 'w1', 'w2'] });
  expect(parts.map(({ host }) => host)).toEqual(['node1', 'node1', 'w1', 'w2']);
});

test('commands without a button are listed, but not those that Docker prints or another button replaces', () => {
  const source = [
    block('$ ssh node2\n$ docker run -it alpine sh\n/ # ping db\n/ # exit'),
    block('$ docker swarm join-token worker\n  docker swarm join --token a b:2377'),
    block('and then as the last step you type docker service rm web'),
    'Use the docker service create command, as in docker service create --name a nginx',
  ].join('\n');
  expect(read(source).buttonless).toEqual([
    { command: 'ping db', block: 0 },
    { command: 'docker service rm web', block: 2 },
    { command: 'docker service create --name a nginx', block: 3 },
  ]);
});

test("the running cluster's first host stays the one that leads", () => {
  const { setup } = read(block('node2$ docker swarm init\nnode1$ docker ps'), {
    begun: { start: 'hosts', hosts: ['node1', 'node2'] },
  });
  expect(setup.hosts).toEqual(['node1', 'node2']);
});

test('an index of too many pages is refused with the limit, not cut', async () => {
  const steps = Array.from({ length: 101 }, (_, index) => ({ text: `${index}.md` }));
  const index = readScenarioIndex(JSON.stringify({ details: { steps } }))!;
  await expect(scenarioPages(index, 'file:///index.json', () => 'text')).rejects.toThrow('at most 100 pages');
});
