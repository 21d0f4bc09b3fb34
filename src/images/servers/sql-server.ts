/**
 * Runs SQL scripts, and has the statements that concern a server rather than a table: databases, accounts and settings.
 * A statement that is not simulated is skipped with a note, and the script goes on.
 *
 * Simplified: all databases of a server share one set of tables, and every account may do everything.
 */
import * as v from 'valibot';
import { KEEP_GOING, type SqlAnswer, type SqlOutcome, type SqlResult } from '../../lib/clients/psql.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import {
  done,
  NotSimulated,
  SqlError,
  type Statement,
  syntaxError,
  TABLE,
  TABLE_STATEMENTS,
  type TableSession,
  tablesOf,
} from './sql.ts';
import { statementsOf } from './sql-text.ts';

/** The contents of a SQL server's data directory. */
export const SERVER_DATA = v.object({
  /** The version that initialized it. */
  version: v.string(),
  /** Connections need no password. */
  trust: v.boolean(),
  /** By user name. */
  passwords: v.record(v.string(), v.string()),
  databases: v.array(v.string()),
  tables: v.array(TABLE),
  /** The words of skipped definitions. A real server might have a table, column or account of such a name. */
  skipped: v.array(v.string()),
});

export type ServerData = v.InferOutput<typeof SERVER_DATA>;

export interface Session extends TableSession {
  data: ServerData;
  settings: Readonly<Record<string, string>>;
  user: string;
  /** In seconds. */
  uptime: number;
  /** True while the init files run. */
  isInit: boolean;
  /** Set when a statement may have changed the data. */
  hasWritten?: true;
}

