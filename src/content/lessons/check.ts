/**
 * The conditions that a lesson can check, as data: on the cluster's state (a snapshot), on its history (the events
 * since the step began), and over time. `step-watch.ts` evaluates them.
 */
import type { NodeView, TaskStateName } from '../../protocol/snapshot.ts';

/** An exact number, or a range. */
export type Count = number | { min?: number; max?: number };

export type Check =
  | { all: readonly Check[] }
  | { any: readonly Check[] }
  | { not: Check }
  | StateCheck
  | HistoryCheck
  | TimeCheck;

export type StateCheck =
  | {
      service: string;
      running?: Count;
      desired?: Count;
      /** A prefix of the image name. */
      image?: string;
      mode?: 'replicated' | 'global';
      /** A published port. */
      port?: number;
      update?: string;
      /** A network that it is attached to. */
      network?: string;
      /** A volume or host path that it mounts. */
      mount?: string;
    }
  /** Tasks of a service: those wanted to run, unless `desired` says otherwise; `err` and `image`: a part of the text. */
  | {
      tasks: string;
      on?: string;
      state?: TaskStateName;
      desired?: TaskStateName;
      err?: string;
      image?: string;
      count: Count;
    }
  /** The tasks of a service that run are on so many machines. */
  | { spread: string; machines: Count }
  /** A machine's node in the swarm. */
  | {
      node: string;
      role?: NodeView['role'];
      state?: NodeView['state'];
      availability?: NodeView['availability'];
      label?: readonly [string, string];
      reachability?: 'reachable' | 'unreachable';
    }
  | { nodes: Count; role?: NodeView['role']; state?: NodeView['state'] }
  | {
      machine: string;
      power?: boolean;
      cable?: boolean;
      swarm?: 'inactive' | 'pending' | 'active';
      container?: string;
      ports?: 'open';
      /** The MTU of its network card. */
      mtu?: Count;
    }
  /** Who leads: a machine, somebody, nobody. */
  | { leader: string | 'somebody' | 'nobody' }
  | { managers: Count }
  | { volume: string; on?: string; empty?: boolean }
  /** An overlay that is present on so many machines. */
  | { overlay: string; machines: Count; encrypted?: boolean };

export type HistoryCheck =
  /** Events of this kind since the step began. `where` lists payload fields that must match. */
  | {
      happened: string;
      on?: string;
      where?: Readonly<Record<string, string | number | boolean | null>>;
      times?: Count;
    }
  /** Engine API requests that change something, since the step began: `POST /services`; the path may go on. */
  | { asked: string; on?: string }
  /** Command lines since the step began in which this stands: a regular expression, blanks as they come. */
  | { typed: string; on?: string }
  /** So many different containers have answered requests since the step began. `of` counts one service's only. */
  | { answerers: Count; of?: string }
  /** A terminal has shown this text since the step began. */
  | { printed: string; on?: string };

export type TimeCheck =
  /** At least this many tasks of the service have run at all times since the step began. */
  | { available: string; atLeast: number }
  /** So many requests of the background clients have failed since the step began. */
  | { failedRequests: Count }
  /** It has held for so long without a break. */
  | { held: Check; seconds: number }
  /** It has held at some moment since the step began. */
  | { ever: Check };

/** Returns true if the check asks that something does not happen, so that it holds from the start and can only break. */
export function isInvariant(check: Check): boolean {
  if ('all' in check) return check.all.every(isInvariant);
  return 'available' in check || ('failedRequests' in check && fits(check.failedRequests, 0));
}

/** Returns true if the value satisfies the count. */
export function fits(count: Count | undefined, value: number): boolean {
  if (count === undefined) return true;
  if (typeof count === 'number') return value === count;
  return value >= (count.min ?? 0) && value <= (count.max ?? Number.POSITIVE_INFINITY);
}
