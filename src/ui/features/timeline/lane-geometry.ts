/** Converts between times, lanes and CSS pixels, for both drawing and hit-testing. */

import { type TimelineLane, timelineLanes } from '../../../diagnosis/facts/lanes.ts';
import type { Micros } from '../../../protocol/events.ts';
import { hasCapability } from '../../state/capabilities.ts';
import { plainScale, type TimeScale } from './time-scale.ts';

/** From the playhead to the right edge. */
const rightMargin = 48;
/** Width of the column of lane names. */
export const laneNameWidth = 112;
export const axisHeight = 24;

/** A real swarm reveals no faults, packets or heartbeats. */
const watchedLanes: readonly TimelineLane[] = ['commands', 'raft', 'nodes', 'scheduling', 'tasks'];

/** Returns the lanes from top to bottom. */
export const shownLanes = (): readonly TimelineLane[] => (hasCapability('internals') ? timelineLanes : watchedLanes);

/** The geometry of the lanes. */
export interface LaneGeometry {
  width: number;
  height: number;
  /** Time at the right edge. */
  end: Micros;
  /** Virtual microseconds from the left to the right edge, not counting collapsed time. */
  span: number;
  /** The scale that collapses idle time; absent if none is collapsed. */
  scale?: TimeScale;
}

/** Returns the x of the end of the time range. */
export function endX(view: Pick<LaneGeometry, 'width'>): number {
  return Math.max(laneNameWidth + 40, view.width - rightMargin);
}

export function timeToX(at: Micros, view: Omit<LaneGeometry, 'height'>): number {
  const right = endX(view);
  const { squeeze } = view.scale ?? plainScale;
  return right - ((squeeze(view.end) - squeeze(at)) / view.span) * (right - laneNameWidth);
}

/** Returns the time at the left edge. */
export function startOf(view: Pick<LaneGeometry, 'end' | 'span' | 'scale'>): Micros {
  const { squeeze, stretch } = view.scale ?? plainScale;
  return stretch(squeeze(view.end) - view.span);
}

/** Returns the time at `x`. */
export function xToTime(x: number, view: Omit<LaneGeometry, 'height'>): Micros {
  const right = endX(view);
  const { squeeze, stretch } = view.scale ?? plainScale;
  return stretch(squeeze(view.end) - ((right - x) / (right - laneNameWidth)) * view.span);
}

/** Returns the height of a lane. */
export function laneStep(view: Pick<LaneGeometry, 'height'>): number {
  return (view.height - axisHeight) / shownLanes().length;
}

/** Returns the y of a lane's middle. */
export function laneY(index: number, view: Pick<LaneGeometry, 'height'>): number {
  return axisHeight + laneStep(view) * (index + 0.5);
}
