/**
 * What a setting has decided, including that nothing was done. Each decision is recorded by the component that makes
 * it, and a leader's only once its write is committed. A watched swarm reports no decisions.
 */
import type { EventId, Micros } from './events.ts';
import type { Setting } from './settings.ts';
import type { Concerned } from './wait.ts';

export type Outcome =
  // The restart supervisor. `attempts-not-counted`: a task was replaced beyond the limit, as earlier restarts lay
  // outside the window. `started-beside-old`: it gave up waiting for a task to stop.
  | 'restarted'
  | 'delayed'
  | 'not-restarted'
  | 'attempts-not-counted'
  | 'started-beside-old'
  // A job has filled a slot again that its restart policy had given up.
  | 'job-retried'
  // An update begins, or replaces nothing. `not-moved`: only the placement has changed, and the tasks do not fit it.
  | 'batched'
  | 'stopped-first'
  | 'started-first'
  | 'nothing-to-update'
  | 'not-moved'
  // A task of the new spec has ended. `nothing-to-undo`: the service has never been updated.
  | 'paused'
  | 'rolled-back'
  | 'failure-ignored'
  | 'failure-tolerated'
  | 'failure-unmonitored'
  | 'nothing-to-undo'
  // The scheduler. `unlabelled-share`: tasks went to nodes that lack the label of a preference.
  | 'nodes-excluded'
  | 'spread'
  | 'unlabelled-share'
  | 'preference-ignored'
  // A task had to leave its node, or a node was given up.
  | 'evicted'
  | 'marked-down'
  | 'history-pruned'
  // A task's node. `api-refused`: its program asked a worker's daemon about the swarm.
  | 'marked-unhealthy'
  | 'killed-after-grace'
  | 'out-of-memory'
  | 'api-refused';

/** Decisions with the same outcome, subject and setting are one, which describes the latest. */
export interface Decision extends Concerned {
  id: string;
  outcome: Outcome;
  setting: Setting;
  /** When it was first made for the service's spec, and when last. */
  since: Micros;
  at: Micros;
  /** The event that led to it. */
  event: EventId;
  /** It works against something else that the user has asked for, and is still in effect. */
  defeats?: true;
}
