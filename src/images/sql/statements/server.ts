/**
 * The statements that concern a server rather than a table: databases, accounts and settings.
 * Simplified: every account may do everything.
 */
import type { SqlResult } from '../../../lib/clients/psql.ts';
import type { Dialect } from '../data.ts';
import { mysqlSyntaxError, SqlError, unknownDatabase } from '../errors.ts';
import { done, isMysql, type Session } from '../session.ts';
import { databaseOf, isUnique, tableNamed, tablesIn } from '../store/catalogue.ts';
import { takeSnapshot } from '../store/snapshots.ts';
import { allTables, define } from '../store/transactions.ts';
import { lacking } from '../syntax/parse.ts';
import { plainOf } from '../syntax/script.ts';
import { INT, TEXT } from '../values/types.ts';
import { settleIsolation, start } from './control.ts';
import { assign, selectSettings, set, setIsolation, shownSetting, showVariables } from './set.ts';

type Statement = readonly [RegExp, (session: Session, match: RegExpExecArray) => SqlResult, Dialect?];

/** Finds a second statement in one that cannot contain any, because the `;` between them is missing. */
const RUN_ON =
  /^(?:CREATE (?:DATABASE|USER)|USE|DROP DATABASE)\b[^$]*? ((?:(?:CREATE|DROP) (?:TABLE|DATABASE|USER)|INSERT INTO|USE) .*)/is;

const MAX_LENGTH = 2000;

