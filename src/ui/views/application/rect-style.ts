import type { CSSProperties } from 'react';
import type { Rect } from './layout/types.ts';

/** Places an absolutely positioned element. */
export function rectStyle({ x, y, width, height }: Rect): CSSProperties {
  return { left: x, top: y, width, height };
}
