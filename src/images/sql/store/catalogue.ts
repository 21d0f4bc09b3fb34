/** Finds tables and columns by name. */
import type { RangeVar } from '@pgsql/types';
import type { Constraint, Table } from '../data.ts';
import { NotSimulated, SqlError, unknownColumn } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import { allTables } from './transactions.ts';

/** Returns the database that a name refers to. Simplified: PostgreSQL has only the schema `public`. */
export function databaseOf(session: Session, { schemaname, relname = '' }: RangeVar): string {
  const database = (isMysql(session) && schemaname) || session.connection.database;
  if (database === '') throw new SqlError('3D000', 'no database selected', '1046 (3D000): No database selected');
  if (
    isMysql(session)
      ? /^(mysql|sys|\w+_schema)$/i.test(database)
      : (schemaname ?? 'public') !== 'public' || relname.startsWith('pg_')
  )
    throw new NotSimulated(`the table ${schemaname ? `${schemaname}.` : ''}${relname}`);
  return database;
}

export function tablesIn(session: Session, database: string): Table[] {
  return allTables(session).filter(
    (table) => table.database === database || table.database === '' || session.isLenient,
  );
}

export function findTable(session: Session, name: RangeVar): Table | undefined {
  return tablesIn(session, databaseOf(session, name)).find((table) => table.name === name.relname);
}

export function tableNamed(session: Session, name: RangeVar): Table {
  const table = findTable(session, name);
  if (table) return table;
  const { relname, schemaname } = name;
  const mysql = `1146 (42S02): Table '${databaseOf(session, name)}.${relname}' doesn't exist`;
  throw new SqlError('42P01', `relation "${schemaname ? `${schemaname}.` : ''}${relname}" does not exist`, mysql, {
    missing: relname,
  });
}

/** Returns a table whose rows or columns are to change. */
export function storedTable(session: Session, name: RangeVar): Table {
  const table = tableNamed(session, name);
  if (table.query) throw new NotSimulated('changing a view');
  return table;
}

/** MySQL ignores the case of a column's name. */
export const isSameName = (session: Session, a: string, b: string): boolean =>
  a === b || (isMysql(session) && a.toLowerCase() === b.toLowerCase());

export function placeOf(session: Session, table: Pick<Table, 'name' | 'columns'>, name: string): number {
  const place = table.columns.findIndex((column) => isSameName(session, column.name, name));
  if (place < 0) throw unknownColumn(name, table.name);
  return place;
}

export const placesOf = (session: Session, table: Table, names: readonly string[]): number[] =>
  names.map((name) => placeOf(session, table, name));

export const isUnique = ({ kind }: Constraint): boolean => kind === 'primary' || kind === 'unique';

export const primaryKeyOf = ({ constraints }: Table): readonly string[] =>
  constraints.find(({ kind }) => kind === 'primary')?.columns ?? [];

/** Returns the foreign keys that point to a table. */
export function referencesTo(session: Session, { id }: Table): { table: Table; key: Constraint }[] {
  return allTables(session).flatMap((table) =>
    table.constraints.filter((key) => key.references?.table === id).map((key) => ({ table, key })),
  );
}
