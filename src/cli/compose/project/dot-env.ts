/**
 * Parses `.env` files: one variable per line, with quotes, comments and references to earlier variables.
 * Source: `compose-go: dotenv/parser.go`.
 * Simplified: the only escapes in double quotes are `\n`, `\r`, `\t`, `\"`, `\\` and `\$`.
 */
import { quote } from '../../../lib/go-template/go-strconv.ts';
import { type ParseResult, parsed, unparsable } from '../../flags/flag.ts';
import type { Lookup } from '../substitute.ts';
import { substituteVariables } from './variables.ts';

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '"': '"', '\\': '\\', $: '$$' };

/** Parses the variables. A bare name takes its value from `lookup`, which also takes precedence in references. */
export function parseDotEnv(
  text: string,
  lookup: Lookup,
  warn: (message: string) => void,
): ParseResult<Map<string, string>> {
  const variables = new Map<string, string>();
  const known: Lookup = (name) => lookup(name) ?? variables.get(name);
  let rest = text.replaceAll('\r\n', '\n');
  const line = (): number => text.split('\n').length - rest.split('\n').length + 1;
  for (;;) {
    rest = rest.replace(/^(?:\s+|#[^\n]*)+/, '').replace(/^export\s+/, '');
    if (rest === '') return parsed(variables);
    const [integer = '', name = '', sign = ''] = /^([\w.[\]-]+)[^\S\n]*(=|:|\n|$)/.exec(rest) ?? [];
    if (integer === '') return unparsable(`line ${line()}: ${invalidName(rest)}`);
    rest = rest.slice(integer.length);
    if (sign === '\n' || sign === '') {
      const inherited = lookup(name);
      if (inherited !== undefined) variables.set(name, inherited);
      continue;
    }
    rest = rest.replace(/^[^\S\n]+/, '');
    const quoted = /^(["'])((?:\\[\s\S]|(?!\1)[^\\])*)\1/.exec(rest);
    if (!quoted && /^["']/.test(rest))
      return unparsable(`line ${line()}: unterminated quoted value ${firstLine(rest)}`);
    const written = quoted?.[2] ?? firstLine(rest).replace(/ #.*$/, '').trimEnd();
    rest = rest.slice(quoted ? quoted[0].length : firstLine(rest).length);
    if (quoted?.[1] === "'") {
      variables.set(name, written.replaceAll("\\'", "'"));
      continue;
    }
    const plain = quoted ? written.replace(/\\([nrt"\\$])/g, (_, letter: string) => ESCAPES[letter]!) : written;
    const value = substituteVariables(plain, known, warn);
    if (!value.ok) return value;
    variables.set(name, value.value);
  }
}

function firstLine(text: string): string {
  return text.split('\n')[0]!;
}

function invalidName(text: string): string {
  const line = firstLine(text);
  if (/^[\w.[\]-]+\s+[\w.[\]-]+\s*=/.test(line)) return 'key cannot contain a space';
  const odd = /[^\w.\s[\]-]/.exec(line)?.[0] ?? '';
  return `unexpected character ${quote(odd)} in variable name ${quote(line)}`;
}
