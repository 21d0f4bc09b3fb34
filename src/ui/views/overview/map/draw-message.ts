/**
 * Draws messages: their shapes (cached as bitmaps), their lanes, the mark of a lost one, and the numbered steps that replace the
 * flight when motion is reduced.
 */

import type { MessageShape } from '../../../narration/message-shapes.ts';
import type { Point } from '../../../state/geometry.ts';
import { drawCross, drawTick } from './draw-glyphs.ts';
import type { FlightState } from './flights.ts';
import { type AnyContext2D, type Context2D, drawText, fontOf, type MapStyle, type ShapeInk } from './map-style.ts';
import { pointAt, type Route } from './routes.ts';

/** Caches bitmaps by shape and colour. A new theme or pixel density needs a new store. */
export class ShapeStore {
  #bitmaps = new Map<MessageShape, Map<ShapeInk, Map<string, Bitmap>>>();
  #scale = 0;
  readonly #look: MapStyle;
  readonly #density: number;

  constructor(look: MapStyle, density: number) {
    this.#look = look;
    this.#density = density;
  }

  /** Draws a shape centred on a point. */
  draw(ctx: Context2D, shape: MessageShape, label: string, ink: ShapeInk, scale: number, x: number, y: number): void {
    if (scale !== this.#scale) {
      this.#bitmaps.clear();
      this.#scale = scale;
    }
    let byInk = this.#bitmaps.get(shape);
    if (!byInk) {
      byInk = new Map();
      this.#bitmaps.set(shape, byInk);
    }
    let byLabel = byInk.get(ink);
    if (!byLabel) {
      byLabel = new Map();
      byInk.set(ink, byLabel);
    }
    let bitmap = byLabel.get(label);
    if (!bitmap) {
      bitmap = this.#make(shape, label, ink, scale);
      byLabel.set(label, bitmap);
    }
    ctx.drawImage(bitmap.image, x - bitmap.half, y - bitmap.half, bitmap.side, bitmap.side);
  }

