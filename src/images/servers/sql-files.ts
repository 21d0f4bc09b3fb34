/**
 * Keeps a SQL server's data in its directory. Each full page of a table's rows goes into a file of its own, and the main
 * file holds the rest, so a change writes little however large the table is.
 */
import * as v from 'valibot';
import type { WriteResult } from '../../engine/runtime/container-files.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import {
  type Cell,
  type Column,
  PAGE_ROWS,
  type Row,
  SERVER_SETTINGS,
  type ServerData,
  type Table,
  type Type,
} from '../sql/data.ts';
import { isIn } from '../sql/store/heap.ts';
import { readData, writeData } from './data-file.ts';

const CELL = v.union([v.string(), v.number(), v.null()]);
/** A removed row leaves a null. */
const PAGE = v.object({ rows: v.array(v.nullable(v.array(CELL))) });
const STORED = { ...PAGE.entries, name: v.string(), paged: v.optional(v.number()) };

const TABLE = v.object({
  ...STORED,
  id: v.string(),
  database: v.string(),
  columns: v.array(v.object({ name: v.string(), type: v.object({ kind: v.string(), title: v.string() }) })),
  constraints: v.array(v.object({ kind: v.string(), name: v.string(), columns: v.array(v.string()) })),
});

/** Up to 2.0.0, columns had no types, and the only constraints were unique keys, as column positions. */
const UNTYPED_TABLE = v.object({
  ...STORED,
  database: v.optional(v.string()),
  columns: v.array(v.object({ name: v.string(), fallback: v.optional(CELL), serial: v.optional(v.number()) })),
  keys: v.array(v.array(v.number())),
});

const MAIN_FILE = v.object({ ...SERVER_SETTINGS.entries, tables: v.array(v.union([TABLE, UNTYPED_TABLE])) });

const pageFile = (file: string, table: string, firstRow: number): string => `${file}.${table}.${firstRow}`;

/** A directory that lacks a page is `foreign` too. */
export function readServerData(context: ProgramContext, file: string): ServerData | null | 'foreign' {
  const data = readData(context, file, MAIN_FILE);
  if (data === null || data === 'foreign') return data;
  const tables: Table[] = [];
  for (const table of data.tables) {
    const pages: (Row | null)[][] = [];
    for (let row = 0; row < (table.paged ?? 0); row += PAGE_ROWS) {
      const page = readData(context, pageFile(file, 'id' in table ? table.id : table.name, row), PAGE);
      if (page === null || page === 'foreign') return 'foreign';
      pages.push(page.rows);
    }
    const stored = [...pages.flat(), ...table.rows];
    if (stored.some((row) => row && row.length !== table.columns.length)) return 'foreign';
    const removed = stored.flatMap((row, id) => (row ? [] : id));
    const heap = { rows: stored.map((row) => row ?? []), removed, erased: removed.length };
    tables.push('id' in table ? ({ ...table, ...heap } as Table) : migrate(table, heap.rows));
  }
  return { ...data, tables };
}

/** A column gets the type that its values suggest. A table without a database is in all of them. */
function migrate(
  { name, database = '', columns: untyped, keys }: v.InferOutput<typeof UNTYPED_TABLE>,
  rows: readonly Row[],
): Table {
  const columns = untyped.map(({ name: title, fallback = null, serial }, i): Column => {
    const cells = [serial ?? fallback, ...rows.map((row) => row[i]!)].filter((cell) => cell !== null);
    const isAll = (test: (cell: Cell) => boolean): boolean => cells.length > 0 && cells.every(test);
    const type: Type = isAll((cell) => typeof cell === 'number' && (cell | 0) === cell)
      ? { kind: 'int', title: 'integer', bits: 32 }
      : isAll((cell) => /^-?\d+(\.\d+)?$/.test(String(cell))) && cells.some((cell) => typeof cell === 'number')
        ? { kind: 'numeric', title: 'numeric' }
        : { kind: 'text', title: 'text' };
    return {
      name: title,
      type,
      serial,
      ...(fallback !== null && { default: { A_Const: { sval: { sval: String(fallback) } } } }),
    };
  });
  const typed = (row: Row): Row =>
    row.map((cell, i) => (cell === null || columns[i]!.type.kind === 'int' ? cell : String(cell)));
  const constraints = keys
    .map((key) => key.map((place) => columns[place]?.name ?? ''))
    .map((names) => ({ kind: 'unique' as const, name: `${name}_${names.join('_')}_key`, columns: names }));
  return { id: name, name, database, columns, constraints, rows: rows.map(typed), removed: [] };
}

const storedRows = ({ rows, removed }: Table, first: number, end?: number): (Row | null)[] =>
  rows.slice(first, end).map((row, i) => (isIn(removed, first + i) ? null : row));

/** Writes the pages that are new or have lost a row. Those beyond a table's end stay, as on a real disk. */
export function writeServerData(context: ProgramContext, file: string, data: ServerData): WriteResult {
  for (const table of data.tables) {
    const { rows, removed, paged = 0, erased } = table;
    const end = rows.length - (rows.length % PAGE_ROWS);
    const pages = new Set(removed.slice(erased).flatMap((id) => (id < paged ? id - (id % PAGE_ROWS) : [])));
    for (let row = paged; row < end; row += PAGE_ROWS) pages.add(row);
    for (const row of pages) {
      const page = { rows: storedRows(table, row, row + PAGE_ROWS) };
      const written = writeData(context, pageFile(file, table.id, row), page);
      if (!written.ok) return written;
    }
    if (end > 0) Object.assign(table, { paged: end, erased: removed.length });
  }
  const tables = data.tables.map((table) => ({
    ...table,
    rows: storedRows(table, table.paged ?? 0),
    removed: table.removed.length || undefined,
    erased: undefined,
  }));
  return writeData(context, file, { ...data, tables });
}
