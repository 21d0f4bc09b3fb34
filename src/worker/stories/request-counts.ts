/** Counts the client requests that succeed and fail during a story, across load generators that start and stop meanwhile. */
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { StoryRecap } from '../../protocol/story.ts';

/** By load generator. */
export type RequestCounts = ReadonlyMap<number, { answered: number; failed: number }>;

export function countRequests({ network }: Snapshot): RequestCounts {
  return new Map(network?.loads.map(({ id, answered, failed }) => [id, { answered, failed }]));
}

export function requestsSince(before: RequestCounts, snapshot: Snapshot): StoryRecap['requests'] {
  let failed = 0;
  let answered = 0;
  for (const [id, counts] of countRequests(snapshot)) {
    failed += counts.failed - (before.get(id)?.failed ?? 0);
    answered += counts.answered - (before.get(id)?.answered ?? 0);
  }
  return failed + answered > 0 ? { failed, total: failed + answered } : null;
}
