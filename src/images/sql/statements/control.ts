/** `BEGIN`, `COMMIT`, `ROLLBACK` and savepoints. */
import type { TransactionStmt } from '@pgsql/types';
import type { SqlNotice, SqlResult } from '../../../lib/clients/psql.ts';
import { SqlError } from '../errors.ts';
import { done, isMysql, type Session } from '../session.ts';
import { ISOLATION, settingOf } from '../settings.ts';
import { begin, commit, copyOf, rollBack } from '../store/transactions.ts';
import { all, as, lacking } from '../syntax/parse.ts';
import { isRepeatable } from './set.ts';

/** Returns whether the transaction is REPEATABLE READ. From then on, no setting changes that. */
export function settleIsolation(session: Session): boolean {
  const { connection } = session;
  const transaction = begin(session, 'statement');
  transaction.isRepeatable ??=
    connection.isNextRepeatable ?? isRepeatable(session, settingOf(session, ISOLATION[session.dialect])!);
  connection.isNextRepeatable = undefined;
  return transaction.isRepeatable;
}

/** Returns the isolation level among the modes of `BEGIN`. */
function levelOf(options: TransactionStmt['options']): string | undefined {
  const values = all('DefElem', options).map(({ arg }) => as('A_Const', arg)!);
  if (values.some(({ ival }) => ival?.ival)) lacking('this mode of a transaction');
  return values.findLast(({ sval }) => sval)?.sval?.sval;
}

export function start(session: Session, level?: string): void {
  const wanted = level === undefined ? undefined : isRepeatable(session, level);
  if (isMysql(session)) commit(session);
  const transaction = begin(session, 'client');
  transaction.scope = 'client';
  if (wanted !== undefined && !transaction.hasQueried) transaction.isRepeatable = wanted;
  settleIsolation(session);
}

const NOT_BEGUN: SqlNotice = { severity: 'WARNING', code: '25P01', message: 'there is no transaction in progress' };
const ALREADY_BEGUN: SqlNotice = {
  severity: 'WARNING',
  code: '25001',
  message: 'there is already a transaction in progress',
};

export function control(
  session: Session,
  { kind, options, savepoint_name: name = '', chain }: TransactionStmt,
): SqlResult {
  const transaction = begin(session, 'statement');
  if (chain) lacking('this mode of a transaction');
  if (kind === 'TRANS_STMT_BEGIN' || kind === 'TRANS_STMT_START') {
    const warnings = transaction.scope === 'client' ? [ALREADY_BEGUN] : [];
    start(session, levelOf(options));
    return done(kind === 'TRANS_STMT_BEGIN' ? 'BEGIN' : 'START TRANSACTION', ...warnings);
  }
  const warnings = transaction.scope === 'client' ? [] : [NOT_BEGUN];
  if (kind === 'TRANS_STMT_COMMIT' && !transaction.isAborted) {
    commit(session);
    return done('COMMIT', ...warnings);
  }
  if (kind === 'TRANS_STMT_COMMIT' || kind === 'TRANS_STMT_ROLLBACK') {
    rollBack(session);
    return done('ROLLBACK', ...warnings);
  }
  if (name === '') lacking('two-phase commit');
  if (transaction.scope !== 'client' && !isMysql(session))
    throw new SqlError('25P01', 'SAVEPOINT can only be used in transaction blocks');
  const { savepoints } = transaction;
  if (kind === 'TRANS_STMT_SAVEPOINT') {
    savepoints.push({ name, changes: copyOf(transaction.changes) });
    return done('SAVEPOINT');
  }
  const place = savepoints.findLastIndex((one) => one.name === name);
  if (place < 0)
    throw new SqlError('3B001', `savepoint "${name}" does not exist`, `1305 (42000): SAVEPOINT ${name} does not exist`);
  const isRelease = kind === 'TRANS_STMT_RELEASE';
  if (!isRelease) Object.assign(transaction, { changes: copyOf(savepoints[place]!.changes), isAborted: false });
  savepoints.length = isRelease ? place : place + 1;
  return done(isRelease ? 'RELEASE' : 'ROLLBACK');
}
