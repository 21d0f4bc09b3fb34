/**
 * The transition between views: each node and task moves from its old place, shape and colour to the new ones, and whatever only one
 * view has fades. An interrupted transition continues from where it is. With reduced motion there is none.
 */
import { interpolateRgb } from 'd3-interpolate';
import type { ObjectRef } from '../../../protocol/events.ts';
import { type Lens, useWorld } from '../../state/world.ts';
import { elementThings } from './element-things.ts';
import { paintedThings, switches, type Thing } from './lens-things.ts';
import { type Brush, fontOf } from './stage-look.ts';

const SWITCH_MS = 400;
/** How long to wait for a view whose code is loading, and for a loaded one to show a node or task. */
const PATIENCE_MS = 1200;
const LAYOUT_MS = 100;
/** The new view itself fades in from this share of the time on. */
const REVEAL = 0.7;

type Things = ReadonlyMap<ObjectRef, Thing>;

/** With more shapes than this, only the nodes move. */
const MAX_MOVING = 900;

/** Returns the shapes of the view that is on the page now. */
function thingsOf(lens: Lens): Things {
  const painted = paintedThings(lens);
  const things = painted.length > 0 ? painted : elementThings();
  const moving = things.length > MAX_MOVING ? things.filter(({ ref }) => ref.startsWith('machine:')) : things;
  return new Map(moving.map((thing) => [thing.ref, thing]));
}

interface Switch {
  from: Things;
  to: Lens;
  begun: number;
  /** When the new view's shapes were known; null until then. */
  since: number | null;
  things: Things;
}

export class LensSwitch {
  readonly #canvas: HTMLCanvasElement;
  readonly #content: HTMLElement;
  #now: Switch | null = null;
  #request = 0;
  readonly #stop: () => void;
  readonly #still = matchMedia('(prefers-reduced-motion: reduce)');

  constructor(canvas: HTMLCanvasElement, content: HTMLElement) {
    this.#canvas = canvas;
    this.#content = content;
    this.#stop = useWorld.subscribe((state, before) => {
      if (state.lens !== before.lens) this.#begin(before.lens, state.lens);
      else if (state.worldNumber !== before.worldNumber) this.finish();
    });
    switches.add(this);
  }

  dispose(): void {
    this.finish();
    this.#stop();
    switches.delete(this);
  }

  /** Shows the new view at once. */
  finish(): void {
    cancelAnimationFrame(this.#request);
    this.#now = null;
    this.#content.style.opacity = '';
    this.#canvas.width = 0;
  }

  #begin(from: Lens, to: Lens): void {
    if (this.#still.matches) return;
    const now = this.#now ? shownAt(this.#now, this.#shareNow()) : thingsOf(from);
    if (now.size === 0) return this.finish();
    this.#now = { from: now, to, begun: performance.now(), since: null, things: new Map() };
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
      const things = isLoading ? now.things : thingsOf(now.to);
      if (things.size > 0) Object.assign(now, { things, since: wall });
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
    const brush = this.#canvas.getContext('2d');
    if (!brush) return;
    brush.scale(density, density);
    const fades = share > REVEAL ? 1 - (share - REVEAL) / (1 - REVEAL) : 1;
    for (const [ref, thing] of shownAt(now, share)) {
      const [was, is] = [now.from.has(ref), now.since === null || now.things.has(ref)];
      const strength = was && is ? 1 : was ? Math.max(0, 1 - share * 1.6) : Math.min(1, share * 1.6);
      drawThing(brush, thing, strength * fades);
    }
  }
}

/** Returns the shapes at a share of the transition, nodes first so that tasks are drawn over them. */
function shownAt({ from, things }: Switch, share: number): Map<ObjectRef, Thing> {
  // Slow at both ends.
  const eased = share < 0.5 ? 4 * share ** 3 : 1 - (-2 * share + 2) ** 3 / 2;
  const shown = new Map<ObjectRef, Thing>();
  for (const [ref, thing] of from) {
    const goal = things.get(ref);
    shown.set(ref, goal ? between(thing, goal, eased) : thing);
  }
  for (const [ref, thing] of things) if (!shown.has(ref)) shown.set(ref, thing);
  return new Map([...shown].sort(([a], [b]) => Number(a.startsWith('task:')) - Number(b.startsWith('task:'))));
}

/** Interpolates between two shapes of an object. */
export function between(a: Thing, b: Thing, share: number): Thing {
  const mix = (from: number, to: number): number => from + (to - from) * share;
  const isNear = share < 0.5;
  return {
    ...(isNear ? a : b),
    box: { x: mix(a.box.x, b.box.x), y: mix(a.box.y, b.box.y), w: mix(a.box.w, b.box.w), h: mix(a.box.h, b.box.h) },
    point: mix(a.point, b.point),
    radius: mix(a.radius, b.radius),
    fill: interpolateRgb(a.fill, b.fill)(share),
    edge: interpolateRgb(a.edge, b.edge)(share),
    ink: interpolateRgb(a.ink, b.ink)(share),
    size: mix(a.size, b.size),
  };
}

function drawThing(brush: Brush, thing: Thing, strength: number): void {
  if (strength <= 0.01) return;
  const { x, y, w, h } = thing.box;
  brush.globalAlpha = strength;
  brush.beginPath();
  if (thing.point > 0.5) {
    const point = Math.min(thing.point, w / 2);
    brush.moveTo(x + point, y);
    brush.lineTo(x + w - point, y);
    brush.lineTo(x + w, y + h / 2);
    brush.lineTo(x + w - point, y + h);
    brush.lineTo(x + point, y + h);
    brush.lineTo(x, y + h / 2);
    brush.closePath();
  } else brush.roundRect(x, y, w, h, Math.max(0, Math.min(thing.radius, w / 2, h / 2)));
  brush.fillStyle = thing.fill;
  brush.fill();
  brush.strokeStyle = thing.edge;
  brush.lineWidth = 1.5;
  brush.stroke();
  if (thing.label && thing.size >= 8) {
    brush.font = fontOf(thing.size, 700);
    brush.textAlign = thing.centred ? 'center' : 'left';
    brush.fillStyle = thing.ink;
    const at = thing.centred ? { x: w / 2, y: thing.at.y } : thing.at;
    brush.fillText(thing.label, x + at.x, y + Math.min(at.y, h - 2));
  }
  brush.globalAlpha = 1;
}
