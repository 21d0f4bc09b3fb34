/**
 * Groups lost messages. A manager retries a dead peer every second, which would fill the lane with crosses, so
 * consecutive losses with one reason become one labelled stretch.
 */
import { t } from '@lingui/core/macro';
import { linkFailureText } from '../../../diagnosis/words/reasons.ts';
import type { Micros, TraceEvent } from '../../../protocol/events.ts';

export interface Losses {
  reason: string;
  first: Micros;
  last: Micros;
  count: number;
}

/**
 * A run continues if the next loss follows within this time, or within a share of the visible range if that is longer.
 */
const PAUSE: Micros = 6_000_000;
const pausePart = 1 / 15;

/** How many events before the visible range are searched for the start of a run. */
const lookBack = 4000;

/**
 * Returns the runs of losses from the event at index `from` on, oldest first. `span` is the length of the visible
 * range.
 */
export function lossesIn(events: readonly TraceEvent[], from: number, now: Micros, span: Micros): Losses[] {
  const pause = Math.max(PAUSE, span * pausePart);
  const open = new Map<string, Losses>();
  const found: Losses[] = [];
  for (let index = Math.max(0, from - lookBack); index < events.length; index++) {
    const event = events[index] as TraceEvent;
    if (event.at > now) break;
    if (event.kind !== 'net.dropped') continue;
    const reason = linkFailureText(event.data.reasonCode);
    const known = open.get(reason);
    if (known && event.at - known.last <= pause) {
      known.last = event.at;
      known.count++;
      continue;
    }
    const begun = { reason, first: event.at, last: event.at, count: 1 };
    open.set(reason, begun);
    found.push(begun);
  }
  return found.filter(({ last }) => last >= now - span);
}

export const isLoss = ({ kind }: TraceEvent): boolean => kind === 'net.dropped';

/** Returns the label of a stretch. */
export function lossText(losses: Losses): string {
  const { count, reason } = losses;
  return t`${reason} Messages lost: ${count}.`;
}

/** The extent of a run and the width of its label, in pixels. */
interface LabelRequest {
  left: number;
  right: number;
  width: number;
}

/** Half the width of a cross, plus a margin. */
const CROSS = 7;
/** The gap beside a label. */
const LABEL_GAP = 8;

/**
 * Returns the right end of each label: as far right in its stretch as it stays clear of crosses and other labels, or
 * null if there is no room. Later stretches have priority.
 */
export function placeLossLabels(requests: readonly LabelRequest[]): (number | null)[] {
  const taken = requests.flatMap(({ left, right }) =>
    [left, right].map((x): [number, number] => [x - CROSS, x + CROSS]),
  );
  const ends = requests.map((): number | null => null);
  for (let index = requests.length - 1; index >= 0; index--) {
    const { left, right, width } = requests[index]!;
    let end = right - CROSS - LABEL_GAP;
    const inTheWay = () => taken.find(([from, to]) => from < end + LABEL_GAP && to > end - width - LABEL_GAP);
    for (let other = inTheWay(); other && end - width > left; other = inTheWay()) end = other[0] - LABEL_GAP;
    if (end - width < left + CROSS + LABEL_GAP) continue;
    ends[index] = end;
    taken.push([end - width, end]);
  }
  return ends;
}
