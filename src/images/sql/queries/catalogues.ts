/**
 * The server's own tables in which programs, and libraries such as Knex and Sequelize, look up tables, keys and types.
 * Simplified: they have only the columns below, and do not list the server's own tables.
 */
import type { RangeVar } from '@pgsql/types';
import type { Cell, Column, Constraint, Row, Table, Type } from '../data.ts';
import { isMysql, type Session } from '../session.ts';
import { isUnique, placesOf, tablesIn } from '../store/catalogue.ts';
import { allTables } from '../store/transactions.ts';
import { ENUM_IDS, TYPE_IDS } from '../values/type-ids.ts';
import { BOOL, INT, TEXT } from '../values/types.ts';

export interface Catalogue {
  readonly columns: readonly Column[];
  rows(session: Session): Row[];
}

const NAME: Type = { kind: 'text', title: 'name' };
const TYPES: Readonly<Record<string, Type>> = { '#': INT, '?': BOOL, $: NAME };

/** A column is text, unless its name ends with `#` for an integer, `?` for a boolean, or `$` for PostgreSQL's `name`. */
const catalogue = (names: string, rows: Catalogue['rows']): Catalogue => ({
  columns: names.split(' ').map((name) => ({ name: name.replace(/\W$/, ''), type: TYPES[name.at(-1)!] ?? TEXT })),
  rows,
});

const tablesOf = (session: Session): Table[] =>
  isMysql(session) ? allTables(session) : tablesIn(session, session.connection.database);

/** Its catalogue and its schema. */
const homeOf = (session: Session, { database }: Table): Cell[] =>
  isMysql(session) ? ['def', database] : [session.connection.database, 'public'];

const placeOf = (session: Session, table: Table): Cell[] => [...homeOf(session, table), table.name];

const keysOf = (session: Session, isWanted: (key: Constraint) => boolean) =>
  tablesOf(session).flatMap((table) => table.constraints.filter(isWanted).map((key) => ({ table, key })));

const isKey = (key: Constraint): boolean => isUnique(key) || key.kind === 'foreign';

const parentOf = (session: Session, { references }: Constraint): Table | undefined =>
  allTables(session).find(({ id }) => id === references?.table);

const CONSTRAINT = 'constraint_catalog constraint_schema constraint_name';
const TABLE = 'table_catalog table_schema table_name';
const KINDS = { primary: 'PRIMARY KEY', unique: 'UNIQUE', foreign: 'FOREIGN KEY', check: 'CHECK', index: null };

const keyColumns = (withParent: boolean): Catalogue =>
  catalogue(
    `${CONSTRAINT} ${TABLE} column_name ordinal_position#${withParent ? ' referenced_table_schema referenced_table_name referenced_column_name' : ''}`,
    (session) =>
      keysOf(session, isKey).flatMap(({ table, key }) => {
        const parent = parentOf(session, key);
        return key.columns.map((column, i) => [
          ...[...homeOf(session, table), key.name, ...placeOf(session, table), column, i + 1],
          ...(withParent ? [parent?.database ?? null, parent?.name ?? null, key.references?.columns[i] ?? null] : []),
        ]);
      }),
  );

const STANDARD: Readonly<Record<string, Catalogue>> = {
  'information_schema.tables': catalogue(`${TABLE} table_type`, (session) =>
    tablesOf(session).map((table) => [...placeOf(session, table), table.query ? 'VIEW' : 'BASE TABLE']),
  ),
  'information_schema.columns': catalogue(`${TABLE} column_name ordinal_position# is_nullable`, (session) =>
    tablesOf(session).flatMap((table) =>
      table.columns.map(({ name, isRequired }, i) => [
        ...placeOf(session, table),
        name,
        i + 1,
        isRequired ? 'NO' : 'YES',
      ]),
    ),
  ),
  'information_schema.table_constraints': catalogue(
    `${CONSTRAINT} ${TABLE} constraint_type is_deferrable initially_deferred`,
    (session) =>
      keysOf(session, ({ kind }) => kind !== 'index').map(({ table, key }) => [
        ...[...homeOf(session, table), key.name, ...placeOf(session, table)],
        ...[KINDS[key.kind], 'NO', 'NO'],
      ]),
  ),
};

const PUBLIC = 2200;

/** PostgreSQL's tables and indexes. Simplified: their numbers are positions in this list, and so may change. */
function relationsOf(session: Session): { oid: number; table: Table; key?: Constraint; owner: number }[] {
  let last = 20_000;
  return tablesOf(session).flatMap((table) => {
    const owner = ++last;
    const keys = table.constraints.filter((key) => isUnique(key) || key.kind === 'index');
    return [{ oid: owner, table, owner }, ...keys.map((key) => ({ oid: ++last, table, key, owner }))];
  });
}

