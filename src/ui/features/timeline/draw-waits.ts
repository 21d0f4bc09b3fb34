/** Plots the waiting time behind the strip's bars. The curve is red where answers are slow. */
import type { Micros } from '../../../protocol/events.ts';
import { LONG_WAIT } from '../../../protocol/request-history.ts';
import type { Palette } from '../../look/palette.ts';

/** The strip's height stands for at least this, so that quick answers stay low. */
const LEAST_SCALE: Micros = 2_000_000;

export interface PlacedWait {
  x: number;
  wait: Micros;
}

/** `floor` is the y of no wait. */
export function drawWaits(
  ctx: CanvasRenderingContext2D,
  points: readonly PlacedWait[],
  floor: number,
  palette: Palette,
): void {
  const scale = Math.max(LEAST_SCALE, ...points.map(({ wait }) => wait));
  const yOf = ({ wait }: PlacedWait): number => floor - (wait / scale) * (floor - 1);
  ctx.save();
  ctx.lineWidth = 1.5;
  for (const [index, to] of points.slice(1).entries()) {
    const from = points[index]!;
    const colour = Math.max(from.wait, to.wait) >= LONG_WAIT ? palette.danger : palette.t2;
    ctx.strokeStyle = colour;
    ctx.fillStyle = `${colour}30`;
    ctx.beginPath();
    ctx.moveTo(from.x, yOf(from));
    ctx.lineTo(to.x, yOf(to));
    ctx.stroke();
    ctx.lineTo(to.x, floor);
    ctx.lineTo(from.x, floor);
    ctx.fill();
  }
  ctx.restore();
}
