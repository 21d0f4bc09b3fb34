/** Splits a script into statements, as the command-line clients do. */
import { type Dialect, quote } from '../data.ts';

/** Quoted text, comments, and the client's commands, which end with their line or their own terminator. */
export const TOKENS: Readonly<Record<Dialect, RegExp>> = {
  postgres:
    /\bE'(?:[^'\\]|\\[\s\S]|'')*'|'[^']*'|"[^"]*"|\$([a-z_]\w*|)\$[\s\S]*?\$\1\$|--.*|\/\*[\s\S]*?\*\/|\bCOPY [^;]* FROM stdin;[\s\S]*?^\\\.|\\.*|\w+|\s+|./gim,
  mysql:
    /'(?:[^'\\]|\\[\s\S]|'')*'|"(?:[^"\\]|\\[\s\S]|"")*"|`[^`]*`|(?:--(?=\s)|#).*|\/\*[\s\S]*?\*\/|^DELIMITER [\s\S]*?^DELIMITER ;|\\G|\w+|\s+|./gim,
};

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
    else if (/^(--|\/\*)/.test(token) || (dialect === 'mysql' && token[0] === '#')) current += ' ';
    else if (/^(\\|COPY |DELIMITER )/i.test(token)) {
      end();
      statements.push(token.replace(/;?\s*$/, ''));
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
