/**
 * Schedules the painting of the map's two canvases. The lower one holds the nodes and is repainted only where rows, size, zoom, theme
 * or selection changed. The upper one is repainted at display rate while messages fly, at the timers' pace while only timers run, and
 * not at all while nothing moves.
 */

import type { Micros, ObjectRef } from '../../../../protocol/events.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { currentPalette, type Theme } from '../../../look/palette.ts';
import type { View } from '../../../state/geometry.ts';
import type { ObjectShape } from '../../canvas/objects/view-shapes.ts';
import { ShapeStore } from './draw-message.ts';
import { emphasisOf, resolveSelection } from './emphasis.ts';
import { Flights } from './flights.ts';
import type { Frame, Moving } from './frame.ts';
import { layoutScene, type Scene } from './layout.ts';
import { mapShapes } from './map-shapes.ts';
import { type Context2D, createMapStyle, createMeasure, forgetFont } from './map-style.ts';
import { clusterAt, paintCluster, paintClusterMoving, Routes } from './paint-map.ts';
import { Stills } from './stills.ts';

/** The page state that the painter depends on. */
export interface MapInput {
  snapshot: Snapshot | null;
  theme: Theme;
  selection: ObjectRef | null;
  picked: readonly ObjectRef[];
  hover: ObjectRef | null;
  focus: ObjectRef | null;
  reducedMotion: boolean;
  playing: boolean;
  rate: number;
}

/** For measurements: milliseconds each paint took, kept only while `window.swarmscopeStageMeter` is an array. */
export interface PaintTiming {
  at: number;
  layoutMs: number;
  staticMs: number;
  movingMs: number;
  machinesPainted: number;
}

declare global {
  interface Window {
    swarmscopeStageMeter?: PaintTiming[];
  }
}

/** While the user zooms a map with more tasks than this, a still image is scaled instead of repainting. */
const MAX_LIVE_TASKS = 3000;
/** The map is repainted when zooming has paused for this long. */
const REST_MS = 140;

/** A timer that restarts is redrawn within this wall time. */
const TIMER_NEWS_MS = 50;

const emptyInput: MapInput = {
  snapshot: null,
  theme: 'dark',
  selection: null,
  picked: [],
  hover: null,
  focus: null,
  reducedMotion: false,
  playing: false,
  rate: 1,
};

export class MapPainter {
  readonly #lower: HTMLCanvasElement;
  readonly #upper: HTMLCanvasElement;
  readonly #lowerCtx: Context2D;
  readonly #upperCtx: Context2D;
  readonly #virtualNow: () => Micros;
  readonly #measure = createMeasure();
  readonly #flights = new Flights();
  readonly #routes = new Routes();
  #input = emptyInput;
  #view: View = { k: 1, x: 0, y: 0 };
  readonly #stills = new Stills();
  /** The wall time at which zooming counts as finished; 0 while the user is not zooming. */
  #restAt = 0;
  /** The last scene of the whole map. */
  #whole: Scene | null = null;
  #width = 0;
  #height = 0;
  #density = 1;
  #frame: Frame | null = null;
  #scene: Scene | null = null;
  /** The scene on the lower canvas; null forces a full repaint. */
  #painted: Scene | null = null;
  #needsLayout = true;
  #needsMoving = true;
  #nextTimerAt = Number.POSITIVE_INFINITY;
  /** The wall time at which the upper canvas was last painted. */
  #movedAt = 0;
  #request = 0;
  #alarm: ReturnType<typeof setTimeout> | undefined;
  #onScene: (scene: Scene | null) => void;

  constructor(
    lower: HTMLCanvasElement,
    upper: HTMLCanvasElement,
    virtualNow: () => Micros,
    onScene: (scene: Scene | null) => void,
  ) {
    this.#lower = lower;
    this.#upper = upper;
    this.#lowerCtx = lower.getContext('2d')!;
    // A desynchronised canvas reaches the screen without a frame of the whole page, which takes a third of the main
    // thread's time without a GPU.
    this.#upperCtx = upper.getContext('2d', { desynchronized: true })!;
    this.#virtualNow = virtualNow;
    this.#onScene = onScene;
  }

  get width(): number {
    return this.#width;
  }

  get height(): number {
    return this.#height;
  }

  get view(): View {
    return this.#view;
  }

  get scene(): Scene | null {
    return this.#scene;
  }

  /** Returns the shapes for the transition between views, or null before the first layout. */
  shapes(): ObjectShape[] | null {
    const look = this.#frame?.look;
    if (!look) return null;
    return this.#scene ? mapShapes(this.#scene, this.#view, look) : null;
  }

