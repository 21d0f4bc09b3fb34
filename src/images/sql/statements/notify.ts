/** PostgreSQL's `LISTEN` and `NOTIFY`. Simplified: `LISTEN` does not wait for the commit, and `psql` lacks it. */
import type { ListenStmt, NotifyStmt, UnlistenStmt } from '@pgsql/types';
import type { SqlResult } from '../../../lib/clients/psql.ts';
import { done, type Session } from '../session.ts';
import { announce } from '../store/notifications.ts';
import { lacking } from '../syntax/parse.ts';

export function listen({ connection, script }: Session, { conditionname = '' }: ListenStmt): SqlResult {
  if (!script.values) lacking('LISTEN in psql');
  (connection.channels ??= new Set()).add(conditionname);
  return done('LISTEN');
}

export function unlisten({ connection: { channels } }: Session, { conditionname }: UnlistenStmt): SqlResult {
  if (conditionname === undefined) channels?.clear();
  else channels?.delete(conditionname);
  return done('UNLISTEN');
}

export function notify(session: Session, { conditionname = '', payload = '' }: NotifyStmt): SqlResult {
  announce(session, conditionname, payload);
  return done('NOTIFY');
}
