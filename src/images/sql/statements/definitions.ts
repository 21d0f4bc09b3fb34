/** Creates, alters and drops tables, views, indexes and enum types. */

import type * as Tree from '@pgsql/types';
import type { SqlNotice, SqlResult } from '../../../lib/clients/psql.ts';
import type { Column, Constraint, Row, Table } from '../data.ts';
import { mysqlSyntaxError, SqlError } from '../errors.ts';
import { conditionOf } from '../queries/expressions.ts';
import { rootScope } from '../queries/select.ts';
import { cellOf, constant, settled } from '../queries/terms.ts';
import { done, ignoresForeignKeys, isMysql, type Session, skipping } from '../session.ts';
import {
  databaseOf,
  findTable,
  isSameName,
  isUnique,
  placeOf,
  placesOf,
  primaryKeyOf,
  referencesTo,
  storedTable,
  tableNamed,
  tablesIn,
} from '../store/catalogue.ts';
import { lockTable } from '../store/table-locks.ts';
import { allTables, define, holderOf, rowsOf, waitFor } from '../store/transactions.ts';
import { TOUCHED, UNSIGNED } from '../syntax/mysql.ts';
import { all, as, itemsOf, lacking, namesOf, type Statement } from '../syntax/parse.ts';
import { isNumber, typeNameOf, typeOf } from '../values/types.ts';
import { assigned, checkParents, defaultOf, defaultTerm, insertRow, rowScope } from './rows.ts';

function alreadyExists(name: string, mysql = `1050 (42S01): Table '${name}' already exists`): SqlError {
  return new SqlError('42P07', `relation "${name}" already exists`, mysql);
}

/** Returns an empty table, or null if one of this name exists. */
function newTable(session: Session, relation: Tree.RangeVar): Table | null {
  if (relation.relpersistence === 't') lacking('temporary tables');
  const [name, database] = [relation.relname!, databaseOf(session, relation)];
  if (findTable(session, relation)) return null;
  waitFor(session, 'name', ({ tables }) =>
    [...tables.values()].some((table) => table?.name === name && table.database === database),
  );
  const isTaken = (id: string): boolean =>
    [...session.data.tables, ...allTables(session)].some((table) => table.id === id) ||
    holderOf(session, ({ tables }) => tables.has(id)) !== undefined;
  let id = name.replace(/\W/g, '_');
  while (isTaken(id)) id += '_';
  return { id, name, database, columns: [], constraints: [], rows: [], removed: [] };
}

/** Replaces a table, and checks its rows against the new definition. */
function redefine(session: Session, table: Table, rows: readonly Row[]): void {
  define(session, table.id, { ...table, rows: [] });
  const empty = allTables(session).find(({ id }) => id === table.id)!;
  for (const row of rows) insertRow(session, empty, row);
  for (const row of rows) checkParents(session, empty, row);
}

const changedColumn = (session: Session, table: Table, name: string, change: Partial<Column>): Table => {
  const place = placeOf(session, table, name);
  return { ...table, columns: table.columns.with(place, { ...table.columns[place]!, ...change }) };
};

/** MySQL would accept the text, but not as a default. */
function checkDefault(session: Session, column: Column): Column {
  try {
    if (column.default) defaultTerm(session, column, column.default);
    return column;
  } catch (error) {
    if (!(error instanceof SqlError) || !isMysql(session)) throw error;
    throw new SqlError('22P02', error.message, `1067 (42000): Invalid default value for '${column.name}'`);
  }
}

