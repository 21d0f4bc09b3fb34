/** Places the dots of one row. A dot stays within half its width of its value, or within the block of its whole number. */
import { cached } from '../../../lib/cached.ts';

export interface Dot {
  run: number;
  x: number;
  y: number;
  isNever: boolean;
}

export interface RowShape {
  x(figure: number): number;
  /** The width that the dots of one value may take. Counts have room between their whole numbers. */
  room: number;
  /** The left edge of the block in which the runs without an end are gathered. */
  neverAt: number;
  height: number;
  diameter: number;
}

export const NEVER_COLUMNS = 10;

/** Dots of one value are stacked from the baseline, and overlap only if they have no room. They are sorted by value. */
export function layOutDots(sample: readonly number[], { x, room, neverAt, height, diameter }: RowShape): Dot[] {
  const runs = [...sample.keys()].sort((a, b) => (sample[a] === sample[b] ? 0 : sample[a]! < sample[b]! ? -1 : 1));
  const blocks = new Map<number, number[]>();
  for (const run of runs) {
    const figure = sample[run]!;
    const bin = room > diameter ? x(figure) : x(0) + Math.round((x(figure) - x(0)) / diameter) * diameter;
    cached(blocks, Number.isFinite(figure) ? bin : Number.POSITIVE_INFINITY, (): number[] => []).push(run);
  }
  return [...blocks].flatMap(([centre, stacked]) => {
    const isNever = !Number.isFinite(centre);
    const most = isNever ? NEVER_COLUMNS : Math.max(1, Math.floor(room / diameter));
    const columns = Math.min(most, Math.ceil(stacked.length / Math.floor(height / diameter)));
    const step = Math.min(diameter, (height - diameter) / Math.max(1, Math.ceil(stacked.length / columns) - 1));
    const left = isNever ? neverAt + diameter / 2 : Math.max(diameter / 2, centre - ((columns - 1) * diameter) / 2);
    return stacked.map((run, index) => ({
      run,
      x: left + (index % columns) * diameter,
      y: height - diameter / 2 - Math.floor(index / columns) * step,
      isNever,
    }));
  });
}
