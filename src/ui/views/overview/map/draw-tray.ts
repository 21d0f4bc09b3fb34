/** Draws the tray of tasks without a node. */
import { t } from '@lingui/core/macro';
import type { Emphasis } from './draw-node.ts';
import { drawTask } from './draw-task.ts';
import { type Context2D, drawText, type MapStyle } from './map-style.ts';
import type { TrayMark } from './scene.ts';

/** Draws an open box with the first few tasks, and their total above it. */
export function drawTray(
  ctx: Context2D,
  tray: TrayMark,
  x: number,
  y: number,
  w: number,
  h: number,
  look: MapStyle,
  emphasis: Emphasis,
): void {
  const { palette } = look;
  const left = Math.round(x) + 0.5;
  const right = Math.round(x + w) - 0.5;
  const foot = Math.round(y + h) + 1.5;
  ctx.strokeStyle = palette.t1;
  ctx.lineWidth = 1.5;
  ctx.setLineDash([]);
  const wall = Math.min(14, h * 0.4);
  ctx.beginPath();
  ctx.moveTo(left, foot - wall);
  ctx.lineTo(left, foot);
  ctx.lineTo(right, foot);
  ctx.lineTo(right, foot - wall);
  ctx.stroke();
  for (const task of tray.tasks) {
    ctx.globalAlpha = emphasis.task(task);
    drawTask(ctx, task, x, y, look);
  }
  ctx.globalAlpha = 1;
  const style = { size: 12, weight: 650, color: palette.t1, align: 'center', halo: palette.stage } as const;
  // The gap between two managers has room for one word, so the number goes above it.
  drawText(ctx, t`waiting`, x + w / 2, y - 3, style);
  if (tray.more > 0) drawText(ctx, String(tray.total), x + w / 2, y - 16, style);
}
