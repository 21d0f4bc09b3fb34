/** What a view draws of a followed request, as a pure function of the story, its clock and the view's lines. */
import type { RequestStep, RequestStory } from '../../../../protocol/request-story.ts';
import type { Point } from '../../../state/geometry.ts';
import { lengthOf, type Polyline, pointAlong } from '../geometry.ts';
import { LOST_AT } from '../marks/mark.ts';

/** Returns a step's way in a view: one point if the packet stands still, and none if the view does not show its places. */
export type LineOf = (step: RequestStep) => Polyline;

/** The share of a step for which the packet moves, before and after its rest in the middle. */
const MOVING = 0.25;
/** The least distance between two numbers, in pixels. */
const NUMBER_GAP = 22;

/** Returns how much of its line the packet has covered. It rests half-way, where its label can be read. */
export function packetShare({ kind, isLost, startMs, endMs }: RequestStep, ms: number): number {
  const elapsed = (ms - startMs) / (endMs - startMs);
  const part = (from: number): number => Math.max(0, Math.min(1, (elapsed - from) / MOVING));
  if (kind === 'drop') return part(0) * (isLost ? LOST_AT : 1);
  return kind === 'balance' ? part(0) : (part(0) + part(1 - MOVING)) / 2;
}

export interface TrailPart {
  step: RequestStep;
  line: Polyline;
  number: number;
  numberAt: Point;
}

/** Returns the steps before `index`. A number moves along its line, or else beside it, to where it covers no other. */
export function trailOf({ steps }: RequestStory, index: number, lineOf: LineOf): TrailPart[] {
  const parts: TrailPart[] = [];
  for (const [position, step] of steps.slice(0, index).entries()) {
    const line = lineOf(step);
    if (line.length === 0) continue;
    const along = [0.5, 0.35, 0.65, 0.2, 0.8].map((share) => pointAlong(line, lengthOf(line) * share));
    const beside = [1, -1, 2, -2].map((by) => ({ x: along[0]!.x + by * NUMBER_GAP, y: along[0]!.y }));
    const isFree = ({ x, y }: Point): boolean =>
      parts.every(({ numberAt }) => Math.hypot(numberAt.x - x, numberAt.y - y) >= NUMBER_GAP);
    const { x, y } = [...along, ...beside].find(isFree) ?? along[0]!;
    parts.push({ step, line, number: position + 1, numberAt: { x, y } });
  }
  return parts;
}
