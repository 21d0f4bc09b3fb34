/** The inputs for painting the map: size, zoom, colours and selection. A new object is made per change, not per frame. */

import type { ObjectRef } from '../../../../protocol/events.ts';
import type { Box, View } from '../../../state/geometry.ts';
import type { ShapeStore } from './draw-message.ts';
import type { emphasisOf } from './emphasis.ts';
import type { Measure } from './layout.ts';
import type { Context2D, MapStyle } from './map-style.ts';
import type { Route } from './routes.ts';

export interface Frame {
  width: number;
  height: number;
  view: View;
  look: MapStyle;
  shapes: ShapeStore;
  measure: Measure;
  emphasis: ReturnType<typeof emphasisOf>;
  selection: ObjectRef | null;
  /** The multiple selection; empty while at most one object is selected. */
  picked: readonly ObjectRef[];
  hover: ObjectRef | null;
  /** The object that has the keyboard focus in the outline. */
  focus: ObjectRef | null;
  reducedMotion: boolean;
  /** Virtual seconds per wall second; 0 while time is paused. */
  rate: number;
}

/** Tells the painter when the upper canvas needs its next frame. */
export interface Moving {
  /** Something flies or fades: the next frame must come at once. */
  flying: boolean;
  /** Wall milliseconds until a timer has visibly moved; null when none runs. */
  timerMs: number | null;
}

/** Traces an object's outline, `away` pixels outside it. Returns false if it is not on the map. */
export type TraceObject = (ref: ObjectRef, away: number) => boolean;

/** Draws rings around the selected, hovered and focused objects. */
export function drawRings(ctx: Context2D, frame: Frame, trace: TraceObject): void {
  const { palette } = frame.look;
  const ring = (ref: ObjectRef | null, width: number, color: string, offset: number, dash: number[]) => {
    if (ref === null || !trace(ref, offset + width / 2)) return;
    ctx.setLineDash(dash);
    ctx.lineWidth = width;
    ctx.strokeStyle = color;
    ctx.lineJoin = 'round';
    ctx.stroke();
    ctx.setLineDash([]);
  };
  if (frame.hover !== frame.selection) ring(frame.hover, 1.5, palette.t2, 2, []);
  for (const ref of frame.picked) if (ref !== frame.selection) ring(ref, 2.5, palette.t1, 2, []);
  ring(frame.selection, 2.5, palette.t1, 2, []);
  if (frame.focus !== null) ring(frame.focus, 2, palette.t1, 6, [4, 3]);
}

/** A rounded box, `away` pixels outside of `box`. */
export function traceBox(ctx: Context2D, box: Box, away: number): void {
  const radius = box.w > 120 ? 12 + away : Math.min(4 + away, box.w * 0.16 + 2);
  ctx.beginPath();
  ctx.roundRect(
    Math.round(box.x) - away,
    Math.round(box.y) - away,
    Math.round(box.w) + 2 * away,
    Math.round(box.h) + 2 * away,
    radius,
  );
}

/** A route moved and scaled to the screen. */
export function onScreen(route: Route, { k, x, y }: View): Route {
  return {
    points: route.points.map((point) => ({ x: point.x * k + x, y: point.y * k + y })),
    lengths: route.lengths.map((length) => length * k),
    total: route.total * k,
  };
}
