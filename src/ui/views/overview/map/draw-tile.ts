/** Draws a task with the fills and edges that `overview.css` gives its look. */
import { inkOnFill, serviceIdentity } from '../../../look/identity.ts';
import type { Box } from '../../../state/geometry.ts';
import type { Tile } from '../model/tiles.ts';
import { drawBox, drawText, type Edge, type Frame, stroke } from './frame.ts';
import { type MapTile, wholeTile } from './steady-tile.ts';

export interface TileStyle {
  fill: string;
  edge: Edge;
  ink: string;
  /** The one colour of a tile that is too small for an edge. */
  speck: string;
  /** An earlier service has the same hue. */
  isMarked?: boolean;
}

export function tileStyle({ look, hueIndex, outdated }: MapTile, { theme, palette }: Frame): TileStyle {
  const { fill, edge, ink, striped: isMarked } = serviceIdentity(hueIndex, theme);
  const { stage, danger, t1 } = palette;
  const dashed = (color: string, width = 1.5): Edge => ({ color, width, isDashed: true });
  switch (look) {
    case 'running': {
      const speck = outdated ? `${fill}73` : fill;
      return { fill, edge: { color: `${edge}8c`, width: 1 }, ink: outdated ? inkOnFill : ink, speck, isMarked };
    }
    case 'ailing':
      return { fill, edge: dashed(danger, 2), ink, speck: danger, isMarked };
    case 'starting':
      return { fill: stage, edge: { color: edge, width: 1.5 }, ink: t1, speck: palette.line2 };
    case 'pending':
    case 'comes':
      return { fill: stage, edge: dashed(edge), ink: t1, speck: palette.line2 };
    case 'failed':
    case 'goes':
      return { fill: palette.dangerSoft, edge: dashed(danger), ink: danger, speck: danger };
    case 'unconfirmed':
      return { fill: stage, edge: dashed(danger), ink: t1, speck: palette.line2 };
    case 'ended':
      return { fill: stage, edge: dashed(palette.line2, 1), ink: palette.t3, speck: palette.line };
  }
}

export function drawTile(frame: Frame, tile: MapTile, box: Box, style = tileStyle(tile, frame)): void {
  const { ctx } = frame;
  const { x, y, w, h } = box;
  if (h < 10) {
    // Plain rectangles are several times cheaper than paths, and there are thousands.
    const [left, top] = [Math.round(x), Math.round(y)];
    if (h >= 5 && tile.look !== 'running') {
      drawBox(frame, { x: left, y: top, w, h }, 0, style.fill, { color: style.edge.color, width: 1 });
      return;
    }
    ctx.fillStyle = style.speck;
    ctx.fillRect(left, top, Math.max(1, Math.round(x + w) - left), Math.max(1, Math.round(y + h) - top));
    return;
  }
  // Dashes would break up a small tile.
  const edge = h < 14 && style.edge.isDashed ? { color: style.edge.color, width: 1 } : style.edge;
  drawBox(frame, box, Math.min(7, h / 4), style.fill, edge);
  if (tile.outdated && tile.look === 'running') drawBox(frame, box, Math.min(7, h / 4), '#ffffff99');
  if (style.isMarked) drawStripes(frame, { ...box, w: 7 }, 4, { color: style.ink, width: 1 });
  if (w >= 26) drawWords(frame, wholeTile(tile), box, style.ink);
}

function drawWords(frame: Frame, { label, initial, states, look, isPlain }: Tile, box: Box, color: string): void {
  if (box.w === box.h) {
    drawText(frame, [initial], box, { color, weight: 700, align: 0.5 });
    return;
  }
  const hasState = box.h >= 36 && !isPlain;
  const line = { x: box.x + 6, y: box.y + (hasState ? 4 : 0), w: box.w - 7, h: hasState ? 16 : box.h };
  const width = drawText(frame, [label, `…${label.slice(-8)}`, initial], line, { color, weight: 700 });
  if (look === 'failed') frame.ctx.fillRect(line.x, line.y + line.h / 2, width, 1);
  if (hasState) drawText(frame, states, { ...line, y: line.y + line.h }, { color });
}

function drawStripes(frame: Frame, box: Box, pitch: number, edge: Edge): void {
  const { ctx } = frame;
  const [x, y, w, h] = [box.x + 2, box.y + 2, box.w - 4, box.h - 4];
  ctx.beginPath();
  for (let reach = pitch / 2; reach < w + h; reach += pitch) {
    ctx.moveTo(x + Math.min(reach, w), y + Math.max(0, reach - w));
    ctx.lineTo(x + Math.max(0, reach - h), y + Math.min(reach, h));
  }
  stroke(frame, edge);
}
