/** Sorts the roster, the table of students in the class results, by one of its columns. */
import type { Roster } from '../../../../course/grading/roster.ts';
import { countsOf } from '../../../../course/grading/roster-table.ts';

export type RosterRow = Roster['rows'][number];
export type Column = 'name' | 'questions' | 'challenges' | 'help' | 'score' | 'check';

export interface Sorting {
  column: Column;
  isDescending: boolean;
}

/** One shown solution outweighs any number of hints, and one warning any number of notes. */
const DOMINANT_WEIGHT = 1000;

const sortKeys: Record<Column, (row: RosterRow, position: number) => number> = {
  name: (_, position) => position,
  questions: ({ grade }) => countsOf(grade).right,
  challenges: ({ grade }) => countsOf(grade).passed,
  help: ({ grade }) => countsOf(grade).solutions * DOMINANT_WEIGHT + countsOf(grade).hints,
  score: ({ grade }) => grade.points,
  check: ({ remarks }) => remarks.reduce((sum, { level }) => sum + (level === 'warning' ? DOMINANT_WEIGHT : 1), 0),
};

/** `rows` are in order of the names, which also decides ties. */
export function sortedRows(rows: readonly RosterRow[], { column, isDescending }: Sorting): RosterRow[] {
  return rows
    .map((row, position) => ({ row, key: sortKeys[column](row, position) }))
    .sort((a, b) => (isDescending ? b.key - a.key : a.key - b.key))
    .map(({ row }) => row);
}

/** Reverses the current column, or sorts a new one so that students who need attention come first. */
export function sortingAfterClick(current: Sorting, column: Column): Sorting {
  const isDescending = current.column === column ? !current.isDescending : column === 'help' || column === 'check';
  return { column, isDescending };
}
