/**
 * Keeps a SQL server's data in its directory. Each full page of a table's rows goes into a file of its own, and the main
 * file holds the rest, so an insert writes little however large the table is.
 */
import * as v from 'valibot';
import type { WriteResult } from '../../engine/runtime/container-files.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { readData, writeData } from './data-file.ts';
import { TABLE } from './sql.ts';
import { SERVER_DATA, type ServerData } from './sql-server.ts';

const PAGE_ROWS = 64;
const PAGE = v.pick(TABLE, ['rows']);

const pageFile = (file: string, table: string, firstRow: number): string => `${file}.${table}.${firstRow}`;

/** A directory that lacks a page is `foreign` too. */
export function readServerData(context: ProgramContext, file: string): ServerData | null | 'foreign' {
  const data = readData(context, file, SERVER_DATA);
  if (data === null || data === 'foreign') return data;
  for (const table of data.tables) {
    const pages: (typeof table.rows)[] = [];
    for (let row = 0; row < (table.paged ?? 0); row += PAGE_ROWS) {
      const page = readData(context, pageFile(file, table.name, row), PAGE);
      if (page === null || page === 'foreign') return 'foreign';
      pages.push(page.rows);
    }
    table.rows = [...pages.flat(), ...table.rows];
  }
  return data;
}

/** The pages of deleted rows stay until they are overwritten, as on a real disk. */
export function writeServerData(context: ProgramContext, file: string, data: ServerData): WriteResult {
  for (const table of data.tables)
    for (let row = table.paged ?? 0; row + PAGE_ROWS <= table.rows.length; row += PAGE_ROWS) {
      const rows = table.rows.slice(row, row + PAGE_ROWS);
      const written = writeData(context, pageFile(file, table.name, row), { rows });
      if (!written.ok) return written;
      table.paged = row + PAGE_ROWS;
    }
  const tables = data.tables.map((table) => ({ ...table, rows: table.rows.slice(table.paged) }));
  return writeData(context, file, { ...data, tables });
}
