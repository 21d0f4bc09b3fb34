/** The notifications of a transaction, which reach their listeners when it commits. */
import { byteLength } from '../../../lib/text/bytes.ts';
import type { Notification } from '../data.ts';
import { SqlError } from '../errors.ts';
import type { Session } from '../session.ts';

const LONGEST_PAYLOAD = 7999;

/** A transaction sends equal notifications only once. */
export function announce({ connection }: Session, channel: string, payload: string): void {
  if (channel === '') throw new SqlError('22023', 'channel name cannot be empty');
  if (byteLength(payload) > LONGEST_PAYLOAD) throw new SqlError('22023', 'payload string too long');
  const notifications = (connection.transaction!.changes.notifications ??= new Map());
  notifications.set(`${channel}\0${payload}`, { sender: connection.id, channel, payload });
}

export function deliver({ connection, connections, signals }: Session, sent: readonly Notification[]): void {
  for (const listener of connections.values()) {
    const heard =
      listener.database === connection.database ? sent.filter(({ channel }) => listener.channels?.has(channel)) : [];
    if (heard.length === 0) continue;
    listener.notifications = [...(listener.notifications ?? []), ...heard];
    signals.push({ id: listener.id, kind: 'notify' });
  }
}
