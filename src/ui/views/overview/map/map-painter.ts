/**
 * Subscribes to the stores and schedules the painting of the map's two canvases. The lower one has the node cards, and
 * is repainted only where one has changed. The upper one has the messages ("marks"), and is repainted at display rate
 * while they move. A `Scene` is the data to paint, and `view` is the pan and zoom.
 * A change of the data calls `#refresh`, which rebuilds the scene. One that alters how all cards are drawn (size,
 * fonts, view) clears `#painted`. One that affects only the upper canvas (focus, hover) just requests a frame.
 */

import type { ObjectRef } from '../../../../protocol/events.ts';
import { InputDebouncer } from '../../../components/input-debouncer.ts';
import { currentPalette } from '../../../look/palette.ts';
import { type ClusterState, useCluster } from '../../../state/cluster-store.ts';
import { useDrawings } from '../../../state/drawings.ts';
import { filterSnapshot, useFilter } from '../../../state/filter.ts';
import { FrameTask } from '../../../state/frame-task.ts';
import type { Point, ViewTransform } from '../../../state/geometry.ts';
import { PaintMeter } from '../../../state/paint-meter.ts';
import { usePreview } from '../../../state/preview-state.ts';
import { useSettings } from '../../../state/settings.ts';
import { throttled } from '../../../state/throttle.ts';
import { NO_ZOOM } from '../../../state/tools.ts';
import { virtualNow } from '../../../state/virtual-now.ts';
import type { Measure } from '../../shared/geometry.ts';
import { marksAt } from '../../shared/marks/mark.ts';
import { type MessageMark, messageMarks } from '../../shared/marks/message-marks.ts';
import type { ObjectShape } from '../../shared/objects/view-shapes.ts';
import { withPreview } from '../../shared/with-preview.ts';
import { zonesOf } from '../../shared/zones.ts';
import { objectAt } from './hit-test.ts';
import { MapModelBuilder } from './map-model.ts';
import { mapShapes } from './map-shapes.ts';
import type { PaintContext } from './paint-context.ts';
import { paintMap } from './paint-map.ts';
import { paintOverlay, paintRings } from './paint-overlay.ts';
import { layoutScene, type Scene } from './scene.ts';
import { Stills } from './stills.ts';

/** While the user zooms a map with more tasks than this, a still image is scaled instead of repainting. */
const MAX_LIVE_TASKS = 3000;
/** While time plays, the scene follows the snapshots at this interval. */
const SCENE_INTERVAL_MS = 200;

const marksOf = ({ snapshot, time }: ClusterState): MessageMark[] =>
  snapshot && !snapshot.followed ? messageMarks(snapshot, time.speed, 'sessions') : [];

export class MapPainter {
  width = 0;
  height = 0;
  #pixelRatio = 1;
  readonly #lower: CanvasRenderingContext2D;
  readonly #upper: CanvasRenderingContext2D;
  readonly #canvases: HTMLCanvasElement[];
  readonly #onScene: (scene: Scene | null) => void;
  readonly #modeller = new MapModelBuilder();
  readonly #stills = new Stills();
  readonly #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  readonly #stops: (() => void)[];
  #measure: Measure;
  #marks = marksOf(useCluster.getState());
  #view = NO_ZOOM;
  /** The object that has the keyboard focus in the outline. */
  #focus: ObjectRef | null = null;
  #scene: Scene | null = null;
  #isSceneOutdated = true;
  /** The frame on the lower canvas; null forces a full repaint. */
  #painted: PaintContext | null = null;
  readonly #zoom = new InputDebouncer('zoom');
  readonly #painting = new FrameTask(() => this.#paint());

