/**
 * The server's own tables in which programs look up whether a table or a database exists.
 * Simplified: they have only the columns below, and do not list the server's own tables.
 */
import type { RangeVar } from '@pgsql/types';
import { isMysql, type Session } from '../session.ts';
import { tablesIn } from '../store/catalogue.ts';
import { allTables } from '../store/transactions.ts';

export function catalogueNamed(
  session: Session,
  { schemaname = '', relname = '' }: RangeVar,
): { names: string[]; rows: string[][] } | null {
  const name = `${schemaname}.${relname}`.toLowerCase().replace(/^pg_catalog/, '');
  if (name === '.pg_database' && !isMysql(session))
    return { names: ['datname'], rows: session.data.databases.map((one) => [one]) };
  if (name !== 'information_schema.tables' && (name !== '.pg_tables' || isMysql(session))) return null;
  const tables = isMysql(session) ? allTables(session) : tablesIn(session, session.connection.database);
  const rows = tables.map((table) => [
    isMysql(session) ? table.database : 'public',
    table.name,
    table.query ? 'VIEW' : 'BASE TABLE',
  ]);
  if (name === '.pg_tables')
    return {
      names: ['schemaname', 'tablename'],
      rows: rows.filter((row) => row[2] !== 'VIEW').map((row) => row.slice(0, 2)),
    };
  return { names: ['table_schema', 'table_name', 'table_type'], rows };
}
