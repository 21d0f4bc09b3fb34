/** Strokes the outline of a shape whose path has been traced. */
import type { Context2D } from './map-style.ts';

export function outline(ctx: Context2D, color: string, width: number, dash: number[]): void {
  ctx.setLineDash(dash);
  ctx.strokeStyle = color;
  ctx.lineWidth = width;
  ctx.lineJoin = 'miter';
  ctx.stroke();
  ctx.setLineDash([]);
}
