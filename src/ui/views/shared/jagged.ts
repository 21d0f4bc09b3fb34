import { lengthOf, type Polyline, pointAlong } from './geometry.ts';

const TOOTH = { length: 16, depth: 4 } as const;

/** Turns a straight line into the zigzag that stands for a partition. */
export function jagged(line: Polyline): Polyline {
  const isVertical = line[0]!.x === line[1]!.x;
  return Array.from({ length: lengthOf(line) / TOOTH.length + 1 }, (_, index) => {
    const { x, y } = pointAlong(line, index * TOOTH.length);
    const offset = index % 2 === 0 ? TOOTH.depth : -TOOTH.depth;
    return isVertical ? { x: x + offset, y } : { x, y: y + offset };
  });
}
