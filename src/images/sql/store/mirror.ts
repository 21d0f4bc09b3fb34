/**
 * Copies tables into SQLite when a query reads them. The plain rows stay the truth, so a checkpoint needs nothing of
 * SQLite. A copy is kept, and later only the difference is written, also for a rewound or forked simulation.
 */
import type { Row, Table } from '../data.ts';
import { isMysql, type Session } from '../session.ts';
import { sqlite } from '../wasm/sqlite.ts';
import { placesOf } from './catalogue.ts';
import { idsBetween, isSameRow, rowIn, type View, viewOf } from './heap.ts';
import { visibleIn } from './transactions.ts';

export interface Mirror {
  /** The table in SQLite. Its columns are `c0`, `c1` and so on, and its `rowid` is the row's id. */
  readonly name: string;
  /** By id. */
  readonly rows: Map<number, Row>;
  view: View;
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
    mirror = { name: `t${created++}`, rows: new Map(), view: viewOf() };
    sqlite(`CREATE TABLE ${mirror.name} (${columns})`);
    for (const [i, index] of indexes.entries()) sqlite(`CREATE INDEX ${mirror.name}_${i} ON ${mirror.name} (${index})`);
  }
  // A copy that could not be brought up to date is not used again.
  mirrors.delete(key);
  update(mirror, visibleIn(session, table), columns.length);
  mirrors.set(key, mirror);
  return mirror;
}

function update(mirror: Mirror, view: View, width: number): void {
  const [gone, added]: [Row[], Row[]] = [[], []];
  for (const id of idsBetween(mirror.view, view)) {
    const [old, row] = [mirror.rows.get(id), rowIn(view, id)];
    if (row) mirror.rows.set(id, row);
    else mirror.rows.delete(id);
    if (old && row && isSameRow(old, row)) continue;
    if (old) gone.push([id]);
    if (row) added.push([id, ...row]);
  }
  mirror.view = view;
  if (gone.length > 0) sqlite(`DELETE FROM ${mirror.name} WHERE rowid = ?`, gone);
  const columns = Array.from({ length: width }, (_, i) => `c${i}`);
  if (added.length > 0)
    sqlite(`INSERT INTO ${mirror.name} (rowid, ${columns}) VALUES (?${', ?'.repeat(width)})`, added);
}
