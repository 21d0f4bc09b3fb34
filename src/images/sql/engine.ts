/**
 * Runs the statements of a request. One that is not simulated is an error wherever an error would end the request.
 * Otherwise, and in init files, it is skipped with a note.
 */

import {
  ON_ERROR_STOP,
  type SqlAnswer,
  type SqlOutcome,
  type SqlResult,
  stopsOnError,
} from '../../lib/clients/psql.ts';
import { memoized } from '../../lib/memoized.ts';
import { Blocked, mysqlSyntaxError, NotSimulated, SqlError } from './errors.ts';
import { checkParameters } from './queries/parameters.ts';
import { done, isMysql, type Session, spend } from './session.ts';
import { control, settleIsolation } from './statements/control.ts';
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
import { listen, notify, unlisten } from './statements/notify.ts';
import { insert, insertOfCopy, remove, select, update } from './statements/queries.ts';
import { runServerStatement } from './statements/server.ts';
import { trimMirrors } from './store/mirror.ts';
import { takeSnapshot } from './store/snapshots.ts';
import { begin, commit, copyOf, rollBack } from './store/transactions.ts';
import { takesParameters } from './syntax/parameters.ts';
import {
  all,
  as,
  lacking,
  type NodeName,
  type NodeOf,
  nameOf,
  namesOf,
  parse,
  type Statement,
} from './syntax/parse.ts';
import { plainOf, statementsOf, TOKENS, unescaped } from './syntax/script.ts';
import { sleep, waitFor } from './timeouts.ts';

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
  ListenStmt: listen,
  UnlistenStmt: unlisten,
  NotifyStmt: notify,
  DoStmt: runBlock,
};

const SPLITTERS = {
  postgres: memoized((text) => statementsOf(text, 'postgres')),
  mysql: memoized((text) => statementsOf(text, 'mysql')),
};

/**
 * Returns the outcome of the last statement that ran. It stops at an error, unless the script unsets `ON_ERROR_STOP`.
 * Returns null while a statement sleeps, or waits for another transaction. A later call then goes on with that statement.
 */
export function runSql(session: Session): SqlAnswer | null {
  const { script, connection } = session;
  const { text, outcomes, values } = script;
  const statements = SPLITTERS[session.dialect](text.replace(ON_ERROR_STOP, ''));
  if (outcomes.length === 0) script.stopsOnError = stopsOnError(text);
  const isStopped = (): boolean => script.stopsOnError !== false && outcomes.at(-1)?.ok === false;
  trimMirrors();
  while (outcomes.length < statements.length && !isStopped()) {
    // PostgreSQL runs all statements of a driver's query in one transaction. Simplified: those of `psql -c` commit alone.
    const scope = values && !isMysql(session) ? 'request' : 'statement';
    begin(session, connection.settings.autocommit === '0' ? 'client' : scope);
    const outcome = outcomeOf(session, statements, outcomes.length);
    if (!outcome) return null;
    Object.assign(script, { pause: undefined, isCancelled: undefined });
    outcomes.push(outcome);
    if (connection.transaction?.scope === 'statement') commit(session);
  }
  if (connection.transaction?.scope === 'request') commit(session);
  const stop = isStopped() && script.stopsOnError && { isStopped: true };
  const last = outcomes.pop() ?? { ok: true, ...done('') };
  const notes = [...new Set(script.notes)];
  return { ...last, ...stop, ...(outcomes.length > 0 && { earlier: outcomes }), ...(notes.length > 0 && { notes }) };
}

function outcomeOf(session: Session, statements: readonly string[], index: number): SqlOutcome | null {
  const { connection, script } = session;
  const statement = statements[index]!;
  const transaction = connection.transaction!;
  const ran = script.pause?.ran;
  const before = ran?.before ?? copyOf(transaction.changes);
  const steps = session.steps;
  Object.assign(connection, { waitsFor: undefined, wantedLock: undefined });
  const hasParameters = script.prepared !== undefined && !session.hasLooseRules;
  const parameters = hasParameters ? { types: new Map(), untyped: new Set() } : undefined;
  Object.assign(session, { calls: [], sleep: 0, readsSnapshot: false, parameters });
  try {
    if (script.values && index === 0) checkRequest(session, statements);
    if (transaction.isAborted && !/^(ROLLBACK|ABORT|COMMIT|END|\\)/i.test(statement))
      throw new SqlError('25P02', 'current transaction is aborted, commands ignored until end of transaction block');
    const result = sleep(session, statement, ran?.result ?? run(session, statement), before, session.steps - steps);
    return result && { ok: true, ...result, ...(result.notices && !script.values && { notices: undefined }) };
  } catch (error) {
    if (!(error instanceof SqlError || error instanceof NotSimulated || error instanceof Blocked)) throw error;
    transaction.changes = before;
    if (!(error instanceof Blocked)) return failed(session, statement, error);
    const reason = deadlockWith(session, error.by) ?? waitFor(session, statement, error);
    return reason && failed(session, statement, reason);
  }
}

/** Ends a statement whose own changes have been undone. */
function failed(session: Session, statement: string, error: SqlError | NotSimulated): SqlOutcome {
  const transaction = begin(session, 'statement');
  const outcome = failureOf(session, statement, error);
  if (outcome.ok) return outcome;
  // InnoDB gives up the whole transaction after a deadlock or a conflict with its snapshot.
  if (transaction.scope !== 'client' || (isMysql(session) && outcome.code?.startsWith('40'))) rollBack(session);
  else if (!isMysql(session)) {
    // The locks go at once.
    transaction.changes = copyOf(transaction.savepoints.at(-1)?.changes ?? { tables: new Map(), drafts: new Map() });
    transaction.isAborted = true;
  }
  return outcome;
}