  resize(width: number, height: number, density: number): void {
    if (width === this.#width && height === this.#height && density === this.#density) return;
    this.#width = width;
    this.#height = height;
    this.#density = density;
    for (const canvas of [this.#lower, this.#upper]) {
      canvas.width = Math.round(width * density);
      canvas.height = Math.round(height * density);
    }
    for (const ctx of [this.#lowerCtx, this.#upperCtx]) {
      ctx.setTransform(density, 0, 0, density, 0, 0);
      forgetFont(ctx);
    }
    this.#frame = null;
    this.#repaint();
    // A resized canvas is empty: paint in the same frame, so that nothing flickers.
    cancelAnimationFrame(this.#request);
    this.#paint(performance.now());
  }

  /** Repaints with the current palette, after presentation mode was switched. */
  setPalette(): void {
    this.#frame = null;
    this.#repaint();
  }

  /** Lays out again after the fonts have loaded, because every measured width may be wrong. */
  fontsChanged(): void {
    this.#measure.forget();
    this.#scene = null;
    // The shapes' bitmaps have letters in them.
    this.#frame = null;
    this.#repaint();
  }

  update(input: MapInput): void {
    const before = this.#input;
    this.#input = input;
    if (input.snapshot !== before.snapshot) this.#takeSnapshot(before.snapshot);
    if (input.theme !== before.theme || input.reducedMotion !== before.reducedMotion) this.#frame = null;
    if (input.theme !== before.theme) this.#repaint();
    this.#refreshFrame();
    const { selection, picked, hover, focus, playing, rate } = input;
    if (selection !== before.selection || picked !== before.picked || hover !== before.hover || focus !== before.focus)
      this.#needsMoving = true;
    if (playing !== before.playing || rate !== before.rate) this.#needsMoving = true;
    this.#schedule();
  }

  setView(view: View): void {
    const isLarge = (this.#scene?.from.tasks.length ?? 0) > MAX_LIVE_TASKS;
    if (isLarge && this.#restAt === 0 && this.#painted !== null) this.#stills.take(this.#lower, this.#view);
    this.#restAt = isLarge ? performance.now() + REST_MS : 0;
    this.#view = view;
    this.#painted = null;
    // While zoomed in, panning can reveal nodes that are not laid out yet.
    this.#needsLayout = true;
    this.#refreshFrame();
    this.#needsMoving = true;
    this.#schedule();
  }

  /** Returns the object at a point of the map. */
  at(x: number, y: number, slack: number): ObjectRef | null {
    return this.#scene ? clusterAt(this.#scene, this.#view, x, y, slack) : null;
  }

  dispose(): void {
    cancelAnimationFrame(this.#request);
    clearTimeout(this.#alarm);
    this.#request = 0;
  }

  #takeSnapshot(before: Snapshot | null): void {
    const { snapshot } = this.#input;
    if (snapshot === null || (before !== null && snapshot.seed !== before.seed) || snapshot.now < (before?.now ?? 0)) {
      this.#flights.clear();
    }
    if (snapshot && snapshot.messages !== before?.messages)
      this.#flights.take(snapshot.messages, performance.now(), this.#input.playing ? this.#input.rate : 0);
    if (this.#flights.live.size > 0 || !this.#input.playing) this.#needsMoving = true;
    // Every heartbeat restarts a timer. They are redrawn soon, but not for every snapshot.
    if (snapshot?.machines !== before?.machines)
      this.#nextTimerAt = Math.min(this.#nextTimerAt, this.#movedAt + TIMER_NEWS_MS);
    if (!before || !snapshot || !sameRows(before, snapshot)) this.#needsLayout = true;
  }

  #repaint(): void {
    this.#stills.forget();
    this.#whole = null;
    this.#painted = null;
    this.#needsLayout = true;
    this.#needsMoving = true;
    this.#schedule();
  }

  #schedule(): void {
    if (this.#request === 0 && this.#width > 0) this.#request = requestAnimationFrame((wall) => this.#paint(wall));
  }

  /** While only timers run, no frame is asked for until one has visibly moved. */
  #wakeAt(at: number, wall: number): void {
    clearTimeout(this.#alarm);
    if (at < Number.POSITIVE_INFINITY) this.#alarm = setTimeout(() => this.#schedule(), Math.max(0, at - wall - 8));
  }

  #refreshFrame(): void {
    const { snapshot, theme, selection, picked, hover, focus, reducedMotion, playing, rate } = this.#input;
    const selected = snapshot ? resolveSelection(snapshot, selection) : null;
    const look =
      this.#frame?.look.theme === theme && this.#frame.look.palette === currentPalette(theme)
        ? this.#frame.look
        : createMapStyle(theme, this.#lowerCtx);
    const emphasis = emphasisOf(selected);
    if (this.#frame && this.#frame.emphasis.key !== emphasis.key) this.#painted = null;
    this.#frame = {
      width: this.#width,
      height: this.#height,
      view: this.#view,
      look,
      shapes: this.#frame?.look === look ? this.#frame.shapes : new ShapeStore(look, Math.max(1, this.#density)),
      measure: this.#measure.measure,
      emphasis,
      selection: selected?.ref ?? null,
      picked,
      hover,
      focus,
      reducedMotion,
      rate: playing ? rate : 0,
    };
  }

  #paint(wall: number): void {
    this.#request = 0;
    const { snapshot } = this.#input;
    if (!snapshot || this.#width === 0) return;
    if (!this.#frame) this.#refreshFrame();
    const frame = this.#frame!;
    const meter = window.swarmscopeStageMeter;
    const now = this.#virtualNow();
    const began = performance.now();
    if (this.#scene?.nextExpiry != null && now >= this.#scene.nextExpiry) this.#needsLayout = true;
    const isStill = this.#paintStills(frame, wall);
    if (this.#needsLayout && !isStill) this.#layout(snapshot, now);
    const laid = performance.now();
    const machinesPainted = isStill ? 0 : this.#paintStanding(frame);
    const stood = performance.now();
    if (this.#needsMoving || wall >= this.#nextTimerAt) this.#paintMoving(frame, now, wall);
    if (meter) {
      const end = performance.now();
      meter.push({ at: wall, layoutMs: laid - began, staticMs: stood - laid, movingMs: end - stood, machinesPainted });
    }
    if (this.#needsMoving) this.#schedule();
    else this.#wakeAt(isStill ? this.#restAt + 8 : this.#nextTimerAt, wall);
  }

  /** Scales the still images while the user zooms a large map. Returns true if it did. */
  #paintStills(frame: Frame, wall: number): boolean {
    const scene = this.#scene;
    if (this.#restAt === 0 || !scene) return false;
    if (wall >= this.#restAt) {
      this.#restAt = 0;
      this.#stills.forgetNear();
      return false;
    }
    const { stage } = frame.look.palette;
    return this.#stills.paint(this.#lowerCtx, frame.view, frame.width, frame.height, stage);
  }

  #layout(snapshot: Snapshot, now: Micros): void {
    this.#needsLayout = false;
    const { k, x, y } = this.#view;
    const [width, height] = [this.#width, this.#height];
    const seen = { x: -x / k - 2, y: -y / k - 2, w: width / k + 4, h: height / k + 4 };
    const options = { width, height, zoom: k, measure: this.#measure.measure, ...(k > 1 && { seen }) };
    this.#scene = layoutScene(snapshot, options, now, this.#scene, this.#whole);
    if (this.#view.k === 1) this.#whole = this.#scene;
    this.#onScene(this.#scene);
  }

  #paintStanding(frame: Frame): number {
    const scene = this.#scene;
    if (!scene || this.#painted === scene) return 0;
    const before = this.#painted;
    const count = paintCluster(this.#lowerCtx, scene, frame, before);
    // Timers and selection rings are positioned by the nodes, so they are repainted with them.
    if (count > 0) this.#needsMoving = true;
    this.#painted = scene;
    return count;
  }

  #paintMoving(frame: Frame, now: Micros, wall: number): void {
    const { rate } = frame;
    this.#movedAt = wall;
    this.#flights.sweep(now, wall, rate);
    let moving: Moving = { flying: false, timerMs: null };
    if (this.#scene) {
      moving = paintClusterMoving(this.#upperCtx, this.#scene, frame, this.#flights, this.#routes, now, wall);
    }
    const playing = rate > 0;
    this.#needsMoving = playing && moving.flying;
    const expiry = this.#scene?.nextExpiry ?? null;
    const expiryMs =
      expiry === null ? Number.POSITIVE_INFINITY : Math.max(16, (expiry - now) / 1000 / Math.max(rate, 1e-9));
    this.#nextTimerAt = playing
      ? wall + Math.min(moving.timerMs ?? Number.POSITIVE_INFINITY, expiryMs)
      : Number.POSITIVE_INFINITY;
  }
}

/** Returns true if only time or messages have changed, so that the layout still holds. */
function sameRows(a: Snapshot, b: Snapshot): boolean {
  return (
    a.machines === b.machines &&
    a.nodes === b.nodes &&
    a.services === b.services &&
    a.tasks === b.tasks &&
    a.quorum === b.quorum &&
    a.links === b.links
  );
}
