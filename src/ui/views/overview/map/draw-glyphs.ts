/** The cards' icons for a canvas, each about 13 px wide and centred on a point. */
import type { Point } from '../../../state/geometry.ts';
import { conditionNote, type NodeCondition, SYMBOL, symbolPaths } from '../../canvas/node-condition.ts';
import { drawLine, type Frame, stroke } from './frame.ts';

export function drawCross(frame: Frame, { x, y }: Point, color: string): void {
  for (const dy of [-4, 4])
    drawLine(
      frame,
      [
        { x: x - 4, y: y - dy },
        { x: x + 4, y: y + dy },
      ],
      { color, width: 2 },
    );
}

const SYMBOL_SIZE = 13;

export function drawCondition({ ctx, palette }: Frame, { x, y }: Point, condition: NodeCondition): void {
  ctx.save();
  ctx.translate(x - SYMBOL_SIZE / 2, y - SYMBOL_SIZE / 2);
  ctx.scale(SYMBOL_SIZE / SYMBOL.size, SYMBOL_SIZE / SYMBOL.size);
  ctx.strokeStyle = palette[conditionNote(condition).tone];
  ctx.lineWidth = SYMBOL.strokeWidth;
  ctx.lineCap = ctx.lineJoin = 'round';
  ctx.stroke(new Path2D(symbolPaths[condition]));
  ctx.restore();
}

const CROWN = { x: [-5, -7, -3, 0, 3, 7, 5], y: [3, -5, -2, -7, -2, -5, 3] };

export function drawCrown({ ctx, palette }: Frame, { x, y }: Point): void {
  ctx.beginPath();
  for (const [index, dx] of CROWN.x.entries()) ctx.lineTo(x + dx, y + CROWN.y[index]!);
  ctx.fillStyle = palette.accent;
  ctx.fill();
  ctx.fillRect(x - 5, y + 4.5, 10, 1.5);
}

export function drawHeart(frame: Frame, { x, y }: Point, state: 'sent' | 'missed' | 'awaited'): void {
  const { ctx, palette } = frame;
  const radius = state === 'sent' ? 3.8 : 2.7;
  ctx.beginPath();
  ctx.arc(x - radius * 0.9, y - radius * 0.6, radius, Math.PI * 0.75, Math.PI * 1.85);
  ctx.arc(x + radius * 0.9, y - radius * 0.6, radius, Math.PI * 1.15, Math.PI * 2.25);
  ctx.lineTo(x, y + radius * 1.7);
  ctx.closePath();
  if (state === 'sent') {
    stroke(frame, { color: palette.stage, width: 3 });
    ctx.fillStyle = palette.t2;
    ctx.fill();
  } else if (state === 'missed') {
    ctx.moveTo(x - 5.5, y - 5.5);
    ctx.lineTo(x + 5.5, y + 5.5);
    stroke(frame, { color: palette.danger, width: 1.5 });
  } else stroke(frame, { color: palette.t3, width: 1 });
}

/** Draws an election timer of which the share `left` remains. */
export function drawTimer(frame: Frame, { x, y }: Point, left: number): void {
  const { ctx, palette } = frame;
  const arc = (share: number, color: string): void => {
    ctx.beginPath();
    ctx.arc(x, y, 5, -Math.PI / 2, (2 * share - 0.5) * Math.PI);
    stroke(frame, { color, width: 2.5 });
  };
  arc(1, palette.line);
  arc(Math.max(0, Math.min(1, left)), palette.accent);
}
