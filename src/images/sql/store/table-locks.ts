/**
 * A transaction shares each table that it uses until it ends, and most definitions need their table alone. Those who come
 * after a waiting definition wait behind it. Source: PostgreSQL's manual, "Table-Level Locks".
 */
import type { Table } from '../data.ts';
import { Blocked } from '../errors.ts';
import type { Session } from '../session.ts';

function lock(session: Session, { id }: Table, mode: 'shared' | 'exclusive'): void {
  const { connection, connections, hasLooseRules } = session;
  const { changes } = connection.transaction!;
  const held = changes.locks?.get(id);
  if (hasLooseRules || held === mode || held === 'exclusive') return;
  for (const other of connections.values()) {
    const theirs = other.id === connection.id ? undefined : other.transaction?.changes.locks?.get(id);
    if (theirs === undefined || (theirs === 'shared' && mode === 'shared')) continue;
    connection.wantedLock = { id, mode };
    throw new Blocked(other.id, 'table');
  }
  for (const { id: other, waitsFor, wantedLock } of held ? [] : connections.values()) {
    if (mode === 'exclusive' || waitsFor === undefined || wantedLock?.id !== id || wantedLock.mode !== 'exclusive')
      continue;
    connection.wantedLock = { id, mode: 'queued' };
    throw new Blocked(other, 'table');
  }
  (changes.locks ??= new Map()).set(id, mode);
}

export const shareTable = (session: Session, table: Table): void => lock(session, table, 'shared');
export const lockTable = (session: Session, table: Table): void => lock(session, table, 'exclusive');