const DEADLOCK = new SqlError(
  '40P01',
  'deadlock detected',
  '1213 (40001): Deadlock found when trying to get lock; try restarting transaction',
);

function deadlockWith({ connection, connections }: Session, start: number): SqlError | NotSimulated | null {
  const seen = new Set<number>();
  for (let id: number | undefined = start; id !== undefined && !seen.has(id); id = connections.get(id)?.waitsFor)
    seen.add(id);
  if (!seen.has(connection.id)) return null;
  // PostgreSQL would let the queued one go first.
  const isQueued = [...seen].some((id) => connections.get(id)?.wantedLock?.mode === 'queued');
  return isQueued ? new NotSimulated('reordering the queue for a lock') : DEADLOCK;
}

/** Checks a driver's query against its parameters. */
function checkRequest(session: Session, statements: readonly string[]): void {
  const { values = [], allowsSeveral, prepared } = session.script;
  if (isMysql(session)) {
    if (statements.length > 1 && !allowsSeveral) throw mysqlSyntaxError(statements[1]!, session.isMariaDb);
    return;
  }
  if (prepared === undefined) return;
  if (statements.length > 1) throw new SqlError('42601', 'cannot insert multiple commands into a prepared statement');
  const { tree } = parse(session, statements[0]!);
  const tokens = takesParameters(tree) || session.hasLooseRules ? statements[0]!.match(TOKENS.postgres)! : [];
  const numbers = new Set(tokens.flatMap((token, i) => (tokens[i - 1] === '$' ? Number(token) || [] : [])));
  const count = [...numbers].reduce((a, b) => Math.max(a, b), 0);
  const unused = values.findIndex((_, i) => i < count && !numbers.has(i + 1));
  if (unused >= 0) throw new SqlError('42P18', `could not determine data type of parameter $${unused + 1}`);
  if (count !== values.length)
    throw new SqlError(
      '08P01',
      `bind message supplies ${values.length} parameters, but prepared statement "${prepared}" requires ${count}`,
    );
}

function run(session: Session, text: string): SqlResult {
  spend(session, text.length);
  if (text === '\\gexec' && !isMysql(session)) return runResult(session);
  if (ON_ERROR_STOP.test(text) && !session.script.values) {
    session.script.stopsOnError = stopsOnError(text);
    return done('');
  }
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
  if (name !== 'TransactionStmt') chooseRows(session, statement);
  const result = act(session, as(name, statement.tree), statement);
  checkParameters(session);
  // MySQL cannot roll back a definition, and commits what came before it.
  if (isMysql(session) && /^(CREATE|ALTER|DROP|TRUNCATE)/.test(result.tag)) commit(session);
  return result;
}

/** Decides whether a statement reads the snapshot. PostgreSQL takes it at the first query, and MySQL at the first read. */
function chooseRows(session: Session, { tree }: Statement): void {
  const transaction = begin(session, 'statement');
  transaction.hasQueried = true;
  if (!settleIsolation(session) || transaction.scope === 'statement') return;
  if (!isMysql(session)) takeSnapshot(session);
  session.readsSnapshot = isMysql(session)
    ? 'SelectStmt' in tree && !JSON.stringify(tree).includes('"lockingClause"')
    : /^(Select|Insert|Update|Delete)/.test(nameOf(tree));
}

/** The only block that is simulated is the usual way to create a type unless it exists. */
function runBlock(session: Session, { args }: NodeOf<'DoStmt'>): SqlResult {
  const body = as('String', all('DefElem', args).find(({ defname }) => defname === 'as')?.arg)?.sval ?? '';
  const pattern = /^BEGIN CREATE TYPE [^;]*; ?EXCEPTION WHEN duplicate_object THEN null; ?END;?$/i;
  try {
    run(session, pattern.test(plainOf(body, 'postgres').trim()) ? /CREATE\s[^;]*/i.exec(body)![0] : lacking());
  } catch (error) {
    if (!(error instanceof SqlError && error.fields.code === '42710')) throw error;
  }
  return done('DO');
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
  const gap = reason ? `${reason} in ${what}` : what;
  const failure: SqlOutcome = {
    ok: false,
    severity: 'ERROR',
    code: '0A000',
    message: `swarmscope: ${gap} is not simulated`,
    gap,
  };
  if (script.values) return failure;
  if (/^(create|alter|rename|do|delimiter|source|\\i)\b|create database/i.test(statement)) {
    data.skipped = [...new Set([...data.skipped, ...(statement.toLowerCase().match(/\w+/g) ?? [])])];
    session.hasWritten = true;
  }
  script.notes.push(
    `swarmscope: ${what} is not simulated, and was skipped.${reason && ` What is missing is ${reason}.`}`,
  );
  return maySkip(session, statement)
    ? { ok: true, ...done('') }
    : { ...failure, message: GAP, mysql: `1235 (42000): ${GAP}` };
}

const GAP = 'This is a gap in Swarmscope, not an error in your SQL.';

/**
 * A client whose exit code says that everything has run fails on a gap. Without `ON_ERROR_STOP`, it may still skip a
 * statement that only shows something. Init files go on, because their server would otherwise never start.
 */
function maySkip({ script, isInit, skipsGaps }: Session, statement: string): boolean {
  if (isInit || skipsGaps || script.stopsOnError === false) return true;
  return !script.stopsOnError && /^(SELECT|SHOW|DESC|DESCRIBE|EXPLAIN|STATUS)\b|^\\(?!i|copy)/i.test(statement);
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
