/**
 * Keeps a SQL server's data in its directory. Each full page of a table's rows goes into a file of its own, and the main
 * file holds the rest, so an insert writes little however large the table is.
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
import { readData, writeData } from './data-file.ts';

const CELL = v.union([v.string(), v.number(), v.null()]);
const PAGE = v.object({ rows: v.array(v.array(CELL)) });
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
  for (const table of data.tables) {
    const pages: Cell[][][] = [];
    for (let row = 0; row < (table.paged ?? 0); row += PAGE_ROWS) {
      const page = readData(context, pageFile(file, 'id' in table ? table.id : table.name, row), PAGE);
      if (page === null || page === 'foreign') return 'foreign';
      pages.push(page.rows);
    }
    table.rows = [...pages.flat(), ...table.rows];
    if (table.rows.some((row) => row.length !== table.columns.length)) return 'foreign';
  }
  return { ...data, tables: data.tables.map((table) => ('id' in table ? (table as Table) : migrate(table))) };
}

/** A column gets the type that its values suggest. A table without a database is in all of them. */
function migrate({ name, database = '', columns: untyped, keys, rows }: v.InferOutput<typeof UNTYPED_TABLE>): Table {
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
  return { id: name, name, database, columns, constraints, rows: rows.map(typed) };
}

/** The pages of deleted rows stay until they are overwritten, as on a real disk. */
export function writeServerData(context: ProgramContext, file: string, data: ServerData): WriteResult {
  for (const table of data.tables)
    for (let row = table.paged ?? 0; row + PAGE_ROWS <= table.rows.length; row += PAGE_ROWS) {
      const rows = table.rows.slice(row, row + PAGE_ROWS);
      const written = writeData(context, pageFile(file, table.id, row), { rows });
      if (!written.ok) return written;
      table.paged = row + PAGE_ROWS;
    }
  const tables = data.tables.map((table) => ({ ...table, rows: table.rows.slice(table.paged) }));
  return writeData(context, file, { ...data, tables });
}
