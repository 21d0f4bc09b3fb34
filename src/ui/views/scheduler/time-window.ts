/** The span of virtual time that the task history and the heartbeat chart show. */
import { type ScaleLinear, scaleLinear } from 'd3-scale';
import { useEffect, useState } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { onTick } from '../../state/ui-tick.ts';
import { virtualNow } from '../../state/virtual-now.ts';

export interface TimeWindow {
  from: Micros;
  now: Micros;
  /** Maps a time to pixels from the chart's left edge, clamped to the chart. */
  x: ScaleLinear<number, number>;
}

const MIN_SPAN: Micros = 12e6;
const DEFAULT_SPAN: Micros = 60e6;

/** Returns a window that ends now. It widens at high speed, and to show the time `kept` and what led up to it. */
export function useTimeWindow(width: number, kept: Micros = Infinity): TimeWindow {
  const [now, setNow] = useState(virtualNow);
  useEffect(() => onTick(() => setNow(virtualNow())), []);
  const speed = useCluster((state) => Math.max(1, state.time.speed));
  const from = Math.max(0, Math.min(now - DEFAULT_SPAN * speed ** 0.7, kept - DEFAULT_SPAN / 2));
  return { from, now, x: scaleLinear([from, Math.max(now, MIN_SPAN)], [0, width]).clamp(true) };
}
