/**
 * Counts the requests of all load generators, and remembers the counts as they stood at recent events. It only observes: it
 * emits no event, schedules nothing and draws no random number.
 */
import type { EventId } from '../../../protocol/events.ts';
import type { RequestCount } from '../../../protocol/story.ts';

const MAX_MARKS = 1024;

export interface RequestTally extends RequestCount {
  /** Oldest first. A mark has the counts at its event, which are also those at every event since the mark before it. */
  marks: (RequestCount & { event: EventId })[];
  /** The counts at events up to this one are no longer known. */
  forgotten: EventId;
}

export const initialTally = (): RequestTally => ({ failed: 0, total: 0, marks: [], forgotten: 0 });

export function countRequest(tally: RequestTally, lastEvent: EventId, isAnswered: boolean): void {
  const { marks, failed, total } = tally;
  if (marks.at(-1)?.event !== lastEvent) marks.push({ event: lastEvent, failed, total });
  if (marks.length > MAX_MARKS) tally.forgotten = marks.splice(0, MAX_MARKS / 2).at(-1)!.event;
  tally.total++;
  if (!isAnswered) tally.failed++;
}

export function requestsBetween(tally: RequestTally, from: EventId, to: EventId): RequestCount | null {
  if (from <= tally.forgotten) return null;
  const countsAt = (id: EventId): RequestCount => tally.marks.find(({ event }) => event >= id) ?? tally;
  const [before, after] = [countsAt(from), countsAt(to)];
  return { failed: after.failed - before.failed, total: after.total - before.total };
}
