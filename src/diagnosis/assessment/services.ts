/** Each service's counts: what is desired, what really runs, and what the managers believe. */
import type { Micros } from '../../protocol/events.ts';
import type { ServiceView } from '../../protocol/snapshot.ts';
import type { Known } from './known.ts';
import { ServiceTally } from './task-tally.ts';

export interface ServiceAssessment {
  desired: number;
  /** The tasks that really run, whether or not the managers have heard of them. */
  running: Known<number>;
  /** The tasks that the managers count as running, without those on nodes that are Down. */
  believed: number;
  /** The number to show and to judge: `running`, or `believed` where that is unknown. */
  count: number;
  /** Those of `count` that the managers also know of and want. */
  confirmed: number;
  /** The count of `docker service ls`, which includes tasks that are stopping or on nodes that are Down. */
  listed: number;
  /** The containers that still run, although the managers have given them up. They are not in `running`. */
  old: number;
  /** The tasks that the managers count, and whose containers are paused. They are not in `running`. */
  paused: number;
  /** Those of `believed` whose node the leader misses, where `running` is unknown. */
  inDoubt: number;
  /** The slots whose task has exited with code 0 and is not restarted. Always 0 for a job. */
  finished: number;
  /** By host name: the tasks of `count` and `old` that are known to be there. */
  hosts: ReadonlyMap<string, number>;
  /** By node id: the tasks that were assigned to it and have no container. */
  withoutContainer: ReadonlyMap<string, number>;
  /** Since when requests to the service fail. Null if none does. */
  failingSince: Known<Micros | null>;
}

const NO_TASKS = new ServiceTally();

/** Returns `before` if nothing differs. */
export function assessService(
  row: ServiceView,
  tally: ServiceTally | undefined,
  failingSince: Known<Micros | null>,
  isHidden: boolean,
  before: ServiceAssessment | undefined,
): ServiceAssessment {
  const { actual, confirmed, listed, inDoubt, finished, hosts, withoutContainer } = tally ?? NO_TASKS;
  const believed = row.live ?? row.running;
  const fresh: ServiceAssessment = {
    desired: row.desired,
    running: isHidden ? 'unknown' : actual.running,
    believed,
    count: isHidden ? believed : actual.running,
    confirmed: isHidden ? believed - inDoubt : confirmed,
    // A row with `live` has Docker's own count in `running`.
    listed: row.live === undefined ? listed : row.running,
    old: actual.old,
    paused: actual.paused,
    inDoubt,
    finished: row.completed === undefined ? Math.min(row.left ?? 0, finished) : 0,
    hosts: copyUnlessSame(hosts, before?.hosts),
    withoutContainer: copyUnlessSame(withoutContainer, before?.withoutContainer),
    failingSince,
  };
  const fields = Object.keys(fresh) as (keyof ServiceAssessment)[];
  return before && fields.every((field) => before[field] === fresh[field]) ? before : fresh;
}

function copyUnlessSame(
  counts: ReadonlyMap<string, number>,
  known: ReadonlyMap<string, number> | undefined,
): ReadonlyMap<string, number> {
  const isSame = known?.size === counts.size && [...counts].every(([key, count]) => known.get(key) === count);
  return isSame ? known : new Map(counts);
}
