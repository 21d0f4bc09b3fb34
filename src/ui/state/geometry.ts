/** Positions on the canvas. */

export interface Point {
  x: number;
  y: number;
}

/** Zoom and pan: screen = world * k + (x, y). */
export interface View {
  k: number;
  x: number;
  y: number;
}
