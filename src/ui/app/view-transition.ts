/**
 * Animates the switch between views on a canvas: each node and task moves to its new position, shape and colour, and
 * the rest fades. An interrupted transition continues from where it is. With reduced motion there is none.
 */
import { interpolateRgb } from 'd3-interpolate';
import type { ObjectRef } from '../../protocol/events.ts';
import { fontUi } from '../look/palette.ts';
import { useCluster, type ViewId } from '../state/cluster-store.ts';
import { elementShapes } from '../views/shared/objects/element-shapes.ts';
import { type ObjectShape, paintedShapes, transitions } from '../views/shared/objects/view-shapes.ts';

const DURATION_MS = 400;
/** How long to wait for a view whose code is loading, and for a loaded one to show a node or task. */
const LOAD_TIMEOUT_MS = 1200;
const LAYOUT_TIMEOUT_MS = 100;
/** The new view itself fades in from this progress on. Progress runs from 0 to 1. */
const FADE_IN_START = 0.7;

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

interface Transition {
  from: Shapes;
  to: ViewId;
  requestedAt: number;
  /** When the new view's shapes were known; null until then. */
  movingSince: number | null;
  shapes: Shapes;
}

export class ViewTransition {
  readonly #canvas: HTMLCanvasElement;
  readonly #content: HTMLElement;
  #current: Transition | null = null;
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
    const fromShapes = this.#current ? shapesAt(this.#current, this.#currentProgress()) : shapesOf(from);
    if (fromShapes.size === 0) return this.finish();
    this.#current = { from: fromShapes, to, requestedAt: performance.now(), movingSince: null, shapes: new Map() };
    this.#content.style.opacity = '0';
    cancelAnimationFrame(this.#frameId);
    this.#paint();
  }

  #currentProgress(): number {
    const since = this.#current?.movingSince ?? null;
    return since === null ? 0 : Math.min(1, (performance.now() - since) / DURATION_MS);
  }

  #paint = (): void => {
    const transition = this.#current;
    if (!transition) return;
    const time = performance.now();
    // The old shapes stand still until the new view has shapes of its own to move to.
    if (transition.movingSince === null && time > transition.requestedAt) {
      const isLoading = this.#content.querySelector('[aria-busy="true"]') !== null;
      const shapes = isLoading ? transition.shapes : shapesOf(transition.to);
      if (shapes.size > 0) {
        transition.shapes = shapes;
        transition.movingSince = time;
      } else if (time - transition.requestedAt > (isLoading ? LOAD_TIMEOUT_MS : LAYOUT_TIMEOUT_MS))
        return this.finish();
    }
    const progress = this.#currentProgress();
    if (progress >= 1) return this.finish();
    this.#draw(transition, progress);
    this.#content.style.opacity = String(Math.max(0, (progress - FADE_IN_START) / (1 - FADE_IN_START)));
    this.#frameId = requestAnimationFrame(this.#paint);
  };

  #draw(transition: Transition, progress: number): void {
    const { offsetWidth: width, offsetHeight: height } = this.#content;
    const density = window.devicePixelRatio || 1;
    this.#canvas.width = Math.round(width * density);
    this.#canvas.height = Math.round(height * density);
    const ctx = this.#canvas.getContext('2d');
    if (!ctx) return;
    ctx.scale(density, density);
    const canvasOpacity = progress > FADE_IN_START ? 1 - (progress - FADE_IN_START) / (1 - FADE_IN_START) : 1;
    for (const [ref, shape] of shapesAt(transition, progress)) {
      const isEntering = !transition.from.has(ref);
      const isLeaving = transition.movingSince !== null && !transition.shapes.has(ref);
      const fade = Math.min(1, progress * 1.6);
      const opacity = isEntering ? fade : isLeaving ? 1 - fade : 1;
      drawShape(ctx, shape, opacity * canvasOpacity);
    }
  }
}

/** Returns the shapes at this progress of the transition, nodes first so that tasks are drawn over them. */
function shapesAt({ from, shapes }: Transition, progress: number): Map<ObjectRef, ObjectShape> {
  // Eases in and out.
  const eased = progress < 0.5 ? 4 * progress ** 3 : 1 - (-2 * progress + 2) ** 3 / 2;
  const shown = new Map<ObjectRef, ObjectShape>();
  for (const [ref, shape] of from) {
    const target = shapes.get(ref);
    shown.set(ref, target ? interpolateShape(shape, target, eased) : shape);
  }
  for (const [ref, shape] of shapes) if (!shown.has(ref)) shown.set(ref, shape);
  return new Map([...shown].sort(([a], [b]) => Number(a.startsWith('task:')) - Number(b.startsWith('task:'))));
}

export function interpolateShape(a: ObjectShape, b: ObjectShape, progress: number): ObjectShape {
  const mix = (from: number, to: number): number => from + (to - from) * progress;
  const isFirstHalf = progress < 0.5;
  return {
    ...(isFirstHalf ? a : b),
    box: { x: mix(a.box.x, b.box.x), y: mix(a.box.y, b.box.y), w: mix(a.box.w, b.box.w), h: mix(a.box.h, b.box.h) },
    radius: mix(a.radius, b.radius),
    fill: interpolateRgb(a.fill, b.fill)(progress),
    edge: interpolateRgb(a.edge, b.edge)(progress),
    ink: interpolateRgb(a.ink, b.ink)(progress),
    size: mix(a.size, b.size),
  };
}

function drawShape(ctx: CanvasRenderingContext2D, shape: ObjectShape, opacity: number): void {
  if (opacity <= 0.01) return;
  const { x, y, w, h } = shape.box;
  ctx.globalAlpha = opacity;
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