function columnOf(session: Session, { colname: name = '', typeName, constraints, collClause }: Tree.ColumnDef): Column {
  const options = all('Constraint', constraints);
  const option = (kind: Tree.ConstrType): Tree.Constraint | undefined =>
    options.find(({ contype }) => contype === kind);
  const isMarked = (mark: string): boolean => options.some(({ conname }) => conname === mark);
  if (option('CONSTR_GENERATED') || option('CONSTR_IDENTITY')?.options || collClause)
    lacking(`the definition of the column ${name}`);
  const type = { ...typeOf(session, typeName!), ...(isMarked(UNSIGNED) && { isUnsigned: true }) };
  if (
    isMysql(session) &&
    type.title === 'character varying' &&
    type.length === undefined &&
    typeNameOf(typeName!) !== 'char'
  )
    throw mysqlSyntaxError(typeNameOf(typeName!), session.isMariaDb);
  const isSerial = /^(small|big)?serial\d?$/.test(typeNameOf(typeName!)) || option('CONSTR_IDENTITY') !== undefined;
  if (isSerial && type.kind !== 'int')
    throw new SqlError(
      '22023',
      'identity column type must be smallint, integer, or bigint',
      `1063 (42000): Incorrect column specifier for column '${name}'`,
    );
  const given = option('CONSTR_DEFAULT')?.raw_expr;
  return checkDefault(session, {
    name,
    type,
    ...((isSerial || option('CONSTR_NOTNULL')) && { isRequired: true }),
    ...(isSerial && { serial: 0 }),
    ...(given && { default: given }),
    ...(option('CONSTR_IDENTITY')?.generated_when === 'a' && { isAlwaysSerial: true }),
    ...(isMarked(TOUCHED) && { isTouched: true }),
  });
}

function withColumn(session: Session, table: Table, definition: Tree.ColumnDef): Table {
  const name = definition.colname!;
  if (table.columns.some((column) => isSameName(session, column.name, name))) {
    const problem = allTables(session).some(({ id }) => id === table.id)
      ? `of relation "${table.name}" already exists`
      : 'specified more than once';
    throw new SqlError('42701', `column "${name}" ${problem}`, `1060 (42S21): Duplicate column name '${name}'`);
  }
  return { ...table, columns: [...table.columns, columnOf(session, definition)] };
}

/** The constraints in a column's definition, as if they were the table's. MySQL before 9.0 ignores `REFERENCES` there. */
function constraintsOf(session: Session, { colname, constraints, typeName }: Tree.ColumnDef): Tree.Constraint[] {
  const own = [{ String: { sval: colname } }];
  const ignoresKeys = isMysql(session) && !session.isMariaDb && Number.parseInt(session.settings.version!, 10) < 9;
  const implied: Tree.Constraint[] =
    isMysql(session) && typeNameOf(typeName!) === 'serial' ? [{ contype: 'CONSTR_UNIQUE' }] : [];
  return [...all('Constraint', constraints), ...implied]
    .filter(
      ({ contype = '' }) => /PRIMARY|UNIQUE|CHECK|ATTR/.test(contype) || (contype === 'CONSTR_FOREIGN' && !ignoresKeys),
    )
    .map((one) => ({ ...one, keys: own, fk_attrs: own }));
}

const KINDS: Partial<Record<Tree.ConstrType, Constraint['kind']>> = {
  CONSTR_PRIMARY: 'primary',
  CONSTR_UNIQUE: 'unique',
  CONSTR_FOREIGN: 'foreign',
  CONSTR_CHECK: 'check',
};

/** Returns the name that the server gives a constraint. */
function nameFor(session: Session, table: Table, kind: Constraint['kind'], columns: readonly string[]): string {
  const number = table.constraints.filter((one) => one.kind === kind).length + 1;
  const check = session.isMariaDb
    ? columns[0]
      ? `${table.name}.${columns[0]}`
      : `CONSTRAINT_${number}`
    : `${table.name}_chk_${number}`;
  const mysql = {
    primary: 'PRIMARY',
    unique: columns[0]!,
    index: columns[0]!,
    foreign: `${table.name}_ibfk_${number}`,
    check,
  };
  const suffix = { primary: 'pkey', unique: 'key', index: 'idx', foreign: 'fkey', check: 'check' }[kind];
  const base = isMysql(session) ? mysql[kind] : [table.name, ...(kind === 'primary' ? [] : columns), suffix].join('_');
  let name = base;
  for (let i = 1; table.constraints.some((one) => one.name === name); i++) name = `${base}${i}`;
  return name;
}

