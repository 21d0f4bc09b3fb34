/**
 * Draws a task as a square. The hue shows its service; fill, outline and icon show its state. Small squares drop the text, then the
 * icon, but stay hollow, half or full.
 */
import type { Identity } from '../../../look/identity.ts';
import { drawBarred, drawCross, drawTick } from './draw-glyphs.ts';
import { type Context2D, drawText, type MapStyle } from './map-style.ts';
import { nameSizeIn, shortSizeIn, slotSizeIn } from './node-layout.ts';
import type { TaskGroup, TaskMark, TaskWords } from './scene.ts';
import { isStandalone } from './standalone-containers.ts';

/** Draws a square at its box, moved by `x`, `y`. */
export function drawTask(ctx: Context2D, mark: TaskMark, x: number, y: number, look: MapStyle): void {
  const identity = look.service(mark.service.hueIndex);
  const side = mark.box.w;
  const left = crisp(x + mark.box.x);
  const top = crisp(y + mark.box.y);
  if (side < 9) {
    drawSpeck(ctx, mark, left, top, side, identity, look);
    return;
  }
  drawBody(ctx, mark, left, top, side, identity, look);
  drawLabel(ctx, mark, left, top, side, identity, look);
  if (mark.look.flagged) drawFlag(ctx, mark, left, top, side, look);
  drawEnd(ctx, mark, left, top, side, look);
}

/** On whole pixels, so that edges are sharp. */
const crisp = (value: number): number => Math.round(value);

function drawSpeck(
  ctx: Context2D,
  mark: TaskMark,
  x: number,
  y: number,
  side: number,
  identity: Identity,
  look: MapStyle,
): void {
  const { kind, progress } = mark.look;
  const s = Math.max(1, side);
  ctx.setLineDash([]);
  if (kind === 'running') {
    ctx.fillStyle = look.theme === 'light' && s >= 5 ? identity.edge : identity.fill;
    ctx.fillRect(x, y, s, s);
    if (look.theme === 'light' && s >= 5) {
      ctx.fillStyle = identity.fill;
      ctx.fillRect(x + 1, y + 1, s - 2, s - 2);
    }
    if (identity.striped && s >= 4) {
      ctx.fillStyle = identity.ink;
      ctx.fillRect(x, y + s / 2 - 0.5, s, 1);
    }
    return;
  }
  ctx.strokeStyle = identity.edge;
  ctx.lineWidth = 1;
  if (kind === 'working') {
    ctx.fillStyle = identity.fill;
    ctx.fillRect(x, y + s * (1 - progress), s, s * progress);
  }
  if (kind === 'planned') ctx.setLineDash([1.5, 1]);
  if (kind === 'expected') ctx.setLineDash([1, 1]);
  if (kind === 'lost' || kind === 'dark' || kind === 'ended') ctx.setLineDash([1, 1.5]);
  ctx.strokeRect(x + 0.5, y + 0.5, s - 1, s - 1);
  ctx.setLineDash([]);
  if (kind === 'lost' && s >= 5) drawCross(ctx, x + s / 2, y + s / 2, s - 2, look.palette.t2, null, 1);
}

/** Draws tasks of about a pixel each as a block with one strip per row. Those that do not run are darker dots in it. */
export function drawDenseGroup(ctx: Context2D, group: TaskGroup, x: number, y: number, look: MapStyle): void {
  const { marks, columns, dot, service } = group;
  const fill = ({ box }: TaskMark, count: number): void => {
    const [left, top] = [crisp(x + box.x), crisp(y + box.y)];
    ctx.fillRect(left, top, crisp(x + box.x + count * dot) - left, crisp(y + box.y + dot) - top);
  };
  ctx.fillStyle = look.service(service.hueIndex).fill;
  for (let first = 0; first < marks.length; first += columns)
    fill(marks[first]!, Math.min(columns, marks.length - first));
  for (const mark of marks) {
    if (mark.look.kind === 'running') continue;
    ctx.fillStyle = look.palette.t1;
    fill(mark, 1);
  }
}

