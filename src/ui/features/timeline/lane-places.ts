/** Where a time and a lane stand in the timeline, in CSS pixels: the places that drawing and hit-testing share. */
import type { Micros } from '../../../protocol/events.ts';
import { dockLanes } from '../../narration/lanes.ts';
import { plainScale, type TimeScale } from './time-scale.ts';

/** Where things stand, in CSS pixels: labelled lanes under an axis, or, on a phone, all of it on one line. */
interface LaneLayout {
  labels: number;
  axis: number;
  lanes: number;
}
export const wholeLayout: LaneLayout = { labels: 112, axis: 24, lanes: dockLanes.length };
const compactLayout: LaneLayout = { labels: 14, axis: 0, lanes: 1 };
/** From the playhead to the right edge. */
export const rightMargin = 48;
/** Width of the column of lane names. */
export const laneNameWidth = wholeLayout.labels;
export const axisHeight = wholeLayout.axis;

/** What of a view says where a time and a lane stand. */
export interface Place {
  width: number;
  height: number;
  /** Time at the right edge. */
  end: Micros;
  /** Virtual microseconds from the left to the right edge, folded ones not counted. */
  span: number;
  /** All lanes on one line. */
  compact: boolean;
  /** Where quiet stretches are folded; absent: nowhere. */
  scale?: TimeScale;
}

export const layoutOf = (view: Pick<Place, 'compact'>) => (view.compact ? compactLayout : wholeLayout);

/** The right edge of time. */
export function endX(view: Pick<Place, 'width' | 'compact'>): number {
  return Math.max(layoutOf(view).labels + 40, view.width - rightMargin);
}

export function timeToX(at: Micros, view: Omit<Place, 'height'>): number {
  const right = endX(view);
  const { squeeze } = view.scale ?? plainScale;
  return right - ((squeeze(view.end) - squeeze(at)) / view.span) * (right - layoutOf(view).labels);
}

/** Time at the left edge. */
export function startOf(view: Pick<Place, 'end' | 'span' | 'scale'>): Micros {
  const { squeeze, stretch } = view.scale ?? plainScale;
  return stretch(squeeze(view.end) - view.span);
}

/** The time at a place. */
export function xToTime(x: number, view: Omit<Place, 'height'>): Micros {
  const right = endX(view);
  const { squeeze, stretch } = view.scale ?? plainScale;
  return stretch(squeeze(view.end) - ((right - x) / (right - layoutOf(view).labels)) * view.span);
}

/** Height of a lane. */
export function laneStep(view: Pick<Place, 'height' | 'compact'>): number {
  const { axis, lanes } = layoutOf(view);
  return (view.height - axis) / lanes;
}

/** Middle of a lane. */
export function laneY(index: number, view: Pick<Place, 'height' | 'compact'>): number {
  return layoutOf(view).axis + laneStep(view) * ((view.compact ? 0 : index) + 0.5);
}