function referenceOf(
  session: Session,
  table: Table,
  given: Tree.Constraint,
  name: string,
  own: readonly string[],
): Constraint['references'] {
  const { pktable, pk_attrs, fk_del_action: onDelete = 'a', fk_upd_action: onUpdate = 'a' } = given;
  // A dump may name a table that it creates later. Such a key is not enforced.
  if (ignoresForeignKeys(session) && !findTable(session, pktable!)) return undefined;
  const parent = pktable!.relname === table.name ? table : tableNamed(session, pktable!);
  const places = placesOf(session, parent, pk_attrs ? namesOf(pk_attrs) : primaryKeyOf(parent));
  const columns = places.map((place) => parent.columns[place]!.name);
  if (!parent.constraints.some((key) => isUnique(key) && key.columns.toSorted().join() === columns.toSorted().join()))
    throw new SqlError(
      '42830',
      `there is no unique constraint matching given keys for referenced table "${parent.name}"`,
      undefined,
      { missing: parent.name },
    );
  const fits = (place: number, i: number): boolean => {
    const [a, b] = [table.columns[place]!.type, parent.columns[places[i]!]!.type];
    if (a.kind !== b.kind && isNumber(a) && isNumber(b)) lacking('a foreign key between different types of numbers');
    return a.kind === b.kind && (!isMysql(session) || (a.bits === b.bits && a.isUnsigned === b.isUnsigned));
  };
  if (own.length !== places.length || !placesOf(session, table, own).every(fits)) {
    const mysql = `3780 (HY000): Referencing column '${own[0]}' and referenced column '${columns[0]}' in foreign key constraint '${name}' are incompatible.`;
    throw new SqlError('42804', `foreign key constraint "${name}" cannot be implemented`, mysql);
  }
  return { table: parent.id, columns, onDelete, onUpdate };
}

function withConstraint(session: Session, table: Table, given: Tree.Constraint, kind = KINDS[given.contype!]): Table {
  if (!kind || given.deferrable || given.nulls_not_distinct) lacking('this kind of constraint');
  const names = namesOf(kind === 'foreign' ? given.fk_attrs : given.keys);
  const columns = placesOf(session, table, names).map((place) => table.columns[place]!.name);
  const name = given.conname ?? nameFor(session, table, kind, columns);
  if (kind === 'primary' && primaryKeyOf(table).length > 0)
    throw new SqlError(
      '42P16',
      `multiple primary keys for table "${table.name}" are not allowed`,
      '1068 (42000): Multiple primary key defined',
    );
  if (table.constraints.some((one) => one.name === name))
    throw new SqlError(
      '42710',
      `constraint "${name}" for relation "${table.name}" already exists`,
      `1061 (42000): Duplicate key name '${name}'`,
    );
  const long = table.columns.find((column) => columns.includes(column.name) && column.type.title === 'text')?.name;
  if (long && kind !== 'check' && isMysql(session) && (kind === 'primary' || !session.isMariaDb))
    throw new SqlError(
      '42000',
      '',
      `1170 (42000): BLOB/TEXT column '${long}' used in key specification without a key length`,
    );
  if (given.raw_expr) conditionOf(rowScope(session, table), given.raw_expr, 'CHECK');
  const constraint: Constraint = {
    kind,
    name,
    columns,
    ...(given.raw_expr && { check: given.raw_expr }),
    ...(kind === 'foreign' && { references: referenceOf(session, table, given, name, columns) }),
  };
  const required = table.columns.map((column) =>
    kind === 'primary' && columns.includes(column.name) ? { ...column, isRequired: true } : column,
  );
  return { ...table, columns: required, constraints: [...table.constraints, constraint] };
}

/** A foreign key may point to a key of its own table, so it comes last. */
const withConstraints = (session: Session, table: Table, given: readonly Tree.Constraint[]): Table =>
  given
    .toSorted((a, b) => Number(a.contype === 'CONSTR_FOREIGN') - Number(b.contype === 'CONSTR_FOREIGN'))
    .reduce((result, one) => withConstraint(session, result, one), table);

/** PostgreSQL looks for the table before it waits, so `IF NOT EXISTS` does not help. Its catalogue then refuses the name. */
function lostRace(name: string): SqlError {
  const constraint = 'pg_type_typname_nsp_index';
  return new SqlError('23505', `duplicate key value violates unique constraint "${constraint}"`, undefined, {
    detail: `Key (typname, typnamespace)=(${name}, 2200) already exists.`,
    table: 'pg_type',
    constraint,
  });
}

