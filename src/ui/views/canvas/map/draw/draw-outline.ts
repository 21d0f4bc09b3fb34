/** Strokes the outline of a shape whose path has been traced. */
import type { Brush } from './map-style.ts';

export function outline(ctx: Brush, color: string, width: number, dash: number[]): void {
  ctx.setLineDash(dash);
  ctx.strokeStyle = color;
  ctx.lineWidth = width;
  ctx.lineJoin = 'miter';
  ctx.stroke();
  ctx.setLineDash([]);
}