/** Answers `pg_get_indexdef`. */
export function indexDefinition(session: Session, id: number): string | null {
  const { table, key } = relationsOf(session).find(({ oid }) => oid === id) ?? {};
  if (!table || !key) return null;
  const quoted = (name: string): string => (/^[a-z_][a-z\d_]*$/.test(name) ? name : `"${name}"`);
  const columns = key.columns.map(quoted).join(', ');
  return `CREATE ${isUnique(key) ? 'UNIQUE ' : ''}INDEX ${quoted(key.name)} ON public.${quoted(table.name)} USING btree (${columns})`;
}

function enumsOf({ data, connection }: Session): { name: string; oid: number; labels: string[] }[] {
  const prefix = `${connection.database}.`;
  return Object.entries(data.enums ?? {})
    .filter(([key]) => key.startsWith(prefix))
    .map(([key, labels], i) => ({ name: key.slice(prefix.length), oid: ENUM_IDS.id + 2 * i, labels }));
}

const POSTGRES: Readonly<Record<string, Catalogue>> = {
  ...STANDARD,
  'information_schema.key_column_usage': keyColumns(false),
  'information_schema.constraint_column_usage': catalogue(`${TABLE} column_name ${CONSTRAINT}`, (session) =>
    keysOf(session, isKey).flatMap(({ table, key }) =>
      (key.references ?? key).columns.map((column) => [
        ...placeOf(session, parentOf(session, key) ?? table),
        ...[column, ...homeOf(session, table), key.name],
      ]),
    ),
  ),
  '.pg_database': catalogue('datname', ({ data }) => data.databases.map((name) => [name])),
  '.pg_tables': catalogue('schemaname tablename', (session) =>
    tablesOf(session).flatMap(({ name, query }) => (query ? [] : [['public', name]])),
  ),
  '.pg_namespace': catalogue('oid# nspname$', () => [[PUBLIC, 'public']]),
  '.pg_class': catalogue('oid# relname$ relnamespace# relkind', (session) =>
    relationsOf(session).map(({ oid, table, key }) => [
      oid,
      (key ?? table).name,
      PUBLIC,
      key ? 'i' : table.query ? 'v' : 'r',
    ]),
  ),
  '.pg_attribute': catalogue('attrelid# attname$ attnum#', (session) =>
    relationsOf(session).flatMap(({ oid, table, key }) =>
      key ? [] : table.columns.map(({ name }, i) => [oid, name, i + 1]),
    ),
  ),
  '.pg_index': catalogue('indexrelid# indrelid# indisprimary? indisunique? indkey', (session) =>
    relationsOf(session).flatMap(({ oid, owner, table, key }) => {
      if (!key) return [];
      const numbers = placesOf(session, table, key.columns).map((place) => place + 1);
      return [[oid, owner, Number(key.kind === 'primary'), Number(isUnique(key)), numbers.join(' ')]];
    }),
  ),
  '.pg_type': catalogue('oid# typname$ typnamespace# typtype typarray#', (session) => [
    ...Object.values(TYPE_IDS).map(({ id, name, arrayId }) => [id, name, 11, 'b', arrayId]),
    ...enumsOf(session).map(({ oid, name }) => [oid, name, PUBLIC, 'e', oid - 1]),
  ]),
  '.pg_enum': catalogue('enumtypid# enumsortorder# enumlabel$', (session) =>
    enumsOf(session).flatMap(({ oid, labels }) => labels.map((label, i) => [oid, i + 1, label])),
  ),
  '.pg_range': catalogue('rngtypid# rngsubtype#', () => []),
  '.pg_stat_activity': catalogue('pid# datname usename application_name', ({ connections }) =>
    [...connections.values()].map(({ id, database, user, settings }) => [
      id,
      database,
      user,
      settings.application_name!,
    ]),
  ),
};

const MYSQL: Readonly<Record<string, Catalogue>> = {
  ...STANDARD,
  'information_schema.key_column_usage': keyColumns(true),
};

export function catalogueNamed(session: Session, { schemaname = '', relname = '' }: RangeVar): Catalogue | undefined {
  const name = `${schemaname}.${relname}`.toLowerCase().replace(/^pg_catalog/, '');
  return (isMysql(session) ? MYSQL : POSTGRES)[name];
}
