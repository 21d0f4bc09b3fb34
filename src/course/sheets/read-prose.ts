/** Parses the Markdown of one page of a lab sheet. Code blocks get their parts later, from the whole sheet. */
import { Lexer, type MarkedToken, type Token } from 'marked';
import { DEEP_NESTING, MAX_PROSE } from '../format/markdown/check-support.ts';
import { withoutImageData } from '../format/markdown/images.ts';
import { inlineOf } from '../format/markdown/read-inline.ts';
import { isWholeCommand, looksLikeCommand } from './command-shapes.ts';
import { isHereDocumentOf } from './commands.ts';
import { dedent, extractFences, FENCE_MARK, type Fence } from './fences.ts';
import { editedFile } from './file-shapes.ts';
import { decodeEntities, htmlAsMarkdown } from './html.ts';
import { commandInProse } from './marked-commands.ts';
import { type PageLink, pageUrl, withPortLinks } from './page-links.ts';
import { anchorKey, isPageLink } from './pages.ts';
import { commandSegment, promptOf, readCode, type Segment } from './read-code.ts';
import type { SheetBlock, SheetInline, SheetPart } from './sheet.ts';

/** A code block, or a command within a sentence. */
export interface Listing {
  /** The end of the text between the previous code block and this one. */
  precedingText: string;
  /** The headings of the sections that it stands in, from the outermost. The page's title is none of them. */
  headings: readonly string[];
  page: number;
  segments: Segment[];
  /** The same array as in its block, which `readSheet` fills. */
  parts: SheetPart[];
  inline?: Extract<SheetInline, { kind: 'command' }>;
}

const MAX_PRECEDING_TEXT = 300;
/** A bold line such as `**On node2:**` heads a section below those of all six levels. */
const BOLD_HEADING = { depth: 7, pattern: /^(\*\*|__)((?:on|auf|sur) [^*\n]{1,80})\1:?$/i };
/** The lexer takes quadratic time for marks that do not pair up. A text with more of them is shown as it is. */
const MAX_MARKS = 150;

