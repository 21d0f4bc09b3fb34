/**
 * Draws the icons for a node's volumes (cylinders), secrets (keys) and configs (pages). A volume is hollow while it is empty, and
 * dashed while no running container mounts it.
 */

import { type Context2D, drawText, type MapStyle } from './map-style.ts';
import { type StorageMark, signWidth } from './node-storage.ts';

/** Draws one item for the node whose upper left corner is at `x`, `y`. */
export function drawStorageItem(
  ctx: Context2D,
  { item, text, size, at }: StorageMark,
  x: number,
  y: number,
  look: MapStyle,
): void {
  const { palette } = look;
  const left = x + at.x;
  const base = y + at.y;
  if (item === null) {
    drawText(ctx, text, left, base, { size, weight: 600, color: palette.t3 });
    return;
  }
  const color = item.idle ? palette.t3 : palette.t2;
  const middle = { x: left + size * 0.42, y: base - size * 0.35 };
  ctx.strokeStyle = color;
  ctx.fillStyle = color;
  ctx.lineWidth = Math.max(1.2, size * 0.1);
  ctx.lineJoin = 'round';
  if (item.kind === 'volume') drawCylinder(ctx, middle.x, middle.y, size, !item.empty, item.idle);
  else if (item.kind === 'secret') drawKey(ctx, middle.x, middle.y, size);
  else drawPage(ctx, middle.x, middle.y, size);
  drawText(ctx, text, left + signWidth(size), base, { size, color });
}

function drawCylinder(ctx: Context2D, x: number, y: number, size: number, full: boolean, dashed: boolean): void {
  const [rx, ry, half] = [size * 0.38, size * 0.15, size * 0.32];
  if (full) {
    ctx.globalAlpha *= 0.45;
    ctx.beginPath();
    ctx.ellipse(x, y - half + ry * 1.6, rx, ry, 0, Math.PI, 0, true);
    ctx.lineTo(x + rx, y + half);
    ctx.ellipse(x, y + half, rx, ry, 0, 0, Math.PI);
    ctx.closePath();
    ctx.fill();
    ctx.globalAlpha /= 0.45;
  }
  ctx.setLineDash(dashed ? [2, 1.6] : []);
  ctx.beginPath();
  ctx.ellipse(x, y - half, rx, ry, 0, 0, Math.PI * 2);
  ctx.moveTo(x - rx, y - half);
  ctx.lineTo(x - rx, y + half);
  ctx.ellipse(x, y + half, rx, ry, 0, Math.PI, 0, true);
  ctx.lineTo(x + rx, y - half);
  ctx.stroke();
  ctx.setLineDash([]);
}

function drawKey(ctx: Context2D, x: number, y: number, size: number): void {
  const radius = size * 0.19;
  ctx.setLineDash([]);
  ctx.beginPath();
  ctx.arc(x - size * 0.2, y, radius, 0, Math.PI * 2);
  ctx.moveTo(x - size * 0.2 + radius, y);
  ctx.lineTo(x + size * 0.42, y);
  ctx.lineTo(x + size * 0.42, y + size * 0.2);
  ctx.moveTo(x + size * 0.2, y);
  ctx.lineTo(x + size * 0.2, y + size * 0.16);
  ctx.stroke();
}

function drawPage(ctx: Context2D, x: number, y: number, size: number): void {
  const [w, h, fold] = [size * 0.3, size * 0.4, size * 0.22];
  ctx.setLineDash([]);
  ctx.beginPath();
  ctx.moveTo(x - w, y - h);
  ctx.lineTo(x + w - fold, y - h);
  ctx.lineTo(x + w, y - h + fold);
  ctx.lineTo(x + w, y + h);
  ctx.lineTo(x - w, y + h);
  ctx.closePath();
  ctx.moveTo(x - w * 0.45, y);
  ctx.lineTo(x + w * 0.45, y);
  ctx.moveTo(x - w * 0.45, y + h * 0.45);
  ctx.lineTo(x + w * 0.45, y + h * 0.45);
  ctx.stroke();
}
