/** Selects the services whose last change is recent enough for a story (the caption's step-by-step account). */

import { isAfter, SECOND } from '../facts/history/event-ref.ts';
import type { ServiceRecord } from '../facts/history/service-history.ts';
import type { Situation } from '../facts/situation/situation.ts';
import type { FindingSet } from '../findings/rule.ts';
import { STALLED_AFTER } from './detected-story.ts';

/** The updater reacts within this time, if there is a task to replace. A watched (real) swarm is read less often. */
export const UPDATES_WITHIN = SECOND;
export const SEEN_WITHIN = 4 * SECOND;

/** Returns the services with a recent event, or with no command or fault since their last one. */
export function recentServices({ history, now }: Situation): ServiceRecord[] {
  return [...history.services.services.values()].filter(
    ({ lastEvent, changed, removed }) =>
      !isAfter(removed, changed) && (now - lastEvent.at < STALLED_AFTER || !isAfter(history.lastInput, lastEvent)),
  );
}

export const isStalled = ({ lastEvent }: ServiceRecord, { now }: Situation): boolean =>
  now - lastEvent.at >= STALLED_AFTER;

/**
 * Returns true if the service lacks tasks or keeps losing them. It is then not called deployed, scaled or updated.
 * Every finding about it counts, except failing requests and most mere notes.
 */
export function hasTaskProblem(serviceId: string, found: FindingSet): boolean {
  return found
    .about(serviceId)
    .some(({ code, severity }) =>
      severity === 'note' ? code === 'service-finished' || code === 'no-eligible-node' : code !== 'requests-failing',
    );
}
