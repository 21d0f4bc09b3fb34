/** Reads the Markdown within a paragraph: code, bold, emphasis, links and glossary terms. */
import { Lexer, type MarkedToken, type Token } from 'marked';
import type { Inline, Text } from '../blocks.ts';

/** Reads one line of Markdown, such as a goal or a hint. Anything that is not supported stays as it was written. */
export function readInline(source: string): Text {
  return Lexer.lexInline(source).map(inlineOf);
}

export function inlineOf(lexed: Token): Inline {
  const token = lexed as MarkedToken;
  switch (token.type) {
    case 'codespan':
      return { kind: 'code', text: token.text };
    case 'strong':
      return { kind: 'strong', text: plainTextOf(token.tokens) };
    case 'em':
      return { kind: 'emphasis', text: plainTextOf(token.tokens) };
    case 'escape':
      return { kind: 'text', text: token.text };
    case 'br':
      return { kind: 'text', text: ' ' };
    case 'link': {
      const text = plainTextOf(token.tokens);
      if (token.href.startsWith('#')) return { kind: 'term', text, term: token.href.slice(1) };
      // A bare address usually names a simulated host, so only an explicit link leaves the page.
      const isExternal = token.raw.startsWith('[') && token.href.startsWith('https://');
      return isExternal ? { kind: 'link', text, url: token.href } : { kind: 'text', text };
    }
    default:
      return { kind: 'text', text: token.raw.replace(/\s*\n\s*/g, ' ') };
  }
}

const plainTextOf = (tokens: readonly Token[]): string => tokens.map((token) => inlineOf(token).text).join('');
