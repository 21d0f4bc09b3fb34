/** Filters the event log and folds its repetitions into rows. */

import { isKeyEvent } from '../../../diagnosis/facts/key-events.ts';
import { laneOf } from '../../../diagnosis/facts/lanes.ts';
import type { EventLane, ObjectRef, TraceEvent } from '../../../protocol/events.ts';

/** The most rows that a list shows. */
export const MAX_ROWS = 200;

export interface EventFilter {
  /** Each word must occur in the sentence, the kind or the host name, in any case. */
  text: string;
  lane: EventLane | 'all';
  objects?: readonly ObjectRef[];
  /** Also lists routine steps, such as log commits, gossip and the connections that containers open. A search always does. */
  showsRoutine?: boolean;
}

/** The newest of `times` events that say the same. */
export interface EventRow {
  event: TraceEvent;
  times: number;
}

/** A repetition folds into a row that is at most this many rows above it. */
const FOLD_DISTANCE = 24;

/** Returns the newest matching events, newest first. */
export function filterEvents(
  list: readonly TraceEvent[],
  filter: EventFilter,
  textOf: (event: TraceEvent) => string,
  most = MAX_ROWS,
): EventRow[] {
  const { lane, objects } = filter;
  const words = filter.text.toLowerCase().split(/\s+/).filter(Boolean);
  const showsRoutine = filter.showsRoutine || words.length > 0;
  const rows: EventRow[] = [];
  const rowIndex = new Map<string, number>();
  for (let index = list.length - 1; index >= 0 && rows.length < most; index--) {
    const event = list[index] as TraceEvent;
    if (lane !== 'all' && laneOf(event.kind) !== lane) continue;
    if (objects && !event.objects.some((ref) => objects.includes(ref))) continue;
    if (!showsRoutine && isRoutine(event, lane)) continue;
    const sentence = textOf(event);
    if (words.length > 0) {
      const text = `${sentence} ${event.kind} ${event.machine ?? ''}`.toLowerCase();
      if (!words.every((word) => text.includes(word))) continue;
    }
    const key = foldKey(event, sentence);
    const earlier = rowIndex.get(key);
    // Each of the user's actions keeps its own row.
    if (earlier !== undefined && rows.length - earlier <= FOLD_DISTANCE && event.kind !== 'input.fault')
      (rows[earlier] as EventRow).times += 1;
    else rowIndex.set(key, rows.push({ event, times: 1 }) - 1);
  }
  return rows;
}

/** Traffic never pauses, so outside the Network category only failed requests count as news. */
function isRoutine(event: TraceEvent, lane: EventFilter['lane']): boolean {
  if (lane === 'network') return event.kind === 'packet.hop' && !isKeyEvent(event);
  return !isKeyEvent(event) || (event.kind.startsWith('packet.') && event.kind !== 'packet.failed');
}

/** Gossip tells every node the same news, which is one row. */
function foldKey({ kind, data }: TraceEvent, sentence: string): string {
  if (kind === 'gossip.endpoint' && !data.own) return [kind, data.name, data.what, data.address].join(' ');
  return 'before' in data && kind !== 'packet.hop' ? `${kind} ${data.machine}` : sentence;
}
