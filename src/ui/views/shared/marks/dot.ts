/** The sprite of an unlabelled message or request: a dot or, with reduced motion, a static arrow along its route. */
import { lengthOf, type Polyline, pointAlong } from '../geometry.ts';
import type { Mark } from './mark.ts';
import { type FrameInput, positionOnLine, type Shape, type Sprite } from './sprite.ts';

export const CENTRED_CLASSES = 'absolute top-0 left-0 -translate-1/2';

/** The [x, y] corners of an arrow that points right, in percent from its centre. */
const ARROW = [
  [50, 0],
  [-35, 35],
  [-15, 0],
  [-35, -35],
] as const;

/** `className` gives the dot its size and colours. The arrow has the colour of the text. */
export function dotSprite(
  mark: Mark,
  line: Polyline,
  moment: FrameInput,
  { className, data }: Omit<Shape, 'key'>,
): Sprite {
  const sprite = {
    key: mark.key,
    className: `${CENTRED_CLASSES} rounded-full ${className}`,
    data,
    ...positionOnLine(mark, line, moment),
  };
  if (!moment.isStill || mark.phase !== 'travels') return sprite;
  const style = `width: 22px; height: 22px; border: 0; background: currentColor; clip-path: ${arrowAlong(line)};`;
  return { ...sprite, style, data: { ...data, arrow: '' } };
}

/** Returns the outline of an arrow that points the way in the middle of a line, as a `clip-path`. */
export function arrowAlong(line: Polyline): string {
  const [at, ahead] = [pointAlong(line, lengthOf(line) / 2), pointAlong(line, lengthOf(line) / 2 + 1)];
  const angle = Math.atan2(ahead.y - at.y, ahead.x - at.x);
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const corners = ARROW.map(
    ([x, y]) => `${Math.round(50 + x * cos - y * sin)}% ${Math.round(50 + x * sin + y * cos)}%`,
  );
  return `polygon(${corners.join()})`;
}
