/** The messages that PostgreSQL sends. Source: its manual, "Message Formats". */
import { type Bytes, bytesOf } from '../../../lib/bytes.ts';
import type { SqlField, SqlNotice } from '../../../lib/clients/psql.ts';
import type { Connection, Notification } from '../data.ts';
import { TYPE_IDS, typeIdOf } from '../values/type-ids.ts';
import type { Failure, Success } from './backend.ts';
import { integer, terminated } from './fields.ts';

const int16 = (value: number): Bytes => integer(value, 2, 'big');
export const int32 = (value: number): Bytes => integer(value, 4, 'big');

export const message = (type: string, body: Bytes = ''): Bytes => type + int32(body.length + 4) + body;

export const authentication = (step: number, body: Bytes = ''): Bytes => message('R', int32(step) + body);

export const readyForQuery = ({ transaction }: Connection): Bytes =>
  message('Z', !transaction ? 'I' : transaction.isAborted ? 'E' : 'T');

const report = (type: string, fields: Record<string, string | undefined>): Bytes =>
  message(
    type,
    `${Object.entries(fields)
      .map(([key, text]) => (text === undefined ? '' : key + terminated(text.replaceAll('\0', ''))))
      .join('')}\0`,
  );

export function errorResponse(failure: Failure): Bytes {
  const { severity, code, detail, position, table, column, constraint } = failure;
  const schema = table && (table.startsWith('pg_') ? 'pg_catalog' : 'public');
  const place = { s: schema, t: table, c: column, n: constraint };
  return report('E', { S: severity, V: severity, C: code, M: failure.message, D: detail, P: position, ...place });
}

export const noticeResponse = ({ severity, code, message: text }: SqlNotice): Bytes =>
  report('N', { S: severity, V: severity, C: code, M: text });

export const notificationResponse = ({ sender, channel, payload }: Notification): Bytes =>
  message('A', int32(sender) + terminated(channel) + terminated(payload));

/** Simplified: it names no table, and gives no size or modifier of a type. */
function described(name: string, field: SqlField | undefined): Bytes {
  const type = field ? typeIdOf(field) : TYPE_IDS.text!.id;
  return terminated(name) + int32(0) + int16(0) + int32(type) + int16(-1) + int32(-1) + int16(0);
}

export function rowDescription({ columns, fields }: Success): Bytes {
  return message('T', int16(columns.length) + columns.map((name, i) => described(name, fields?.[i])).join(''));
}

export function dataRow(row: Success['rows'][number]): Bytes {
  const cells = row.map((cell) => {
    const bytes = cell === null ? null : bytesOf(String(cell));
    return bytes === null ? int32(-1) : int32(bytes.length) + bytes;
  });
  return message('D', int16(row.length) + cells.join(''));
}

/** A query without a statement gets a message of its own. */
export const commandComplete = ({ tag, columns }: Success): Bytes =>
  tag === '' && columns.length === 0 ? message('I') : message('C', terminated(tag || 'SHOW'));
