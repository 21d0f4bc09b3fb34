/** The types for points, boxes and zoom that the views share. */

export interface Point {
  x: number;
  y: number;
}

export interface Box extends Point {
  w: number;
  h: number;
}

/** Zoom and pan: screen = world * k + (x, y). */
export interface ViewTransform {
  k: number;
  x: number;
  y: number;
}

export const overlaps = (a: Box, b: Box): boolean =>
  a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
