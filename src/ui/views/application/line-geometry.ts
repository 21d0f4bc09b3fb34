/** Finds points and sections on an arrow's line. */

import type { Point } from '../../state/geometry.ts';
import { lengthOf, type Polyline, pointAlong } from '../shared/geometry.ts';

export const middleOf = (line: Polyline): Point => pointAlong(line, lengthOf(line) / 2 - 3);

/** Returns the section of a line between `start` and `end`, which are fractions of its length. */
export function sectionOf(line: Polyline, start: number, end: number): Point[] {
  const length = lengthOf(line);
  const at = (share: number): Point => {
    const { x, y } = pointAlong(line, length * share);
    return { x, y };
  };
  const corners = line.filter((_, index) => {
    const share = lengthOf(line.slice(0, index + 1)) / length;
    return start < share && share < end;
  });
  return start === end ? [at(start)] : [at(start), ...corners, at(end)];
}

/** Trims both ends of a line, so that a dot on it covers neither the arrow's head nor a box. */
export const withoutEnds = (line: Polyline): Point[] => sectionOf(line, 5 / lengthOf(line), 1 - 15 / lengthOf(line));
