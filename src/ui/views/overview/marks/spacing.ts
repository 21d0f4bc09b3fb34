/** Keeps the dots (moving messages) and crosses (lost ones) in the Overview from piling up. */
import type { Point } from '../../../state/geometry.ts';
import { screenToVirtualTime } from '../../shared/marks/mark.ts';
import { type FrameInput, positionOnLine, type Sprite } from '../../shared/marks/sprite.ts';

/** The least distance between the centres of two marks, and between those of two crosses. */
const SPACING = { marks: 24, crosses: 48 } as const;
/** Two dots that are apart again after this time on screen only pass each other. Hiding one would make it flicker. */
const PASSING_MS = 150;

const isCross = ({ text }: Sprite): boolean => text === '✕';

/** Drops each dot or cross that is too close to a label, a cross, or an earlier one of its kind. */
export function withoutCrowding(sprites: readonly Sprite[], clock: FrameInput): Sprite[] {
  const later = { ...clock, now: clock.now + screenToVirtualTime(PASSING_MS, clock.speed) };
  const positionSoon = ({ at, glide }: Sprite): Point =>
    glide && clock.isPlaying ? positionOnLine(glide.mark, glide.line, later).at : at;
  const overlapsWith = (a: Sprite, b: Sprite): boolean => {
    const minDistance = isCross(a) && isCross(b) ? SPACING.crosses : SPACING.marks;
    const areClose = (one: Point, other: Point): boolean => Math.hypot(one.x - other.x, one.y - other.y) < minDistance;
    return areClose(a.at, b.at) && areClose(positionSoon(a), positionSoon(b));
  };
  const kept = sprites.filter(({ text = '' }) => text.length > 1);
  for (const sprite of [...sprites.filter(isCross), ...sprites.filter(({ text }) => !text)])
    if (!kept.some((other) => overlapsWith(sprite, other))) kept.push(sprite);
  return sprites.filter((sprite) => kept.includes(sprite));
}
