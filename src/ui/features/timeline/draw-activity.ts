/** Draws the two bottom lanes of the timeline: answered and failed requests per second, and heartbeats. */
import { palettes, type Theme } from '../../look/palette.ts';
import type { Heartbeat, RequestCount } from '../../state/activity.ts';
import { type LaneGeometry, startOf, timeToX } from './lane-geometry.ts';

type View = LaneGeometry & { theme: Theme };
interface Row {
  y: number;
  height: number;
}

/** A column of the traffic lane, in pixels. */
const COLUMN = 4;

/** Draws the request rate as bars, with failed requests on top. */
export function drawTraffic(
  context: CanvasRenderingContext2D,
  counts: readonly RequestCount[],
  view: View,
  row: Row,
): void {
  const columns = trafficColumns(counts, view);
  let most = 0;
  for (const { answered, failed } of columns.values()) most = Math.max(most, answered + failed);
  if (most === 0) return;
  const { t1, t3 } = palettes[view.theme];
  const room = row.height - 3;
  const foot = row.y + room / 2;
  for (const [column, { answered, failed }] of columns) {
    const whole = Math.max(1, ((answered + failed) / most) * room);
    const lost = failed === 0 ? 0 : Math.max(2, (failed / most) * room);
    context.fillStyle = t3;
    context.fillRect(column * COLUMN, foot - whole, COLUMN - 1, whole - lost);
    context.fillStyle = t1;
    context.fillRect(column * COLUMN, foot - whole, COLUMN - 1, lost);
  }
}

/** Returns the requests per column. A count is spread over the time between its two snapshots. */
export function trafficColumns(
  counts: readonly RequestCount[],
  view: View,
): Map<number, { answered: number; failed: number }> {
  const columns = new Map<number, { answered: number; failed: number }>();
  const start = startOf(view);
  for (let index = 1; index < counts.length; index++) {
    const [before, now] = [counts[index - 1]!, counts[index]!];
    const [answered, failed] = [now.answered - before.answered, now.failed - before.failed];
    if (now.at < start || before.at > view.end || answered + failed <= 0) continue;
    const first = Math.floor(timeToX(Math.max(before.at, start), view) / COLUMN);
    const last = Math.max(first, Math.floor((timeToX(now.at, view) - 0.01) / COLUMN));
    const share = 1 / (last - first + 1);
    for (let column = first; column <= last; column++) {
      const sum = columns.get(column) ?? { answered: 0, failed: 0 };
      columns.set(column, { answered: sum.answered + answered * share, failed: sum.failed + failed * share });
    }
  }
  return columns;
}

/** Draws heartbeats as ticks: the Raft leader's above the line, the agents' below. A lost one is a cross. */
export function drawHeartbeats(
  context: CanvasRenderingContext2D,
  heartbeats: readonly Heartbeat[],
  view: View,
  row: Row,
): void {
  const { t1, t3 } = palettes[view.theme];
  const start = startOf(view);
  const drawn = [Number.NaN, Number.NaN];
  const lost = [Number.NaN, Number.NaN];
  context.lineWidth = 1;
  for (const beat of heartbeats) {
    if (beat.at < start || beat.at > view.end) continue;
    const x = Math.round(timeToX(beat.at, view));
    const side = beat.isRaft ? 0 : 1;
    const y = row.y + (beat.isRaft ? -3.5 : 3.5);
    if (beat.lost !== null) {
      if (x - lost[side]! < 5) continue;
      lost[side] = x;
      context.strokeStyle = t1;
      context.beginPath();
      context.moveTo(x - 2, y - 2);
      context.lineTo(x + 2, y + 2);
      context.moveTo(x + 2, y - 2);
      context.lineTo(x - 2, y + 2);
      context.stroke();
    } else if (drawn[side] !== x) {
      drawn[side] = x;
      context.fillStyle = t3;
      context.fillRect(x, y - 2, 1, 4);
    }
  }
}
