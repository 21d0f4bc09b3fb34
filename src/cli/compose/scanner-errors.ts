/**
 * Finds text that the `yaml` package accepts, or reports differently, but that Go's scanner rejects.
 * Source: `gopkg.in/yaml.v3: scannerc.go`; checked against the real client.
 */
import { CST, Lexer } from 'yaml';

export interface ScannerError {
  offset: number;
  problem: string;
}

interface Token {
  type: CST.TokenType | 'plain' | null;
  offset: number;
}

const CANNOT_START = 'found character that cannot start any token';

export function firstScannerError(text: string): ScannerError | null {
  let offset = 0;
  let flowLevel = 0;
  let isScalarNext = false;
  let previous: Token | null = null;
  for (const token of new Lexer().lex(text)) {
    const type: Token['type'] = isScalarNext ? 'plain' : CST.tokenType(token);
    isScalarNext = type === 'scalar';
    if (isScalarNext || type === 'doc-mode' || type === 'flow-error-end') continue;
    if (type === 'flow-map-start' || type === 'flow-seq-start') flowLevel++;
    else if (type === 'flow-map-end' || type === 'flow-seq-end') flowLevel--;
    else if (type === 'plain' && /^[`@]/.test(token)) return { offset, problem: CANNOT_START };
    else if ((type === 'alias' || type === 'anchor') && !/^.[\w-]+($|[?:,\]}%@`])/.test(token))
      return { offset, problem: 'did not find expected alphabetic or numeric character' };
    else if (type === 'double-quoted-scalar' && /^(?:[^\\]|\\[^/])*\\\//.test(token))
      return { offset, problem: 'found unknown escape character' };
    else if (type === 'space' && flowLevel === 0 && isTabOnEmptyLine(text, offset, token)) {
      const error = tabError(text, offset, token, previous);
      if (error) return error;
    }
    if (type !== 'space' && type !== 'newline' && token !== '') previous = { type, offset };
    offset += token.length;
  }
  return null;
}

const lineBefore = (text: string, offset: number): string => text.slice(text.lastIndexOf('\n', offset) + 1, offset);

function isTabOnEmptyLine(text: string, offset: number, space: string): boolean {
  if (!space.includes('\t')) return false;
  return /^ *$/.test(lineBefore(text, offset)) && /^[\r\n#]?$/.test(text.charAt(offset + space.length));
}

/** Go allows such a tab between comments, and beyond the indentation of a plain scalar that could continue. */
function tabError(text: string, offset: number, space: string, previous: Token | null): ScannerError | null {
  if (previous?.type === 'comment' && text[offset + space.length] === '#') return null;
  if (previous?.type !== 'plain') return { offset, problem: CANNOT_START };
  const column = lineBefore(text, offset).length + space.indexOf('\t');
  if (column > /^ */.exec(lineBefore(text, previous.offset))![0].length) return null;
  return { offset: previous.offset, problem: 'found a tab character that violates indentation' };
}
