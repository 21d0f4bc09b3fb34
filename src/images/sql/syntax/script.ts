/** Splits a script into statements, as the command-line clients do. */
import { type Dialect, quote } from '../data.ts';

/** Text that is never closed runs to the end, so that no search for its end is repeated. */
const upTo = (closing: string): string => `(?:${closing}|(?![^]))`;
const escaped = (mark: string): string => String.raw`${mark}(?:[^${mark}\\]+|\\[^]?|${mark}${mark})*${upTo(mark)}`;
const enclosed = (opening: string, closing: string): string => `${opening}[^]*?${upTo(closing)}`;

const tokens = (...kinds: string[]): RegExp =>
  new RegExp([...kinds, enclosed('/\\*', '\\*/'), String.raw`\w+|\s+|.`].join('|'), 'gim');

/** Quoted text, comments, and the client's commands, which end with their line or their own terminator. */
export const TOKENS: Readonly<Record<Dialect, RegExp>> = {
  postgres: tokens(
    String.raw`\bE${escaped("'")}`,
    enclosed("'", "'"),
    enclosed('"', '"'),
    enclosed(String.raw`\$([a-z_]\w*|)\$`, String.raw`\$\1\$`),
    enclosed(String.raw`\bCOPY [^;]{1,2000} FROM stdin;`, String.raw`^\\\.`),
    String.raw`--.*|\\.*`,
  ),
  mysql: tokens(
    escaped("'"),
    escaped('"'),
    enclosed('`', '`'),
    enclosed('^DELIMITER ', '^DELIMITER ;'),
    String.raw`(?:--(?=\s)|#).*|\\G`,
  ),
};

/** A dump of MySQL turns the check of foreign keys off and on again, in comments that only MySQL reads. */
const KEY_CHECKS = /^\/\*!.{0,80}\bFOREIGN_KEY_CHECKS=(0|@)/;

/** Returns the statements, with a space for each comment. */
export function statementsOf(text: string, dialect: Dialect): string[] {
  const statements: string[] = [];
  let current = '';
  const end = (): void => {
    if (current.trim() !== '') statements.push(current.trim());
    current = '';
  };
  for (const [token] of text.matchAll(TOKENS[dialect])) {
    if (token === ';' || token === '\\G') end();
    else if (dialect === 'mysql' && KEY_CHECKS.test(token))
      current += `SET FOREIGN_KEY_CHECKS=${Number(!token.includes('=0'))}`;
    else if (/^(--|\/\*)/.test(token) || (dialect === 'mysql' && token[0] === '#')) current += ' ';
    else if (/^(\\|COPY |DELIMITER )/i.test(token)) {
      end();
      statements.push(token.trimEnd().replace(/;$/, ''));
    } else current += token;
  }
  end();
  return statements;
}

/** Returns a statement without quoted names, with single spaces and standard string literals. */
export function plainOf(statement: string, dialect: Dialect): string {
  return statement.replace(TOKENS[dialect], (token) => {
    if (/^\s/.test(token)) return ' ';
    const name = (dialect === 'mysql' ? /^`([\w-]+)`$/ : /^"([\w-]+)"$/).exec(token)?.[1];
    if (name !== undefined) return name;
    if (dialect === 'postgres') return /^\w+$/.test(token) ? token.toLowerCase() : token;
    return /^['"]./s.test(token) ? quote(mysqlString(token)) : token;
  });
}

const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  Z: '\x1a',
  0: '\0',
  '%': '\\%',
  _: '\\_',
};

/** Resolves backslashes, as MySQL's strings and the rows of `COPY` have them. */
export const unescaped = (text: string): string => text.replace(/\\(.)/gs, (_, sign: string) => ESCAPES[sign] ?? sign);

/** Returns the value of one of MySQL's string literals. */
export function mysqlString(token: string): string {
  const doubled = token[0] === '"' ? /\\.|""/gs : /\\.|''/gs;
  return token.slice(1, -1).replace(doubled, (pair) => (pair[0] === '\\' ? unescaped(pair) : pair[0]!));
}
