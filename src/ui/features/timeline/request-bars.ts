/** Arranges the history of requests as bars on the scrubber's axis, and describes them. */
import { t } from '@lingui/core/macro';
import type { Micros } from '../../../protocol/events.ts';
import {
  intervalOf,
  type RequestGroup,
  type RequestHistory,
  type RequestOutcome,
} from '../../../protocol/request-history.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { timeText } from '../../narration/time-text.ts';

/** In pixels. Intervals are joined until a bar and its gap are this wide. */
const LEAST_PITCH = 5;
const WIDEST_BAR = 14;
/** A click this many pixels beside a bar still means it. */
const REACH = 12;

const SEVERITY: Readonly<Record<RequestOutcome, number>> = { answered: 0, slow: 1, failed: 2 };

export interface RequestBar {
  x: number;
  width: number;
  groups: RequestGroup[];
  /** The group that a click leads to: the worst, and among equals one of the updated service. */
  main: RequestGroup;
}

export function requestBars(history: RequestHistory, end: Micros, width: number, updated?: string): RequestBar[] {
  const scale = width / end;
  const interval = history.interval * 2 ** Math.max(0, Math.ceil(Math.log2(LEAST_PITCH / (history.interval * scale))));
  const pitch = interval * scale;
  const barWidth = Math.min(WIDEST_BAR, pitch - 1);
  const rank = ({ outcome, service }: RequestGroup): number => 2 * SEVERITY[outcome] + Number(service === updated);
  const bars: RequestBar[] = [];
  for (const group of history.groups) {
    const index = intervalOf(group, interval);
    let bar = bars.at(-1);
    if (!bar || intervalOf(bar.main, interval) !== index) {
      bar = { x: 0, width: barWidth, groups: [], main: group };
      bars.push(bar);
    }
    bar.groups.push(group);
    if (rank(group) > rank(bar.main)) bar.main = group;
    // A bar stands as close to its request as its interval allows, and the newest is never out of sight.
    const centred = Math.max(index * pitch, bar.main.first.sentAt * scale - barWidth / 2);
    bar.x = Math.min(centred, (index + 1) * pitch - 1 - barWidth, width - 3);
  }
  return bars;
}

/** Returns the bar that a pointer means. One failure among many answers is a narrow target, so it attracts the pointer. */
export function barAt(bars: readonly RequestBar[], x: number): RequestBar | undefined {
  const distance = (bar: RequestBar): number => Math.abs(bar.x + bar.width / 2 - x);
  const near = bars.filter((bar) => distance(bar) <= REACH).sort((a, b) => distance(a) - distance(b));
  return near.find(isTroubled) ?? near[0];
}

export const isTroubled = ({ main }: RequestBar): boolean => main.outcome !== 'answered';

export const countOf = (groups: readonly RequestGroup[], matches: (group: RequestGroup) => boolean): number =>
  groups.reduce((sum, group) => sum + (matches(group) ? group.count : 0), 0);

/** Returns the service whose versions are told apart: the one that last responded with an outdated image, or short of tasks. */
export function updatedService({ groups }: RequestHistory, services: readonly ServiceView[]): ServiceView | undefined {
  const byId = new Map(services.map((service) => [service.id, service]));
  const last = groups.findLast(
    ({ service, image, shortage }) => shortage || image !== (byId.get(service)?.image ?? image),
  );
  return last && byId.get(last.service);
}

export function outcomeText(outcome: RequestOutcome, count: number): string {
  return outcome === 'failed' ? t`${count} failed` : outcome === 'slow' ? t`${count} slow` : t`${count} answered`;
}

export const shortageText = ({ serving, desired }: NonNullable<RequestGroup['shortage']>): string =>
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
