/** Finds room on the ring for labels, one after the other, where each covers the least. */
import type { Box, Point } from '../../state/geometry.ts';
import { distanceToBox, pointOnLink, type RingLayout } from './ring-layout.ts';

type Size = Pick<Box, 'w' | 'h'>;

export class LabelPlaces {
  readonly #layout: RingLayout;
  readonly #taken: Box[];

  constructor(layout: RingLayout) {
    const { positions, radius } = layout;
    this.#layout = layout;
    // A manager has a badge on its upper rim, and its timer on the lower one.
    this.#taken = positions.flatMap(({ button, center: { x, y } }) => [
      button,
      { x: x - 44, y: y - radius - 6, w: 88, h: 18 },
      { x: x - 26, y: y + radius - 10, w: 52, h: 18 },
    ]);
  }

  /** Takes the first of the sizes that has room on the link, or else the last. */
  onLink(from: Point, to: Point, sizes: readonly Size[]): Box {
    const centers = [0, 14, -14, 26].flatMap((offset) =>
      [0.5, 0.62, 0.38, 0.74, 0.26, 0.86, 0.14].map((share) =>
        pointOnLink(from, to, this.#layout.radius, share, offset),
      ),
    );
    const boxes = sizes.map((size) => this.#best(centers, size));
    return this.#take(boxes.find((box) => this.#cover(box) === 0) ?? boxes.at(-1)!);
  }

  beside({ x, y }: Point, size: Size): Box {
    const { radius } = this.#layout;
    const [dx, dy] = [radius + size.w / 2, radius + size.h / 2 + 12];
    const shifts = [
      [0, -1],
      [0, 1],
      [1, 0],
      [-1, 0],
      ...[
        [0.5, 1],
        [0.95, 0.45],
        [1, 0.85],
      ].flatMap(([a = 0, b = 0]) => [
        [a, -b],
        [-a, -b],
        [a, b],
        [-a, b],
      ]),
    ];
    return this.#take(
      this.#best(
        shifts.map(([a = 0, b = 0]) => ({ x: x + a * dx, y: y + b * dy })),
        size,
      ),
    );
  }

  #take(box: Box): Box {
    this.#taken.push(box);
    return box;
  }

  #best(centers: readonly Point[], { w, h }: Size): Box {
    const { width, height } = this.#layout;
    const within = (at: number, most: number): number => Math.round(Math.max(2, Math.min(at, most - 2)));
    return centers
      .map(({ x, y }) => ({ x: within(x - w / 2, width - w), y: within(y - h / 2, height - h), w, h }))
      .reduce((best, box) => (this.#cover(box) < this.#cover(best) ? box : best));
  }

  /** Returns about the area that a box hides. It may touch a manager's timer ring. */
  #cover(box: Box): number {
    const { positions, radius } = this.#layout;
    let area = 0;
    for (const { center } of positions) area += Math.max(0, radius - 5 - distanceToBox(center, box)) * 2 * box.h;
    for (const { x, y, w, h } of this.#taken)
      area +=
        Math.max(0, Math.min(x + w, box.x + box.w) - Math.max(x, box.x)) *
        Math.max(0, Math.min(y + h, box.y + box.h) - Math.max(y, box.y));
    return area;
  }
}
