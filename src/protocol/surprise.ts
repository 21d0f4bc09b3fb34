/**
 * A surprise is a difference between the cluster before an action and the cluster now, together with its cause. It crosses to the
 * page as figures; the page supplies the words. `diagnosis/surprises` has the four comparisons.
 */
import type { EventId, Micros } from './events.ts';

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
}

export interface PlacementSurprise extends Common {
  readonly is: 'placement';
}

export type Surprise = RequestsSurprise | RunningTasksSurprise | StoredDataSurprise | PlacementSurprise;