export function createTable(session: Session, node: Tree.CreateStmt, { firstSerial = 1 }: Statement): SqlResult {
  const empty = newTable(session, node.relation!);
  if (!empty && session.script.pause?.isRival) throw lostRace(node.relation!.relname!);
  if (!empty && node.if_not_exists)
    return done('CREATE TABLE', skipping(alreadyExists(node.relation!.relname!).message, '42P07'));
  if (!empty) throw alreadyExists(node.relation!.relname!);
  const { tableElts: parts = [] } = node;
  const definitions = parts.flatMap((part) => as('ColumnDef', part) ?? []);
  if (definitions.length === 0 || node.inhRelations || node.partspec) lacking('this form of CREATE TABLE');
  const constraints = parts.flatMap((part) =>
    'ColumnDef' in part ? constraintsOf(session, part.ColumnDef) : all('Constraint', [part]),
  );
  const table = withConstraints(
    session,
    definitions.reduce((result, one) => withColumn(session, result, one), empty),
    constraints,
  );
  for (const column of table.columns.filter(({ serial }) => serial !== undefined)) {
    column.serial = firstSerial - 1;
    if (isMysql(session) && !table.constraints.some(({ columns }) => columns[0] === column.name))
      throw new SqlError(
        '42000',
        '',
        '1075 (42000): Incorrect table definition; there can be only one auto column and it must be defined as a key',
      );
  }
  define(session, table.id, table);
  return done('CREATE TABLE');
}

/** Simplified: a view does not keep its tables from being dropped or altered. */
export function createView(session: Session, { view, query, replace, aliases }: Tree.ViewStmt): SqlResult {
  const old = findTable(session, view!);
  const table = newTable(session, view!) ?? (replace && old?.query ? old : null);
  if (!table) throw alreadyExists(view!.relname!);
  if (old) lockTable(session, old);
  const scope = rootScope(session);
  const columns = scope
    .select(scope, as('SelectStmt', query)!)
    .fields.map((field, i) => ({ name: namesOf(aliases)[i] ?? field.name, type: settled(field).type }));
  define(session, table.id, { ...table, columns, query });
  return done('CREATE VIEW');
}

export function createIndex(session: Session, node: Tree.IndexStmt): SqlResult {
  const { idxname, unique, whereClause } = node;
  const table = storedTable(session, node.relation!);
  if (isMysql(session)) lockTable(session, table);
  const tables = isMysql(session) ? [table] : tablesIn(session, table.database);
  if (tables.some(({ constraints }) => constraints.some(({ name }) => name === idxname))) {
    if (node.if_not_exists) return done('CREATE INDEX', skipping(alreadyExists(idxname!).message, '42P07'));
    throw alreadyExists(idxname!, `1061 (42000): Duplicate key name '${idxname}'`);
  }
  const keys = all('IndexElem', node.indexParams).flatMap(({ name }) => (name ? { String: { sval: name } } : []));
  if (unique && (whereClause || keys.length < node.indexParams!.length))
    lacking('a unique index on an expression or on some rows');
  // Any other index changes no answer.
  if (keys.length > 0)
    redefine(
      session,
      withConstraint(session, table, { keys, conname: idxname }, unique ? 'unique' : 'index'),
      rowsOf(session, table),
    );
  return done('CREATE INDEX');
}

export function createEnum(session: Session, { typeName, vals }: Tree.CreateEnumStmt): SqlResult {
  const { data, connection } = session;
  const name = namesOf(typeName).at(-1);
  const key = `${connection.database}.${name}`;
  if (Object.hasOwn(data.enums ?? {}, key)) throw new SqlError('42710', `type "${name}" already exists`);
  data.enums = { ...data.enums, [key]: namesOf(vals) };
  session.hasWritten = true;
  return done('CREATE TYPE');
}

const withoutConstraints = (table: Table, isGone: (one: Constraint) => boolean): Table => ({
  ...table,
  constraints: table.constraints.filter((one) => !isGone(one)),
});

const mentions = ({ check, columns }: Constraint, name: string): boolean =>
  columns.includes(name) || JSON.stringify(check ?? '').includes(JSON.stringify({ sval: name }));

