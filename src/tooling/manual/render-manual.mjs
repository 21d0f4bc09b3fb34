// Turns `docs` into a static site. Every address in it is relative, so it works under any path.
import { readdirSync, readFileSync } from 'node:fs';
import { extname, join, posix } from 'node:path';
import { root } from '../ensure.mjs';
import { layout } from './layout.mjs';
import { renderMarkdown, sectionsOf, siteAddress, sourcePage, sourcePath } from './markdown.mjs';
import { styles } from './styles.mjs';

/** @type {(path: string) => string} */
const read = (path) => readFileSync(join(root, path), 'utf8');

/**
 * Renders the pages, and one for each source file that they link to.
 * @returns {Promise<Map<string, string | Buffer>>} The files by their addresses.
 */
export async function renderManual() {
  const names = readdirSync(join(root, 'docs')).filter((name) => name.endsWith('.md'));
  const pages = names.map((name) => pageOf(siteAddress(name), read(`docs/${name}`)));
  const links = pages.flatMap(({ sections }) => sections).flatMap(({ links }) => links);
  const site = styles();
  for (const path of new Set(links.map(({ href }) => sourcePath(href))))
    if (path !== null) pages.push(pageOf(sourcePage(path), path.endsWith('/README.md') ? notes(path) : listing(path)));
  for (const { href } of links) if (href.startsWith('images/')) site.set(href, readFileSync(join(root, 'docs', href)));
  const shared = { navigation: navigation(), themeScript: read('src/tooling/manual/theme.js') };
  for (const page of pages) site.set(page.file, layout(page, shared));
  return site;
}

/**
 * @param {string} file
 * @param {string} source
 */
const pageOf = (file, source) => ({ file, sections: sectionsOf(source), content: renderMarkdown(source) });

/**
 * Returns the notes beside some code as a page of the manual. Their links to further source files become plain text.
 * @param {string} path
 */
function notes(path) {
  return read(path).replaceAll(/\[([^\]]+)\]\((?!https?:|#)([^)]+)\)/g, (_link, text, href) => {
    const target = posix.relative('docs', posix.join(posix.dirname(path), href));
    return target.startsWith('../') ? text : `[${text}](${target})`;
  });
}

/** @param {string} path */
function listing(path) {
  const fence = '~'.repeat(10);
  return `# \`${path}\`\n\n${fence}${extname(path).slice(1)}\n${read(path)}${fence}\n`;
}

/**
 * Returns the lists of `index.md`, each under its heading.
 * @returns {import('./layout.mjs').Group[]}
 */
function navigation() {
  const groups = sectionsOf(read('docs/index.md')).slice(1);
  return groups.map(({ title, links }) => ({
    title,
    links: links.map(({ href, text }) => ({ href: siteAddress(href), text })),
  }));
}
