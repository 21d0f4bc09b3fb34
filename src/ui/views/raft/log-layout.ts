/** Fits the log table into its region. Lengths are in em, so that presentation mode only changes the font size. */
import type { RaftLogView } from '../../../protocol/snapshot.ts';
import type { Size } from '../shared/element-size.ts';
import { type LogColumn, logColumns } from './log-columns.ts';

/** An entry's name has one line, two lines, or two lines of larger text. */
export type EntrySize = 'low' | 'normal' | 'large';

export interface LogLayout {
  columns: LogColumn[];
  entrySize: EntrySize;
  isNarrow: boolean;
  style: { gridTemplateColumns: string; gridTemplateRows: string; height: string; minHeight: string };
}

const NARROW_BELOW = 36;
const WIDTHS = { narrow: { name: 5.8, prefix: 4.3, gap: 1.2 }, wide: { name: 9, prefix: 5, gap: 2.4 } };
const ENTRY_WIDTH = { min: 4.6, normal: 5.3, large: 7.5, max: 12 };
const ROW_HEIGHT = { min: 2.2, normal: 2.45, large: 4, max: 4.2 };
const HEADER = 2.4;
const FOOTER = 2.5;
/** Figure 8 of the Raft paper needs this many entries side by side. */
const MIN_ENTRIES = 3;

export function logLayout(logs: readonly RaftLogView[], names: readonly string[], { width, height }: Size): LogLayout {
  const isNarrow = width < NARROW_BELOW;
  const widths = WIDTHS[isNarrow ? 'narrow' : 'wide'];
  const nameWidth = Math.max(widths.name, ...names.map(({ length }) => Math.min(0.65 * length, width / 4)));
  const rowHeight = (height - HEADER - FOOTER) / names.length;
  const isLow = rowHeight < ROW_HEIGHT.normal;
  const entriesWidth = width - nameWidth - widths.prefix;
  const countThatFits = (each: number): number => Math.max(MIN_ENTRIES, Math.floor(entriesWidth / each));
  const preferred = countThatFits(isLow ? ENTRY_WIDTH.large : ENTRY_WIDTH.normal);
  const entryWidth = (columns: readonly LogColumn[]): number => {
    const count = (kind: LogColumn['kind']): number => columns.filter((column) => column.kind === kind).length;
    return (entriesWidth - count('gap') * widths.gap) / count('entry');
  };
  // Gaps between the chosen entries take width too, so drop entries until the rest are wide enough.
  let most = countThatFits(ENTRY_WIDTH.min);
  while (most > MIN_ENTRIES && entryWidth(logColumns(logs, { most, preferred })) < ENTRY_WIDTH.min) most--;
  const columns = logColumns(logs, { most, preferred });
  const isLarge = rowHeight >= ROW_HEIGHT.large && entryWidth(columns) >= ENTRY_WIDTH.large;
  const tracks = columns.map(({ kind }) =>
    kind === 'entry' ? `minmax(0, ${ENTRY_WIDTH.max}em)` : `${widths[kind]}em`,
  );
  const tableHeight = (row: number): string => `${HEADER + names.length * row + FOOTER}em`;
  return {
    columns,
    isNarrow,
    entrySize: isLow ? 'low' : isLarge ? 'large' : 'normal',
    style: {
      gridTemplateColumns: `${nameWidth}em ${tracks.join(' ')} minmax(0, 1fr)`,
      gridTemplateRows: `${HEADER}em repeat(${names.length}, minmax(0, 1fr)) ${FOOTER}em`,
      height: tableHeight(ROW_HEIGHT.max),
      minHeight: tableHeight(ROW_HEIGHT.min),
    },
  };
}