/** The words that a statement of either server can start with. */
const VERB =
  /^(\\|\(|(abort|alter|analyze|begin|call|change|check\w*|close|cluster|comment|commit|copy|create|deallocate|declare|delete|delimiter|desc|describe|discard|do|drop|end|execute|exit|explain|fetch|flush|grant|handler|help|import|insert|install|kill|listen|load|lock|merge|notify|optimize|prepare|purge|quit|reassign|refresh|reindex|release|rename|repair|replace|reset|revoke|rollback|savepoint|select|set|show|shutdown|source|start|status|stop|table|truncate|uninstall|unlisten|unlock|update|use|vacuum|values|with|xa)\b)/i;

/** Returns the outcome of the last statement that ran. It stops at an error, unless the script starts with `KEEP_GOING`. */
export function runSql(session: Session, text: string): SqlAnswer {
  const refusal = refusalOf(session);
  if (refusal) return refusal;
  const keepsGoing = text.startsWith(KEEP_GOING);
  const outcomes: SqlOutcome[] = [];
  for (const statement of statementsOf(text.slice(keepsGoing ? KEEP_GOING.length : 0), session.dialect)) {
    const tables = session.data.tables.length;
    const outcome = outcomeOf(session, statement);
    const isNoOp = outcome.ok && outcome.tag === 'CREATE TABLE' && session.data.tables.length === tables;
    outcomes.push(outcome);
    if (outcome.ok && outcome.columns.length === 0 && !isNoOp) session.hasWritten = true;
    if (!outcome.ok && !keepsGoing) break;
  }
  const last = outcomes.pop() ?? { ok: true, ...done('') };
  const notes = [...new Set(session.notes)];
  return { ...last, ...(outcomes.length > 0 && { earlier: outcomes }), ...(notes.length > 0 && { notes }) };
}

/** Refuses a login to a database that does not exist. */
function refusalOf({ data, database, dialect, user, notes }: Session): SqlOutcome | null {
  if (database === '' || data.databases.includes(database)) return null;
  if (data.skipped.some((word) => /^(database|source|i)$/.test(word))) {
    notes.push(`swarmscope: the database ${database} is assumed to exist, because a skipped step may have created it.`);
    return null;
  }
  const { message, mysql: unknown } = unknownDatabase(database);
  const mysql =
    user === 'root' ? unknown : `1044 (42000): Access denied for user '${user}'@'%' to database '${database}'`;
  return { ok: false, severity: 'FATAL', message: dialect === 'mysql' ? mysql.replace(/^.*?: /, '') : message, mysql };
}

function outcomeOf(session: Session, statement: string): SqlOutcome {
  const { data } = session;
  try {
    return { ok: true, ...run(session, statement) };
  } catch (error) {
    if (!(error instanceof SqlError || error instanceof NotSimulated)) throw error;
    if (error instanceof SqlError && isCertain(session, error))
      return { ok: false, severity: 'ERROR', message: error.message, mysql: error.mysql };
    if (/^(create|alter|rename|do|delimiter|source|\\i)\b|create database/i.test(statement))
      data.skipped = [...new Set([...data.skipped, ...(statement.toLowerCase().match(/\w+/g) ?? [])])];
    const start =
      statement.length > 60 || statement.includes('\n') ? `${statement.slice(0, 60).split('\n')[0]}...` : statement;
    session.notes.push(`swarmscope: the SQL statement "${start}" is not simulated, and was skipped.`);
    return { ok: true, ...done('') };
  }
}

/** Returns false for an error that a skipped statement, or the tables that databases share, may have caused. */
function isCertain({ data, isInit, notes }: Session, { missing, message }: SqlError): boolean {
  if (missing !== undefined && data.skipped.includes(missing.toLowerCase())) return false;
  const hasSeveral = data.databases.filter((name) => !SYSTEM_DATABASE.test(name)).length > 1;
  return !isInit || message.startsWith('syntax') || (notes.length + data.skipped.length === 0 && !hasSeveral);
}

const SYSTEM_DATABASE = /^(postgres|template[01]|mysql|sys|\w+_schema)$/;

/** Finds a second statement in one that cannot contain any, because the `;` between them is missing. */
const RUN_ON =
  /^(?:CREATE (?:TABLE|DATABASE|USER)|INSERT|USE|DROP)\b[^$]*? ((?:(?:CREATE|DROP) (?:TABLE|DATABASE|USER)|INSERT INTO) .*)/is;

function run(session: Session, text: string): SqlResult {
  const second = RUN_ON.exec(text.replace(/'[^']*'/g, "''"))?.[1];
  if (second) throw syntaxError(second);
  for (const [pattern, act, dialect = session.dialect] of [...STATEMENTS, ...TABLE_STATEMENTS]) {
    const match = dialect === session.dialect ? pattern.exec(text) : null;
    if (match) return act(session, match);
  }
  if (VERB.test(text)) throw new NotSimulated();
  throw syntaxError(text);
}

const STATEMENTS: readonly Statement<Session>[] = [
  [/^SHOW (DATABASES|SCHEMAS)$/i, ({ data }) => column('Database', data.databases), 'mysql'],
  [/^\\l(ist)?\+?$/, ({ data }) => column('Name', data.databases), 'postgres'],
  [/^SELECT datname FROM pg_database$/i, ({ data }) => column('datname', data.databases), 'postgres'],
  [
    /^SHOW TABLES$/i,
    (session) =>
      column(
        `Tables_in_${session.database}`,
        tablesOf(session, session.database).map(({ name }) => name),
      ),
    'mysql',
  ],
  [/^\\dt?$/, listTables, 'postgres'],
  [/^SELECT user FROM mysql\.user$/i, ({ data }) => column('user', Object.keys(data.passwords)), 'mysql'],
  [/^\\du$/, ({ data }) => column('Role name', Object.keys(data.passwords)), 'postgres'],
  [/^USE ([\w-]+)$/i, use, 'mysql'],
  [/^(CREATE|DROP) DATABASE (IF (?:NOT )?EXISTS )?([\w-]+)/i, changeDatabase],
  [/^(CREATE|DROP) SCHEMA (IF (?:NOT )?EXISTS )?([\w-]+)/i, changeDatabase, 'mysql'],
  [/^(CREATE|ALTER) (?:USER|ROLE) (?:IF (?:NOT )?EXISTS )?'?([\w-]+(?:\(\))?).* (?:BY|PASSWORD) '(.*)'/i, setPassword],
  [/^(CREATE) USER '?([\w-]+)(?:'|'@'.*')?$/i, setPassword],
  [/^DROP (?:USER|ROLE) (IF EXISTS )?'?([\w-]+)'?(?:@'[^']*')?$/i, dropUser],
  [/^(GRANT(?! ALL\b)|REVOKE)\b/i, limitPrivileges],
  [/^(GRANT|FLUSH|BEGIN|COMMIT)\b/i, (_, [, verb = '']) => done(verb.toUpperCase())],
  [/^SHOW (?:GLOBAL )?VARIABLES LIKE '([\w%]+)'$/i, showVariables, 'mysql'],
  [
    /^SHOW (?:GLOBAL )?STATUS LIKE 'Uptime'$/i,
    ({ uptime }) => ({ tag: '', columns: ['Variable_name', 'Value'], rows: [['Uptime', uptime]] }),
    'mysql',
  ],
  [/^SHOW (\w+)$/i, (session, [, name = '']) => setting(session, name, name), 'postgres'],
  [/^SELECT (@@(?:global\.)?(\w+))$/i, (session, [, title = '', name = '']) => setting(session, title, name), 'mysql'],
  [/^SELECT (version\(\))$/i, (session, [, title = '']) => setting(session, title, 'version')],
];

function column(title: string, values: readonly string[]): SqlResult {
  return { tag: '', columns: [title], rows: values.toSorted().map((value) => [value]) };
}

function listTables(session: Session): SqlResult {
  const names = tablesOf(session, session.database)
    .map(({ name }) => name)
    .sort();
  if (names.length === 0) return done('Did not find any relations.');
  const rows = names.map((name) => ['public', name, 'table', 'postgres']);
  return { tag: '', columns: ['Schema', 'Name', 'Type', 'Owner'], rows };
}

function unknownDatabase(name: string): SqlError {
  return new SqlError(`database "${name}" does not exist`, `1049 (42000): Unknown database '${name}'`, name);
}

function use(session: Session, [, name = '']: RegExpExecArray): SqlResult {
  if (!session.data.databases.includes(name)) throw unknownDatabase(name);
  session.database = name;
  return done('USE');
}

function changeDatabase({ data }: Session, [, verb = '', lenient, name = '']: RegExpExecArray): SqlResult {
  const isCreate = verb.toUpperCase() === 'CREATE';
  if (!lenient && data.databases.includes(name) === isCreate) {
    const mysql = `1007 (HY000): Can't create database '${name}'; database exists`;
    throw isCreate ? new SqlError(`database "${name}" already exists`, mysql) : unknownDatabase(name);
  }
  data.databases = [...data.databases.filter((other) => other !== name), ...(isCreate ? [name] : [])];
  return done(`${verb.toUpperCase()} DATABASE`);
}

function limitPrivileges({ notes }: Session, [, verb = '']: RegExpExecArray): SqlResult {
  notes.push('swarmscope: privileges are not simulated. Every account has every privilege.');
  return done(verb.toUpperCase());
}

function setPassword({ data, user, notes }: Session, match: RegExpExecArray): SqlResult {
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
  return new SqlError(`role "${name}" does not exist`, mysql, name);
}

/** Only the settings that a flag has given are known. */
function showVariables({ settings }: Session, [, like = '']: RegExpExecArray): SqlResult {
  const pattern = new RegExp(`^${like.replace(/%+/g, '.*')}$`, 'i');
  const rows = Object.entries(settings).filter(([name]) => pattern.test(name));
  if (rows.length === 0) throw new NotSimulated();
  return { tag: '', columns: ['Variable_name', 'Value'], rows };
}

function setting({ settings }: Session, title: string, name: string): SqlResult {
  const value = ownValue(settings, name.toLowerCase());
  if (value === undefined) throw new NotSimulated();
  return column(title, [value]);
}
