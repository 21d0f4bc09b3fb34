/** Puts the marks of Raft's messages on the ring. A message is a dot, which its label replaces wherever that covers nothing. */

import { raftMessageType } from '../../../protocol/raft-messages.ts';
import { type Box, overlaps, type Point } from '../../state/geometry.ts';
import type { Measure } from '../canvas/geometry.ts';
import { CENTRED, dot } from '../canvas/marks/dot.ts';
import { marksAt, nextChange } from '../canvas/marks/mark.ts';
import { type MessageMark, messageMarks } from '../canvas/marks/message-marks.ts';
import { type MarkFrame, type Moment, placed, type Sprite } from '../canvas/marks/sprite.ts';
import { messageColors } from './labels.ts';
import type { RingPosition } from './ring-layout.ts';
import { distanceToBox, pointOnLink } from './ring-layout.ts';

export interface RingSetting {
  centers: ReadonlyMap<string, Point>;
  radius: number;
  positions: readonly RingPosition[];
  measure: Measure;
}

type Lane = readonly [Point, Point];

const LABEL = { height: 22, padding: 20, size: 13, weight: 600 } as const;
/** The two directions of a link run this far from its middle. */
const LANE_OFFSET = 5;
const CROSS = 24;
/** A moving dot needs a larger target. */
const CLICKABLE = 'pointer-events-auto cursor-pointer before:absolute before:-inset-3.5';

export function ringFrame(ring: RingSetting, moment: Moment): MarkFrame {
  const { snapshot, now, speed } = moment;
  const marks = messageMarks(snapshot, speed, 'raft');
  // A message that will arrive gets its label before one that is lost does.
  const shown = marksAt(marks, now).sort((a, b) => Number(a.isLost) - Number(b.isLost));
  const hasLabels = shown.some(({ label }) => label);
  // A label may run into something at any time.
  const frame: MarkFrame = { sprites: [], trails: [], changesAt: hasLabels ? now : nextChange(marks, now) };
  const taken: Box[] = [];
  for (const mark of shown) {
    const line = laneOf(mark, ring);
    if (!line) continue;
    if (mark.phase === 'trail') {
      const className = `stroke-2 ${mark.message.ok === false ? 'stroke-danger' : 'stroke-accent'}`;
      frame.trails.push({ key: mark.key, line, className, fades: mark });
      continue;
    }
    const sprite = spriteOf(mark, line, ring, moment, taken);
    if (mark.phase === 'rests' && !hasRoomForCross(sprite.at, ring)) continue;
    frame.sprites.push(
      hasLabels && mark.isRoutine ? { ...sprite, className: `${sprite.className} opacity-25` } : sprite,
    );
  }
  return frame;
}

/** In a flat ring, the middle of a link can touch a manager or its button. */
const hasRoomForCross = (at: Point, { positions, radius }: RingSetting): boolean =>
  positions
    .flatMap(({ button, center: { x, y } }) => [button, { x: x - radius, y: y - radius, w: 2 * radius, h: 2 * radius }])
    .every((box) => !overlaps(box, { x: at.x - CROSS / 2, y: at.y - CROSS / 2, w: CROSS, h: CROSS }));

function laneOf({ from, to }: MessageMark, { centers, radius }: RingSetting): Lane | null {
  const [start, end] = [centers.get(from), centers.get(to)];
  if (!start || !end) return null;
  const at = (share: number): Point => pointOnLink(start, end, radius + 6, share, LANE_OFFSET);
  return [at(0), at(1)];
}

/** `taken` holds the boxes of the frame's labels so far. */
function spriteOf(mark: MessageMark, line: Lane, ring: RingSetting, moment: Moment, taken: Box[]): Sprite {
  const { key, kind, label, from, to, message, isRoutine } = mark;
  const data = { flight: kind, message: raftMessageType(message.kind), id: String(message.id), from, to };
  const place = placed(mark, line, moment);
  if (mark.phase === 'rests') {
    const className = `${CENTRED} ${CLICKABLE} text-[26px]/none font-bold text-danger`;
    return { key, className, data: { ...data, lost: '' }, text: '✕', ...place };
  }
  const text = label && moment.isStill ? withArrow(label, line) : label;
  if (text && claimRoom(text, place.at, ring, taken)) {
    const className = `${CENTRED} ${CLICKABLE} z-2 rounded-full border-2 px-2 text-small font-semibold whitespace-nowrap ${messageColors(message)}`;
    return { key, className, data, text, ...place };
  }
  const colors = `${message.ok === false ? 'text-danger' : 'text-accent'} ${message.kind.endsWith('-reply') ? 'bg-stage' : 'bg-current'}`;
  const className = `${CLICKABLE} border-2 border-current ${colors} ${isRoutine ? 'size-2.5' : 'z-1 size-4'}`;
  return dot(mark, line, moment, { className, data });
}

function withArrow(label: string, [start, end]: Lane): string {
  const [dx, dy] = [end.x - start.x, end.y - start.y];
  if (Math.abs(dy) > Math.abs(dx)) return `${label} ${dy < 0 ? '↑' : '↓'}`;
  return dx < 0 ? `← ${label}` : `${label} →`;
}

/** A label may cover a manager's timer ring, but neither the text inside it nor another label. */
function claimRoom(text: string, { x, y }: Point, { centers, radius, measure }: RingSetting, taken: Box[]): boolean {
  const w = measure(text, LABEL.size, LABEL.weight) + LABEL.padding;
  const box = { x: x - w / 2, y: y - LABEL.height / 2, w, h: LABEL.height };
  const fits =
    !taken.some((other) => overlaps(box, other)) &&
    [...centers.values()].every((center) => distanceToBox(center, box) >= radius * 0.8);
  if (fits) taken.push(box);
  return fits;
}
