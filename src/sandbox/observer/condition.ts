/** Picks from the assessment what the observer waits for. It has the one definition of "short of tasks". */
import { assess, assessTasks } from '../../diagnosis/assessment/assess.ts';
import type { Shortage } from '../../protocol/outcome.ts';
import { ENDED_STATES, type ServiceView, type Snapshot } from '../../protocol/snapshot.ts';
import { type Standing, standingsOf } from './standing.ts';

export interface Condition {
  leader: string | null;
  hasQuorum: boolean;
  /** The nodes that the managers cannot hear from. */
  absent: string[];
  /** The nodes about which the managers are wrong: those that have failed or come back without their knowledge. */
  misjudged: string[];
}

export function conditionOf(snapshot: Snapshot): Condition {
  const { quorum, nodes } = assess(snapshot);
  const members = snapshot.machines.filter(({ role }) => role !== null).map(({ name }) => name);
  const absent = members.filter((name) => nodes.get(name)?.outage);
  const misjudged = members.filter((name) => {
    const believed = nodes.get(name)?.believed;
    return believed && believed !== (absent.includes(name) ? 'down' : 'ready');
  });
  return { leader: quorum.leader, hasQuorum: quorum.hasQuorum, absent, misjudged };
}

export interface Count extends Shortage {
  id: string;
  isShort: boolean;
}

export interface Expectation {
  judges?(service: ServiceView): boolean;
  /** The services only have to start, so a global one that no node is eligible for lacks nothing. */
  isStart?: boolean | undefined;
  /** Replaces the usual rule for a service, unless it returns undefined. */
  isShort?(standing: Standing): boolean | undefined;
}

/** Counts the tasks of the judged services. `first` is the cluster before anything was done to it. */
export function countTasks(snapshot: Snapshot, condition: Condition, first: Snapshot, expected: Expectation): Count[] {
  // A task that runs on a node that is cut off is about to be given up, if anybody can do that.
  const isKept = (host: string | null): boolean => !condition.hasQuorum || !condition.absent.includes(host ?? '');
  const standings = standingsOf(snapshot);
  return snapshot.services.flatMap((service): Count | [] => {
    if (expected.judges?.(service) === false) return [];
    const standing = standings.get(service.id);
    if (!standing) return countJob(service, snapshot, isKept);
    const running = standing.live.filter(({ machine }) => isKept(machine)).length;
    const desired =
      service.mode === 'global' ? globalNeed(standing, snapshot, condition, first, expected) : standing.wanted;
    const isShort = expected.isShort?.(standing) ?? running < desired;
    return { id: service.id, service: service.name, running, desired, isShort };
  });
}

/** A global service wants no task on a node that is gone, but it has to run somewhere. */
function globalNeed(
  { service: { id, left = 0 }, wanted }: Standing,
  snapshot: Snapshot,
  { absent, hasQuorum }: Condition,
  first: Snapshot,
  { isStart }: Expectation,
): number {
  const gone = hasQuorum ? absent : snapshot.machines.flatMap(({ name, power }) => (power ? [] : name));
  const lost = snapshot.tasks.filter(
    ({ serviceId, desiredState, machine }) => serviceId === id && desiredState === 'running' && gone.includes(machine!),
  );
  if (isStart) return wanted - lost.length;
  // Its desired count leaves out the nodes on which it is not restarted, although they may be there.
  const givenUp = left - (first.services.find((one) => one.id === id)?.left ?? 0);
  const missing = givenUp > 0 && usableNodes(snapshot) >= usableNodes(first) ? givenUp : 0;
  return Math.max(left > 0 ? 0 : 1, wanted - lost.length + missing);
}

const usableNodes = (snapshot: Snapshot): number =>
  snapshot.nodes.filter(
    ({ machine, availability }) => availability !== 'drain' && assess(snapshot).nodes.get(machine)?.outage === null,
  ).length;

/** A job that is at work lacks nothing. It does if one of its tasks cannot run, or if it has stopped unfinished. */
function countJob(service: ServiceView, snapshot: Snapshot, isKept: (host: string | null) => boolean): Count {
  const { id, name, desired, completed = 0 } = service;
  const assessed = assessTasks(snapshot);
  const open = snapshot.tasks.filter(
    ({ serviceId, state, desiredState }) => serviceId === id && desiredState === 'complete' && !ENDED_STATES.has(state),
  );
  const working = open.filter((task) => assessed.get(task.id)?.actual === 'running' && isKept(task.machine)).length;
  const isShort = completed < desired && working < Math.max(1, open.length);
  return { id, service: name, running: completed + working, desired, isShort };
}
