/**
 * Computes where the packet and the step numbers of a followed request are drawn. Lines are in the view's pixels, `ms`
 * is on the replay's clock, and a "share" is a fraction from 0 to 1.
 */
import type { RequestStep, RequestStory } from '../../../../protocol/request-story.ts';
import { type Box, overlaps, type Point } from '../../../state/geometry.ts';
import { lengthOf, type Polyline, pointAlong } from '../geometry.ts';
import { shiftedCopies } from '../labels/place-labels.ts';
import { LOST_AT } from '../marks/mark.ts';

/** Returns a step's line in a view: one point if the packet stands still, none if the view omits its ends. */
export type LineOf = (step: RequestStep) => Polyline;

/** The share of a step for which the packet moves, before and after its rest in the middle. */
const MOVING_SHARE = 0.25;
/** The side of a step's number with its margin, in pixels. */
export const NUMBER_SIZE = 22;
/** The positions along its line that a number tries, from the middle outwards. */
const NUMBER_SHARES = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82];

export const pointAt = (line: Polyline, share: number): Point => pointAlong(line, lengthOf(line) * share);

export const boxAround = ({ x, y }: Point, w: number, h = w): Box => ({ x: x - w / 2, y: y - h / 2, w, h });

/**
 * Returns how much of its line the packet has covered. It rests at the share `restAt`, where its label can be read. A
 * packet that is dropped gets no further.
 */
export function packetShare(step: RequestStep, ms: number, restAt = defaultRestShare(step)): number {
  const { kind, startMs, endMs } = step;
  const elapsed = (ms - startMs) / (endMs - startMs);
  // Returns the progress, from 0 to 1, of the movement that begins at this share of the step's time.
  const progress = (from: number): number => Math.max(0, Math.min(1, (elapsed - from) / MOVING_SHARE));
  return progress(0) * restAt + (kind === 'drop' ? 0 : progress(1 - MOVING_SHARE) * (1 - restAt));
}

export function defaultRestShare({ kind, isLost }: RequestStep): number {
  if (isLost) return LOST_AT;
  return kind === 'drop' || kind === 'balance' ? 1 : 0.5;
}

export interface TrailPart {
  step: RequestStep;
  line: Polyline;
  /** The share of the line that the packet covered. */
  share: number;
  number: number;
  numberAt: Point;
}

export interface TrailOptions {
  /** The view's texts, which numbers and the label keep off where they can. */
  obstacles?: readonly Box[];
  /** Returns the share of its line at which the packet rests, or is dropped. */
  restAt?: (step: RequestStep) => number;
  /** Returns the point for a step's number, if the view has drawn a place for it. */
  numberAt?: (step: RequestStep) => Point | undefined;
}

/** Returns true if the step gets a number. A reply retraces its request, where a number would be out of order. */
export const hasNumber = ({ kind }: RequestStep): boolean => kind !== 'reply' && kind !== 'recap';

/** Returns the numbered steps before `index`. Each number takes a free spot on its line, or else beside it. */
export function trailOf(
  { steps }: RequestStory,
  index: number,
  lineOf: LineOf,
  { obstacles = [], restAt, numberAt }: TrailOptions = {},
): TrailPart[] {
  const parts: TrailPart[] = [];
  const taken = [...obstacles];
  const isFree = (box: Box): boolean => !taken.some((other) => overlaps(other, box));
  for (const [position, step] of steps.slice(0, index).entries()) {
    const line = hasNumber(step) ? lineOf(step) : [];
    if (line.length === 0) continue;
    const share = packetShare(step, step.endMs, restAt?.(step));
    const atEnd = step.kind === 'drop' || step.kind === 'balance' ? [1] : [];
    const candidates = [...atEnd, ...NUMBER_SHARES].map((part) => boxAround(pointAt(line, share * part), NUMBER_SIZE));
    const given = numberAt?.(step);
    const isTaken = parts.some((part) => part.numberAt.x === given?.x && part.numberAt.y === given.y);
    const box =
      given && !isTaken
        ? boxAround(given, NUMBER_SIZE)
        : (candidates.find(isFree) ?? [...shiftedCopies(candidates[0]!, 44, 88)].find(isFree) ?? candidates[0]!);
    taken.push(box);
    parts.push({ step, line, share, number: position + 1, numberAt: { x: box.x + box.w / 2, y: box.y + box.h / 2 } });
  }
  return parts;
}
