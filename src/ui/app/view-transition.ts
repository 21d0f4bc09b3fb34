/**
 * Animates the switch between views on a canvas: each node and task moves to its new position, shape and colour, and
 * the rest fades. An interrupted transition continues from where it is. With reduced motion there is none.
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
/** The new view itself fades in from this progress on. Progress runs from 0 to 1. */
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
  #current: Switch | null = null;
  #frameId = 0;
  readonly #unsubscribe: () => void;
  readonly #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

  constructor(canvas: HTMLCanvasElement, content: HTMLElement) {
    this.#canvas = canvas;
    this.#content = content;
    this.#unsubscribe = useCluster.subscribe((state, before) => {
      if (state.view !== before.view) this.#begin(before.view, state.view);
      else if (state.sessionNumber !== before.sessionNumber) this.finish();
    });
    transitions.add(this);
  }

  dispose(): void {
    this.finish();
    this.#unsubscribe();
    transitions.delete(this);
  }

  /** Shows the new view at once. */
  finish(): void {
    cancelAnimationFrame(this.#frameId);
    this.#current = null;
    this.#content.style.opacity = '';
    this.#canvas.width = 0;
  }

  #begin(from: ViewId, to: ViewId): void {
    if (this.#reducedMotion.matches) return;
    const fromShapes = this.#current ? shownAt(this.#current, this.#currentProgress()) : shapesOf(from);
    if (fromShapes.size === 0) return this.finish();
    this.#current = { from: fromShapes, to, begun: performance.now(), since: null, shapes: new Map() };
    this.#content.style.opacity = '0';
    cancelAnimationFrame(this.#frameId);
    this.#paint();
  }

  #currentProgress(): number {
    const since = this.#current?.since ?? null;
    return since === null ? 0 : Math.min(1, (performance.now() - since) / SWITCH_MS);
  }

  #paint = (): void => {
    const now = this.#current;
    if (!now) return;
    const wall = performance.now();
    if (now.since === null && wall > now.begun) {
      const isLoading = this.#content.querySelector('[aria-busy="true"]') !== null;
      const shapes = isLoading ? now.shapes : shapesOf(now.to);
      if (shapes.size > 0) {
        now.shapes = shapes;
        now.since = wall;
      } else if (wall - now.begun > (isLoading ? PATIENCE_MS : LAYOUT_MS)) return this.finish();
    }
    const share = this.#currentProgress();
    if (share >= 1) return this.finish();
    this.#draw(now, share);
    this.#content.style.opacity = String(Math.max(0, (share - REVEAL) / (1 - REVEAL)));
    this.#frameId = requestAnimationFrame(this.#paint);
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
      const isEntering = !now.from.has(ref);
      const isLeaving = now.since !== null && !now.shapes.has(ref);
      const fade = Math.min(1, share * 1.6);
      const strength = isEntering ? fade : isLeaving ? 1 - fade : 1;
      drawShape(ctx, shape, strength * fades);
    }
  }
}

/** Returns the shapes at this progress of the transition, nodes first so that tasks are drawn over them. */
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
