/**
 * A surprise is a difference between the cluster before an action and now, with its cause. The page gets it as data,
 * and supplies the text. `diagnosis/surprises` has the four comparisons.
 */
import type { EventId, Micros } from './events.ts';
import type { MissingData } from './missing-data.ts';
import type { NoticedVisit } from './story.ts';

interface Common {
  /** Stays the same while the surprise lasts. */
  readonly id: string;
  /** When the difference arose. */
  readonly since: Micros;
  /** The event of the trace that shows the stated cause. 0 if it states none. */
  readonly event: EventId;
  /** The names of the services that it is about. */
  readonly services: readonly string[];
  /** The id of the finding that is the cause, if one is. */
  readonly finding?: string;
}

/** Why requests are no longer answered. `tasks` is empty if a service has several, or tasks without a number. */
export type RequestsCause =
  /** All tasks of the services are on nodes that have failed or are cut off, or are paused. */
  | { readonly is: 'lost' | 'cut-off' | 'paused'; readonly tasks: readonly string[]; readonly nodes: readonly string[] }
  /** `no-leader`: their tasks have ended, and nobody replaces them. */
  | { readonly is: 'no-task' | 'no-replicas' | 'no-leader' | 'removed' }
  /** Their new tasks are Pending. `nodes` meet their constraints, and are unavailable. */
  | { readonly is: 'no-node'; readonly nodes: readonly string[] }
  /** The service's connection to `target` has been silent since that task's node went away. */
  | { readonly is: 'hung'; readonly target: string; readonly node: string }
  /** The services have working tasks, but some requests go through these absent nodes. `isOnly`: no others fail. */
  | { readonly is: 'absent-node'; readonly nodes: readonly string[]; readonly isOnly: boolean }
  | { readonly is: 'firewall'; readonly node: string }
  | { readonly is: 'partition' | 'degraded-link' };

export interface RequestsSurprise extends Common {
  readonly is: 'requests';
  /**
   * `all` or `some` requests to the services fail. `uncounted`: they are accepted, but their processing has stopped.
   */
  readonly effect: 'all' | 'some' | 'uncounted';
  /** The visits that depend on the services. Empty until one of them keeps failing, and without visitors. */
  readonly visits: readonly NoticedVisit[];
  /** With `uncounted`, a plural noun such as `votes`. */
  readonly items?: string;
  readonly cause: RequestsCause;
}

/** `task` is the most significant of those that differ. For a global task, it is the service's name. */
export interface DifferentTasksSurprise extends Common {
  readonly is: 'running-tasks';
  /** `twice`: its old copy runs on a node that is Down. `unreplaced`: it has died while the swarm has no leader. */
  readonly difference: 'twice' | 'unreplaced';
  readonly task: string;
  readonly hasOthers: boolean;
  /** The nodes of the old copies, or of the dead tasks. */
  readonly nodes: readonly string[];
}

/** A service stays below its desired count, because its new tasks find no node or cannot start there. */
export interface MissingTasksSurprise extends Common {
  readonly is: 'running-tasks';
  readonly difference: 'too-few';
  readonly running: number;
  readonly desired: number;
  readonly obstacle: 'no-node' | 'rejected';
}

export type RunningTasksSurprise = DifferentTasksSurprise | MissingTasksSurprise;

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
