/** Statements that take time, because they sleep, work hard or wait for a lock, and the settings that end them. */
import type { SqlResult } from '../../lib/clients/psql.ts';
import { type Changes, INIT_FILE } from './data.ts';
import { type Blocked, SqlError } from './errors.ts';
import { isMysql, MICROS_PER_STEP, microsFor, type Session } from './session.ts';
import { millisecondsOf, settingOf } from './settings.ts';

const NEVER = Number.POSITIVE_INFINITY;
const LONGEST_SLEEP_SECONDS = 86_400;

export const LOCK_TIMEOUT = new SqlError(
  '55P03',
  'canceling statement due to lock timeout',
  '1205 (HY000): Lock wait timeout exceeded; try restarting transaction',
);

function interruption({ script, isMariaDb }: Session): SqlError {
  if (script.isCancelled)
    return new SqlError(
      '57014',
      'canceling statement due to user request',
      '1317 (70100): Query execution was interrupted',
    );
  const mysql = isMariaDb
    ? '1969 (70100): Query execution was interrupted (max_statement_time exceeded)'
    : '3024 (HY000): Query execution was interrupted, maximum statement execution time exceeded';
  return new SqlError('57014', 'canceling statement due to statement timeout', mysql);
}

/** Returns when a statement that began at `since` runs out of time. MySQL limits only `SELECT`. */
function deadlineOf(session: Session, statement: string, since: number): number {
  if (session.script.isCancelled) return session.now;
  const limit = !isMysql(session)
    ? millisecondsOf(settingOf(session, 'statement_timeout')!)
    : session.isMariaDb
      ? 1000 * Number(settingOf(session, 'max_statement_time'))
      : /^(SELECT|WITH)\b/i.test(statement) && Number(settingOf(session, 'max_execution_time'));
  return limit ? since + Math.round(1000 * limit) : NEVER;
}

function lockLimitOf(session: Session, { lock }: Blocked): number {
  if (!isMysql(session)) return 1000 * millisecondsOf(settingOf(session, 'lock_timeout')!) || NEVER;
  return 1_000_000 * Number(settingOf(session, lock === 'row' ? 'innodb_lock_wait_timeout' : 'lock_wait_timeout'));
}

/** Pauses a statement that needs a lock, or returns the error with which it gives up. */
export function waitFor(session: Session, statement: string, error: Blocked): SqlError | null {
  const { script, connection, now } = session;
  const { since = now, blocked: earlier, isRival } = script.pause ?? {};
  const blocked = earlier?.by === error.by ? earlier : { by: error.by, since: now };
  const deadline = deadlineOf(session, statement, since);
  const until = Math.min(deadline, blocked.since + lockLimitOf(session, error));
  if (now >= until) return until === deadline ? interruption(session) : LOCK_TIMEOUT;
  script.pause = { since, until, blocked, isRival: isRival || error.lock === 'name' };
  connection.waitsFor = error.by;
  return null;
}

/**
 * Returns the result of a statement that has run, or null while it sleeps. Its transaction keeps its locks meanwhile.
 * `before` are the changes without it, and `steps` is its work.
 */
export function sleep(
  session: Session,
  statement: string,
  result: SqlResult,
  before: Changes,
  steps: number,
): SqlResult | null {
  const { script, connection, now } = session;
  const { since = now, ran } = script.pause ?? {};
  const asleep = Math.round(1_000_000 * Math.min(session.sleep, LONGEST_SLEEP_SECONDS));
  const endsAt = ran?.endsAt ?? now + asleep + microsFor(steps);
  if (endsAt <= since || connection.id === INIT_FILE || !connection.transaction) return result;
  const deadline = deadlineOf(session, statement, since);
  // The server as a whole is busy with the work, but not beyond the deadline.
  if (!ran && endsAt <= deadline && asleep === 0) return result;
  session.steps -= Math.max(0, steps - (deadline - now) / MICROS_PER_STEP);
  const until = Math.min(endsAt, deadline);
  if (now < until) {
    script.pause = { since, until, ran: { result, before, endsAt } };
    return null;
  }
  if (endsAt <= deadline) return result;
  // MySQL's `SLEEP` returns 1 when it is interrupted, which is no error if the query has nothing else.
  if (isMysql(session) && !session.isMariaDb && /^SELECT SLEEP ?\([\d. ]+\)( AS \S+)?$/i.test(statement))
    return { ...result, rows: [[1]] };
  throw interruption(session);
}
