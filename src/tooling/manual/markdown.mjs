// Renders the Markdown in `docs` with GitHub's anchors, so that one link works both in the repository and on the site.
import { posix } from 'node:path';
import Slugger, { slug } from 'github-slugger';
import { Marked, Renderer } from 'marked';

/** Code such as `?start=blog&visitors` opens the page beside the manual. A value in capitals is a placeholder. */
const PAGE_QUERY = /^\?[a-z]+=[a-z0-9-]+(&[a-z]+)*$/;

/** The longest cell of a row counts as prose from this many characters on. */
const PROSE_LENGTH = 24;
/** A section's parts keep this many lines of a block of code. */
const CODE_LINES = 6;

/**
 * @typedef {import('marked').Token} Token
 * @typedef {import('marked').Tokens.TableCell} Cell
 * @typedef {{ href: string, text: string }} Link
 * @typedef {{ id: string, tag: string, title: string, parts: string[], links: Link[], terms: Term[] }} Section
 * @typedef {{ id: string, title: string, text: string }} Term
 */

/** A `<placeholder>`, an address in a sentence and a `~` are plain text. */
const markdown = new Marked({
  tokenizer: { html: () => undefined, tag: () => undefined, url: () => undefined, del: () => undefined },
});

/** @type {(source: string) => string} */
export const renderMarkdown = (source) => markdown.parse(source, { async: false, renderer: new PageRenderer() });

/** Wide tables and code scroll sideways, which a keyboard can do only if they take the focus. */
class PageRenderer extends Renderer {
  #slugger = new Slugger();

  /** @override @param {import('marked').Tokens.Heading} heading */
  heading({ depth, tokens }) {
    const id = this.#slugger.slug(textOf(tokens));
    return `<h${depth} id="${id}"><a class="header-anchor" href="#${id}">${this.parser.parseInline(tokens)}</a></h${depth}>\n`;
  }

  /** @override @param {import('marked').Tokens.Link} link */
  link(link) {
    return super.link({ ...link, href: siteAddress(link.href) });
  }

  /** @override @param {import('marked').Tokens.Codespan} code */
  codespan(code) {
    const html = super.codespan(code);
    return PAGE_QUERY.test(code.text) ? `<a href="../${code.text.replaceAll('&', '&amp;')}">${html}</a>` : html;
  }

  /** @override @param {import('marked').Tokens.Code} code */
  code(code) {
    return super.code(code).replace('<pre', '<pre tabindex="0"');
  }

  /** @override @param {import('marked').Tokens.Table} table */
  table({ header, rows }) {
    const head = header.map((cell) => this.tablecell(cell)).join('');
    const body = rows.map((row) => this.#row(header, row)).join('');
    return `<div class="table" tabindex="0"><table><thead>\n<tr>${head}</tr>\n</thead>\n<tbody>\n${body}</tbody>\n</table></div>`;
  }

  /**
   * The page links each finding to its row in a table of codes, and the search each term to its definition.
   * @param {Cell[]} header
   * @param {Cell[]} row
   */
  #row(header, row) {
    const id = header[0]?.text === 'Code' ? /^`([a-z-]+)`$/.exec(row[0]?.text ?? '')?.[1] : termOf(header, row)?.id;
    const longest = Math.max(PROSE_LENGTH, ...row.map(({ text }) => text.length));
    const cells = row.map((cell) => {
      const html = this.tablecell(cell);
      return cell.text.length === longest ? html.replace('<td', '<td class="prose"') : html;
    });
    return `<tr${id ? ` id="${id}"` : ''}>${cells.join('')}</tr>\n`;
  }
}

/**
 * Returns the path in the repository of a link's target, or null if it is not a file outside `docs`.
 * @param {string} href
 */
export const sourcePath = (href) => (href.startsWith('../') ? posix.join('docs', href.replace(/#.*/, '')) : null);

/**
 * Returns the site's page for a source file. All pages are in one folder, so they share their relative addresses.
 * @param {string} path
 */
export const sourcePage = (path) => `source-${path.replaceAll(/\W+/g, '-')}.html`;

/** @param {string} href */
export function siteAddress(href) {
  const path = sourcePath(href);
  return path === null ? href.replace(/^([\w-]+)\.md(?=#|$)/, '$1.html') : href.replace(/^[^#]*/, sourcePage(path));
}

/**
 * Splits a page at its headings. The first section has the page's title. Its parts are its paragraphs, list items and
 * table rows, with code in backquotes.
 * @param {string} source
 */
export function sectionsOf(source) {
  /** @type {Section[]} */
  const sections = [];
  const slugger = new Slugger();
  for (const block of blocksOf(markdown.lexer(source))) {
    const section = sections.at(-1);
    if (block.type === 'heading') {
      const title = textOf(block.tokens);
      sections.push({ id: slugger.slug(title), tag: `h${block.depth}`, title, parts: [], links: [], terms: [] });
    } else if (section) addBlock(section, block);
    else throw new Error(`A page of the manual must begin with a heading: ${source.slice(0, 60)}`);
  }
  return sections;
}

/**
 * Replaces lists and quotes with the blocks in them.
 * @param {Token[]} tokens
 * @returns {import('marked').MarkedToken[]}
 */
function blocksOf(tokens) {
  return /** @type {import('marked').MarkedToken[]} */ (tokens).flatMap((token) => {
    if (token.type === 'list') return token.items.flatMap((item) => blocksOf(item.tokens));
    if (token.type === 'blockquote') return blocksOf(token.tokens);
    return token.type === 'space' ? [] : [token];
  });
}

/**
 * @param {Section} section
 * @param {import('marked').MarkedToken} block
 */
function addBlock({ parts, links, terms }, block) {
  if (block.type === 'code') {
    // Code belongs to the text that introduces it.
    parts.push([...parts.splice(-1), ...block.text.trim().split('\n').slice(0, CODE_LINES).map(quoted)].join('\n'));
  } else if (block.type === 'table') {
    for (const row of block.rows) parts.push(row.flatMap(({ tokens }) => textOf(tokens, quoted) || []).join(' · '));
    terms.push(...block.rows.flatMap((row) => termOf(block.header, row) ?? []));
  } else if ('tokens' in block) parts.push(textOf(block.tokens, quoted));
  markdown.walkTokens([block], (token) => {
    if (token.type === 'link' || token.type === 'image') links.push({ href: token.href, text: textOf(token.tokens) });
  });
}

/**
 * Returns the term that a row defines, or null if it is not in a table of terms.
 * @param {Cell[]} header
 * @param {Cell[]} row
 * @returns {Term | null}
 */
function termOf(header, [term, meaning]) {
  if (header[0]?.text !== 'Term' || !term || !meaning) return null;
  const title = textOf(term.tokens);
  return { id: `term-${slug(title)}`, title, text: textOf(meaning.tokens) };
}

/** @type {(code: string) => string} */
const quoted = (code) => `\`${code.replaceAll('`', '')}\``;

/**
 * Returns inline Markdown as one line of plain text.
 * @param {Token[]} tokens
 * @param {(code: string) => string} writeCode
 * @returns {string}
 */
function textOf(tokens = [], writeCode = (code) => code) {
  const texts = tokens.map((token) => {
    if (token.type === 'codespan') return writeCode(token.text);
    if ('tokens' in token) return textOf(token.tokens, writeCode);
    return 'text' in token ? token.text.replaceAll(/ *\n */g, ' ') : ' ';
  });
  return texts.join('');
}
