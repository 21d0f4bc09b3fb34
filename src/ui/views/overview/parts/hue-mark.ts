/** Draws a service's `hueMark` alike on its tiles and on its swatch. */
import type { CSSProperties } from 'react';
import { hueMark } from '../../../look/identity.ts';
import { MARK_WIDTH } from '../layout/card-layout.ts';

/** Returns the custom properties that the class `overview-marked` reads. */
export function markStyle(hueIndex: number): CSSProperties {
  const mark = hueMark(hueIndex);
  return mark ? ({ '--mark': mark, '--mark-width': `${MARK_WIDTH}px` } as CSSProperties) : {};
}