  #make(shape: MessageShape, label: string, ink: ShapeInk, scale: number): Bitmap {
    const half = Math.ceil((shape.size * scale * (label ? 1.7 : 1.1)) / 2 + 4);
    const side = Math.ceil(half * 2 * this.#density);
    const canvas = new OffscreenCanvas(side, side);
    const ctx = canvas.getContext('2d')!;
    ctx.scale(this.#density, this.#density);
    ctx.translate(half, half);
    paintShape(ctx, shape, label, ink, scale, this.#look.palette.stage);
    // A bitmap is faster to draw than a canvas, which is copied every time.
    return { image: canvas.transferToImageBitmap(), half, side: side / this.#density };
  }
}

interface Bitmap {
  image: ImageBitmap;
  /** The distance from the bitmap's corner to the shape's centre. */
  half: number;
  side: number;
}

/** Paints a shape around the origin, with a halo in the background colour that separates it from lines. */
function paintShape(
  ctx: AnyContext2D,
  shape: MessageShape,
  label: string,
  ink: ShapeInk,
  scale: number,
  background: string,
): void {
  const size = shape.size * scale;
  tracers[shape.form](ctx, size, label !== '');
  ctx.lineJoin = 'round';
  ctx.strokeStyle = background;
  ctx.lineWidth = 4.5;
  ctx.stroke();
  ctx.fillStyle = shape.filled ? ink.fill : background;
  ctx.fill();
  if (!shape.filled) {
    ctx.strokeStyle = ink.edge ?? ink.fill;
    ctx.lineWidth = size < 10 ? 1.6 : 1.8;
    ctx.stroke();
  } else if (ink.edge) {
    ctx.strokeStyle = ink.edge;
    ctx.lineWidth = 1.2;
    ctx.stroke();
  }
  paintDetail(ctx, shape, label, shape.filled ? ink.on : (ink.edge ?? ink.fill), size);
}

/** Outlines by form, around the origin. */
const tracers: Record<MessageShape['form'], (ctx: AnyContext2D, size: number, labelled: boolean) => void> = {
  ballot: (ctx, size, labelled) => rectangle(ctx, labelled ? size * 1.65 : size, labelled ? size * 1.3 : size, 2),
  beat: (ctx, size) => disc(ctx, size / 2),
  dot: (ctx, size) => disc(ctx, size / 2),
  envelope: (ctx, size) => rectangle(ctx, size, size * 0.72, 1.5),
  crate: (ctx, size) => rectangle(ctx, size, size * 0.86, 1),
  'half-disc'(ctx, size) {
    ctx.beginPath();
    ctx.arc(0, size * 0.25, size / 2, Math.PI, 0);
    ctx.closePath();
  },
  triangle: (ctx, size) =>
    polygon(
      ctx,
      [
        [-0.5, 0.42],
        [0, -0.5],
        [0.5, 0.42],
      ],
      size,
    ),
  slip: (ctx, size) =>
    polygon(
      ctx,
      [
        [-0.4, -0.5],
        [0.15, -0.5],
        [0.4, -0.22],
        [0.4, 0.5],
        [-0.4, 0.5],
      ],
      size,
    ),
  flag: (ctx, size) =>
    polygon(
      ctx,
      [
        [-0.5, -0.5],
        [0.5, -0.2],
        [-0.3, 0.1],
        [-0.3, 0.5],
        [-0.5, 0.5],
      ],
      size,
    ),
  key(ctx, size) {
    ctx.beginPath();
    ctx.arc(-size * 0.15, 0, size * 0.32, 0.35, Math.PI * 2 - 0.35);
    ctx.lineTo(size * 0.55, -size * 0.12);
    ctx.lineTo(size * 0.55, size * 0.12);
    ctx.closePath();
  },
  chevron: (ctx, size) =>
    polygon(
      ctx,
      [
        [-0.5, -0.5],
        [0.1, -0.5],
        [0.5, 0],
        [0.1, 0.5],
        [-0.5, 0.5],
        [-0.1, 0],
      ],
      size,
    ),
};

function rectangle(ctx: AnyContext2D, w: number, h: number, radius: number): void {
  ctx.beginPath();
  ctx.roundRect(-w / 2, -h / 2, w, h, radius);
}

function disc(ctx: AnyContext2D, radius: number): void {
  ctx.beginPath();
  ctx.arc(0, 0, radius, 0, Math.PI * 2);
}

function polygon(ctx: AnyContext2D, points: [number, number][], size: number): void {
  ctx.beginPath();
  for (const [x, y] of points) ctx.lineTo(x * size, y * size);
  ctx.closePath();
}

function paintDetail(ctx: AnyContext2D, shape: MessageShape, label: string, color: string, size: number): void {
  ctx.strokeStyle = color;
  ctx.lineWidth = 1.4;
  if (shape.form === 'envelope') {
    const [w, h] = [size, size * 0.72];
    if (shape.text) centred(ctx, shape.text, Math.max(10, h * 0.8), color, 0);
    else {
      ctx.beginPath();
      ctx.moveTo(-w / 2 + 1, -h / 2 + 1);
      ctx.lineTo(0, h * 0.12);
      ctx.lineTo(w / 2 - 1, -h / 2 + 1);
      ctx.stroke();
    }
  } else if (shape.form === 'ballot') {
    if (label) centred(ctx, label, size * 0.82, color, 0);
    else centred(ctx, '?', size * 0.86, color, 0);
  } else if (shape.form === 'crate') {
    ctx.beginPath();
    for (const y of [-0.16, 0.16]) {
      ctx.moveTo(-size / 2 + 1, size * y);
      ctx.lineTo(size / 2 - 1, size * y);
    }
    ctx.stroke();
  } else if (shape.form === 'slip') {
    ctx.beginPath();
    for (const y of [-0.08, 0.14]) {
      ctx.moveTo(-size * 0.22, size * y);
      ctx.lineTo(size * 0.22, size * y);
    }
    ctx.stroke();
  } else if (shape.answer !== null && size >= 9) {
    const glyph = Math.max(5, size * 0.36);
    if (shape.answer === 'yes') drawTick(ctx, 0, size * 0.03, glyph, color, null, 1.8);
    else drawCross(ctx, 0, size * 0.03, glyph * 0.85, color, null, 1.8);
  }
}

function centred(ctx: AnyContext2D, text: string, size: number, color: string, y: number): void {
  ctx.font = fontOf(size, 750);
  ctx.textAlign = 'center';
  ctx.fillStyle = color;
  ctx.fillText(text, 0, y + size * 0.35);
}

/** Traces the part of a route between the fractions `from` and `to`. */
export function traceRoute(ctx: Context2D, route: Route, from = 0, to = 1): void {
  const [low, high] = [from * route.total, to * route.total];
  let drawing = false;
  for (let index = 0; index < route.points.length; index++) {
    const length = route.lengths[index]!;
    if (length < low || length > high) continue;
    if (!drawing) {
      const start = pointAt(route, from);
      ctx.moveTo(start.x, start.y);
      drawing = true;
    }
    ctx.lineTo(route.points[index]!.x, route.points[index]!.y);
  }
  const end = pointAt(route, to);
  if (!drawing) {
    const start = pointAt(route, from);
    ctx.moveTo(start.x, start.y);
  }
  ctx.lineTo(end.x, end.y);
}

export interface MessageContext {
  ctx: Context2D;
  look: MapStyle;
  shapes: ShapeStore;
  scale: number;
  reducedMotion: boolean;
}

/** Draws one message in its state of flight on a route in screen pixels. */
export function drawFlight(
  { ctx, look, shapes, scale, reducedMotion }: MessageContext,
  shape: MessageShape,
  label: string,
  ink: ShapeInk,
  route: Route,
  state: FlightState,
  strength: number,
): void {
  if (state.phase === 'flying') {
    if (reducedMotion) {
      drawSteps(ctx, look, shapes, shape, label, ink, route, state.share, scale, strength);
      return;
    }
    const at = pointAt(route, state.share);
    ctx.globalAlpha = strength * state.pale;
    shapes.draw(ctx, shape, label, ink, scale, at.x, at.y);
  } else if (state.phase === 'streak') {
    ctx.globalAlpha = strength * state.strength * (shape.quiet ? 0.55 : 0.9);
    ctx.strokeStyle = look.palette.t2;
    ctx.lineWidth = shape.quiet ? 1 : 1.6;
    ctx.setLineDash([]);
    ctx.beginPath();
    traceRoute(ctx, route);
    ctx.stroke();
    const at = pointAt(route, 0.86);
    shapes.draw(ctx, shape, label, ink, scale, at.x, at.y);
  } else if (state.phase === 'lost') {
    const at = pointAt(route, state.share);
    const left = state.strength;
    ctx.globalAlpha = strength * left * 0.8;
    ctx.strokeStyle = look.palette.line2;
    ctx.lineWidth = 1;
    ctx.setLineDash([2, 5]);
    ctx.beginPath();
    traceRoute(ctx, route, state.share, 1);
    ctx.stroke();
    ctx.setLineDash([]);
    ctx.globalAlpha = strength * left * 0.5;
    shapes.draw(ctx, shape, label, ink, scale, at.x, at.y);
    ctx.globalAlpha = strength * left;
    drawCross(ctx, at.x, at.y, Math.max(9, shape.size * scale * 0.9), look.palette.t1, look.palette.stage, 2.6);
  }
  ctx.globalAlpha = 1;
}

/** Returns a point left of the direction of travel, so that the numbers of the two directions do not overlap. */
function besideLane({ x, y, angle }: Point & { angle: number }): Point {
  return { x: x + Math.sin(angle) * 7, y: y - Math.cos(angle) * 7 };
}

/** Draws three numbered positions along the route, with the message at one of them. */
function drawSteps(
  ctx: Context2D,
  look: MapStyle,
  shapes: ShapeStore,
  shape: MessageShape,
  label: string,
  ink: ShapeInk,
  route: Route,
  share: number,
  scale: number,
  strength: number,
): void {
  const step = Math.min(2, Math.floor(share * 3));
  ctx.globalAlpha = strength;
  for (let index = 0; index < 3; index++) {
    const at = besideLane(pointAt(route, [0.16, 0.5, 0.84][index]!));
    if (index === step) {
      shapes.draw(ctx, shape, label, ink, scale, at.x, at.y);
      continue;
    }
    ctx.beginPath();
    ctx.arc(at.x, at.y, 7, 0, Math.PI * 2);
    ctx.fillStyle = look.palette.stage;
    ctx.fill();
    ctx.strokeStyle = look.palette.line2;
    ctx.lineWidth = 1;
    ctx.stroke();
    drawText(ctx, String(index + 1), at.x, at.y + 4.2, {
      size: 12,
      weight: 650,
      color: look.palette.t2,
      align: 'center',
    });
  }
  ctx.globalAlpha = 1;
}
