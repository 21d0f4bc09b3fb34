/**
 * A surprise is a difference between the cluster before an action and the cluster now, together with its cause. It crosses to the
 * page as figures; the page supplies the words. `diagnosis/surprises` has the four comparisons.
 */
import type { EventId, Micros } from './events.ts';
import type { MissingData } from './missing-data.ts';

interface Common {
  /** Stays the same while the surprise lasts. */
  readonly id: string;
  /** When the difference arose. */
  readonly since: Micros;
  /** The event of the trace that shows the stated cause. 0 if it states none. */
  readonly event: EventId;
  /** The names of the services that it is about. */
  readonly services: readonly string[];
}

export interface RequestsSurprise extends Common {
  readonly is: 'requests';
}

export interface RunningTasksSurprise extends Common {
  readonly is: 'running-tasks';
}

export interface StoredDataSurprise extends Common {
  readonly is: 'stored-data';
  /** The new task, such as `db.1`. A global task has only its service's name. */
  readonly task: string;
  readonly node: string;
  readonly missing: MissingData;
}

export interface PlacementSurprise extends Common {
  readonly is: 'placement';
  /** The nodes that got the tasks. There are several only if other nodes were not Ready then, and work now. */
  readonly nodes: readonly string[];
  /** How many of the action's `total` new tasks went there. */
  readonly count: number;
  readonly total: number;
  readonly cause: PlacementCause;
}

/** Why the scheduler chose these nodes. */
export type PlacementCause =
  /** The other nodes were Unknown or Down, only Down, drained or paused, or some of each. */
  | { readonly is: 'reconnected' | 'ready' | 'active' | 'available' }
  /** The other available nodes failed this constraint. */
  | { readonly is: 'constraint'; readonly expression: string }
  /** The other available nodes lacked resources, or failed various filters. */
  | { readonly is: 'resources' | 'filters' }
  /** The node ranked first by its tasks of the service, by all its tasks, or by a placement preference. */
  | { readonly is: 'fewest-of-service' | 'fewest' | 'preference' };

export type Surprise = RequestsSurprise | RunningTasksSurprise | StoredDataSurprise | PlacementSurprise;
