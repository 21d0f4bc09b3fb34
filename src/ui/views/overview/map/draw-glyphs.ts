/** Draws the map's small icons: crown, cross, barred circle, tick, question mark, power and scissors. */
import type { AnyContext2D, Context2D } from './map-style.ts';

/** Draws a cross with a halo in the background colour, so that it can overlap an edge. */
export function drawCross(
  ctx: AnyContext2D,
  x: number,
  y: number,
  size: number,
  color: string,
  background: string | null,
  width = 2.2,
): void {
  const half = size / 2;
  const stroke = (lineWidth: number, style: string) => {
    ctx.lineWidth = lineWidth;
    ctx.strokeStyle = style;
    ctx.beginPath();
    ctx.moveTo(x - half, y - half);
    ctx.lineTo(x + half, y + half);
    ctx.moveTo(x + half, y - half);
    ctx.lineTo(x - half, y + half);
    ctx.stroke();
  };
  ctx.setLineDash([]);
  if (background !== null) stroke(width + 3.6, background);
  stroke(width, color);
}

export function drawTick(
  ctx: AnyContext2D,
  x: number,
  y: number,
  size: number,
  color: string,
  background: string | null,
  width = 2.2,
): void {
  const stroke = (lineWidth: number, style: string) => {
    ctx.lineWidth = lineWidth;
    ctx.strokeStyle = style;
    ctx.lineJoin = 'round';
    ctx.beginPath();
    ctx.moveTo(x - size * 0.5, y + size * 0.02);
    ctx.lineTo(x - size * 0.14, y + size * 0.38);
    ctx.lineTo(x + size * 0.5, y - size * 0.38);
    ctx.stroke();
  };
  ctx.setLineDash([]);
  if (background !== null) stroke(width + 3.6, background);
  stroke(width, color);
}

/** A circle with a bar: rejected. */
export function drawBarred(
  ctx: Context2D,
  x: number,
  y: number,
  size: number,
  color: string,
  background: string,
): void {
  ctx.setLineDash([]);
  ctx.beginPath();
  ctx.arc(x, y, size * 0.52, 0, Math.PI * 2);
  ctx.fillStyle = background;
  ctx.fill();
  ctx.lineWidth = 2;
  ctx.strokeStyle = color;
  const cut = size * 0.36;
  ctx.moveTo(x - cut, y + cut);
  ctx.lineTo(x + cut, y - cut);
  ctx.stroke();
}

/** Three points over a base line. `size` is the width. */
export function drawCrown(ctx: Context2D, x: number, y: number, size: number, color: string): void {
  const w = size;
  const h = size * 0.66;
  const left = x - w / 2;
  const top = y - h / 2;
  ctx.setLineDash([]);
  ctx.strokeStyle = color;
  ctx.lineWidth = Math.max(1.3, size * 0.092);
  ctx.lineJoin = 'round';
  ctx.lineCap = 'round';
  ctx.beginPath();
  ctx.moveTo(left + w * 0.17, top + h * 0.78);
  ctx.lineTo(left, top + h * 0.12);
  ctx.lineTo(left + w * 0.29, top + h * 0.42);
  ctx.lineTo(left + w * 0.5, top - h * 0.08);
  ctx.lineTo(left + w * 0.71, top + h * 0.42);
  ctx.lineTo(left + w, top + h * 0.12);
  ctx.lineTo(left + w * 0.83, top + h * 0.78);
  ctx.closePath();
  ctx.moveTo(left + w * 0.17, top + h * 1.08);
  ctx.lineTo(left + w * 0.83, top + h * 1.08);
  ctx.stroke();
  ctx.lineCap = 'butt';
}

/** An open ring with a stroke at the top. */
export function drawPower(ctx: Context2D, x: number, y: number, size: number, color: string): void {
  ctx.setLineDash([]);
  ctx.strokeStyle = color;
  ctx.lineWidth = Math.max(1.3, size * 0.13);
  ctx.lineCap = 'round';
  ctx.beginPath();
  ctx.arc(x, y + size * 0.04, size * 0.42, -Math.PI * 0.27, Math.PI * 1.27);
  ctx.moveTo(x, y - size * 0.5);
  ctx.lineTo(x, y);
  ctx.stroke();
  ctx.lineCap = 'butt';
}

/** Scissors, open to the right. */
export function drawScissors(ctx: Context2D, x: number, y: number, size: number, color: string): void {
  const unit = size / 20;
  ctx.setLineDash([]);
  ctx.strokeStyle = color;
  ctx.lineWidth = Math.max(1.3, 1.8 * unit);
  ctx.lineCap = 'round';
  ctx.beginPath();
  for (const side of [-1, 1]) {
    const eyeY = y + side * 6 * unit;
    ctx.moveTo(x - 4 * unit, eyeY);
    ctx.arc(x - 7 * unit, eyeY, 3 * unit, 0, Math.PI * 2);
    ctx.moveTo(x - 4.8 * unit, eyeY - side * 2 * unit);
    ctx.lineTo(x + 9 * unit, y - side * 7 * unit);
  }
  ctx.stroke();
  ctx.lineCap = 'butt';
}
