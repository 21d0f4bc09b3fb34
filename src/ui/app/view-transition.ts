/**
 * The transition between views: each node and task moves from its old place, shape and colour to the new ones, and whatever only one
 * view has fades. An interrupted transition continues from where it is. With reduced motion there is none.
 */
import { interpolateRgb } from 'd3-interpolate';
import type { ObjectRef } from '../../protocol/events.ts';
import { fontUi } from '../look/palette.ts';
import { useCluster, type ViewId } from '../state/cluster-store.ts';
import { elementShapes } from '../views/canvas/objects/element-shapes.ts';
import { type ObjectShape, paintedShapes, transitions } from '../views/canvas/objects/view-shapes.ts';

const SWITCH_MS = 400;
/** How long to wait for a view whose code is loading, and for a loaded one to show a node or task. */
const PATIENCE_MS = 1200;
const LAYOUT_MS = 100;
/** The new view itself fades in from this share of the time on. */
const REVEAL = 0.7;

type Shapes = ReadonlyMap<ObjectRef, ObjectShape>;

/** With more shapes than this, only the nodes move. */
const MAX_MOVING = 900;

/** Returns the shapes of the view that is on the page now. */
function shapesOf(view: ViewId): Shapes {
  const painted = paintedShapes(view);
  const shapes = painted.length > 0 ? painted : elementShapes();
  const moving = shapes.length > MAX_MOVING ? shapes.filter(({ ref }) => ref.startsWith('machine:')) : shapes;
  return new Map(moving.map((shape) => [shape.ref, shape]));
}

interface Switch {
  from: Shapes;
  to: ViewId;
  begun: number;
  /** When the new view's shapes were known; null until then. */
  since: number | null;
  shapes: Shapes;
}

export class ViewTransition {
  readonly #canvas: HTMLCanvasElement;
  readonly #content: HTMLElement;
  #now: Switch | null = null;
  #request = 0;
  readonly #stop: () => void;
  readonly #still = matchMedia('(prefers-reduced-motion: reduce)');

  constructor(canvas: HTMLCanvasElement, content: HTMLElement) {
    this.#canvas = canvas;
    this.#content = content;
    this.#stop = useCluster.subscribe((state, before) => {
      if (state.view !== before.view) this.#begin(before.view, state.view);
      else if (state.sessionNumber !== before.sessionNumber) this.finish();
    });
    transitions.add(this);
  }

  dispose(): void {
    this.finish();
    this.#stop();
    transitions.delete(this);
  }

  /** Shows the new view at once. */
  finish(): void {
    cancelAnimationFrame(this.#request);
    this.#now = null;
    this.#content.style.opacity = '';
    this.#canvas.width = 0;
  }

  #begin(from: ViewId, to: ViewId): void {
    if (this.#still.matches) return;
    const now = this.#now ? shownAt(this.#now, this.#shareNow()) : shapesOf(from);
    if (now.size === 0) return this.finish();
    this.#now = { from: now, to, begun: performance.now(), since: null, shapes: new Map() };
    this.#content.style.opacity = '0';
    cancelAnimationFrame(this.#request);
    this.#paint();
  }

  #shareNow(): number {
    const since = this.#now?.since ?? null;
    return since === null ? 0 : Math.min(1, (performance.now() - since) / SWITCH_MS);
  }

  #paint = (): void => {
    const now = this.#now;
    if (!now) return;
    const wall = performance.now();
    if (now.since === null && wall > now.begun) {
      const isLoading = this.#content.querySelector('[aria-busy="true"]') !== null;
      const shapes = isLoading ? now.shapes : shapesOf(now.to);
      if (shapes.size > 0) Object.assign(now, { shapes, since: wall });
      else if (wall - now.begun > (isLoading ? PATIENCE_MS : LAYOUT_MS)) return this.finish();
    }
    const share = this.#shareNow();
    if (share >= 1) return this.finish();
    this.#draw(now, share);
    this.#content.style.opacity = String(Math.max(0, (share - REVEAL) / (1 - REVEAL)));
    this.#request = requestAnimationFrame(this.#paint);
  };

  #draw(now: Switch, share: number): void {
    const { offsetWidth: width, offsetHeight: height } = this.#content;
    const density = window.devicePixelRatio || 1;
    this.#canvas.width = Math.round(width * density);
    this.#canvas.height = Math.round(height * density);
    const ctx = this.#canvas.getContext('2d');
    if (!ctx) return;
    ctx.scale(density, density);
    const fades = share > REVEAL ? 1 - (share - REVEAL) / (1 - REVEAL) : 1;
    for (const [ref, shape] of shownAt(now, share)) {
      const [was, is] = [now.from.has(ref), now.since === null || now.shapes.has(ref)];
      const strength = was && is ? 1 : was ? Math.max(0, 1 - share * 1.6) : Math.min(1, share * 1.6);
      drawShape(ctx, shape, strength * fades);
    }
  }
}

/** Returns the shapes at a share of the transition, nodes first so that tasks are drawn over them. */
function shownAt({ from, shapes }: Switch, share: number): Map<ObjectRef, ObjectShape> {
  // Eases in and out.
  const eased = share < 0.5 ? 4 * share ** 3 : 1 - (-2 * share + 2) ** 3 / 2;
  const shown = new Map<ObjectRef, ObjectShape>();
  for (const [ref, shape] of from) {
    const goal = shapes.get(ref);
    shown.set(ref, goal ? between(shape, goal, eased) : shape);
  }
  for (const [ref, shape] of shapes) if (!shown.has(ref)) shown.set(ref, shape);
  return new Map([...shown].sort(([a], [b]) => Number(a.startsWith('task:')) - Number(b.startsWith('task:'))));
}

/** Interpolates between two shapes of an object. */
export function between(a: ObjectShape, b: ObjectShape, share: number): ObjectShape {
  const mix = (from: number, to: number): number => from + (to - from) * share;
  const isNear = share < 0.5;
  return {
    ...(isNear ? a : b),
    box: { x: mix(a.box.x, b.box.x), y: mix(a.box.y, b.box.y), w: mix(a.box.w, b.box.w), h: mix(a.box.h, b.box.h) },
    radius: mix(a.radius, b.radius),
    fill: interpolateRgb(a.fill, b.fill)(share),
    edge: interpolateRgb(a.edge, b.edge)(share),
    ink: interpolateRgb(a.ink, b.ink)(share),
    size: mix(a.size, b.size),
  };
}

function drawShape(ctx: CanvasRenderingContext2D, shape: ObjectShape, strength: number): void {
  if (strength <= 0.01) return;
  const { x, y, w, h } = shape.box;
  ctx.globalAlpha = strength;
  ctx.beginPath();
  ctx.roundRect(x, y, w, h, Math.max(0, Math.min(shape.radius, w / 2, h / 2)));
  ctx.fillStyle = shape.fill;
  ctx.fill();
  ctx.strokeStyle = shape.edge;
  ctx.lineWidth = 1.5;
  ctx.stroke();
  if (shape.label && shape.size >= 8) {
    ctx.font = `700 ${shape.size}px ${fontUi}`;
    ctx.fillStyle = shape.ink;
    ctx.fillText(shape.label, x + shape.at.x, y + Math.min(shape.at.y, h - 2));
  }
  ctx.globalAlpha = 1;
}