const NAMED_ANCHOR = /<\w+ [^<>]{0,200}?\b(?:name|id)=["']?([^\s"'<>]+)|\{:? ?#([\w-]+) ?\}/g;

export interface PageContext {
  page: number;
  /** The address against which the page's pictures are resolved, unless it is the sheet's own. */
  location: string | undefined;
  /** Whether a command may follow a marker such as `↳`. */
  readsMarkers: boolean;
}

export class ProseReader {
  readonly blocks: SheetBlock[] = [];
  readonly listings: Listing[] = [];
  readonly clusterLinks: PageLink[] = [];
  /** The targets of its links to headings and pages. */
  readonly links: string[] = [];
  /** The index of the block at each anchor. */
  readonly anchors = new Map<string, number>();
  readonly #context: PageContext;
  readonly #fences: Fence[];
  readonly #imageData: ReadonlyMap<number, string>;
  readonly #definitions = new Lexer().tokens.links;
  readonly #anchorCounts = new Map<string, number>();
  /** The end of the prose since the last code block or heading. */
  #lead = '';
  /** The headings of the open sections. */
  #headings: { depth: number; text: string }[] = [];
  /** The images found within the current text. They become blocks after it. */
  #images: SheetBlock[] = [];

  constructor(body: string, context: PageContext) {
    this.#context = context;
    const { lines, fences } = extractFences(body);
    const { text, imageData } = withoutImageData(lines.join('\n'), 0);
    this.#fences = fences;
    this.#imageData = imageData;
    // The data of large images is kept from the lexer. `@LINE@` stands in for it until `#inline` puts it back.
    const marked = text
      .split('\n')
      .map((line, at) => (imageData.has(at) ? line.replace(';base64,', `$&@${at}@`) : line));
    const tokens = chunksOf(marked).flatMap((chunk) => {
      const lexer = new Lexer();
      lexer.tokens.links = this.#definitions;
      return lexer.blockTokens(chunk, []);
    });
    for (const token of tokens) {
      const blocks = this.#blocks([token]);
      const named = [...token.raw.matchAll(NAMED_ANCHOR)].map(([, name, id]) => name ?? id!);
      for (const name of [...named, ...(blocks[0]?.kind === 'heading' ? [blocks[0].text] : [])]) this.#anchor(name);
      for (const block of blocks) this.blocks.push(block);
    }
  }

  /** Registers an anchor at the current block. A repeated heading gets a number, as on GitHub. */
  #anchor(name: string): void {
    const key = anchorKey(name);
    const count = this.#anchorCounts.get(key) ?? 0;
    const unique = count === 0 ? key : `${key}${count}`;
    this.#anchorCounts.set(key, count + 1);
    if (count === 0 || !this.anchors.has(unique)) this.anchors.set(unique, this.blocks.length);
  }

  #blocks(tokens: readonly Token[]): SheetBlock[] {
    return tokens.flatMap((token) => [...this.#block(token as MarkedToken), ...this.#images.splice(0)]);
  }

  #block(token: MarkedToken): SheetBlock[] {
    switch (token.type) {
      case 'heading':
        return this.#heading(token.depth, token.text);
      case 'blockquote':
        return [{ kind: 'quote', blocks: this.#blocks(token.tokens) }];
      case 'list':
        return [
          {
            kind: 'list',
            start: token.ordered ? Number(token.start) : null,
            items: token.items.map(({ tokens }) => this.#blocks(tokens)),
          },
        ];
      case 'table': {
        const [head = [], ...rows] = [token.header, ...token.rows].map((row) =>
          row.map(({ text }) => this.#text(htmlAsMarkdown(text))),
        );
        return [{ kind: 'table', head, rows }];
      }
      case 'code':
        if (token.text.includes(FENCE_MARK) || /^\s*(`|!\[)/.test(token.text)) return this.#paragraphs(token.text);
        return this.#code({ info: '', text: dedent(token.text.trimEnd().split('\n')).join('\n') });
      case 'html': {
        const [heading = '', depth, words = ''] = /^ *<h([1-6])[^>]*>(.*?)<\/h\1>/is.exec(token.text) ?? [];
        return [...this.#heading(Number(depth), words), ...this.#paragraphs(token.text.slice(heading.length))];
      }
      case 'paragraph':
      case 'text':
        return this.#paragraphs(token.text);
      default:
        return [];
    }
  }

  #heading(depth: number, source: string): SheetBlock[] {
    const text = this.#text(htmlAsMarkdown(source).replace(/`|\{#[\w-]+\}/g, ''))
      .map((inline) => inline.text)
      .join('')
      .trim();
    if (text) this.#lead = `${text.slice(-MAX_PRECEDING_TEXT)}\n`;
    if (text && (depth > 1 || this.blocks.length > 0)) this.#beginSection(depth, text);
    return text ? [{ kind: 'heading', depth, text }] : [];
  }

  #beginSection(depth: number, text: string): void {
    const outer = this.#headings.filter((heading) => heading.depth < depth);
    this.#headings = [...outer, { depth, text: text.slice(-MAX_PRECEDING_TEXT) }];
  }

  #code(fence: Fence): SheetBlock[] {
    // `above` is the previous block's last segment, if no prose lies between. This block may be its here-document.
    const above = this.#lead === '' ? this.listings.at(-1)?.segments.at(-1) : undefined;
    if (above?.kind === 'command' && isHereDocumentOf(above.text, fence.text)) {
      above.text += `\n${fence.text}`;
      return [];
    }
    const path = editedFile(above?.command ?? '');
    // A script looks like commands. Only the editor just above it shows that it is a file.
    const isScript = path?.endsWith('.sh') && !fence.text.includes(path) && !promptOf(fence.text);
    const segments: Segment[] = isScript
      ? [{ kind: 'file', text: fence.text, command: '', path }]
      : readCode(fence, this.#lead, this.#context.readsMarkers);
    const listing: Listing = {
      precedingText: this.#lead,
      headings: this.#headings.map(({ text }) => text),
      page: this.#context.page,
      segments,
      parts: [],
    };
    if (listing.segments.length === 0) return [];
    this.listings.push(listing);
    this.#lead = '';
    return [{ kind: 'code', parts: listing.parts }];
  }

  /** Splits prose into paragraphs and code blocks. A command that has a line to itself counts as a code block. */
  #paragraphs(source: string): SheetBlock[] {
    const blocks: SheetBlock[] = [];
    const prose: string[] = [];
    const flush = (): void => {
      const text = this.#text(prose.splice(0).join('\n').trim());
      if (text.some((inline) => inline.text.trim())) blocks.push({ kind: 'paragraph', text });
      blocks.push(...this.#images.splice(0));
    };
    for (const line of htmlAsMarkdown(source)
      .replace(/`{1,3}[^`\n]+`{1,3}\{\{exec[^{}]*\}\}/g, '\n$&\n')
      .split(/(?<! \\)\n/)) {
      const bold = BOLD_HEADING.pattern.exec(line.trim())?.[2];
      if (bold) this.#beginSection(BOLD_HEADING.depth, bold);
      const mark = line.indexOf(FENCE_MARK);
      const fence = mark >= 0 ? this.#fences[Number(line.slice(mark + 1))] : undefined;
      const found = fence ? { before: line.slice(0, mark), fence, after: '' } : commandIn(line.trim(), this.#context);
      if (found) {
        prose.push(found.before);
        flush();
        blocks.push(...this.#code(found.fence));
        prose.push(found.after);
      } else prose.push(line.trim());
    }
    flush();
    return blocks;
  }

  #text(source: string): SheetInline[] {
    if (source === '') return [];
    if ((source.match(/[*_[<~]/g)?.length ?? 0) > MAX_MARKS) return [{ kind: 'text', text: source }];
    const lexer = new Lexer();
    // The lexer lists all definitions for each text, so it gets only those that this one can mean.
    for (const [label] of source.toLowerCase().matchAll(/(?<=\[)[^[\]]+(?=\])/g))
      if (this.#definitions[label]) lexer.tokens.links[label] = this.#definitions[label];
    const text = lexer
      .inlineTokens(withPortLinks(source).replace(/\{:[^{}]*\}|\{\{(copy|open)?\}\}/g, ''))
      .flatMap((token) => this.#inline(token as MarkedToken));
    this.#lead = `${this.#lead}${text.map((inline) => inline.text).join('')}\n`.slice(-MAX_PRECEDING_TEXT);
    return text;
  }

  #inline(token: MarkedToken): SheetInline[] {
    if (token.type === 'image') {
      const address = token.href.replace(/(?<=;base64,)@(\d+)@/, (_, at) => this.#imageData.get(Number(at)) ?? '');
      const { location } = this.#context;
      const resolved = location && URL.canParse(address, location) ? new URL(address, location).href : address;
      this.#images.push({ kind: 'image', alt: token.text, address: resolved });
      return [];
    }
    const inner = 'tokens' in token ? (token.tokens ?? []) : [];
    if (inner.some(({ type }) => type === 'image' || type === 'link'))
      return inner.flatMap((one) => this.#inline(one as MarkedToken));
    const { kind, text: written } = inlineOf(token);
    const text = kind === 'code' ? written : decodeEntities(written);
    const formattedText = kind === 'text' ? '' : text;
    const url = pageUrl(token.type === 'link' ? token.href : formattedText);
    if (url) {
      this.clusterLinks.push({ kind: 'page', text, url, host: '' });
      return this.clusterLinks.slice(-1);
    }
    const { page } = this.#context;
    if (token.type === 'link' && isPageLink(token.href)) {
      this.links.push(token.href);
      return [{ kind: 'jump', text, href: token.href, page }];
    }
    if (token.type === 'link' && /^https?:\/\//i.test(token.href)) return [{ kind: 'link', text, url: token.href }];
    const command = text.replace(/^\$ /, '').replaceAll(' \\ ', ' ').trim();
    if (kind !== 'code' || !isWholeCommand(command))
      return [{ kind: kind === 'term' || kind === 'link' ? 'text' : kind, text }];
    const inline: Listing['inline'] = {
      kind: 'command',
      text: command,
      part: { id: '', kind: 'command', text: command, host: '', path: '', page },
    };
    this.listings.push({
      precedingText: '',
      headings: [],
      page,
      segments: [commandSegment(command)],
      parts: [],
      inline,
    });
    return [inline];
  }
}

/** Mathematics between dollar signs, such as `$N=1$`. */
const FORMULA = /^\$\$|^\$[^\s$][^$]*\$(?![\w({])/;

/** Returns the command that a line of prose holds, and the words around it. */
function commandIn(
  line: string,
  { readsMarkers }: PageContext,
): { before: string; fence: Fence; after: string } | null {
  const fence = commandLine(line.replace(/^`[#$]` +(?=[*`])/, ''));
  const whole = fence ? { before: '', fence, after: '' } : null;
  if (!readsMarkers) return whole;
  if (FORMULA.test(line)) return null;
  if (fence && (fence.text !== line || promptOf(line))) return whole;
  // Unwraps a code span that follows only a symbol, such as an arrow. Any other span is part of a sentence.
  const bare = line.replace(/^([^\p{L}\d\s`*_(]+ +)`([^`]+)`$/u, '$1$2');
  const found = bare.includes('`') ? null : commandInProse(bare);
  if (!found) return null;
  const { marker, host, command, remark } = found;
  const before = !host && /[\p{L}\d]/u.test(marker) ? marker : '';
  return { before, fence: { info: '', text: `${host ? `user@${host}:~` : ''}$ ${command}` }, after: remark };
}

/** Returns the line as a code block if all of it is one command, whether plain, bold or in backquotes. */
function commandLine(line: string): Fence | undefined {
  const [, , code, info = ''] = /^(?:\*\*)?(`{1,3}|\*\*)([^`]+)\1(?:\*\*)?(\{\{[^{}]*\}\})?$/.exec(line) ?? [];
  const text = (code ?? line).trim();
  const isCommand =
    code && line.includes('`')
      ? info.includes('exec') || (looksLikeCommand(text) && text.includes(' '))
      : isWholeCommand(text);
  return isCommand || looksLikeCommand(promptOf(text, code !== undefined)?.rest ?? '') ? { info, text } : undefined;
}

/** Cuts the lines into short chunks, between blocks if possible, because the lexer is recursive and not linear. */
function chunksOf(lines: readonly string[]): string[] {
  const chunks: string[] = [];
  let chunk = '';
  const longLine = new RegExp(`.{1,${MAX_PROSE}}`, 'gu');
  for (const line of lines.flatMap((whole) => whole.trimEnd().match(longLine) ?? [''])) {
    const beginsBlock = chunk.length > MAX_PROSE / 4 && /^[^\s*+\d-]/.test(line) && chunk.endsWith('\n\n');
    if (beginsBlock || chunk.length > MAX_PROSE * (/^[^\s|]/.test(line) ? 1 : 2)) {
      chunks.push(chunk);
      chunk = '';
    }
    chunk += `${DEEP_NESTING.test(line) ? line.replace(/^[\s>*+\d.)-]+/, '') : line.replace(/\s{120,}/g, ' ')}\n`;
  }
  return [...chunks, chunk];
}
