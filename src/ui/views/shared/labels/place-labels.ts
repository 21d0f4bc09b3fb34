/** Places a view's labels without overlaps. Each takes its first candidate box that is still free, or is left out. */
import { type Box, overlaps, type Point } from '../../../state/geometry.ts';

export interface Obstacle extends Box {
  /** The object's name. Only a label that lists it in `about` may cover it. */
  of?: string;
}

export interface Label<Candidate extends Box = Box> {
  /** Higher ones choose first, and equal ones in their order. */
  priority: number;
  /** The candidate boxes, best first. Each may carry more data, such as a shorter text. */
  places: Iterable<Candidate>;
  about?: readonly string[];
}

export const contains = (outer: Box, { x, y, w, h }: Box): boolean =>
  x >= outer.x && y >= outer.y && x + w <= outer.x + outer.w && y + h <= outer.y + outer.h;

/** Returns the place of each label, in the order of `labels`; undefined if it found none within `bounds`. */
export function placeLabels<Candidate extends Box>(
  labels: readonly Label<Candidate>[],
  obstacles: readonly Obstacle[],
  bounds: Box,
): (Candidate | undefined)[] {
  const chosen: (Candidate | undefined)[] = labels.map(() => undefined);
  const taken: Box[] = [];
  for (const [index, { places, about }] of [...labels.entries()].sort(([, a], [, b]) => b.priority - a.priority)) {
    const avoided = [...taken, ...obstacles.filter(({ of }) => of === undefined || !about?.includes(of))];
    for (const candidate of places) {
      if (!contains(bounds, candidate) || avoided.some((other) => overlaps(other, candidate))) continue;
      chosen[index] = candidate;
      taken.push(candidate);
      break;
    }
  }
  return chosen;
}

const STEP = 4;

/** Yields the box, and then its copies up to `reachX` and `reachY` pixels away, nearest first. */
export function* shiftedCopies<Candidate extends Box>(
  candidate: Candidate,
  reachX: number,
  reachY = 0,
): Generator<Candidate> {
  yield candidate;
  for (const { x, y } of shiftsUpTo(Math.floor(reachX / STEP), Math.floor(reachY / STEP)))
    yield { ...candidate, x: candidate.x + x, y: candidate.y + y };
}

/** A cache, because a moving label asks for the same shifts on every tick. */
const knownShifts = new Map<string, Point[]>();

function shiftsUpTo(stepsX: number, stepsY: number): Point[] {
  const key = `${stepsX} ${stepsY}`;
  const axis = (steps: number): number[] => Array.from({ length: 2 * steps + 1 }, (_, index) => (index - steps) * STEP);
  if (!knownShifts.has(key)) {
    const grid = axis(Math.max(0, stepsY)).flatMap((y) => axis(Math.max(0, stepsX)).map((x) => ({ x, y })));
    knownShifts.set(key, grid.sort((a, b) => a.x ** 2 + a.y ** 2 - b.x ** 2 - b.y ** 2).slice(1));
  }
  return knownShifts.get(key)!;
}

/** Moves a box by as little as it takes to lie within `bounds`. */
export const clampedInto = <Candidate extends Box>(candidate: Candidate, bounds: Box): Candidate => ({
  ...candidate,
  x: Math.max(bounds.x, Math.min(candidate.x, bounds.x + bounds.w - candidate.w)),
  y: Math.max(bounds.y, Math.min(candidate.y, bounds.y + bounds.h - candidate.h)),
});
