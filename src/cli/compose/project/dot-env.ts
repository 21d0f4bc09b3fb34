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

/** Limits the characters that references expand to, because they can double the text with every line. */
export const MAX_EXPANDED = 2_000_000;
const TOO_LONG = `its references expand to more than ${MAX_EXPANDED} characters`;

/** Parses the variables. A bare name takes its value from `lookup`, which also takes precedence in references. */
export function parseDotEnv(
  text: string,
  lookup: Lookup,
  warn: (message: string) => void,
): ParseResult<Map<string, string>> {
  const variables = new Map<string, string>();
  let expanded = 0;
  const resolveReference: Lookup = (name) => {
    const value = lookup(name) ?? variables.get(name);
    expanded += value?.length ?? 0;
    return expanded > MAX_EXPANDED ? '' : value;
  };
  let rest = text.replaceAll('\r\n', '\n');
  const line = (): number => text.split('\n').length - rest.split('\n').length + 1;
  for (;;) {
    // Each pass consumes one variable from `rest`, after skipping blank lines, comments and `export`.
    rest = rest.replace(/^(?:\s+|#[^\n]*)+/, '').replace(/^export\s+/, '');
    if (rest === '') return parsed(variables);
    const [head = '', name = '', separator = ''] = /^([\w.[\]-]+)[^\S\n]*(=|:|\n|$)/.exec(rest) ?? [];
    if (head === '') return unparsable(`line ${line()}: ${invalidName(rest)}`);
    rest = rest.slice(head.length);
    if (separator === '\n' || separator === '') {
      const inherited = lookup(name);
      if (inherited !== undefined) variables.set(name, inherited);
      continue;
    }
    rest = rest.replace(/^[^\S\n]+/, '');
    // Matches a quoted value, which may span lines. Groups: the quote character, the text inside.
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
    const value = substituteVariables(plain, resolveReference, warn);
    if (expanded > MAX_EXPANDED) return unparsable(`line ${line()}: ${TOO_LONG}`);
    if (!value.ok) return value;
    variables.set(name, value.value);
  }
}

/** Restates a message of `parseDotEnv` without the text that it quotes, which may hold a password. */
export function dotEnvProblem(message: string): { line: string; reason: string } {
  const [, line = '1', reason] = /^(?:line (\d+): )?(.*)$/s.exec(message)!;
  return { line, reason: reason === TOO_LONG ? reason : 'expected NAME=VALUE, with closed quotes and set variables' };
}

/** Formats a `.env` file. Quotes only where it must, because `env_file` takes quotes as part of the value. */
export function writeDotEnv(variables: Iterable<readonly [name: string, value: string]>): string {
  const escaped = (value: string): string =>
    value
      .replace(/["\\$]/g, '\\$&')
      .replaceAll('\n', '\\n')
      .replaceAll('\r', '\\r');
  return [...variables]
    .map(([name, value]) => `${name}=${/[\s"'\\$#]/.test(value) ? `"${escaped(value)}"` : value}\n`)
    .join('');
}

function firstLine(text: string): string {
  return text.split('\n', 1)[0]!;
}

function invalidName(text: string): string {
  const line = firstLine(text);
  if (/^[\w.[\]-]+\s+[\w.[\]-]+\s*=/.test(line)) return 'key cannot contain a space';
  const odd = /[^\w.\s[\]-]/.exec(line)?.[0] ?? '';
  return `unexpected character ${quote(odd)} in variable name ${quote(line)}`;
}
