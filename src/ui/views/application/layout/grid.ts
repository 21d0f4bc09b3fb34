/**
 * Assigns each box of the Application diagram to a cell of a grid, one layer (see `layers.ts`) after another. An arrow
 * that skips a column gets a lane: a track of its own in a channel, which is the gap between two rows.
 */
import type { Layer } from './layers.ts';
import type { GraphArrow } from './types.ts';

export interface Cell {
  readonly column: number;
  readonly row: number;
}

export interface Route {
  readonly arrow: GraphArrow;
  readonly from: Cell;
  readonly to: Cell;
  /** Channel `n` lies after row `n`. One more lies outside the areas, for arrows that begin or end outside them. */
  readonly lane?: { readonly channel: number; readonly index: number };
}

export interface Grid {
  readonly columns: readonly Layer[];
  readonly rows: number;
  readonly cells: ReadonlyMap<string, Cell>;
  readonly routes: readonly Route[];
  /** The number of lanes in each channel. */
  readonly lanes: readonly number[];
}

/** A layer with more boxes than rows takes several columns. Each box stands level with those it is linked to. */
export function gridOf(layers: readonly Layer[], arrows: readonly GraphArrow[], rows: number): Grid {
  const cells = new Map<string, Cell>();
  const columns: Layer[] = [];
  for (const layer of layers) {
    const preferredRows = layer.map((box) => {
      const neighbours = arrows.flatMap(({ from, to }) => {
        if (to === box.id) return from;
        return from === box.id ? to : [];
      });
      const neighbourRows = neighbours.flatMap((id) => cells.get(id)?.row ?? []);
      return { box, row: neighbourRows.length > 0 ? mean(neighbourRows) : (rows - 1) / 2 };
    });
    preferredRows.sort((a, b) => a.row - b.row);
    for (let start = 0; start < preferredRows.length; start += rows) {
      const column = preferredRows.slice(start, start + rows);
      // A column's boxes take consecutive rows, as near to their preferred ones as the grid allows.
      const idealFirstRow = Math.round(mean(column.map(({ row }, index) => row - index)));
      const firstRow = start > 0 ? 0 : Math.max(0, Math.min(idealFirstRow, rows - column.length));
      for (const [index, { box }] of column.entries())
        cells.set(box.id, { column: columns.length, row: firstRow + index });
      columns.push(column.map(({ box }) => box));
    }
  }
  // The arrows from one box share a lane, like the branches of a tree.
  const laneOwners = Array.from({ length: rows + 1 }, (): string[] => []);
  const routes = arrows.map((arrow): Route => {
    const [from, to] = [cells.get(arrow.from)!, cells.get(arrow.to)!];
    if (Math.abs(from.column - to.column) === 1) return { arrow, from, to };
    const isOuter = to.row === rows - 1 && [from, to].some(({ column }) => columns[column]![0]!.role !== 'member');
    const channel = isOuter ? rows : to.row;
    if (!laneOwners[channel]!.includes(arrow.from)) laneOwners[channel]!.push(arrow.from);
    return { arrow, from, to, lane: { channel, index: laneOwners[channel]!.indexOf(arrow.from) } };
  });
  return { columns, rows, cells, routes, lanes: laneOwners.map(({ length }) => length) };
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