function alter(session: Session, table: Table, { subtype, name = '', def, missing_ok }: Tree.AlterTableCmd): void {
  // PostgreSQL lets others read on while it adds a foreign key.
  if (isMysql(session) || as('Constraint', def)?.contype !== 'CONSTR_FOREIGN') lockTable(session, table);
  const rows = rowsOf(session, table);
  const has = (column: string): boolean => table.columns.some((one) => isSameName(session, one.name, column));
  const definition = as('ColumnDef', def);
  switch (subtype) {
    case 'AT_AddColumn': {
      if (missing_ok && has(definition!.colname!)) return;
      const wider = withConstraints(
        session,
        withColumn(session, table, definition!),
        constraintsOf(session, definition!),
      );
      const column = wider.columns.at(-1)!;
      if (rows.length > 0 && column.isRequired && !column.default && column.serial === undefined)
        throw new SqlError('23502', `column "${column.name}" of relation "${table.name}" contains null values`);
      return redefine(
        session,
        wider,
        rows.map((row) => [...row, defaultOf(session, column)]),
      );
    }
    case 'AT_DropColumn': {
      if (missing_ok && !has(name)) return;
      const place = placeOf(session, table, name);
      if (
        table.columns.length === 1 ||
        referencesTo(session, table).some(({ key }) => key.references!.columns.includes(name))
      )
        lacking('dropping this column');
      const narrower = {
        ...withoutConstraints(table, (one) => mentions(one, table.columns[place]!.name)),
        columns: table.columns.toSpliced(place, 1),
      };
      return redefine(
        session,
        narrower,
        rows.map((row) => row.toSpliced(place, 1)),
      );
    }
    case 'AT_AlterColumnType': {
      if (definition!.raw_default) lacking('ALTER COLUMN ... USING');
      const place = placeOf(session, table, name);
      const changed = changedColumn(session, table, name, { type: typeOf(session, definition!.typeName!) });
      const convert = (row: Row = []) =>
        cellOf(
          session,
          assigned(session, constant(row[place] ?? null, table.columns[place]!.type), changed.columns[place]!),
        );
      // Types that do not convert are refused even without rows.
      convert();
      return redefine(
        session,
        changed,
        rows.map((row) => row.with(place, convert(row))),
      );
    }
    case 'AT_ColumnDefault': {
      const changed = changedColumn(session, table, name, { default: def, serial: undefined });
      checkDefault(session, changed.columns[placeOf(session, table, name)]!);
      return redefine(session, changed, rows);
    }
    case 'AT_SetNotNull':
    case 'AT_DropNotNull':
      return redefine(session, changedColumn(session, table, name, { isRequired: subtype === 'AT_SetNotNull' }), rows);
    case 'AT_AddConstraint':
      return redefine(session, withConstraint(session, table, as('Constraint', def)!), rows);
    case 'AT_DropConstraint':
      if (!missing_ok && !table.constraints.some((one) => one.name === name))
        throw new SqlError('42704', `constraint "${name}" of relation "${table.name}" does not exist`, undefined, {
          missing: name,
        });
      return redefine(
        session,
        withoutConstraints(table, (one) => one.name === name),
        rows,
      );
    case 'AT_ChangeOwner':
      return;
    default:
      lacking('this form of ALTER TABLE');
  }
}

export function alterTable(session: Session, { relation, cmds, missing_ok, objtype }: Tree.AlterTableStmt): SqlResult {
  if (objtype !== 'OBJECT_TABLE') lacking();
  if (!missing_ok || findTable(session, relation!))
    for (const command of all('AlterTableCmd', cmds)) alter(session, storedTable(session, relation!), command);
  return done('ALTER TABLE');
}

export function rename(
  session: Session,
  { renameType, relation, subname = '', newname = '' }: Tree.RenameStmt,
): SqlResult {
  if (renameType !== 'OBJECT_TABLE' && renameType !== 'OBJECT_COLUMN') lacking();
  const table = storedTable(session, relation!);
  lockTable(session, table);
  const rows = [...rowsOf(session, table)];
  if (renameType === 'OBJECT_TABLE') {
    if (findTable(session, { ...relation, relname: newname })) throw alreadyExists(newname);
    define(session, table.id, { ...table, name: newname, rows });
    return done('ALTER TABLE');
  }
  const { name } = table.columns[placeOf(session, table, subname)]!;
  const isHeld =
    table.constraints.some((one) => one.check && mentions(one, name)) ||
    referencesTo(session, table).some(({ key }) => key.references!.columns.includes(name));
  if (isHeld) lacking('renaming a column that a check or a foreign key needs');
  if (table.columns.some((column) => column.name === newname))
    throw new SqlError(
      '42701',
      `column "${newname}" of relation "${table.name}" already exists`,
      `1060 (42S21): Duplicate column name '${newname}'`,
    );
  const constraints = table.constraints.map((one) => ({
    ...one,
    columns: one.columns.map((column) => (column === name ? newname : column)),
  }));
  define(session, table.id, { ...changedColumn(session, table, name, { name: newname }), constraints, rows });
  return done('ALTER TABLE');
}

