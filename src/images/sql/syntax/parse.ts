/** Turns a statement of either dialect into PostgreSQL's syntax tree, and helps to read that. */

import type { Node } from '@pgsql/types';
import { memoized } from '../../../lib/memoized.ts';
import { mysqlSyntaxError, NotSimulated, SqlError } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import { parsePostgres } from '../wasm/postgres-parser.ts';
import { fromMysql, type MysqlExtras } from './mysql.ts';
import { misplacedParameter } from './parameters.ts';

export interface Statement extends MysqlExtras {
  readonly tree: Node;
  /** Present if only the library's grammar allows it. */
  readonly misplaced?: ReturnType<typeof misplacedParameter>;
}

/** The words that a statement of MySQL can start with. */
const MYSQL_VERB =
  /^(\\|\(|(alter|analyze|begin|call|change|check\w*|commit|create|deallocate|delete|delimiter|desc|describe|do|drop|execute|exit|explain|flush|grant|handler|help|import|insert|install|kill|load|lock|optimize|prepare|purge|quit|release|rename|repair|replace|reset|revoke|rollback|savepoint|select|set|show|shutdown|source|start|status|stop|table|truncate|uninstall|unlock|update|use|values|with|xa)\b)/i;

function parseMysql(statement: string, isMariaDb: boolean): Statement {
  if (!MYSQL_VERB.test(statement)) throw mysqlSyntaxError(statement, isMariaDb);
  const { text, extras, isDoubtful } = fromMysql(statement, isMariaDb);
  const parsed = parsePostgres(text);
  if ('tree' in parsed && parsed.tree) return { ...extras, tree: parsed.tree };
  if (isDoubtful || 'tree' in parsed) throw new NotSimulated();
  // The place in the original is where the same word occurs for the same time.
  const word = (/^"?(\w+|'\w*|.)/.exec(text.slice(parsed.position - 1))?.[1] ?? '').replace('{', '?');
  const earlier = text.slice(0, parsed.position - 1).split(word).length;
  const rest = statement.split(word).slice(earlier);
  throw mysqlSyntaxError(word && rest.length > 0 ? word + rest.join(word) : '', isMariaDb);
}

const PARSERS = {
  mysql: memoized((statement) => parseMysql(statement, false)),
  mariadb: memoized((statement) => parseMysql(statement, true)),
  postgres: memoized((statement): Statement => {
    if (statement.startsWith('\\')) throw new NotSimulated();
    const parsed = parsePostgres(statement);
    if ('error' in parsed) throw new SqlError('42601', parsed.error, undefined, { position: String(parsed.position) });
    if (!parsed.tree) throw new NotSimulated();
    return { tree: parsed.tree, misplaced: misplacedParameter(statement) };
  }),
};

/** The tree is shared, and must not be changed. */
export function parse(session: Session, statement: string): Statement {
  if (statement.includes('\0')) throw new SqlError('22021', 'invalid byte sequence for encoding "UTF8": 0x00');
  const parsed = PARSERS[isMysql(session) && session.isMariaDb ? 'mariadb' : session.dialect](statement);
  if (!parsed.misplaced || session.hasLooseRules) return parsed;
  const { name, position } = parsed.misplaced;
  throw new SqlError('42601', `syntax error at or near "${name}"`, undefined, { position: String(position) });
}

type KeysOf<Union> = Union extends unknown ? keyof Union : never;
export type NodeName = KeysOf<Node>;
export type NodeOf<Name extends NodeName> = Extract<Node, Record<Name, unknown>>[Name];

export const nameOf = (node: Node): NodeName => Object.keys(node)[0] as NodeName;

/** Returns a node's fields, if it is of this kind. */
export function as<Name extends NodeName>(name: Name, node: Node | undefined): NodeOf<Name> | undefined {
  return (node as Partial<Record<Name, NodeOf<Name>>> | undefined)?.[name];
}

/** Returns the fields of each node, all of which have to be of this kind. */
export function all<Name extends NodeName>(name: Name, nodes: readonly Node[] = []): NodeOf<Name>[] {
  return nodes.map((node) => as(name, node) ?? lacking());
}

/** Reads a list of names, in which `*` may be the last. */
export const namesOf = (nodes: readonly Node[] = []): string[] => nodes.map((node) => as('String', node)?.sval ?? '*');

export const itemsOf = (node: Node | undefined): Node[] => as('List', node)?.items ?? [];

/** The same for two expressions that are written alike. */
export const spellingOf = (node: Node): string =>
  JSON.stringify(node, (key, value: unknown) => (/^location$|list_(start|end)$/.test(key) ? undefined : value));

export function lacking(what?: string): never {
  throw new NotSimulated(what);
}
