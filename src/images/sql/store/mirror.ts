/**
 * Copies tables into SQLite when a query reads them. The plain rows stay the truth, so a checkpoint needs nothing of
 * SQLite. A copy is kept, and later only the difference is written, also for a rewound or forked simulation.
 */
import type { Row, Table } from '../data.ts';
import { isMysql, type Session } from '../session.ts';
import { sqlite } from '../wasm/sqlite.ts';
import { placesOf } from './catalogue.ts';
import { isSameRow } from './row-index.ts';
import { rowsOf } from './transactions.ts';

export interface Mirror {
  /** The table in SQLite. Its columns are `c0`, `c1` and so on, and its `rowid` rises in the order of the rows. */
  readonly name: string;
  /** By `rowid`, in order. */
  readonly rows: Map<number, Row>;
  lastId: number;
  /** The list that was copied last. It can only have grown since. */
  source: readonly Row[];
}

const MAX_MIRRORS = 64;
/** The least recently used comes first. */
const mirrors = new Map<string, Mirror>();
let created = 0;

/** Drops the oldest copies. No statement may be running. */
export function trimMirrors(): void {
  for (const [key, { name }] of mirrors) {
    if (mirrors.size <= MAX_MIRRORS) return;
    sqlite(`DROP TABLE ${name}`);
    mirrors.delete(key);
  }
}

export function mirrorOf(session: Session, table: Table): Mirror {
  const columns = table.columns.map((_, i) => `c${i}${isMysql(session) ? ' COLLATE NOCASE' : ''}`);
  const indexes = table.constraints
    .filter(({ kind }) => kind !== 'check')
    .map((key) => placesOf(session, table, key.columns).map((place) => `c${place}`));
  const key = `${session.server} ${table.id} ${columns} ${indexes.join(' ')}`;
  let mirror = mirrors.get(key);
  if (!mirror) {
    mirror = { name: `t${created++}`, rows: new Map(), lastId: 0, source: [] };
    sqlite(`CREATE TABLE ${mirror.name} (${columns})`);
    for (const [i, index] of indexes.entries()) sqlite(`CREATE INDEX ${mirror.name}_${i} ON ${mirror.name} (${index})`);
  }
  // A copy that could not be brought up to date is not used again.
  mirrors.delete(key);
  update(mirror, rowsOf(session, table), columns.length);
  mirrors.set(key, mirror);
  return mirror;
}

function update(mirror: Mirror, rows: readonly Row[], width: number): void {
  const gone: Row[] = [];
  let kept = mirror.source === rows ? mirror.rows.size : 0;
  if (mirror.source !== rows)
    for (const [id, row] of mirror.rows) {
      if (kept < rows.length && isSameRow(row, rows[kept]!)) mirror.rows.set(id, rows[kept++]!);
      else if (mirror.rows.delete(id)) gone.push([id]);
    }
  mirror.source = rows;
  const added = rows.slice(kept).map((row) => {
    mirror.rows.set(++mirror.lastId, row);
    return [mirror.lastId, ...row];
  });
  if (gone.length > 0) sqlite(`DELETE FROM ${mirror.name} WHERE rowid = ?`, gone);
  const columns = Array.from({ length: width }, (_, i) => `c${i}`);
  if (added.length > 0)
    sqlite(`INSERT INTO ${mirror.name} (rowid, ${columns}) VALUES (?${', ?'.repeat(width)})`, added);
}
