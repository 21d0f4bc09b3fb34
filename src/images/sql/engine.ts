/**
 * Runs the statements of a request. One that is not simulated is an error for a program's driver. In a script, it is
 * skipped with a note.
 */
import { KEEP_GOING, type SqlAnswer, type SqlOutcome, type SqlResult } from '../../lib/clients/psql.ts';
import { memoized } from '../../lib/memoized.ts';
import { Blocked, mysqlSyntaxError, NotSimulated, SqlError } from './errors.ts';
import { done, isMysql, type Session, spend } from './session.ts';
import { control } from './statements/control.ts';
import {
  alterTable,
  createEnum,
  createIndex,
  createTable,
  createView,
  drop,
  rename,
  truncate,
} from './statements/definitions.ts';
import { insert, insertOfCopy, remove, select, update } from './statements/queries.ts';
import { runServerStatement } from './statements/server.ts';
import { trimMirrors } from './store/mirror.ts';
import { begin, commit, copyOf } from './store/transactions.ts';
import { as, lacking, type NodeName, type NodeOf, nameOf, namesOf, parse, type Statement } from './syntax/parse.ts';
import { statementsOf, TOKENS, unescaped } from './syntax/script.ts';

const STATEMENTS: { [Name in NodeName]?: (session: Session, node: NodeOf<Name>, statement: Statement) => SqlResult } = {
  SelectStmt: select,
  InsertStmt: insert,
  UpdateStmt: update,
  DeleteStmt: remove,
  TransactionStmt: control,
  CreateStmt: createTable,
  ViewStmt: createView,
  IndexStmt: createIndex,
  CreateEnumStmt: createEnum,
  AlterTableStmt: alterTable,
  RenameStmt: rename,
  DropStmt: drop,
  TruncateStmt: truncate,
};

const SPLITTERS = {
  postgres: memoized((text) => statementsOf(text, 'postgres')),
  mysql: memoized((text) => statementsOf(text, 'mysql')),
};

/**
 * Returns the outcome of the last statement that ran. It stops at an error, unless the script starts with `KEEP_GOING`.
 * Returns null if a statement has to wait for another transaction. A later call then goes on with that statement.
 */
export function runSql(session: Session): SqlAnswer | null {
  const { script, connection } = session;
  const { text, outcomes, values } = script;
  const keepsGoing = text.startsWith(KEEP_GOING);
  const statements = SPLITTERS[session.dialect](text.slice(keepsGoing ? KEEP_GOING.length : 0));
  trimMirrors();
  // PostgreSQL runs all statements of a driver's query in one transaction. Simplified: those of `psql -c` commit alone.
  const scope = values && !isMysql(session) ? 'request' : 'statement';
  while (outcomes.length < statements.length && (keepsGoing || outcomes.at(-1)?.ok !== false)) {
    begin(session, scope);
    const outcome = outcomeOf(session, statements, outcomes.length);
    if (!outcome) return null;
    outcomes.push(outcome);
    if (connection.transaction?.scope === 'statement') commit(session);
  }
  if (connection.transaction?.scope === 'request') commit(session);
  const last = outcomes.pop() ?? { ok: true, ...done('') };
  const notes = [...new Set(script.notes)];
  return { ...last, ...(outcomes.length > 0 && { earlier: outcomes }), ...(notes.length > 0 && { notes }) };
}

function outcomeOf(session: Session, statements: readonly string[], index: number): SqlOutcome | null {
  const { connection, script } = session;
  const statement = statements[index]!;
  const transaction = connection.transaction!;
  const before = copyOf(transaction.changes);
  connection.waitsFor = undefined;
  session.calls = [];
  try {
    if (script.values && index === 0) checkRequest(session, statements);
    if (transaction.isAborted && !/^(ROLLBACK|ABORT|COMMIT|END)\b/i.test(statement))
      throw new SqlError('25P02', 'current transaction is aborted, commands ignored until end of transaction block');
    return { ok: true, ...run(session, statement) };
  } catch (error) {
    if (!(error instanceof SqlError || error instanceof NotSimulated || error instanceof Blocked)) throw error;
    transaction.changes = before;
    if (error instanceof Blocked && !leadsBack(session, error.by)) {
      connection.waitsFor = error.by;
      return null;
    }
    const outcome = failureOf(session, statement, error instanceof Blocked ? DEADLOCK : error);
    if (outcome.ok) return outcome;
    if (transaction.scope !== 'client' || (isMysql(session) && error instanceof Blocked))
      connection.transaction = undefined;
    else if (!isMysql(session)) {
      // The locks go at once.
      transaction.changes = copyOf(transaction.savepoints.at(-1)?.changes ?? { tables: new Map(), drafts: new Map() });
      transaction.isAborted = true;
    }
    return outcome;
  }
}

const DEADLOCK = new SqlError(
  '40P01',
  'deadlock detected',
  '1213 (40001): Deadlock found when trying to get lock; try restarting transaction',
);

function leadsBack({ connection, connections }: Session, start: number): boolean {
  const seen = new Set<number>();
  for (let id: number | undefined = start; id !== undefined && !seen.has(id); id = connections.get(id)?.waitsFor)
    seen.add(id);
  return seen.has(connection.id);
}

