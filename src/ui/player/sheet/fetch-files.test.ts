import { afterEach, expect, test, vi } from 'vitest';
import { readSheet } from '../../../course/sheets/read-sheet.ts';
import { mockWeb } from '../../../testing/fixtures/ui/mock-web.ts';
import { findFileSource } from './fetch-files.ts';

const ROOT = 'https://raw.githubusercontent.com/me/labs/HEAD/';
const STACK = 'services:\n  a:\n    build: ./web\nconfigs:\n  b:\n    file: ./site.conf\n';

let asked: string[];

afterEach(() => vi.unstubAllGlobals());

function fetchFor(lack, commands, served, address = `${ROOT}one/lab.md`, directory = '/home/docker', otherwise = 404) {
  asked = mockWeb(Object.fromEntries(Object.entries(served).map(([path, text]) => [ROOT + path, text])), otherwise);
  const document = { source: `~~~\n${commands}\n~~~`, corrections: {}, values: {} };
  const sheet = readSheet(document);
  return findFileSource(lack, sheet.parts[0], directory, { saved: { address, document }, sheet })?.fetch(
    new AbortController().signal,
  );
}

const pathsOf = async (fetched) => Object.keys((await fetched).files).sort();
const file = (name) => ({ kind: 'file', name });

test('a stack file comes with the files that it and the sheet name', async () => {
  const served = {
    'one/a.yml': STACK,
    'one/site.conf': 'b',
    'one/web/Dockerfile': 'FROM nginx\nCOPY index.html /a',
    'one/web/index.html': '<html>',
    'one/key.txt': 'c',
    'one/unused.txt': 'd',
  };
  expect(
    await pathsOf(fetchFor(file('a.yml'), 'docker stack deploy -c a.yml a\ndocker secret create k key.txt', served)),
  ).toEqual(['a.yml', 'key.txt', 'site.conf', 'web/Dockerfile', 'web/index.html']);
});

test.each([
  ['a.yml', 'cat a.yml', 'a.yml', '/home/docker', 'a.yml'],
  ['a.yml', 'cat a.yml', 'one/b/a.yml', '/home/docker/b', 'a.yml'],
  ['labs/two/a.yml', 'cat labs/two/a.yml', 'two/a.yml', '/home/docker', 'labs/two/a.yml'],
  ['labs', 'cd labs\ncat a.yml', 'a.yml', '/home/docker', 'labs/a.yml'],
  ['compose.yaml', 'docker compose up', 'one/docker-compose.yml', '/home/docker', 'docker-compose.yml'],
])('%s for %j is found at %s', async (missing, commands, served, directory, path) => {
  expect(await pathsOf(fetchFor(file(missing), commands, { [served]: 'a' }, undefined, directory))).toEqual([path]);
});

test('a pasted sheet fetches from the repository that it clones, and from nowhere else', async () => {
  const name = 'git@github.com:me/labs.git';
  const fetched = fetchFor(
    { kind: 'repository', name },
    `git clone ${name}\ncd labs/two\ncat a.yml`,
    { 'two/a.yml': 'a' },
    '',
  );
  expect(await pathsOf(fetched)).toEqual(['two/a.yml']);
  expect(fetchFor(file('a.yml'), 'cat a.yml', {}, '')).toBeUndefined();
});

test('a file that is missing or too large is reported', async () => {
  await expect(fetchFor(file('a.yml'), 'cat a.yml', {})).rejects.toThrow('a.yml was not found there');
  await expect(fetchFor(file('a.yml'), 'cat a.yml', { 'one/a.yml': 'a'.repeat(500_001) })).rejects.toThrow(
    'larger than 500 kB',
  );
});

test("Killercoda's files come from the assets beside its index", async () => {
  const served = { 'k/assets/a.yml': 'a', 'k/assets/b.txt': 'b' };
  const fetched = fetchFor(file('a.yml'), 'cat a.yml\ncat b.txt', served, `${ROOT}k/index.json`);
  expect(await pathsOf(fetched)).toEqual(['a.yml', 'b.txt']);
});

test.each([file('a.yml'), { kind: 'repository', name: 'https://github.com/me/labs' }])(
  'the search for a $kind stops at status 429, and says so',
  async (lack) => {
    const commands = 'git clone https://github.com/me/labs\ncd labs\ncat a.yml\ncat b.yml';
    await expect(fetchFor(lack, commands, {}, undefined, undefined, 429)).rejects.toThrow('too many requests');
    expect(asked).toHaveLength(1);
  },
);

test('the files that came before status 429 are kept', async () => {
  const fetched = await fetchFor(file('a.yml'), 'cat a.yml', { 'one/a.yml': STACK }, undefined, undefined, 429);
  expect(fetched).toMatchObject({ files: { 'a.yml': STACK }, skipped: [expect.stringContaining('too many requests')] });
  expect(asked).toHaveLength(2);
});
