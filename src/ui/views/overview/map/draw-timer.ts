/** Draws the election timer beside a manager's name. */
import type { TimerArcs } from './election-timer.ts';
import type { Context2D, MapStyle } from './map-style.ts';

const top = -Math.PI / 2;

/** A ring of radius `radius` around `x`, `y`. */
export function drawTimer(ctx: Context2D, arcs: TimerArcs, x: number, y: number, radius: number, look: MapStyle): void {
  const { palette } = look;
  const large = radius > 20;
  const width = large ? Math.max(3, radius * 0.097) : Math.max(2, radius * 0.34);
  ctx.setLineDash([]);
  ctx.lineCap = 'butt';
  ctx.strokeStyle = palette.line2;
  ctx.lineWidth = 1;
  ctx.beginPath();
  ctx.arc(x, y, radius, 0, Math.PI * 2);
  ctx.stroke();
  if (arcs.tail) {
    ctx.globalAlpha = 0.55;
    ctx.strokeStyle = palette.t3;
    ctx.lineWidth = width;
    ctx.beginPath();
    ctx.arc(x, y, radius, top + arcs.tail[0] + (large ? 0.03 : 0), top + arcs.tail[1]);
    ctx.stroke();
    ctx.globalAlpha = 1;
  }
  ctx.strokeStyle = palette.t1;
  ctx.lineWidth = width;
  const gap = large ? 0.03 : 0;
  for (const [from, to] of joined(arcs.marks, large)) {
    if (to - from <= 2 * gap) continue;
    ctx.beginPath();
    ctx.arc(x, y, radius, top + from + gap, top + to - gap);
    ctx.stroke();
  }
  const [inner, outer] = large ? [radius - width * 1.0, radius + width * 1.15] : [radius - width, radius + width];
  const [dx, dy] = [Math.cos(top + arcs.end), Math.sin(top + arcs.end)];
  ctx.lineWidth = large ? 2 : 1.5;
  ctx.beginPath();
  ctx.moveTo(x + dx * inner, y + dy * inner);
  ctx.lineTo(x + dx * outer, y + dy * outer);
  ctx.stroke();
}

/** In a small ring the marks merge into one arc. */
function joined(marks: [number, number][], large: boolean): [number, number][] {
  if (large || marks.length === 0) return marks;
  return [[marks[0]![0], marks.at(-1)![1]]];
}
