/**
 * Places the labels of moving messages and requests ("sprites") clear of the static labels, in diagram pixels. `lane`
 * is the strip above the node cards, and a sprite's `glide` animates it between two ticks.
 */

import type { Box, Point } from '../../../state/geometry.ts';
import { SMALL_FONT_SIZE } from '../../parts/sizes.ts';
import type { Measure, Polyline } from '../../shared/geometry.ts';
import { centreOf } from '../../shared/geometry.ts';
import { clampedInto, type Label, placeLabels, shiftedCopies } from '../../shared/labels/place-labels.ts';
import type { Sprite } from '../../shared/marks/sprite.ts';
import type { StaticLabels } from './label.ts';
import { boxesAlong } from './lane-labels.ts';

export interface MovingLabel extends Sprite {
  /** The label may be dropped, so only nearby positions are tried. */
  isOptional?: boolean;
  /** A message's path. Its label stays in `lane`, and moves along this path if its own position is taken. */
  way?: Polyline;
}

export interface LabelSpace {
  labels: StaticLabels;
  measure: Measure;
  lane: Box;
}

const HEIGHT = 22;
const CROSS_SIZE = 18;
const KEY_WIDTH = 18;

/** Places labels in order, crosses last. Without space, a label becomes a dot and a cross is left out. */
export function placeMovingLabels(sprites: readonly MovingLabel[], space: LabelSpace): Sprite[] {
  const { occupied, bounds } = space.labels;
  const placementRequestOf = (sprite: MovingLabel, at: Point, isPassing = false): Label => ({
    priority: Number(sprite.text !== '✕'),
    places: candidateBoxes(sprite, at, space, isPassing),
  });
  const places = placeLabels(
    sprites.map((sprite) => placementRequestOf(sprite, sprite.at)),
    occupied,
    bounds,
  );
  const hasSeveralLabels = sprites.filter(({ text = '' }) => text.length > 1).length > 1;
  return sprites.flatMap((sprite, index): Sprite | [] => {
    const place = places[index];
    if (!place) return sprite.text?.startsWith('✕') ? [] : withoutLabel(sprite);
    const { glide, way, style = '', ...unchanged } = sprite;
    const placeAlone = (at: Point, isPassing: boolean): Box =>
      placeLabels([placementRequestOf(sprite, at, isPassing)], occupied, bounds)[0] ?? boxAt(sprite, at, space);
    // A label glides only from the box that it would have alone. One that gave way to another moves tick by tick.
    const placeIfAlone = hasSeveralLabels && glide ? placeAlone(sprite.at, false) : place;
    const adjust = (point: Point): Point => centreOf(placeAlone(point, !way));
    const glides = glide && placeIfAlone.x === place.x && placeIfAlone.y === place.y;
    return {
      ...unchanged,
      at: centreOf(place),
      style: `${style} width: ${place.w}px`,
      ...(glides && { glide: { ...glide, adjust } }),
    };
  });
}

function boxAt({ text = '', data }: Sprite, { x, y }: Point, { measure, labels }: LabelSpace): Box {
  // An even width keeps a centred text on whole pixels.
  const width =
    2 * Math.ceil(measure(text, SMALL_FONT_SIZE, 700) / 2 + 9) + (data?.secret === undefined ? 0 : KEY_WIDTH);
  const [w, h] = text === '✕' ? [CROSS_SIZE, CROSS_SIZE] : [width, HEIGHT];
  return clampedInto({ x: x - w / 2, y: y - h / 2, w, h }, labels.bounds);
}

/**
 * Yields a label's possible boxes, best first. The numbers are how far it may shift in x and y. `isPassing`: a request
 * in motion passes through its port, and does not swerve around it.
 */
function* candidateBoxes(sprite: MovingLabel, at: Point, space: LabelSpace, isPassing: boolean): Generator<Box> {
  const { text, way, isOptional } = sprite;
  if (!text) return;
  const box = boxAt(sprite, at, space);
  if (isPassing) return yield* shiftedCopies(box, 0, 8);
  if (text === '✕') return yield* shiftedCopies(box, 12, 24);
  if (!way) return yield* isOptional ? shiftedCopies(box, 96, 8) : shiftedCopies(box, 80, 48);
  for (const place of shiftedCopies(box, 80, 52)) if (clampedInto(place, space.lane).y === place.y) yield place;
  for (const place of boxesAlong(way, 0.5, { ...box, text })) yield clampedInto(place, space.lane);
  yield* shiftedCopies(clampedInto(box, space.lane), space.lane.w);
}

export interface TrafficNote {
  text: string;
  at: Point;
  box: Box;
}

/** Places static text within the box `line`. It begins or ends beside `anchor`, where a cross may be drawn. */
export function placeNote(fullText: string, anchor: Point, line: Box, measure: Measure): TrafficNote {
  const text = fullText.replace('✕ ', '');
  const w = measure(text, SMALL_FONT_SIZE, 600);
  const after = anchor.x + CROSS_SIZE - 4;
  const box = clampedInto(
    { ...line, w, x: after + w <= line.x + line.w ? after : anchor.x - CROSS_SIZE + 4 - w },
    line,
  );
  return { text, box, at: centreOf(box) };
}

/** Reduces a sprite to a dot, or to a cross if it has failed. */
export function withoutLabel(sprite: Sprite): Sprite {
  const hasFailed = sprite.text?.startsWith('✕');
  return hasFailed ? { ...sprite, text: '✕', className: 'overview-flight failed cross' } : { ...sprite, text: '' };
}
