/** The data that a view gives `MarkLayer` for one frame: its marks (see `mark.ts`), positioned in pixels. */
import type { Micros } from '../../../../protocol/events.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import type { Point } from '../../../state/geometry.ts';
import { lengthOf, type Polyline, pointAlong } from '../geometry.ts';
import { type Mark, routeShareAt } from './mark.ts';

export interface FrameInput {
  snapshot: Snapshot;
  /** The virtual time to draw. While time plays, it runs ahead of the snapshot's. */
  now: Micros;
  speed: number;
  /** The user prefers reduced motion. */
  isStill: boolean;
  isPlaying?: boolean;
}

export interface Shape {
  key: string;
  className: string;
  data?: Record<string, string | undefined>;
  style?: string;
}

export interface Sprite extends Shape {
  text?: string;
  at: Point;
  /** How it moves on while time plays. `adjust` moves a point of the line to where the sprite is drawn. */
  glide?: { mark: Mark; line: Polyline; adjust?: (point: Point) => Point };
}

export interface Trail extends Shape {
  line: Polyline;
  fades?: Pick<Mark, 'since' | 'until'>;
}

export interface MarkFrame {
  sprites: Sprite[];
  trails: Trail[];
  /** When the frame changes by more than its gliding and fading. */
  changesAt: Micros;
}

/** Returns where a mark is on its line. With reduced motion, it stands in the middle for as long as it would travel. */
export function positionOnLine(
  mark: Mark,
  line: Polyline,
  { now, isStill }: Pick<FrameInput, 'now' | 'isStill'>,
): Pick<Sprite, 'glide'> & { at: ReturnType<typeof pointAlong> } {
  const travels = mark.phase === 'travels';
  const at = pointAlong(line, lengthOf(line) * (travels && isStill ? 0.5 : routeShareAt(mark, now)));
  return travels && !isStill ? { at, glide: { mark, line } } : { at };
}
