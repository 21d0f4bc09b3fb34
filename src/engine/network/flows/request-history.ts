/**
 * Counts every request of the load generators by the time at which it was sent, because a timeout comes long after its cause.
 * The intervals double as the run grows, so memory is bounded and no request is forgotten.
 * It only observes: no event, timer or random draw.
 */
import type { Micros } from '../../../protocol/events.ts';
import { intervalOf, type PastRequest, type RequestGroup, waitOf } from '../../../protocol/request-history.ts';

export const MAX_INTERVALS = 256;

export interface RequestHistoryState {
  interval: Micros;
  /** A group is replaced, never edited, so `===` finds those that a page lacks. */
  groups: RequestGroup[];
  /** A request has met a task with a CPU cost. */
  notesWaits?: true;
}

export function addRequests(history: RequestHistoryState, added: RequestGroup): void {
  while (intervalOf(added, history.interval) >= MAX_INTERVALS) {
    history.interval *= 2;
    for (const group of history.groups.splice(0)) addRequests(history, group);
  }
  const { groups, interval } = history;
  const current = intervalOf(added, interval);
  const last = groups.findLastIndex((group) => intervalOf(group, interval) <= current);
  for (let index = last; index >= 0 && intervalOf(groups[index]!, interval) === current; index--) {
    const group = groups[index]!;
    if (!areAlike(group, added)) continue;
    // A spread of a spread gets a new hidden class every time.
    const { load, outcome, service, image, shortage, count, first } = group;
    const longest = longerOf(group.longest, added.longest);
    groups[index] = { load, outcome, service, image, shortage, count: count + added.count, first, longest };
    return;
  }
  groups.splice(last + 1, 0, added);
}

const longerOf = (a?: PastRequest, b?: PastRequest): PastRequest | undefined =>
  !b || (a && waitOf(a) > waitOf(b)) ? a : b;

const areAlike = (a: RequestGroup, b: RequestGroup): boolean =>
  a.load === b.load &&
  a.outcome === b.outcome &&
  a.service === b.service &&
  a.image === b.image &&
  !a.shortage === !b.shortage;