/** Returns null if the statement is not one of these. */
export function runServerStatement(session: Session, statement: string): SqlResult | null {
  if (statement.length > MAX_LENGTH) return null;
  if (/^(INSERT|UPDATE|DELETE|CREATE TABLE)\b|^SELECT (?!.*(@@|mysql\.user))/is.test(statement)) return null;
  const text = plainOf(statement, session.dialect);
  const second = RUN_ON.exec(text.replace(/'[^']*'/g, "''"))?.[1];
  if (second) throw mysqlSyntaxError(second, session.isMariaDb);
  for (const [pattern, act, dialect = session.dialect] of STATEMENTS) {
    const match = dialect === session.dialect ? pattern.exec(text) : null;
    if (!match) continue;
    const result = act(session, match);
    if (/^(CREATE|ALTER|DROP)/.test(result.tag)) session.hasWritten = true;
    return result;
  }
  return null;
}

const tag = (_session: Session, [, verb = '']: RegExpExecArray): SqlResult => done(verb.toUpperCase());

const tableNames = (session: Session): string[] => tablesIn(session, databaseOf(session, {})).map(({ name }) => name);

const STATEMENTS: readonly Statement[] = [
  [/^SHOW (DATABASES|SCHEMAS)$/i, ({ data }) => column('Database', data.databases), 'mysql'],
  [/^\\l(ist)?\+?$/, ({ data }) => column('Name', data.databases), 'postgres'],
  [/^SHOW TABLES$/i, (session) => column(`Tables_in_${session.connection.database}`, tableNames(session)), 'mysql'],
  [/^SHOW (?:INDEX|INDEXES|KEYS) (?:FROM|IN) (?:([\w-]+)\.)?([\w-]+)$/i, showIndexes, 'mysql'],
  [/^\\dt?$/, listTables, 'postgres'],
  [/^SELECT user FROM mysql\.user$/i, ({ data }) => column('user', Object.keys(data.passwords)), 'mysql'],
  [/^\\du$/, ({ data }) => column('Role name', Object.keys(data.passwords)), 'postgres'],
  [/^USE ([\w-]+)$/i, use, 'mysql'],
  [/^\\c(?:onnect)? +"?([\w-]+)"?$/, use, 'postgres'],
  [/^(CREATE|DROP) DATABASE (IF (?:NOT )?EXISTS )?([\w-]+)/i, changeDatabase],
  [/^(CREATE|DROP) SCHEMA (IF (?:NOT )?EXISTS )?([\w-]+)/i, changeDatabase, 'mysql'],
  [/^(CREATE|ALTER) (?:USER|ROLE) (?:IF (?:NOT )?EXISTS )?'?([\w-]+(?:\(\))?).* (?:BY|PASSWORD) '(.*)'/i, setPassword],
  [/^(CREATE) USER '?([\w-]+)(?:'|'@'.*')?$/i, setPassword],
  [/^DROP (?:USER|ROLE) (IF EXISTS )?'?([\w-]+)'?(?:@'[^']*')?$/i, dropUser],
  [/^(GRANT(?! ALL\b)|REVOKE)\b/i, limitPrivileges],
  [/^(GRANT|FLUSH|COMMENT(?= ON )|ANALYZE|VACUUM)\b/i, tag],
  // The functions of the two extensions always exist.
  [/^(CREATE EXTENSION) (IF NOT EXISTS )?(pgcrypto|uuid-ossp)$/i, tag, 'postgres'],
  [
    /^SET (?:(GLOBAL|SESSION)(?: CHARACTERISTICS AS)? )?TRANSACTION ISOLATION LEVEL (\w+ ?\w*)$/i,
    (session, [, scope, level = '']) => setIsolation(session, scope, level),
  ],
  [/^SET (.*)$/is, (session, [, list = '']) => set(session, list)],
  [/^RESET (?!all$)(\w+)$/i, reset, 'postgres'],
  [/^START TRANSACTION (?:READ WRITE|(WITH CONSISTENT SNAPSHOT))$/i, startTransaction, 'mysql'],
  [/^(LOCK TABLES) [\w-]+ WRITE$|^UNLOCK TABLES$/i, lockTables, 'mysql'],
  [/^KILL (?:(QUERY) |CONNECTION )?(\d+)$/i, kill, 'mysql'],
  [/^\\echo\b ?(.*)$/, (_, [, text = '']) => done(text), 'postgres'],
  [
    /^SHOW (?:(GLOBAL|SESSION) )?VARIABLES LIKE '([\w%]+)'$/i,
    (session, [, scope, like = '']) => showVariables(session, scope, like),
    'mysql',
  ],
  [/^SHOW (?:GLOBAL )?STATUS LIKE '(Uptime|Threads_connected)'$/i, showStatus, 'mysql'],
  [/^SHOW (\w+)$/i, (session, [, name = '']) => show(session, name), 'postgres'],
  [/^SHOW TRANSACTION ISOLATION LEVEL$/i, (session) => show(session, 'transaction_isolation'), 'postgres'],
  [/^SELECT (@@.*)$/i, (session, [, list = '']) => selectSettings(session, list), 'mysql'],
];

function column(title: string, values: readonly string[]): SqlResult {
  return { tag: '', columns: [title], rows: values.toSorted().map((value) => [value]) };
}

function listTables(session: Session): SqlResult {
  const names = tableNames(session).sort();
  if (names.length === 0) return done('Did not find any relations.');
  const rows = names.map((name) => ['public', name, 'table', 'postgres']);
  return { tag: '', columns: ['Schema', 'Name', 'Type', 'Owner'], rows };
}

/** Simplified: it has fewer columns, and lacks a `KEY` that `CREATE TABLE` has declared, which changes no answer. */
function showIndexes(session: Session, [, schemaname, relname]: RegExpExecArray): SqlResult {
  const { name, constraints } = tableNamed(session, { schemaname, relname });
  const rows = constraints
    .filter(({ kind }) => kind !== 'check')
    .toSorted((a, b) => Number(b.kind === 'primary') - Number(a.kind === 'primary'))
    .flatMap((key) =>
      key.columns.map((one, i) => [name, Number(!isUnique(key)), key.name, i + 1, one, 'A', null, 'BTREE']),
    );
  const columns = 'Table Non_unique Key_name Seq_in_index Column_name Collation Sub_part Index_type'.split(' ');
  return { tag: '', columns, fields: [TEXT, INT, TEXT, INT, TEXT, TEXT, INT, TEXT], rows };
}

const show = (session: Session, name: string): SqlResult => column(name, [shownSetting(session, name)]);

function showStatus({ uptime, connections }: Session, [, name = '']: RegExpExecArray): SqlResult {
  const row = /^uptime/i.test(name) ? ['Uptime', uptime] : ['Threads_connected', connections.size];
  return { tag: '', columns: ['Variable_name', 'Value'], rows: [row] };
}

function kill({ connections, signals }: Session, [, query, id]: RegExpExecArray): SqlResult {
  if (!connections.has(Number(id))) throw new SqlError('42704', '', `1094 (HY000): Unknown thread id: ${id}`);
  signals.push({ id: Number(id), kind: query ? 'cancel' : 'terminate' });
  return done('');
}

function reset(session: Session, [, name = '']: RegExpExecArray): SqlResult {
  assign(session, '', name, null);
  return done('RESET');
}

function startTransaction(session: Session, [, withSnapshot]: RegExpExecArray): SqlResult {
  start(session);
  if (withSnapshot && settleIsolation(session)) takeSnapshot(session);
  return done('START TRANSACTION');
}

/** A dump locks each table while it fills it. */
function lockTables({ script: { notes, values } }: Session, [, locks]: RegExpExecArray): SqlResult {
  if (locks && values) lacking();
  if (locks) notes.push('swarmscope: LOCK TABLES keeps nobody out here.');
  return done('');
}

function use(session: Session, [, name = '']: RegExpExecArray): SqlResult {
  if (!session.data.databases.includes(name)) throw unknownDatabase(name);
  session.connection.database = name;
  return done(
    isMysql(session) ? 'USE' : `You are now connected to database "${name}" as user "${session.connection.user}".`,
  );
}

function changeDatabase(session: Session, [, verb = '', lenient, name = '']: RegExpExecArray): SqlResult {
  const { data } = session;
  const isCreate = verb.toUpperCase() === 'CREATE';
  if (isCreate && lenient && !isMysql(session) && !session.isLenient)
    throw new SqlError('42601', 'syntax error at or near "NOT"');
  if (!lenient && data.databases.includes(name) === isCreate) {
    const mysql = `1007 (HY000): Can't create database '${name}'; database exists`;
    throw isCreate ? new SqlError('42P04', `database "${name}" already exists`, mysql) : unknownDatabase(name);
  }
  const isNew = isCreate && !data.databases.includes(name);
  if (!isCreate && !session.isLenient)
    for (const { id, database } of allTables(session)) if (database === name) define(session, id, null);
  data.databases = [...data.databases.filter((other) => other !== name), ...(isCreate ? [name] : [])];
  // MySQL counts a new database as an affected row.
  const count = isNew && isMysql(session) && !session.isLenient ? ' 1' : '';
  return done(`${verb.toUpperCase()} DATABASE${count}`);
}

function limitPrivileges({ script: { notes } }: Session, [, verb = '']: RegExpExecArray): SqlResult {
  notes.push('swarmscope: privileges are not simulated. Every account has every privilege.');
  return done(verb.toUpperCase());
}

function setPassword({ data, connection: { user }, script: { notes } }: Session, match: RegExpExecArray): SqlResult {
  const [, verb = '', who = '', password = ''] = match;
  if (/^CREATE USER [^@]*'@'(?!%')/i.test(match.input))
    notes.push(`swarmscope: the host of an account is not simulated. ${who} can log in from any host.`);
  const name = /^(USER\(\)|CURRENT_USER)/i.test(who) ? user : who;
  if (verb.toUpperCase() === 'ALTER' && !Object.hasOwn(data.passwords, name)) throw unknownUser('ALTER', name);
  data.passwords = { ...data.passwords, [name]: password.replaceAll("''", "'") };
  return done(`${verb.toUpperCase()} ROLE`);
}

function dropUser({ data }: Session, [, lenient, name = '']: RegExpExecArray): SqlResult {
  if (!lenient && !Object.hasOwn(data.passwords, name)) throw unknownUser('DROP', name);
  data.passwords = Object.fromEntries(Object.entries(data.passwords).filter(([other]) => other !== name));
  return done('DROP ROLE');
}

function unknownUser(verb: string, name: string): SqlError {
  const mysql = `1396 (HY000): Operation ${verb} USER failed for '${name}'@'%'`;
  return new SqlError('42704', `role "${name}" does not exist`, mysql, { missing: name });
}
