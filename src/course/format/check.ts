/**
 * The conditions that a lesson can check, as data: on the cluster's state (a snapshot), on its history (the events
 * since the step began), over time, and on a copy of the cluster. `step-watch.ts` evaluates them.
 */
import type { NodeView, ServiceView, TaskStateName } from '../../protocol/snapshot.ts';

/** An exact number, or a range. */
export type Count = number | { min?: number; max?: number };

export type Check =
  | { all: readonly Check[] }
  | { any: readonly Check[] }
  | { not: Check }
  | StateCheck
  | HistoryCheck
  | TimeCheck
  | TrialCheck;

export type StateCheck =
  | {
      service: string;
      running?: Count;
      desired?: Count;
      /** The completed tasks of a job. */
      completed?: Count;
      /** A repository, or a repository and a tag. */
      image?: string;
      mode?: ServiceView['mode'];
      stack?: string;
      /** A published port. */
      port?: Count;
      update?: string;
      /** A network that it is attached to. */
      network?: string;
      /** A volume or host path that it mounts. */
      mount?: string;
      /** The path of a mount in the container. */
      target?: string;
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
      /** Its Docker daemon runs, and is not paused. */
      daemon?: boolean;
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
  | LogCheck
  | { volume: string; on?: string; empty?: boolean }
  /** An overlay that is present on so many machines. */
  | { overlay: string; machines: Count; encrypted?: boolean };

/** The Raft log of a host, of `all` managers or of `any`. */
export type LogCheck = {
  log: string;
  /** The description of one of its newest entries, such as `web created`. */
  entry?: string;
  /** The state of that entry. It is `conflicting` if the leader has another at its index. */
  is?: 'uncommitted' | 'conflicting';
  /** A host whose log is more up to date. */
  behind?: string;
  /** By how many entries the leader's log is longer. */
  lacks?: Count;
  /** The manager runs, follows the leader or is the leader, and has the leader's log. */
  synced?: boolean;
};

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
  /**
   * So many different containers have answered requests since the step began. `of` counts one service's only,
   * and `network` only the requests that crossed that network.
   */
  | { answerers: Count; of?: string; network?: string }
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

/** These are tried on a copy of the cluster, by `course/trials/trials.ts`. */
export type TrialCheck =
  /** Every running task of the service connects to that name and port. */
  | { connects: string; to: string; port: number }
  /** Both services run, and no task of the first reaches the second by name, task address or published port. */
  | { isolated: string; from: string; port: number }
  /** A GET request to this URL, from outside or `from` a task of a service. `by` is a service that it must reach. */
  | { request: string; status?: Count; contains?: string; host?: string; by?: string; from?: string; times?: number }
  /** A field of the Engine API's answer at this path. */
  | { inspect: string; field: string; is?: Count | string | boolean; contains?: string; on?: string }
  /** `then` holds once these actions have been played. Its history begins with them. */
  | { after: readonly string[]; then: Check }
  /** A file in this folder of a task is still there after the actions, or else after a crash of that task. */
  | { keepsData: string; path: string; after?: readonly string[] }
  | { failureTest: 'passes' };

const TRIAL_FIELDS = ['connects', 'isolated', 'request', 'inspect', 'after', 'keepsData', 'failureTest'];

export const isTrial = (check: Check): check is TrialCheck => TRIAL_FIELDS.some((field) => field in check);

/** Returns the checks that a check combines or follows over time. */
export function operandsOf(check: Check): readonly Check[] {
  if ('all' in check) return check.all;
  if ('any' in check) return check.any;
  if ('not' in check) return [check.not];
  if ('ever' in check) return [check.ever];
  return 'held' in check ? [check.held] : [];
}

export function leavesOf(check: Check): Check[] {
  const operands = operandsOf(check);
  return operands.length > 0 ? operands.flatMap(leavesOf) : [check];
}

/** Returns true if the check asks that something does not happen, so that it holds from the start and can only break. */
export function isInvariant(check: Check): boolean {
  if ('all' in check) return check.all.every(isInvariant);
  if ('not' in check) return isLasting(check.not);
  return 'available' in check || ('failedRequests' in check && fits(check.failedRequests, 0));
}

/** Returns true if the check holds for good once it has held. */
export function isLasting(check: Check): boolean {
  if ('any' in check) return check.any.every(isLasting);
  return 'ever' in check || 'asked' in check || ('happened' in check && check.times === undefined);
}

/** Returns true if the value satisfies the count. */
export function fits(count: Count | undefined, value: number): boolean {
  if (count === undefined) return true;
  if (typeof count === 'number') return value === count;
  return value >= (count.min ?? 0) && value <= (count.max ?? Number.POSITIVE_INFINITY);
}
