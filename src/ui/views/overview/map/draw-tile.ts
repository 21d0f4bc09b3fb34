/** Paints a tile (a task's box) on the map, in screen pixels and in the colours of `task-looks.ts`. */
import { cached } from '../../../../lib/cached.ts';
import { serviceIdentity } from '../../../look/identity.ts';
import type { Box } from '../../../state/geometry.ts';
import { SMALL_FONT_SIZE, TILE_SIZES, type TileSize } from '../../parts/sizes.ts';
import { TASK_LOOKS, type TaskPaint, taskPaint } from '../../parts/task-looks.ts';
import type { Tile } from '../../parts/tile.ts';
import { squareFace, type TileFace, tileFace } from '../../parts/tile-face.ts';
import { drawIcon } from './icons.tsx';
import { drawBox, drawText, type PaintContext, type StrokeStyle, stroke } from './paint-context.ts';
import { fullTile, type MapTile } from './steady-tile.ts';

export interface TileStyle extends TaskPaint {
  size: TileSize;
  /** The one colour of a tile that is too small for an edge. */
  speck: string;
  /** It gets a striped edge, because an earlier service has the same hue. */
  isMarked: boolean;
}

/** A tile that is less high than this is drawn without text or icon. */
const MIN_HEIGHT_FOR_TEXT = 20;

/** Caches the styles per paint, because mixing colours for a thousand cards is slow. */
const stylesByFrame = new WeakMap<PaintContext, Map<string, TileStyle>>();

export function tileStyle(tile: MapTile, frame: PaintContext, size: TileSize): TileStyle {
  const { theme, palette } = frame;
  const styles = cached(stylesByFrame, frame, () => new Map<string, TileStyle>());
  return cached(styles, `${tile.look} ${tile.hueIndex} ${tile.outdated} ${size}`, () => {
    const paint = taskPaint(tile, size === 'square', theme, (token) => palette[token]);
    const notRunningColor = TASK_LOOKS[tile.look].isAlarming ? palette.danger : palette.line2;
    const speck = tile.look === 'running' ? paint.surface : notRunningColor;
    return { ...paint, size, speck, isMarked: serviceIdentity(tile.hueIndex, theme).striped };
  });
}

/** `face` is the text and icon to show. By default, it is whatever fits the box. */
export function drawTile(frame: PaintContext, tile: MapTile, box: Box, style: TileStyle, face?: TileFace): void {
  const { ctx } = frame;
  const { x, y, w, h } = box;
  const { size, surface, edge: color } = style;
  if (h < 10) {
    // Plain rectangles are several times cheaper than paths, and there are thousands.
    const [left, top] = [Math.round(x), Math.round(y)];
    ctx.fillStyle = style.speck;
    if (h >= 5 && tile.look !== 'running') drawBox(frame, { x: left, y: top, w, h }, 0, surface, { color, width: 1 });
    else ctx.fillRect(left, top, Math.max(1, Math.round(x + w) - left), Math.max(1, Math.round(y + h) - top));
    return;
  }
  // A small tile gets a thin solid edge, because dashes would break it up.
  const edge = h < 14 && style.isDashed ? { color, width: 1 } : { color, width: style.width, isDashed: style.isDashed };
  drawBox(frame, box, Math.min(TILE_SIZES[size].radius, h * 0.3), surface, edge);
  if (style.isMarked) drawStripes(frame, { ...box, w: 7 }, 4, { color: style.ink, width: 1 });
  if (h < MIN_HEIGHT_FOR_TEXT) return;
  const full = fullTile(tile);
  const { measure } = frame.scene;
  // A number that is too long gives way to the icon.
  const square = measure(full.initial, SMALL_FONT_SIZE, 700) <= w ? full : { ...full, initial: '' };
  const fitted = face ?? (size === 'square' ? squareFace(square) : tileFace(full, size, w, measure, false));
  if (fitted) drawFace(frame, full, box, style, fitted);
  if (full.isStandIn) drawStandInMark(frame, box, size);
}

function drawStandInMark(frame: PaintContext, { x, y }: Box, size: TileSize): void {
  const { card, t2, inverse, onInverse } = frame.palette;
  const [side, overhang, fill, ink] = size === 'square' ? [12, 3, card, t2] : [17, 5, inverse, onInverse];
  const disc = { x: x - overhang, y: y - overhang, w: side, h: side };
  drawBox(frame, disc, side / 2, fill);
  drawIcon(frame, 'mark stand-in', disc, 0.72, ink);
}

/** Draws a tile's icon on its coloured square (`chip`), its name, and its state below or after the name. */
function drawFace(frame: PaintContext, { kind, look }: Tile, box: Box, style: TileStyle, face: TileFace): void {
  const { size, lines, type, icon, state } = face;
  const { inset, icon: side, spacing } = TILE_SIZES[size];
  const chip = size === 'square' ? box : { x: box.x + inset, y: box.y + (box.h - side) / 2, w: side, h: side };
  if (icon && size !== 'square') drawBox(frame, chip, side * 0.29, style.chip);
  if (icon) drawIcon(frame, icon === 'state' ? `state ${look}` : `kind ${kind}`, chip, 0.64, style.chipInk);
  const textInset = icon ? inset + side + spacing : 6;
  const left = size === 'square' ? 0 : textInset;
  const hasStateBelow = size === 'large' && state !== '';
  const rowCount = lines.length + Number(hasStateBelow);
  const h = Math.min(15, box.h / rowCount);
  const row = { ...box, x: box.x + left, y: box.y + (box.h - h * rowCount) / 2, h };
  const name = { color: style.ink, weight: 700, size: type, align: size === 'square' ? 0.5 : 0 } as const;
  const [nameWidth = 0] = lines.map((line, index) => drawText(frame, [line], { ...row, y: row.y + index * h }, name));
  const stateBox = hasStateBelow ? { ...row, y: row.y + lines.length * h } : { ...row, x: row.x + nameWidth };
  if (state) drawText(frame, [hasStateBelow ? state : ` · ${state}`], stateBox, { color: style.stateInk, weight: 500 });
}

/** Hatches a box with diagonal lines that are `pitch` pixels apart. */
function drawStripes(frame: PaintContext, box: Box, pitch: number, edge: StrokeStyle): void {
  const { ctx } = frame;
  const [x, y, w, h] = [box.x + 2, box.y + 2, box.w - 4, box.h - 4];
  ctx.beginPath();
  for (let reach = pitch / 2; reach < w + h; reach += pitch) {
    ctx.moveTo(x + Math.min(reach, w), y + Math.max(0, reach - w));
    ctx.lineTo(x + Math.max(0, reach - h), y + Math.min(reach, h));
  }
  stroke(frame, edge);
}
