/**
 * Signs of what a machine holds: a volume is a cylinder (full = something is in it, hollow = empty, dashed = no running container mounts it), a
 * secret a key, a config a page.
 */
import { type HoldingMark, signWidth } from './holdings.ts';
import { type Brush, drawText, type StageLook } from './stage-look.ts';

/** Draws one with the machine's upper left corner at `x`, `y`. */
export function drawHolding(
  brush: Brush,
  { holding, text, size, at }: HoldingMark,
  x: number,
  y: number,
  look: StageLook,
): void {
  const { palette } = look;
  const left = x + at.x;
  const base = y + at.y;
  if (holding === null) {
    drawText(brush, text, left, base, { size, weight: 600, color: palette.t3 });
    return;
  }
  const color = holding.idle ? palette.t3 : palette.t2;
  const middle = { x: left + size * 0.42, y: base - size * 0.35 };
  brush.strokeStyle = color;
  brush.fillStyle = color;
  brush.lineWidth = Math.max(1.2, size * 0.1);
  brush.lineJoin = 'round';
  if (holding.kind === 'volume') drawCylinder(brush, middle.x, middle.y, size, !holding.empty, holding.idle);
  else if (holding.kind === 'secret') drawKey(brush, middle.x, middle.y, size);
  else drawPage(brush, middle.x, middle.y, size);
  drawText(brush, text, left + signWidth(size), base, { size, color });
}

function drawCylinder(brush: Brush, x: number, y: number, size: number, full: boolean, dashed: boolean): void {
  const [rx, ry, half] = [size * 0.38, size * 0.15, size * 0.32];
  if (full) {
    brush.globalAlpha *= 0.45;
    brush.beginPath();
    brush.ellipse(x, y - half + ry * 1.6, rx, ry, 0, Math.PI, 0, true);
    brush.lineTo(x + rx, y + half);
    brush.ellipse(x, y + half, rx, ry, 0, 0, Math.PI);
    brush.closePath();
    brush.fill();
    brush.globalAlpha /= 0.45;
  }
  brush.setLineDash(dashed ? [2, 1.6] : []);
  brush.beginPath();
  brush.ellipse(x, y - half, rx, ry, 0, 0, Math.PI * 2);
  brush.moveTo(x - rx, y - half);
  brush.lineTo(x - rx, y + half);
  brush.ellipse(x, y + half, rx, ry, 0, Math.PI, 0, true);
  brush.lineTo(x + rx, y - half);
  brush.stroke();
  brush.setLineDash([]);
}

function drawKey(brush: Brush, x: number, y: number, size: number): void {
  const radius = size * 0.19;
  brush.setLineDash([]);
  brush.beginPath();
  brush.arc(x - size * 0.2, y, radius, 0, Math.PI * 2);
  brush.moveTo(x - size * 0.2 + radius, y);
  brush.lineTo(x + size * 0.42, y);
  brush.lineTo(x + size * 0.42, y + size * 0.2);
  brush.moveTo(x + size * 0.2, y);
  brush.lineTo(x + size * 0.2, y + size * 0.16);
  brush.stroke();
}

function drawPage(brush: Brush, x: number, y: number, size: number): void {
  const [w, h, fold] = [size * 0.3, size * 0.4, size * 0.22];
  brush.setLineDash([]);
  brush.beginPath();
  brush.moveTo(x - w, y - h);
  brush.lineTo(x + w - fold, y - h);
  brush.lineTo(x + w, y - h + fold);
  brush.lineTo(x + w, y + h);
  brush.lineTo(x - w, y + h);
  brush.closePath();
  brush.moveTo(x - w * 0.45, y);
  brush.lineTo(x + w * 0.45, y);
  brush.moveTo(x - w * 0.45, y + h * 0.45);
  brush.lineTo(x + w * 0.45, y + h * 0.45);
  brush.stroke();
}
