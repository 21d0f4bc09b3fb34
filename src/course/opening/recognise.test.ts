import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { linkIn, recognise, recogniseFolder } from './recognise.ts';

const STACK = 'services:\n  web:\n    image: nginx\n';
const NODES = `$ docker node ls\n${'a'.repeat(25)} * one Ready Active Leader\n`;
const fenced = (code: string): string => `\n\`\`\`\n${code}\n\`\`\`\n`;
const SHEET = `# Lab\n${fenced('docker swarm init')}${fenced(STACK)}${fenced('docker stack deploy -c a.yml a')}`;

const SAMPLES = 'src/testing/testdata';

test.each([
  ['cluster', SAMPLES, /7-session\.json$/],
  ['link', SAMPLES, /^saved-.*\/(\d.*|a-embed|assignment)\.(link|url)\.txt$/],
  ['stack', 'examples', /\.yml$/],
  ['sheet', `${SAMPLES}/sheets`, /\.md$/],
  ['lesson', SAMPLES, /\.lesson\.(md|json)$/],
  ['lesson', 'src/content/talks/scenes/en', /\.md$/],
  ['talk', 'src/content/talks/plans/en', /\.md$/],
  ['assignment', SAMPLES, /assignment\.md$/],
  ['results', `${SAMPLES}/saved-results/results`, /\.json$/],
  ['progress', SAMPLES, /progress\.json$/],
])('recognises each %s in %s, under any name and as Windows saves it', (kind, folder, pattern) => {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => pattern.test(path))
    .map((path) => `${folder}/${path}`);
  expect(paths).not.toEqual([]);
  for (const path of paths) {
    const text = `\uFEFF${readFileSync(path, 'utf8').replaceAll('\n', '\r\n')}`;
    for (const name of [path, '', 'a.yml', 'a.md', 'a.json'])
      expect(recognise(text, name), `${path} as ${name}`).toEqual([kind]);
  }
});

test.each([
  [' \n', []],
  ['hello', []],
  [fenced('{"swarmscopeProgress":1}'), ['progress']],
  ['// Saved today\n{"swarmscope":"2"}', ['cluster']],
  ['{"settings":{"services":{"a":{"Replicas":1}}}}', []],
  ['{"services":{"web":{"image":"nginx"}}}', ['stack']],
  ["await swarm.run('docker node ls');", []],
  ['{"name":"app","version":2}', []],
  ['<!DOCTYPE html>\n<p>docker run nginx', []],
  ['{"swarmscope":2,"inputs":[', ['cluster']],
  ['{"at":0,"swarmscope":2}', ['cluster']],
  ['{"version":2,"width":80}\n[0,"o","{\\"swarmscope\\":2}"]', ['cast']],
  ['https://school.example/swarm/?start=1+2', ['link']],
  ['Look at this: https://school.example/swarm/#s=abc and tell me', ['link']],
  ['https://school.example/get.php?lesson=3', ['address']],
  ['github.com/a/b/blob/main/a.yml ./b.yml', ['address']],
  [`# docker stack deploy -c a.yml a\n${STACK}    command: docker system prune\n`, ['stack']],
  [`Try this:${fenced(STACK)}`, ['stack']],
  [NODES + STACK, ['stack']],
  [NODES, ['swarm']],
  ['[{"Spec":{"Availability":"active"}}]', ['swarm']],
  ['First run\n\n  docker swarm init\n', ['sheet']],
  [SHEET, ['sheet']],
  [`Save this:${fenced(STACK)}and run docker stack deploy`, ['sheet', 'stack']],
  [`# Nodes\n${fenced(NODES)}`, ['sheet', 'swarm']],
])('takes the pasted text %j for %j', (text, kinds) => {
  expect(recognise(text)).toEqual(kinds);
});

test('a name decides what the content leaves open, and a file never leads to a fetch', () => {
  expect(recognise('servces:\n  web: {}', 'a.yml')).toEqual(['stack']);
  expect(recognise('Only prose.', 'a.md')).toEqual(['sheet']);
  expect(recognise('https://school.example/a.md', 'a.txt')).toEqual([]);
});

test('a link is put together after a mail program has wrapped it', () => {
  expect(linkIn('> <https://school.example/#s=2.ab\r\n> cd>')).toBe('https://school.example/#s=2.abcd');
});

test.each([
  [{ 'README.md': SHEET, 'a.yml': STACK, 'b.yml': STACK, 'LICENSE.md': 'MIT' }, ['stack ', 'sheet README.md']],
  [{ 'a.yml': STACK, 'deploy.sh': 'docker stack deploy', 'requirements.txt': '# Web\nflask' }, ['stack ']],
  [{ 'lab.txt': SHEET, 'ci.yml': 'on: push' }, ['sheet lab.txt']],
  [{ 'nodes.txt': NODES, 'services.json': '[{"Spec":{"TaskTemplate":{}}}]' }, ['swarm ']],
  [{ '.env': 'A=1', Dockerfile: '# App\nFROM nginx' }, ['stack ']],
  [{ 'api/package.json': '{}', 'README.md': '# App' }, ['stack ', 'sheet README.md']],
  [{ '.env': 'A=1', 'vendor/a/Dockerfile': 'FROM nginx' }, []],
])('finds in folder %# what can be opened', (files, found) => {
  expect(recogniseFolder(files).map(({ kind, path }) => `${kind} ${path}`)).toEqual(found);
});