function drawBody(
  ctx: Context2D,
  mark: TaskMark,
  x: number,
  y: number,
  side: number,
  identity: Identity,
  look: MapStyle,
): void {
  const radius = side >= 30 ? 4 : side >= 18 ? 3 : 2;
  const { kind, stillRuns, progress, glyph } = mark.look;
  const thin = side < 20;
  const width = kind === 'planned' || kind === 'working' ? (thin ? 1.5 : 2) : 1.5;
  traceSquare(ctx, mark, x + width / 2, y + width / 2, side - width, radius);
  if (kind === 'running') {
    ctx.fillStyle = identity.fill;
    ctx.fill();
    if (identity.striped) drawStripe(ctx, x, y, side, identity);
  } else if (kind !== 'dark' && kind !== 'lost') {
    ctx.fillStyle = look.palette.stage;
    ctx.fill();
  }
  if (stillRuns) {
    ctx.globalAlpha *= 0.38;
    ctx.fillStyle = identity.fill;
    ctx.fill();
    ctx.globalAlpha /= 0.38;
  }
  ctx.setLineDash(dashOf(kind, glyph, thin));
  ctx.strokeStyle = identity.edge;
  ctx.lineWidth = width;
  traceSquare(ctx, mark, x + width / 2, y + width / 2, side - width, radius);
  ctx.stroke();
  ctx.setLineDash([]);
  if (kind === 'working') drawBar(ctx, x, y, side, progress, identity);
}

/** A task has round corners, a standalone container bevelled ones. */
function traceSquare(ctx: Context2D, mark: TaskMark, x: number, y: number, side: number, radius: number): void {
  ctx.beginPath();
  if (!isStandalone(mark.task)) {
    ctx.roundRect(x, y, side, side, radius);
    return;
  }
  const cut = side * 0.2;
  const [right, foot] = [x + side, y + side];
  ctx.moveTo(x + cut, y);
  ctx.lineTo(right - cut, y);
  ctx.lineTo(right, y + cut);
  ctx.lineTo(right, foot - cut);
  ctx.lineTo(right - cut, foot);
  ctx.lineTo(x + cut, foot);
  ctx.lineTo(x, foot - cut);
  ctx.lineTo(x, y + cut);
  ctx.closePath();
}

function dashOf(kind: TaskMark['look']['kind'], glyph: TaskMark['look']['glyph'], thin: boolean): number[] {
  if (kind === 'planned') return thin ? [3, 2] : [5, 3];
  if (kind === 'expected') return [2, 2];
  if (kind === 'lost' || kind === 'dark') return thin ? [1.5, 2] : [1.5, 3];
  if (kind === 'ended' && (glyph === 'cross' || glyph === 'barred')) return thin ? [1.5, 2] : [1.5, 3];
  return [];
}

/** Seventh service and later: the same hue with a diagonal stripe. */
function drawStripe(ctx: Context2D, x: number, y: number, side: number, identity: Identity): void {
  ctx.save();
  ctx.clip();
  ctx.globalAlpha *= 0.28;
  ctx.strokeStyle = identity.ink;
  ctx.lineWidth = side * 0.16;
  ctx.beginPath();
  ctx.moveTo(x - side * 0.1, y + side * 0.75);
  ctx.lineTo(x + side * 0.75, y - side * 0.1);
  ctx.moveTo(x + side * 0.4, y + side * 1.1);
  ctx.lineTo(x + side * 1.1, y + side * 0.4);
  ctx.stroke();
  ctx.restore();
}

/** The bar at the foot fills while the node works on the task. */
function drawBar(ctx: Context2D, x: number, y: number, side: number, progress: number, identity: Identity): void {
  const height = Math.max(3, side * 0.085);
  const inset = side >= 20 ? 3 : 2;
  const top = y + side - inset - height;
  const width = side - 2 * inset;
  ctx.fillStyle = identity.fill;
  ctx.fillRect(x + inset, top, width * progress, height);
  ctx.strokeStyle = identity.edge;
  ctx.lineWidth = 1;
  ctx.strokeRect(x + inset + 0.5, top + 0.5, width - 1, height - 1);
}