/** Checks a driver's query against its parameters. */
function checkRequest(session: Session, statements: readonly string[]): void {
  const { values = [], allowsSeveral } = session.script;
  if (isMysql(session)) {
    if (statements.length > 1 && !allowsSeveral) throw mysqlSyntaxError(statements[1]!, session.isMariaDb);
    return;
  }
  if (values.length === 0) return;
  if (statements.length > 1) throw new SqlError('42601', 'cannot insert multiple commands into a prepared statement');
  parse(session, statements[0]!);
  const tokens = statements[0]!.match(TOKENS.postgres)!;
  const numbers = new Set(tokens.flatMap((token, i) => (tokens[i - 1] === '$' ? Number(token) || [] : [])));
  const count = [...numbers].reduce((a, b) => Math.max(a, b), 0);
  const unused = values.findIndex((_, i) => i < count && !numbers.has(i + 1));
  if (unused >= 0) throw new SqlError('42P18', `could not determine data type of parameter $${unused + 1}`);
  if (count !== values.length)
    throw new SqlError(
      '08P01',
      `bind message supplies ${values.length} parameters, but prepared statement "" requires ${count}`,
    );
}

function run(session: Session, text: string): SqlResult {
  spend(session, text.length);
  if (text === '\\gexec' && !isMysql(session)) return runResult(session);
  const [, head, lines] = /^(COPY [^;]{1,2000} FROM stdin);[^\n]*\n(.*)\\\.$/is.exec(text) ?? [];
  const served = runServerStatement(session, text);
  if (served) return served;
  const statement = parse(session, head ?? text);
  const copy = as('CopyStmt', statement.tree);
  if (copy?.relation && lines !== undefined) {
    const rows = lines
      .split(/\r?\n/)
      .slice(0, -1)
      .map((line) => line.split('\t').map((cell) => (cell === '\\N' ? null : unescaped(cell))));
    insert(session, insertOfCopy(copy.relation, namesOf(copy.attlist), rows), statement);
    return done(`COPY ${rows.length}`);
  }
  const name = nameOf(statement.tree);
  const act = (STATEMENTS[name] ?? lacking()) as (session: Session, node: unknown, statement: Statement) => SqlResult;
  const result = act(session, as(name, statement.tree), statement);
  // MySQL cannot roll back a definition, and commits what came before it.
  if (isMysql(session) && /^(CREATE|ALTER|DROP|TRUNCATE)/.test(result.tag)) commit(session);
  return result;
}

/** psql's `\gexec` runs the cells of the last result, instead of printing them. */
function runResult(session: Session): SqlResult {
  const { outcomes } = session.script;
  const last = outcomes.at(-1);
  if (!last?.ok) return done('');
  const cells = last.rows.flat().filter((cell) => cell !== null);
  outcomes[outcomes.length - 1] = { ok: true, ...done('') };
  return done(
    cells
      .flatMap((cell) => SPLITTERS.postgres(String(cell)))
      .map((statement) => run(session, statement).tag)
      .join('\n'),
  );
}

function failureOf(session: Session, statement: string, error: SqlError | NotSimulated): SqlOutcome {
  const { data, script } = session;
  if (error instanceof SqlError && isCertain(session, error))
    return { ok: false, severity: 'ERROR', message: error.message, mysql: error.mysql, ...error.fields };
  const line = statement.replace(/\s+/g, ' ');
  const what = `the SQL statement "${line.length > 60 ? `${line.slice(0, 60)}...` : line}"`;
  const reason = error instanceof NotSimulated ? error.message : '';
  if (script.values) {
    const gap = reason ? `${reason} in ${what}` : what;
    return { ok: false, severity: 'ERROR', code: '0A000', message: `swarmscope: ${gap} is not simulated`, gap };
  }
  if (/^(create|alter|rename|do|delimiter|source|\\i)\b|create database/i.test(statement)) {
    data.skipped = [...new Set([...data.skipped, ...(statement.toLowerCase().match(/\w+/g) ?? [])])];
    session.hasWritten = true;
  }
  script.notes.push(
    `swarmscope: ${what} is not simulated, and was skipped.${reason && ` What is missing is ${reason}.`}`,
  );
  return { ok: true, ...done('') };
}

/** The errors in init files that a recorded past knows of. */
const EARLIER_ERRORS = /^(42P01|42P07|42P04|42703|42704|23505|3D000|42601)$/;

/** Returns false for an error that a skipped statement may have caused, or that MySQL may not give. */
function isCertain(session: Session, { missing, mysql, message, fields: { code = '' } }: SqlError): boolean {
  const { data, isInit, isLenient, script } = session;
  if (isMysql(session) && mysql === undefined) return false;
  if (missing !== undefined && data.skipped.includes(missing.toLowerCase())) return false;
  if (isLenient && isInit && (!EARLIER_ERRORS.test(code) || message.startsWith('type'))) return false;
  return !isInit || code === '42601' || script.notes.length + data.skipped.length === 0;
}
