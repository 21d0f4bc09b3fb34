/** The context of one paint of the map, and the primitives that draw boxes, lines and text in screen pixels. */
import { fontUi, type Palette, type Theme } from '../../../look/palette.ts';
import type { Box, Point, ViewTransform } from '../../../state/geometry.ts';
import { SMALL_FONT_SIZE } from '../../parts/sizes.ts';
import type { Polyline } from '../../shared/geometry.ts';
import type { Scene } from './scene.ts';

export interface PaintContext {
  ctx: CanvasRenderingContext2D;
  scene: Scene;
  view: ViewTransform;
  theme: Theme;
  palette: Palette;
  /** The id of the selected service. The tiles of the others fade. */
  service: string | null;
  /** The context's font, which is slow to set and to read. */
  font?: string;
}

export interface StrokeStyle {
  color: string;
  width: number;
  isDashed?: boolean;
}

export function stroke({ ctx }: PaintContext, { color, width, isDashed }: StrokeStyle): void {
  ctx.strokeStyle = color;
  ctx.lineWidth = width;
  if (isDashed) ctx.setLineDash([4, 3]);
  ctx.stroke();
  if (isDashed) ctx.setLineDash([]);
}

/** Draws a rounded rectangle, with its border inside the box. */
export function drawBox(
  frame: PaintContext,
  { x, y, w, h }: Box,
  radius: number,
  fill: string | null,
  edge?: StrokeStyle,
): void {
  const { ctx } = frame;
  const width = edge?.width ?? 0;
  ctx.beginPath();
  ctx.roundRect(x + width / 2, y + width / 2, w - width, h - width, Math.max(0, radius));
  if (fill) {
    ctx.fillStyle = fill;
    ctx.fill();
  }
  if (edge) stroke(frame, edge);
}

export function drawLine(frame: PaintContext, line: Polyline, edge: StrokeStyle): void {
  frame.ctx.beginPath();
  for (const { x, y } of line) frame.ctx.lineTo(x, y);
  stroke(frame, edge);
}

export function drawCross(frame: PaintContext, { x, y }: Point, color: string): void {
  frame.ctx.beginPath();
  for (const dy of [-4, 4]) {
    frame.ctx.moveTo(x - 4, y - dy);
    frame.ctx.lineTo(x + 4, y + dy);
  }
  stroke(frame, { color, width: 2 });
}

export interface TextStyle {
  color: string;
  weight?: number;
  size?: number;
  /** Share of the free width that lies left of the text. */
  align?: 0 | 0.5 | 1;
}

/** Draws the first of the wordings that fits into the box. Returns its width, or 0 if none fits. */
export function drawText(frame: PaintContext, wordings: readonly string[], box: Box, style: TextStyle): number {
  const { ctx, scene } = frame;
  const { color, weight = 400, size = SMALL_FONT_SIZE, align = 0 } = style;
  const text = box.h >= size && wordings.find((one) => scene.measure(one, size, weight) <= box.w);
  if (!text) return 0;
  const width = scene.measure(text, size, weight);
  const font = `${weight} ${size}px ${fontUi}`;
  if (frame.font !== font) ctx.font = frame.font = font;
  ctx.fillStyle = color;
  ctx.fillText(text, box.x + (box.w - width) * align, Math.round(box.y + box.h / 2 + size * 0.35));
  return width;
}