function drawLabel(
  ctx: Context2D,
  mark: TaskMark,
  x: number,
  y: number,
  side: number,
  identity: Identity,
  look: MapStyle,
): void {
  const [first, second] = mark.label;
  if (first === undefined) return;
  const { kind } = mark.look;
  const color =
    kind === 'running'
      ? identity.ink
      : kind === 'lost' || kind === 'dark' || kind === 'ended'
        ? look.palette.t3
        : look.palette.t1;
  const lift = kind === 'working' ? side * 0.06 : 0;
  const middle = x + side / 2;
  if (second !== undefined) {
    drawText(ctx, first, middle, y + side * 0.49 - lift, {
      size: slotSizeIn(side),
      weight: 700,
      color,
      align: 'center',
    });
    drawText(ctx, second, middle, y + side * 0.83 - lift * 2, {
      size: nameSizeIn(side),
      weight: 600,
      color,
      align: 'center',
    });
    return;
  }
  const size = first === mark.service.name ? nameSizeIn(side) : shortSizeIn(side, first);
  drawText(ctx, first, middle, y + side / 2 + size * 0.35 - lift, { size, weight: 700, color, align: 'center' });
}

/** A folded corner marks a task whose desired state differs from its current state. */
function drawFlag(ctx: Context2D, mark: TaskMark, x: number, y: number, side: number, look: MapStyle): void {
  const size = Math.max(5, side * 0.28);
  const right = x + side;
  ctx.beginPath();
  ctx.moveTo(right - size - 1.5, y - 1);
  ctx.lineTo(right + 1, y - 1);
  ctx.lineTo(right + 1, y + size + 1.5);
  ctx.closePath();
  ctx.fillStyle = look.palette.stage;
  ctx.fill();
  ctx.beginPath();
  ctx.moveTo(right - size, y);
  ctx.lineTo(right - size, y + size);
  ctx.lineTo(right, y + size);
  ctx.closePath();
  ctx.fillStyle = mark.look.kind === 'running' ? look.service(mark.service.hueIndex).ink : look.palette.t2;
  ctx.fill();
}

/** Draws an ended task's icon: over the upper right corner, or in the middle of a square without text. */
function drawEnd(ctx: Context2D, mark: TaskMark, x: number, y: number, side: number, look: MapStyle): void {
  const glyph = mark.look.glyph;
  if (glyph === null) return;
  const atCorner = mark.label.length > 0;
  const size = atCorner ? Math.max(7, side * 0.21) : side * 0.5;
  const cx = atCorner ? x + side - 3 : x + side / 2;
  const cy = atCorner ? y + 1 : y + side / 2;
  const { t1, stage } = look.palette;
  if (glyph === 'cross') drawCross(ctx, cx, cy, size, t1, stage, side < 24 ? 1.7 : 2.2);
  else if (glyph === 'tick') drawTick(ctx, cx, cy, size * 1.1, t1, stage);
  else if (glyph === 'barred') drawBarred(ctx, cx, cy, size, t1, stage);
  else if (glyph === 'stopped') {
    ctx.fillStyle = stage;
    ctx.fillRect(cx - size / 2 - 2, cy - size / 2 - 2, size + 4, size + 4);
    ctx.fillStyle = t1;
    ctx.fillRect(cx - size / 2, cy - size / 2, size, size);
  } else {
    drawText(ctx, '?', cx, cy + size * 0.6, {
      size: size * 1.6,
      weight: 750,
      color: t1,
      align: 'center',
      halo: stage,
    });
  }
}

/** Draws the state text under task squares. A bracket joins squares that share one text. */
export function drawWords(ctx: Context2D, words: TaskWords, x: number, y: number, size: number, look: MapStyle): void {
  if (words.bracket > 0) {
    const line = Math.round(y + words.y - size - 1) + 0.5;
    ctx.strokeStyle = look.palette.line2;
    ctx.lineWidth = 1;
    ctx.setLineDash([]);
    ctx.beginPath();
    ctx.moveTo(x + words.x - words.bracket, line - 2);
    ctx.lineTo(x + words.x - words.bracket, line);
    ctx.lineTo(x + words.x + words.bracket, line);
    ctx.lineTo(x + words.x + words.bracket, line - 2);
    ctx.stroke();
  }
  drawText(ctx, words.text, x + words.x, y + words.y, { size, weight: 650, color: look.palette.t1, align: 'center' });
}
