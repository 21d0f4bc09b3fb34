/**
 * Places the labels of moving messages and requests ("sprites") clear of the static labels, in diagram pixels. `lane`
 * is the strip above the node cards, and a sprite's `glide` animates it between two ticks.
 */

import type { Box, Point } from '../../../state/geometry.ts';
import type { Measure, Polyline } from '../../canvas/geometry.ts';
import { centreOf } from '../../canvas/geometry.ts';
import { around, type Label, placeLabels, within } from '../../canvas/labels/place-labels.ts';
import type { Sprite } from '../../canvas/marks/sprite.ts';
import { SMALL_TYPE } from '../../parts/sizes.ts';
import type { StandingLabels } from './label.ts';
import { along } from './lane-labels.ts';

export interface TravellingLabel extends Sprite {
  /** The label may be dropped, so only nearby positions are tried. */
  isOptional?: boolean;
  /** A message's path. Its label stays in `lane`, and moves along this path if its own position is taken. */
  way?: Polyline;
}

export interface LabelRoom {
  labels: StandingLabels;
  measure: Measure;
  lane: Box;
}

const HEIGHT = 22;
const CROSS = 18;
const KEY_WIDTH = 18;

/** Places labels in order, crosses last. Without space, a label becomes a dot and a cross is left out. */
export function placeTravelling(sprites: readonly TravellingLabel[], room: LabelRoom): Sprite[] {
  const { occupied, bounds } = room.labels;
  const wishOf = (sprite: TravellingLabel, at: Point, isPassing = false): Label => ({
    priority: Number(sprite.text !== '✕'),
    places: placesOf(sprite, at, room, isPassing),
  });
  const places = placeLabels(
    sprites.map((sprite) => wishOf(sprite, sprite.at)),
    occupied,
    bounds,
  );
  const isCrowded = sprites.filter(({ text = '' }) => text.length > 1).length > 1;
  return sprites.flatMap((sprite, index): Sprite | [] => {
    const place = places[index];
    if (!place) return sprite.text?.startsWith('✕') ? [] : shrunk(sprite);
    const { glide, way, style = '', ...rest } = sprite;
    const alone = (at: Point, isPassing: boolean): Box =>
      placeLabels([wishOf(sprite, at, isPassing)], occupied, bounds)[0] ?? boxAt(sprite, at, room);
    // One that gives way to another message moves tick by tick.
    const free = isCrowded && glide ? alone(sprite.at, false) : place;
    const adjust = (point: Point): Point => centreOf(alone(point, !way));
    const glides = glide && free.x === place.x && free.y === place.y;
    return {
      ...rest,
      at: centreOf(place),
      style: `${style} width: ${place.w}px`,
      ...(glides && { glide: { ...glide, adjust } }),
    };
  });
}

function boxAt({ text = '', data }: Sprite, { x, y }: Point, { measure, labels }: LabelRoom): Box {
  // An even width keeps a centred text on whole pixels.
  const width = 2 * Math.ceil(measure(text, SMALL_TYPE, 700) / 2 + 9) + (data?.secret === undefined ? 0 : KEY_WIDTH);
  const [w, h] = text === '✕' ? [CROSS, CROSS] : [width, HEIGHT];
  return within({ x: x - w / 2, y: y - h / 2, w, h }, labels.bounds);
}

/** `isPassing`: a request in motion passes through its port, and does not swerve around it. */
function* placesOf(sprite: TravellingLabel, at: Point, room: LabelRoom, isPassing: boolean): Generator<Box> {
  const { text, way, isOptional } = sprite;
  if (!text) return;
  const box = boxAt(sprite, at, room);
  if (isPassing) return yield* around(box, 0, 8);
  if (text === '✕') return yield* around(box, 12, 24);
  if (!way) return yield* isOptional ? around(box, 96, 8) : around(box, 80, 48);
  for (const place of around(box, 80, 52)) if (within(place, room.lane).y === place.y) yield place;
  for (const place of along(way, 0.5, { ...box, text })) yield within(place, room.lane);
  yield* around(within(box, room.lane), room.lane.w);
}

export interface Note {
  text: string;
  at: Point;
  box: Box;
}

/** Places static text within the box `line`. It begins or ends beside `anchor`, where a cross may be drawn. */
export function placeNote(words: string, door: Point, line: Box, measure: Measure): Note {
  const text = words.replace('✕ ', '');
  const w = measure(text, SMALL_TYPE, 600);
  const after = door.x + CROSS - 4;
  const box = within({ ...line, w, x: after + w <= line.x + line.w ? after : door.x - CROSS + 4 - w }, line);
  return { text, box, at: centreOf(box) };
}

/** Reduces a sprite to a dot, or to a cross if it has failed. */
export function shrunk(sprite: Sprite): Sprite {
  const hasFailed = sprite.text?.startsWith('✕');
  return hasFailed ? { ...sprite, text: '✕', className: 'overview-flight failed cross' } : { ...sprite, text: '' };
}
