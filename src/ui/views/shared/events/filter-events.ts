/** Filters the event log and folds its repetitions into rows. */

import { isKeyEvent } from '../../../../diagnosis/facts/key-events.ts';
import { laneOf } from '../../../../diagnosis/facts/lanes.ts';
import type { EventId, EventLane, Micros, ObjectRef, TraceEvent } from '../../../../protocol/events.ts';
import { laneNames } from '../../../narration/lane-names.ts';

/** The events with ids above `after` and up to `upTo`, at or after the time `from` and before `until`. */
export interface EventRange {
  after: EventId;
  upTo?: EventId | undefined;
  from?: Micros;
  until?: Micros | undefined;
}

export interface EventFilter {
  /** Each word must occur in the sentence, the kind, the category or the host name, in any case. */
  text: string;
  lane: EventLane | 'all';
  objects?: readonly ObjectRef[];
  range?: EventRange;
  /** Also lists routine events, such as log commits, gossip and containers' connections. A search always does. */
  showsRoutine?: boolean;
}

/** The first listed of `times` events that say the same. */
export interface EventRow {
  event: TraceEvent;
  times: number;
}

/** A repetition folds into a row that is at most this many rows above it. */
const FOLD_DISTANCE = 24;

/** Returns up to `limit` rows: oldest first for a range, and otherwise newest first. */
export function filterEvents(
  list: readonly TraceEvent[],
  filter: EventFilter,
  textOf: (event: TraceEvent) => string,
  limit: number,
): EventRow[] {
  const { lane, objects, range } = filter;
  const words = filter.text.toLowerCase().split(/\s+/).filter(Boolean);
  const showsRoutine = filter.showsRoutine || words.length > 0;
  const rows: EventRow[] = [];
  const rowIndex = new Map<string, number>();
  for (let index = 0; index < list.length && rows.length < limit; index++) {
    const event = list[range ? index : list.length - 1 - index] as TraceEvent;
    if (range && !isWithin(event, range)) continue;
    if (lane !== 'all' && laneOf(event.kind) !== lane) continue;
    if (objects && !event.objects.some((ref) => objects.includes(ref))) continue;
    if (!showsRoutine && isRoutine(event)) continue;
    const sentence = textOf(event);
    if (words.length > 0) {
      const text = `${sentence} ${event.kind} ${laneNames[laneOf(event.kind)]} ${event.machine ?? ''}`.toLowerCase();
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

const isWithin = (
  { id, at }: TraceEvent,
  { after, upTo = Infinity, from = 0, until = Infinity }: EventRange,
): boolean => after < id && id <= upTo && from <= at && at < until;

/** Returns true if the event is hidden by default. Traffic never pauses, so only its failures are shown. */
function isRoutine(event: TraceEvent): boolean {
  return !isKeyEvent(event) || (event.kind.startsWith('packet.') && event.kind !== 'packet.failed');
}

/** Events with the same key share a row, such as one piece of gossip that reaches every node. */
function foldKey({ kind, data }: TraceEvent, sentence: string): string {
  if (kind === 'gossip.endpoint' && !data.own) return [kind, data.name, data.what, data.address].join(' ');
  // Events that record a change (`before`) fold by their kind and host.
  return 'before' in data && kind !== 'packet.hop' ? `${kind} ${data.machine}` : sentence;
}
