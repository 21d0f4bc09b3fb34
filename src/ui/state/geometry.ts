/** Positions on the canvas. */

export interface Point {
  x: number;
  y: number;
}

export interface Box extends Point {
  w: number;
  h: number;
}

/** Zoom and pan: screen = world * k + (x, y). */
export interface View {
  k: number;
  x: number;
  y: number;
}
