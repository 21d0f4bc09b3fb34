/** Checks the manual's links and anchors, as Markdown and as a site, and the names of the controls that it mentions. */
import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { posix, sep } from 'node:path';
import { expect, test } from 'vitest';
import { renderMarkdown, sectionsOf } from '../../tooling/manual/markdown.mjs';
import { renderManual } from '../../tooling/manual/render-manual.mjs';
import { manualPassages } from '../../tooling/search/manual-passages.mjs';
import { MANUAL_PAGES } from '../../ui/state/manual.ts';

const names = readdirSync('docs').filter((name) => name.endsWith('.md'));
const notes = globSync('src/**/README.md').map((path) => path.replaceAll(sep, '/'));
const files = ['README.md', 'CHANGELOG.md', ...notes, ...names.map((name) => `docs/${name}`)];
const read = (file) => readFileSync(file, 'utf8');
const pages = new Map(files.map((file) => [file, sectionsOf(read(file))]));
const isExternal = (href) => /^https?:/.test(href);

test('every link in the Markdown leads to a file and a heading', () => {
  const leadsSomewhere = (file, href) => {
    const [path, anchor] = href.split('#');
    const target = path ? posix.join(posix.dirname(file), path) : file;
    return anchor ? pages.get(target)?.some(({ id }) => id === anchor) : existsSync(target);
  };
  const dead = [...pages].flatMap(([file, sections]) =>
    sections
      .flatMap(({ links }) => links)
      .filter(({ href }) => !isExternal(href) && !leadsSomewhere(file, href))
      .map(({ href }) => `${file}: ${href}`),
  );
  expect(dead).toEqual([]);
});

test('the index lists every page', () => {
  const listed = pages.get('docs/index.md').flatMap(({ links }) => links.map(({ href }) => href));
  expect(names.filter((name) => name !== 'index.md' && !listed.includes(name))).toEqual([]);
});

test('every address in the site is relative, and leads to one of its files and anchors or to the page', async () => {
  const site = await renderManual();
  const addresses = [...site]
    .filter(([name]) => /\.(html|css)$/.test(name))
    .flatMap(([name, text]) => [...text.matchAll(/(?: href=| src=|url\()"([^"]*)"/g)].map(([, href]) => [name, href]));
  const results = manualPassages().map(({ address }) => ['search.json', address.replace('docs/', '')]);
  const leadsSomewhere = (name, href) => {
    if (isExternal(href)) return !href.includes('localhost');
    if (href.startsWith('data:font/')) return true;
    if (href === 'search.js' || /^\.\.\/(\?|favicon\.svg$|$)/.test(href)) return true;
    const [path, anchor] = href.split('#');
    return anchor ? site.get(path || name)?.includes(` id="${anchor}"`) : site.has(path);
  };
  expect(names.filter((name) => !site.has(name.replace(/md$/, 'html')))).toEqual([]);
  expect([...addresses, ...results].filter(([name, href]) => !leadsSomewhere(name, href))).toEqual([]);
});

test('the page links only to places that the site has, and each finding has its row', async () => {
  const site = await renderManual();
  const codes = [...read('docs/findings.md').matchAll(/^`([a-z]+-[a-z-]+)` \|/gm)].map(([, code]) => code);
  const exists = ([path, anchor]) => site.has(path) && (!anchor || site.get(path).includes(` id="${anchor}"`));
  const addresses = [...Object.values(MANUAL_PAGES), ...codes.map((code) => `findings.html#${code}`)];
  expect(codes).toContain('quorum-lost');
  expect(addresses.filter((address) => !exists(address.split('#')))).toEqual([]);
});

test('the guides name only controls that the page has', () => {
  const texts = new Set([...read('src/content/locales/de.po').matchAll(/^msgid "(.*)"$/gm)].map(([, text]) => text));
  const guides = [
    'students',
    'user-guide',
    'scenarios',
    'my-app',
    'sharing',
    'presenting',
    'scorm',
    'your-stack',
    'watch',
    'teaching',
    'terminal',
    'images',
    'real-docker',
    'glossary',
    'hosting',
    'lab-sheets',
    'load',
    'visitors',
    'connections',
    'writing-lessons',
    'course',
  ];
  const unknown = guides.flatMap((name) =>
    [...renderMarkdown(read(`docs/${name}.md`)).matchAll(/<strong>(.*?)<\/strong>/g)]
      .flatMap(([, path]) => path.replaceAll('&#39;', "'").split(' &gt; '))
      .filter((label) => !texts.has(label))
      .map((label) => `${name}: ${label}`),
  );
  expect(unknown).toEqual([]);
});
