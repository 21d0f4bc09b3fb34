/** Where PostgreSQL takes a parameter such as `$1`. */
import type { Node } from '@pgsql/types';
import { parsePostgres } from '../wasm/postgres-parser.ts';
import { TOKENS } from './script.ts';

/** Like a parameter, it is an expression and nothing else. */
const EXPRESSION = ' ARRAY[]';

/**
 * Returns the first parameter that the real grammar refuses, and its position. The library's grammar is wider, because it
 * has to read queries whose constants have been replaced, as in `interval $1`.
 */
export function misplacedParameter(statement: string): { name: string; position: number } | undefined {
  if (!/\$\d/.test(statement)) return undefined;
  const tokens = [...statement.matchAll(TOKENS.postgres)];
  const places = new Map<number, { name: string; position: number }>();
  let [probe, copied] = ['', 0];
  for (const [i, { 0: token, index }] of tokens.entries()) {
    const name = token === '$' ? `$${tokens[i + 1]?.[0]}` : '';
    if (!/^\$\d+$/.test(name) || /[\w$]/.test(statement[index - 1] ?? '') || /^[[.]/.test(tokens[i + 2]?.[0] ?? ''))
      continue;
    probe += statement.slice(copied, index);
    places.set(probe.length + 1, { name, position: index });
    probe += EXPRESSION;
    copied = index + name.length;
  }
  const parsed = parsePostgres(probe + statement.slice(copied));
  // The parser counts characters, from 1.
  const found = 'error' in parsed && places.get([...probe].slice(0, parsed.position - 1).join('').length);
  return found ? { ...found, position: [...statement.slice(0, found.position)].length + 1 } : undefined;
}

/** Any other statement has no parameters, even if it names one. */
export const takesParameters = (tree: Node): boolean =>
  /^(Select|Insert|Update|Delete|Merge|Explain|CreateTableAs|DeclareCursor|Call)Stmt$/.test(Object.keys(tree)[0]!);
