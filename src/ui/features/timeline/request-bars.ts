/** Groups the clients' requests into bars on the time bar's track, hit-tests the bars, and describes them. */

import { t } from '@lingui/core/macro';
import type { Micros } from '../../../protocol/events.ts';
import type { RequestGroup, RequestHistory, RequestOutcome } from '../../../protocol/request-history.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { timeText } from '../../narration/time-text.ts';
import type { TrackMap } from './track-map.ts';

/** In pixels. Intervals are joined until a bar and its gap are this wide. */
const MIN_PITCH = 5;
const MIN_BAR_WIDTH = 3;
const MAX_BAR_WIDTH = 14;
/** A click this many pixels beside a bar still hits it. */
const HIT_DISTANCE = 12;
/** Requests that are at most this far apart leave no gap between their bars. */
const STEADY_WITHIN: Micros = 1_000_000;
/** Failures that are at most this far apart, in microseconds and in pixels, are drawn as one span. */
const SAME_SPAN = { pause: 5_000_000, pixels: 48 } as const;

const SEVERITY: Readonly<Record<RequestOutcome, number>> = { answered: 0, slow: 1, failed: 2 };

export interface RequestBar {
  x: number;
  width: number;
  /** The edges of the time that the bar covers. Answered requests fill all of it. */
  left: number;
  right: number;
  groups: RequestGroup[];
  /** The group that a click leads to: the worst, and among equals one of the updated service. */
  main: RequestGroup;
}

/**
 * The history counts requests in groups per short interval. This collects the groups into cells that are wide enough to
 * see, and places one bar in each cell. `updated` is the id of the service that is being updated.
 */
export function requestBars(history: RequestHistory, map: TrackMap, width: number, updated?: string): RequestBar[] {
  const rank = ({ outcome, service }: RequestGroup): number => 2 * SEVERITY[outcome] + Number(service === updated);
  const cells: { left: number; right: number; groups: RequestGroup[] }[] = [];
  let until = 0;
  for (const group of history.groups.toSorted((a, b) => a.first.sentAt - b.first.sentAt)) {
    const { sentAt } = group.first;
    if (sentAt >= until) {
      const cell = cellAt(sentAt, history.interval, map, width);
      const left = Math.max(cell.left, cells.at(-1)?.right ?? 0);
      // Extends the previous cell up to this one while traffic is steady. A short step gets much of the axis but no
      // request, and a gap there would look like an outage.
      if (cells.length > 0 && sentAt - until <= STEADY_WITHIN) cells.at(-1)!.right = left;
      until = cell.until;
      // A segment of the track can be narrower than a bar. Its requests then join the bar before.
      if (cell.right >= left) cells.push({ left, right: Math.max(cell.right, left + MIN_PITCH), groups: [] });
    }
    cells.at(-1)!.groups.push(group);
  }
  return cells.map(({ left, right, groups }) => {
    const main = groups.reduce((worst, group) => (rank(group) > rank(worst) ? group : worst));
    const barWidth = Math.min(MAX_BAR_WIDTH, right - left - 1);
    // A bar stands as close to its request as its interval allows, and the newest is never out of sight.
    const centred = Math.max(left, map.shareOf(main.first.sentAt) * width - barWidth / 2);
    return {
      x: Math.min(centred, right - 1 - barWidth, width - MIN_BAR_WIDTH),
      width: barWidth,
      left,
      right,
      groups,
      main,
    };
  });
}

/**
 * Returns the cell around a time: the `shortest` interval, doubled until it is `MIN_PITCH` wide, and clipped to its
 * segment of the track.
 */
function cellAt(
  at: Micros,
  shortest: Micros,
  map: TrackMap,
  width: number,
): { left: number; right: number; until: Micros } {
  const segment = map.segmentAt(at);
  const pixelsPerMicro = (segment.width * width) / Math.max(1, segment.until - segment.from);
  const interval = shortest * 2 ** Math.max(0, Math.ceil(Math.log2(MIN_PITCH / (shortest * pixelsPerMicro))));
  const from = at - (at % interval);
  const until = Math.min(from + interval, segment.until);
  return { left: map.shareOf(Math.max(from, segment.from)) * width, right: map.shareOf(until) * width, until };
}

/** Returns the bar under the pointer. A nearby failed or slow one wins, because it is a narrow target. */
export function barAt(bars: readonly RequestBar[], x: number): RequestBar | undefined {
  const distance = (bar: RequestBar): number => Math.abs(bar.x + bar.width / 2 - x);
  const near = bars.filter((bar) => distance(bar) <= HIT_DISTANCE).sort((a, b) => distance(a) - distance(b));
  return near.find(isSlowOrFailed) ?? near[0] ?? bars.find(({ left, right }) => left <= x && x < right);
}

export interface FailedSpan {
  left: number;
  right: number;
  bars: RequestBar[];
}

export const rightOf = ({ x, width }: RequestBar): number => x + Math.max(MIN_BAR_WIDTH, width);

/** Joins failures that are close in time and on the track, so that every fifth request failing is one span. */
export function failedSpans(bars: readonly RequestBar[]): FailedSpan[] {
  const spans: FailedSpan[] = [];
  for (const bar of bars.filter(({ main }) => main.outcome === 'failed')) {
    const last = spans.at(-1);
    const pause = last ? bar.main.first.sentAt - last.bars.at(-1)!.main.first.sentAt : 0;
    if (last && pause <= SAME_SPAN.pause && bar.x - last.right <= SAME_SPAN.pixels) {
      last.right = rightOf(bar);
      last.bars.push(bar);
    } else spans.push({ left: bar.x, right: rightOf(bar), bars: [bar] });
  }
  return spans;
}

/** Returns the failure at or before the pointer, if that is on a span of them. */
export function failureAt(bars: readonly RequestBar[], x: number): RequestBar | undefined {
  const span = failedSpans(bars).find(({ left, right }) => left - 2 <= x && x <= right + 2);
  return span?.bars.findLast((bar) => bar.x <= x) ?? span?.bars[0];
}

export const isSlowOrFailed = ({ main }: RequestBar): boolean => main.outcome !== 'answered';

export const countOf = (groups: readonly RequestGroup[], matches = (_: RequestGroup): boolean => true): number =>
  groups.reduce((sum, group) => sum + (matches(group) ? group.count : 0), 0);

/** Returns the service being updated: the one that last responded with an outdated image, or while short of tasks. */
export function updatedService({ groups }: RequestHistory, services: readonly ServiceView[]): ServiceView | undefined {
  const byId = new Map(services.map((service) => [service.id, service]));
  const last = groups.findLast(
    ({ service, image, shortage }) => shortage || image !== (byId.get(service)?.image ?? image),
  );
  return last && byId.get(last.service);
}

function outcomeText(outcome: RequestOutcome, count: number): string {
  if (outcome === 'failed') return t`${count} failed`;
  return outcome === 'slow' ? t`${count} slow` : t`${count} answered`;
}

const shortageText = ({ serving, desired }: NonNullable<RequestGroup['shortage']>): string =>
  t`${serving} of ${desired} tasks`;

/** For example `0:12 – 3 answered (nginx:1.26), 1 failed`. */
export function barText({ groups, main }: RequestBar): string {
  const parts = groups.map(({ outcome, image }) => {
    const count = countOf(groups, (group) => group.outcome === outcome && group.image === image);
    return outcomeText(outcome, count) + (image && ` (${image})`);
  });
  const shortage = groups.find((group) => group.shortage)?.shortage;
  if (shortage) parts.push(shortageText(shortage));
  return `${timeText(main.first.sentAt, 0)} – ${[...new Set(parts)].join(', ')}`;
}
