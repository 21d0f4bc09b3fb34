/**
 * Builds one animation frame of the messages on the ring of managers. Each is a dot, or a square "ballot" in an
 * election, and is replaced by its label wherever that covers nothing. A mark is a message in one phase: it `travels`,
 * `rests` as a cross where it was lost, or leaves a fading `trail`. A sprite is the element that draws it.
 */

import { t } from '@lingui/core/macro';
import { raftMessageType } from '../../../protocol/raft-messages.ts';
import type { Box, Point } from '../../state/geometry.ts';
import type { Measure } from '../shared/geometry.ts';
import { placeLabels } from '../shared/labels/place-labels.ts';
import { CENTRED_CLASSES, dotSprite } from '../shared/marks/dot.ts';
import { marksAt, nextChange } from '../shared/marks/mark.ts';
import { type MessageMark, messageMarks } from '../shared/marks/message-marks.ts';
import { type FrameInput, type MarkFrame, positionOnLine, type Sprite } from '../shared/marks/sprite.ts';
import { boxAround } from '../shared/request/request-trail.ts';
import { isElectionMessage } from './kept-messages.ts';
import { BALLOT_CLASSES, BALLOT_SIGNS, messageColors } from './labels.ts';
import { messageTitle } from './message-text.ts';
import { ringBounds, ringObstacles, TAG_WIDTH } from './ring-label-boxes.ts';
import { pointOnLink, type RingLayout } from './ring-layout.ts';

export interface RingContext {
  centers: ReadonlyMap<string, Point>;
  layout: RingLayout;
  /** The boxes of the speech bubbles with the managers' decisions. */
  bubbles: readonly Box[];
  measure: Measure;
}

/** The start and end of one direction of a link, in pixels. */
type Lane = readonly [Point, Point];

const LABEL = { height: 22, padding: 20, size: 13, weight: 600 } as const;
/** The two directions of a link run this far from its middle. */
const LANE_OFFSET = 5;
const CROSS_SIZE = 24;
/** A moving dot needs a larger target. */
const CLICKABLE_CLASSES = 'pointer-events-auto cursor-pointer before:absolute before:-inset-3.5';

export function ringFrame(ring: RingContext, input: FrameInput): MarkFrame {
  const { snapshot, now, speed } = input;
  const marks = messageMarks(snapshot, speed, 'raft');
  const shown = marksAt(marks, now).flatMap((mark) => {
    const line = laneOf(mark, ring);
    return line ? { mark, line } : [];
  });
  const hasLabels = shown.some(({ mark }) => mark.label);
  // With labels, the frame expires at once, because a moving label may run into something at any time.
  const frame: MarkFrame = { sprites: [], trails: [], changesAt: hasLabels ? now : nextChange(marks, now) };
  const labels = placeLabels(
    // A message that will arrive gets its label before one that is lost does.
    shown.map(({ mark, line }) => ({
      priority: mark.isLost ? 0 : 1,
      places: labelCandidates(mark, line, ring, input),
    })),
    [...ringObstacles(ring.layout, TAG_WIDTH.widest), ...ring.bubbles],
    ringBounds(ring.layout),
  );
  for (const [index, { mark, line }] of shown.entries()) {
    if (mark.phase === 'trail') {
      const className = `stroke-2 ${mark.message.ok === false ? 'stroke-danger' : 'stroke-accent'}`;
      frame.trails.push({ key: mark.key, line, className, fades: mark });
      continue;
    }
    const text = labels[index]?.text;
    if (mark.phase === 'rests' && !text) continue;
    const sprite = spriteOf(mark, line, input, text);
    frame.sprites.push(
      hasLabels && mark.isRoutine ? { ...sprite, className: `${sprite.className} opacity-25` } : sprite,
    );
  }
  return frame;
}

/** A label, or the cross of a lost message, can only stand where its message is. */
function labelCandidates(
  mark: MessageMark,
  line: Lane,
  { measure }: RingContext,
  input: FrameInput,
): (Box & { text: string })[] {
  const { at } = positionOnLine(mark, line, input);
  if (mark.phase === 'rests') return [{ text: '✕', ...boxAround(at, CROSS_SIZE) }];
  if (mark.phase === 'trail' || !mark.label) return [];
  const text = input.isStill ? withArrow(mark.label, line) : mark.label;
  return [{ text, ...boxAround(at, measure(text, LABEL.size, LABEL.weight) + LABEL.padding, LABEL.height) }];
}

function laneOf({ from, to }: MessageMark, { centers, layout: { radius } }: RingContext): Lane | null {
  const [start, end] = [centers.get(from), centers.get(to)];
  if (!start || !end) return null;
  const at = (share: number): Point => pointOnLink(start, end, radius + 6, share, LANE_OFFSET);
  return [at(0), at(1)];
}

function spriteOf(mark: MessageMark, line: Lane, input: FrameInput, text: string | undefined): Sprite {
  const { key, kind, from, to, message, isRoutine } = mark;
  const hint = messageTitle(message);
  const data = { flight: kind, message: raftMessageType(message.kind), id: String(message.id), from, to, hint };
  const position = positionOnLine(mark, line, input);
  if (mark.phase === 'rests') {
    const className = `${CENTRED_CLASSES} ${CLICKABLE_CLASSES} text-[26px]/none font-bold text-danger`;
    return { key, className, data: { ...data, lost: '', hint: t`Lost: ${hint}` }, text, ...position };
  }
  if (text) {
    const className = `${CENTRED_CLASSES} ${CLICKABLE_CLASSES} z-2 rounded-full border-2 px-2 text-small font-semibold whitespace-nowrap ${messageColors(message)}`;
    return { key, className, data, text, ...position };
  }
  if (isElectionMessage(message)) {
    const answer = message.ok ? 'granted' : 'denied';
    const sign = BALLOT_SIGNS[message.kind.endsWith('-reply') ? answer : 'request'];
    const className = `${CENTRED_CLASSES} ${CLICKABLE_CLASSES} ${BALLOT_CLASSES} z-1 size-4.5 ${messageColors(message)}`;
    return { key, className, data, text: sign, ...position };
  }
  const colors = `${message.ok === false ? 'text-danger' : 'text-accent'} ${message.kind.endsWith('-reply') ? 'bg-card' : 'bg-current'}`;
  const className = `${CLICKABLE_CLASSES} border-2 border-current ${colors} ${isRoutine ? 'size-2.5' : 'z-1 size-4'}`;
  return dotSprite(mark, line, input, { className, data });
}

function withArrow(label: string, [start, end]: Lane): string {
  const [dx, dy] = [end.x - start.x, end.y - start.y];
  if (Math.abs(dy) > Math.abs(dx)) return `${label} ${dy < 0 ? '↑' : '↓'}`;
  return dx < 0 ? `← ${label}` : `${label} →`;
}
