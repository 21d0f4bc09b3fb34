/**
 * Geometry helpers for the views. Coordinates are pixels from the view's top left corner, with y pointing down. A `Box`
 * is its top left corner (`x`, `y`), its width `w` and its height `h`.
 */

import { line as d3Line } from 'd3-shape';
import type { Box, Point } from '../../state/geometry.ts';

export type Polyline = readonly Point[];

/** Returns the width of `text` in the interface font. */
export type Measure = (text: string, size: number, weight: number) => number;

export const boxStyle = ({ x, y, w, h }: Box): Record<'left' | 'top' | 'width' | 'height', number> => ({
  left: Math.round(x),
  top: Math.round(y),
  width: Math.ceil(w),
  height: h,
});

export const centreOf = ({ x, y, w, h }: Box): Point => ({ x: x + w / 2, y: y + h / 2 });

export function translated<Shape extends Point>(shape: Shape, by: Point): Shape {
  return { ...shape, x: shape.x + by.x, y: shape.y + by.y };
}

export const inflated = ({ x, y, w, h }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  w: w + 2 * by,
  h: h + 2 * by,
});

/** Returns how far a point lies outside a box, along the axis on which that is further. Inside, it is 0. */
export const distanceTo = (box: Box, { x, y }: Point): number =>
  Math.max(0, box.x - x, x - box.x - box.w, box.y - y, y - box.y - box.h);

export function lengthOf(line: Polyline): number {
  let length = 0;
  for (let index = 1; index < line.length; index++) length += distance(line[index - 1]!, line[index]!);
  return length;
}

/** Returns the point `travelled` pixels along a non-empty line, and whether the line runs to the left there. */
export function pointAlong(line: Polyline, travelled: number): Point & { leftwards: boolean } {
  let remaining = Math.max(0, travelled);
  // A line that begins upright counts as running the way that it turns first.
  const startX = line[0]!.x;
  let leftwards = (line.find(({ x }) => x !== startX)?.x ?? startX) < startX;
  for (let index = 1; index < line.length; index++) {
    const [from, to] = [line[index - 1]!, line[index]!];
    const length = distance(from, to);
    if (to.x !== from.x) leftwards = to.x < from.x;
    if (length > 0 && remaining <= length) {
      const share = remaining / length;
      return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share, leftwards };
    }
    remaining -= length;
  }
  return { ...line.at(-1)!, leftwards };
}

/** Returns the point at which each whole `step` along a line begins. */
export function pointsEvery(step: number, line: Polyline): Point[] {
  const points: Point[] = [];
  let passed = 0;
  for (let index = 1; index < line.length; index++) {
    const [from, to] = [line[index - 1]!, line[index]!];
    const length = distance(from, to);
    while (points.length * step < passed + length) {
      const share = (points.length * step - passed) / length;
      points.push({ x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share });
    }
    passed += length;
  }
  return points.slice(0, Math.floor(passed / step));
}

const ARROWHEAD_LENGTH = 9;

/** Appends three points that draw an arrowhead at the line's end. */
export function withArrowhead(line: Polyline): Polyline {
  const tip = line.at(-1)!;
  const before = line.findLast((point) => distance(point, tip) > 0);
  if (!before) return line;
  const share = ARROWHEAD_LENGTH / distance(before, tip);
  const [x, y] = [tip.x + (before.x - tip.x) * share, tip.y + (before.y - tip.y) * share];
  const barb = (side: number): Point => ({ x: x + side * (tip.y - y), y: y - side * (tip.x - x) });
  return [...line, barb(0.6), barb(-0.6), tip];
}

const svgLine = d3Line<Point>(
  ({ x }) => x,
  ({ y }) => y,
).digits(1);

/** Returns the `d` attribute of an SVG path. */
export function pathOf(line: Polyline): string {
  return svgLine(line) ?? '';
}

/** Returns the `d` attribute of a path with round corners. */
export function roundedPathOf(line: Polyline, radius = 8): string {
  const points = line.filter((point, index) => index === 0 || distance(point, line[index - 1]!) > 0);
  const towards = (from: Point, to: Point): string => {
    const share = Math.min(0.5, radius / distance(from, to));
    return `${from.x + (to.x - from.x) * share} ${from.y + (to.y - from.y) * share}`;
  };
  return points
    .map((point, index) => {
      const [before, next, at] = [points[index - 1], points[index + 1], `${point.x} ${point.y}`];
      if (!before) return `M${at}`;
      return next ? `L${towards(point, before)}Q${at} ${towards(point, next)}` : `L${at}`;
    })
    .join('');
}

function distance(a: Point, b: Point): number {
  return Math.hypot(b.x - a.x, b.y - a.y);
}