  constructor(
    lower: HTMLCanvasElement,
    upper: HTMLCanvasElement,
    measure: Measure,
    onScene: (scene: Scene | null) => void,
  ) {
    this.#canvases = [lower, upper];
    this.#lower = lower.getContext('2d')!;
    // A desynchronised canvas reaches the screen without a frame of the whole page, which takes a third of the main
    // thread's time without a GPU.
    this.#upper = upper.getContext('2d', { desynchronized: true })!;
    this.#measure = measure;
    this.#onScene = onScene;
    this.#stops = [
      this.#refreshSoon.cancel,
      useCluster.subscribe((state, before) => this.#follow(state, before)),
      ...[usePreview, useFilter, useDrawings, useSettings].map((store) => store.subscribe(this.#refresh)),
    ];
  }

  dispose(): void {
    for (const stop of this.#stops) stop();
    this.#zoom.cancel();
    this.#painting.cancel();
  }

  resize(width: number, height: number, pixelRatio: number): void {
    if (width === this.width && height === this.height && pixelRatio === this.#pixelRatio) return;
    this.width = width;
    this.height = height;
    this.#pixelRatio = pixelRatio;
    for (const canvas of this.#canvases) {
      canvas.width = Math.round(width * pixelRatio);
      canvas.height = Math.round(height * pixelRatio);
    }
    for (const ctx of [this.#lower, this.#upper]) ctx.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0);
    this.#stills.forget();
    this.#painted = null;
    this.#isSceneOutdated = true;
    // A resized canvas is empty: paint in the same frame, so that nothing flickers.
    this.#painting.runNow();
  }

  /** Repaints with a new text measurer, which arrives when the fonts have loaded. */
  setMeasure(measure: Measure): void {
    if (measure === this.#measure) return;
    this.#measure = measure;
    this.#painted = null;
    this.#refresh();
  }

  setFocus(ref: ObjectRef | null): void {
    this.#focus = ref;
    this.#painting.request();
  }

  setView(view: ViewTransform): void {
    const isLarge = (this.#scene?.shown.tasks.length ?? 0) > MAX_LIVE_TASKS;
    if (isLarge && !this.#zoom.isPending && this.#painted !== null) this.#stills.take(this.#canvases[0]!, this.#view);
    if (isLarge) this.#zoom.noteEvent(this.#painting.request);
    else this.#zoom.cancel();
    this.#view = view;
    this.#painted = null;
    this.#painting.request();
  }

  at(point: Point, tolerance: number): ObjectRef | null {
    return this.#scene && objectAt(this.#scene, this.#view, point, tolerance);
  }

  /** Returns the shapes for the transition between views, or null before the first layout. */
  shapes(): ObjectShape[] | null {
    return this.#scene && mapShapes(this.#frameOf(this.#lower, this.#scene));
  }

  readonly #refresh = (): void => {
    this.#isSceneOutdated = true;
    this.#painting.request();
  };

  readonly #refreshSoon = throttled(this.#refresh, SCENE_INTERVAL_MS);

  #follow(state: ClusterState, before: ClusterState): void {
    const { snapshot, time } = state;
    const hadMarks = this.#marks.length > 0;
    if (snapshot !== before.snapshot || time !== before.time) {
      this.#marks = marksOf(state);
      if (time.playing) this.#refreshSoon(undefined);
      else this.#refresh();
    }
    const isRestyled = (['theme', 'selection', 'picked', 'hover'] as const).some((key) => state[key] !== before[key]);
    if (isRestyled || hadMarks || this.#marks.length > 0) this.#painting.request();
  }

  #frameOf(ctx: CanvasRenderingContext2D, scene: Scene): PaintContext {
    const { theme, selection } = useCluster.getState();
    const service = scene.shown.services.find(({ id }) => selection === `service:${id}`)?.id ?? null;
    return { ctx, scene, view: this.#view, theme, palette: currentPalette(theme), service };
  }

  /** Builds the scene from the snapshot, a command's preview, the filter and the zones. */
  #currentScene(): Scene | null {
    const { snapshot } = useCluster.getState();
    const { width, height } = this;
    if (!snapshot || width === 0) return null;
    const unfiltered = withPreview(snapshot, usePreview.getState().preview);
    // A followed request can pass any node.
    const shown = snapshot.followed ? unfiltered : filterSnapshot(unfiltered, useFilter.getState().text);
    const { zone } = useDrawings.getState();
    const zones = zone === undefined ? [] : zonesOf(snapshot, zone);
    const model = this.#modeller.describe(unfiltered, shown);
    return layoutScene({ ...model, width, height, shown, zones, measure: this.#measure }, this.#scene);
  }

  #paint(): void {
    const meter = new PaintMeter();
    if (this.#isSceneOutdated) {
      this.#isSceneOutdated = false;
      this.#scene = this.#currentScene();
      this.#onScene(this.#scene);
    }
    if (!this.#scene) return;
    meter.endStage('layoutMs');
    const cardsPainted = this.#paintLower(this.#frameOf(this.#lower, this.#scene));
    meter.endStage('staticMs');
    const { playing } = useCluster.getState().time;
    this.#paintUpper(this.#frameOf(this.#upper, this.#scene));
    meter.endStage('movingMs');
    meter.report(cardsPainted);
    const moving = playing ? this.#marks : [];
    // Heartbeats never stop in a large cluster, so on their own they move at half the display rate.
    if (moving.some(({ label }) => label)) this.#painting.request();
    else if (moving.length > 0) this.#painting.requestAtHalfRate();
  }

  /** Updates the lower canvas. Returns the number of cards that it painted, for the `PaintMeter`. */
  #paintLower(frame: PaintContext): number {
    const { scene, palette, service } = frame;
    if (this.#zoom.isPending && this.#stills.paint(frame)) return 0;
    this.#zoom.cancel();
    this.#stills.forgetNear();
    const before = this.#painted;
    if (before && before.palette !== palette) this.#stills.forget();
    const reusableScene = before?.palette === palette && before.service === service ? before.scene : null;
    this.#painted = frame;
    return reusableScene === scene ? 0 : paintMap(frame, reusableScene);
  }

  #paintUpper(frame: PaintContext): void {
    const now = virtualNow();
    paintOverlay(frame, marksAt(this.#marks, now), now, this.#reducedMotion.matches);
    paintRings(frame, useCluster.getState(), this.#focus);
  }
}