/** The foreign keys that point to these tables from others. */
const dependants = (session: Session, tables: readonly Table[]): ReturnType<typeof referencesTo> =>
  ignoresForeignKeys(session)
    ? []
    : tables.flatMap((table) => referencesTo(session, table)).filter(({ table }) => !tables.includes(table));

export function drop(
  session: Session,
  { removeType = 'OBJECT_TABLE', objects = [], missing_ok, behavior }: Tree.DropStmt,
): SqlResult {
  const noun = /^OBJECT_(TABLE|VIEW|INDEX)$/.exec(removeType)?.[1] ?? lacking();
  const notices: SqlNotice[] = [];
  const tables = objects.flatMap((object) => {
    const [relname = '', schemaname] = namesOf(itemsOf(object)).toReversed();
    const database = databaseOf(session, { relname, schemaname });
    const isIndex = (one: Constraint): boolean => one.name === relname;
    const table =
      noun === 'INDEX'
        ? tablesIn(session, database).find(({ constraints }) => constraints.some(isIndex))
        : findTable(session, { relname, schemaname });
    if (!table && !missing_ok)
      throw new SqlError(
        '42P01',
        `${noun.toLowerCase()} "${relname}" does not exist`,
        noun === 'INDEX' ? undefined : `1051 (42S02): Unknown table '${database}.${relname}'`,
        { missing: relname },
      );
    if (table) lockTable(session, table);
    else notices.push(skipping(`${noun.toLowerCase()} "${relname}" does not exist`));
    if (table && noun === 'INDEX') redefine(session, withoutConstraints(table, isIndex), rowsOf(session, table));
    else if (table && (noun === 'VIEW') !== Boolean(table.query))
      throw new SqlError('42809', `"${relname}" is not a ${noun.toLowerCase()}`);
    return table && noun !== 'INDEX' ? table : [];
  });
  for (let left = dependants(session, tables)[0]; left; left = dependants(session, tables)[0]) {
    const { table, key } = left;
    const parent = tables.find(({ id }) => id === key.references!.table)!.name;
    if (behavior !== 'DROP_CASCADE' || isMysql(session))
      throw new SqlError(
        '2BP01',
        `cannot drop table ${parent} because other objects depend on it`,
        `3730 (HY000): Cannot drop table '${parent}' referenced by a foreign key constraint '${key.name}' on table '${table.name}'.`,
      );
    lockTable(session, table);
    define(session, table.id, {
      ...withoutConstraints(table, (one) => one === key),
      rows: [...rowsOf(session, table)],
    });
  }
  for (const { id } of tables) define(session, id, null);
  return done(`DROP ${noun}`, ...notices);
}

export function truncate(session: Session, { relations, restart_seqs, behavior }: Tree.TruncateStmt): SqlResult {
  const tables = all('RangeVar', relations).map((name) => storedTable(session, name));
  for (let left = dependants(session, tables)[0]; left; left = dependants(session, tables)[0]) {
    if (behavior !== 'DROP_CASCADE')
      throw new SqlError(
        '0A000',
        'cannot truncate a table referenced in a foreign key constraint',
        '1701 (42000): Cannot truncate a table referenced in a foreign key constraint',
      );
    tables.push(left.table);
  }
  for (const table of tables) lockTable(session, table);
  const restarted = (column: Column): Column =>
    column.serial && (restart_seqs || isMysql(session)) ? { ...column, serial: 0 } : column;
  for (const table of tables) define(session, table.id, { ...table, columns: table.columns.map(restarted), rows: [] });
  return done('TRUNCATE TABLE');
}
