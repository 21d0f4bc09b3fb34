/** A service gets more work than its tasks can compute, so its queues are long. This rule reports that as a finding. */
import type { OverloadFigures } from '../../../protocol/finding.ts';
import { SECOND } from '../../facts/history/event-ref.ts';
import { callNeighbours } from '../../facts/load/calls.ts';
import { coresPerTask, ratePerTask } from '../../facts/load/capacity.ts';
import { sum } from '../../facts/load/steady-rate.ts';
import type { Overload } from '../../facts/situation/overloads.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { type FindingEntry, type FindingSet, type Rule, serviceSubject } from '../rule.ts';
import { lacksNodes, scalingAdviceOf, scalingSteps } from './scaling-advice.ts';

const DATABASE =
  /(^|\/)(postgres(ql)?|postgis|mysql|mariadb|mongo(db)?|redis|valkey|memcached|rabbitmq|elasticsearch|cassandra|couchdb|influxdb)([:@]|$)/;
/** An overload that begins later than this after a node's loss has another reason. */
const FOLLOWS_WITHIN = 40 * SECOND;

export const overloaded: Rule<'overloaded'> = (situation, found) => {
  const all = situation.overloads.filter(({ stage }) => stage === 'overloaded');
  const isOverloaded = (id: string): boolean => all.some(({ service }) => service.id === id);
  return all.flatMap((overload) => {
    const { service, since, queue, loads } = overload;
    // Skip a queue's worker if a service that it calls is overloaded too, because more workers would not help.
    if (queue && callNeighbours(service.id, 'called', situation.snapshot).some(isOverloaded)) return [];
    const scaled = situation.historyOf(service)?.scaled;
    const isScaled = scaled && scaled.at > since && loads.length > (scaled.from ?? Infinity);
    const obstacle = scalingObstacleOf(overload, situation);
    const relief = scalingAdviceOf(overload, obstacle, situation);
    const callers = callNeighbours((queue?.service ?? service).id, 'calling', situation.snapshot)
      .filter((id) => !isOverloaded(id))
      .flatMap((id) => situation.serviceWithId(id)?.name ?? []);
    return {
      severity: 'problem',
      subject: serviceSubject(service),
      since: isScaled ? scaled.at : since,
      causes: [lossBefore(overload, situation, found)],
      figures: {
        ...ratesOf(overload),
        tasks: loads.length,
        bound: !obstacle && lacksNodes(overload, situation) ? 'cluster' : bottleneckOf(overload),
        limit: loads[0]!.limit,
        callers,
        relief,
        via: scalingSteps(relief, overload, situation),
        ...(obstacle && { fixed: obstacle }),
        ...(queue && { queue: queue.service.name }),
        ...(isScaled && { isScaled }),
      },
    };
  });
};

/** Rounds both rates for display. Whole numbers change less often, so decimals appear only where they matter. */
function rounded(arriving: number, capacity: number): Pick<OverloadFigures, 'arriving' | 'capacity'> {
  const toTwoDigits = (rate: number): number => (rate < 10 ? Number(rate.toPrecision(2)) : Math.round(rate));
  const wholeNumberSuffices = arriving >= 2 && Math.round(arriving) > toTwoDigits(capacity);
  return {
    arriving: wholeNumberSuffices ? Math.round(arriving) : toTwoDigits(arriving),
    capacity: toTwoDigits(capacity),
  };
}

type Rates = Pick<OverloadFigures, 'arriving' | 'capacity' | 'node' | 'isLocal'>;

/**
 * Returns the demand and capacity of the whole service, or of one task (`isLocal`) if only some are overloaded. `sites`
 * are the service's nodes, the slowest first, and `favoured` is a task that gets more than its share.
 */
function ratesOf({ arriving, sites, job: work, loads, favoured }: Overload): Rates {
  const site = sites.find(({ name }) => name === favoured?.machine) ?? sites[0]!;
  const capacity = sum(sites.map((one) => one.tasks * ratePerTask(one, work)));
  const isEven = work.pause !== null || ratePerTask(site, work) === ratePerTask(sites.at(-1)!, work);
  if (!favoured && (isEven || arriving > capacity)) return { node: site.name, ...rounded(arriving, capacity) };
  const share = favoured?.arriving ?? arriving / loads.length;
  return { node: site.name, ...rounded(share, ratePerTask(site, work)), isLocal: true };
}

/** Returns what limits a task: uneven balancing, a crowded node, its CPU limit, or the one core that it can use. */
function bottleneckOf({ sites, job: work, favoured }: Overload): OverloadFigures['bound'] {
  if (favoured) return 'uneven';
  // `work.most` is the cores that a task may use. A neighbour that takes under a tenth is not what holds it back.
  if (coresPerTask(sites[0]!) < 0.9 * work.most) return 'node';
  return work.most < 1 ? 'limit' : 'core';
}

/** Returns why more replicas are no remedy: the service stores data, or is global. Undefined if it can be scaled. */
function scalingObstacleOf({ service, loads }: Overload, { machineNamed }: Situation): OverloadFigures['fixed'] {
  const keepsData =
    DATABASE.test(service.image) ||
    (service.desired === 1 && service.mounts?.some(({ type }) => type === 'volume')) ||
    loads.some(({ machine, container }) => machineNamed(machine)?.containers.find(({ id }) => id === container)?.holds);
  if (keepsData) return 'data';
  return service.mode === 'replicated' ? undefined : 'global';
}

/** Returns the finding of a node whose task the service lost just before it fell behind. */
export function lossBefore(
  { service, since }: Overload,
  situation: Situation,
  found: FindingSet,
): FindingEntry | undefined {
  const changedAt = situation.historyOf(service)?.changed?.at ?? 0;
  return situation.taskRecordsOf(service.id).flatMap(({ nodeId, stopped }) => {
    const loss = found.absenceOf(nodeId) ?? found.get(nodeId, 'node-drained');
    if (!loss || loss.origin.at < changedAt) return [];
    return !stopped || (stopped.at >= loss.origin.at && since - stopped.at < FOLLOWS_WITHIN) ? loss : [];
  })[0];
}
