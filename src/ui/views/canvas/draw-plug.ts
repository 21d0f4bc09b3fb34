/** The plug of a machine's cable: where it is, and what it looks like. */
import type { Point } from '../../state/geometry.ts';
import type { Box, MachineMark } from './scene.ts';
import type { Brush } from './stage-look.ts';

/** A loose plug lies this far beside its socket, in the gap between machines. */
const LOOSE = 26;

/** The edge that faces the network: a manager's foot, a worker's head. */
export function plugOf(mark: Pick<MachineMark, 'shape'>, box: Box): { socket: Point; loose: Point; out: 1 | -1 } {
  const out = mark.shape === 'hexagon' ? 1 : -1;
  const socket = { x: box.x + Math.round(box.w / 2), y: out > 0 ? box.y + box.h : box.y };
  return { socket, loose: { x: socket.x + LOOSE, y: socket.y + out * 4 }, out };
}

/** On tiles there is no room for a plug, and on a watched machine nobody can pull one. */
export function hasPlug(mark: Pick<MachineMark, 'level' | 'facts'>): boolean {
  return mark.level !== 'dot' && !mark.facts.watched;
}

/** A plug in its socket, or its loose end beside it; `out`: the direction away from the machine. */
export function drawPlug(brush: Brush, at: Point, out: 1 | -1, small: boolean, color: string, ground: string): void {
  const [w, h] = small ? [8, 4] : [12, 6];
  brush.setLineDash([]);
  brush.fillStyle = color;
  brush.fillRect(at.x - 1, out > 0 ? at.y + h - 1 : at.y - h - 2, 2, 3);
  brush.beginPath();
  brush.roundRect(at.x - w / 2, out > 0 ? at.y - 1 : at.y - h + 1, w, h, 1.5);
  brush.fill();
  if (small) return;
  brush.fillStyle = ground;
  for (const pin of [-3, 0, 3]) brush.fillRect(at.x + pin - 0.5, out > 0 ? at.y + 1 : at.y - h + 3, 1, 2);
}
