/** Fits a name into the header of a box. It is shortened only if smaller type, the whole header and a second line all fail. */
import { SMALLEST_NAME } from './box-sizes.ts';
import { fitText, onTwoLines, textWidth } from './fit-text.ts';

export interface FittedName {
  readonly lines: readonly string[];
  readonly size: number;
  /** The name takes the whole header, so the replica count goes below it. */
  readonly isAlone: boolean;
}

/** `room`: the width for the name. `alone` is null if the count has no other place than the header. */
export function fitName(
  name: string,
  largest: number,
  room: { besideCount: number; alone: number | null },
): FittedName {
  const widths = room.alone === null ? [room.besideCount] : [room.besideCount, room.alone];
  for (const [index, width] of widths.entries())
    for (let size = largest; size >= SMALLEST_NAME.size; size--)
      if (textWidth(name, { size, style: 'bold' }) <= width) return { lines: [name], size, isAlone: index > 0 };
  const width = room.alone ?? room.besideCount;
  const lines = onTwoLines(name, width, SMALLEST_NAME) ?? [fitText(name, width, SMALLEST_NAME)];
  return { lines, size: SMALLEST_NAME.size, isAlone: room.alone !== null };
}
