/** `BEGIN`, `COMMIT`, `ROLLBACK` and savepoints. */
import type { TransactionStmt } from '@pgsql/types';
import type { SqlResult } from '../../../lib/clients/psql.ts';
import { SqlError } from '../errors.ts';
import { done, isMysql, type Session } from '../session.ts';
import { begin, commit, copyOf } from '../store/transactions.ts';
import { lacking } from '../syntax/parse.ts';

export function control(
  session: Session,
  { kind, options, savepoint_name: name = '', chain }: TransactionStmt,
): SqlResult {
  const transaction = begin(session, 'statement');
  if (chain || (options && !JSON.stringify(options).includes('read committed'))) lacking('this mode of a transaction');
  if (kind === 'TRANS_STMT_BEGIN' || kind === 'TRANS_STMT_START') {
    if (isMysql(session)) commit(session);
    begin(session, 'client').scope = 'client';
    return done(kind === 'TRANS_STMT_BEGIN' ? 'BEGIN' : 'START TRANSACTION');
  }
  if (kind === 'TRANS_STMT_COMMIT' && !transaction.isAborted) {
    commit(session);
    return done('COMMIT');
  }
  if (kind === 'TRANS_STMT_COMMIT' || kind === 'TRANS_STMT_ROLLBACK') {
    session.connection.transaction = undefined;
    return done('ROLLBACK');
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
