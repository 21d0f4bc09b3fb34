/** Sorts the roster, the table of students in the class results, by one of its columns. */
import type { Roster } from '../../../../course/grading/roster.ts';
import { countsOf } from '../../../../course/grading/roster-table.ts';

export type Row = Roster['rows'][number];
export type Column = 'name' | 'questions' | 'challenges' | 'help' | 'score' | 'check';

export interface Sorting {
  column: Column;
  isDescending: boolean;
}

/** One shown solution outweighs any number of hints, and one warning any number of notes. */
const OUTWEIGHS = 1000;

const keys: Record<Column, (row: Row, position: number) => number> = {
  name: (_, position) => position,
  questions: ({ grade }) => countsOf(grade).right,
  challenges: ({ grade }) => countsOf(grade).passed,
  help: ({ grade }) => countsOf(grade).solutions * OUTWEIGHS + countsOf(grade).hints,
  score: ({ grade }) => grade.points,
  check: ({ remarks }) => remarks.reduce((sum, { level }) => sum + (level === 'warning' ? OUTWEIGHS : 1), 0),
};

/** `rows` are in order of the names, which also decides ties. */
export function sortedRows(rows: readonly Row[], { column, isDescending }: Sorting): Row[] {
  return rows
    .map((row, position) => ({ row, key: keys[column](row, position) }))
    .sort((a, b) => (isDescending ? b.key - a.key : a.key - b.key))
    .map(({ row }) => row);
}

/** Reverses the current column, or sorts a new one so that students who need attention come first. */
export function sortingAfterClick(present: Sorting, column: Column): Sorting {
  const isDescending = present.column === column ? !present.isDescending : column === 'help' || column === 'check';
  return { column, isDescending };
}
