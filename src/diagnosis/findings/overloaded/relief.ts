/**
 * Finds the smallest change (more replicas, a higher CPU limit, more nodes) that ends an overload. It simulates the
 * scheduler's placement, and the caption offers the result as a button.
 */
import type { OverloadFigures, Relief, ServiceRelief } from '../../../protocol/finding.ts';
import type { NodeView, ResourcesView } from '../../../protocol/snapshot.ts';
import { coresEach, type Job, type Site, siteOf, sustainedRate, tasksOn } from '../../facts/load/capacity.ts';
import { sum } from '../../facts/load/steady-rate.ts';
import { meetsConstraints } from '../../facts/situation/meets-constraints.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import type { Strain } from '../../facts/situation/strains.ts';

/** Multiples of the demand. With the first, a queue drains at all, and with the second in a few seconds. */
const [ENOUGH, AMPLE] = [1.1, 2];
/** New nodes have to join and pull the image, by which time the queues are longer. */
const WITH_NEW_NODES = 1.6;
const DRAIN_SECONDS = 10;
const MOST_NEW_TASKS = 60;
const MOST_NEW_NODES = 8;
const NEW_NODE_CORES = 2;
const LIMITS = [0.1, 0.25, 0.5, 1];

interface Candidate extends Site {
  /** The most tasks of the service that it can have. */
  room: number;
  /** How many tasks of other services it runs. */
  others: number;
}

export function reliefOf(strain: Strain, fixed: OverloadFigures['fixed'], situation: Situation): Relief | null {
  const { service, job, arriving, queue, favoured } = strain;
  if (favoured) return null;
  const sites = candidates(strain, situation);
  const enough = ENOUGH * arriving;
  const ample = Math.max(AMPLE * arriving, arriving + (queue?.waiting ?? 0) / DRAIN_SECONDS);
  const unlimited = { ...job, most: 1 };
  if (job.most < 1 && sustainedRate(sites, unlimited) >= enough)
    return { is: 'limit', limit: LIMITS.find((most) => sustainedRate(sites, { ...job, most }) >= ample) ?? 1 };
  if (fixed === 'data') return null;
  if (!fixed) {
    const { replicas, rate } = scaled(sites, unlimited, ample);
    if (sustainedRate(spread(sites) ?? sites, job) >= Math.max(enough, Math.min(rate, ample))) return { is: 'spread' };
    // Tasks on crowded nodes stay slow, so that it would take many more to make their share small enough.
    const afresh = scaled(spread(sites) ?? sites, job, ample);
    if (afresh.rate >= Math.max(enough, 0.95 * rate) && afresh.replicas > service.desired && afresh.replicas < replicas)
      return { is: 'spread', replicas: afresh.replicas };
    // The missing tasks are on their way, or have a finding of their own.
    if (rate >= enough && replicas <= service.desired) return null;
    if (rate >= enough) return scaling(job, replicas);
  }
  if (!suitsNewWorker(strain, situation)) return null;
  for (let count = 1; count <= MOST_NEW_NODES; count++) {
    const grown = withNewNodes(sites, count, fixed === 'global');
    const { replicas, rate } = fixed
      ? { replicas: 0, rate: sustainedRate(grown, unlimited) }
      : scaled(grown, unlimited, ample);
    if (rate < (count < MOST_NEW_NODES ? WITH_NEW_NODES * arriving : enough)) continue;
    if (replicas > service.desired) return { is: 'nodes', count, next: scaling(job, replicas) };
    return { is: 'nodes', count, ...(job.most < 1 && { next: { is: 'limit', limit: 1 } }) };
  }
  return null;
}

const scaling = ({ most }: Job, replicas: number): ServiceRelief =>
  most < 1 ? { is: 'limit', limit: 1, replicas } : { is: 'scale', replicas };

function withNewNodes(sites: readonly Candidate[], count: number, isGlobal: boolean): Candidate[] {
  const room = isGlobal ? 1 : Math.max(...sites.map((site) => site.room));
  const blank = { name: '', cores: NEW_NODE_CORES, tasks: Number(isGlobal), rivals: [], room, others: 0 };
  return [...sites, ...Array.from({ length: count }, () => ({ ...blank }))];
}

/**
 * Returns the intermediate replica counts for scaling in steps. The scheduler passes over the nodes once for a batch of
 * tasks, so nodes that lag by several tasks need a batch for each.
 */
export function stepsTo(relief: Relief | null, strain: Strain, situation: Situation): number[] {
  const [newNodes, change] = relief?.is === 'nodes' ? [relief.count, relief.next] : [0, relief];
  const goal = change?.replicas ?? 0;
  const sites = withNewNodes(candidates(strain, situation), newNodes, false);
  const levels = (): number[] => sites.flatMap(({ tasks, room }) => (tasks < room ? tasks : []));
  const steps: number[] = [];
  for (let level = Math.min(...levels()); level + 1 < Math.max(...levels()); level++) {
    const lagging = sites.filter(({ tasks, room }) => tasks === level && tasks < room);
    for (const site of lagging) site.tasks++;
    if (lagging.length > 1) steps.push(tasksOn(sites));
  }
  return steps.filter((replicas) => replicas > strain.service.desired && replicas < goal);
}

/** Returns true if no number of replicas is enough on the nodes that the service may use. */
export const lacksNodes = (strain: Strain, situation: Situation): boolean =>
  scaled(candidates(strain, situation), { ...strain.job, most: 1 }, AMPLE * strain.arriving).rate <
  ENOUGH * strain.arriving;

function candidates({ service, loads }: Strain, situation: Situation): Candidate[] {
  const { snapshot, tasks, absent } = situation;
  const rivals = (snapshot.taskLoads ?? []).filter((load) => load.service !== service.id);
  const wanted = tasks.get(loads[0]?.task ?? '')?.reservations;
  const perNode = service.ports.some(({ mode }) => mode === 'host') ? 1 : (service.maxPerNode ?? Infinity);
  return snapshot.nodes.flatMap((node) => {
    const machine = situation.machineNamed(node.machine);
    if (machine?.nodeId !== node.id) return [];
    const own = loads.filter((load) => load.machine === machine.name).length;
    const others = tasks.runningOn(node.id).filter(({ serviceId }) => serviceId !== service.id);
    const fitting = (kind: keyof ResourcesView, total: number): number =>
      wanted?.[kind]
        ? Math.floor((total - sum(others.map(({ reservations }) => reservations?.[kind] ?? 0))) / wanted[kind])
        : Infinity;
    const isOpen =
      node.availability === 'active' &&
      !absent.some(({ id }) => id === node.id) &&
      meetsConstraints(service.constraints, node, situation);
    const room = isOpen
      ? Math.min(perNode, fitting('nanoCpus', machine.cpus * 1e9), fitting('memoryBytes', machine.memoryBytes))
      : 0;
    return { ...siteOf(machine.name, machine.cpus, own, rivals), room, others: others.length };
  });
}

function suitsNewWorker({ service }: Strain, situation: Situation): boolean {
  const blank = { id: '', machine: '', address: '', role: 'worker', labels: {}, engineLabels: {} } as const;
  const node: NodeView = { ...situation.snapshot.nodes[0]!, ...blank };
  return meetsConstraints(service.constraints, node, situation);
}

/** Adds a task, or returns false if none fits. Of nodes that the scheduler finds equal, it assumes the busiest. */
function place(sites: readonly Candidate[]): boolean {
  const after = (site: Site): number => coresEach({ ...site, tasks: site.tasks + 1 });
  const open = sites.filter(({ tasks, room }) => tasks < room);
  if (open.length === 0) return false;
  open.reduce((a, b) => ((a.tasks - b.tasks || a.others - b.others || after(a) - after(b)) <= 0 ? a : b)).tasks++;
  return true;
}

/** Returns the fewest replicas that reach the goal, or else come close to the most that the nodes allow. */
function scaled(present: readonly Candidate[], job: Job, goal: number): { replicas: number; rate: number } {
  const sites = present.map((site) => ({ ...site }));
  const plan = (): { replicas: number; rate: number } => ({
    replicas: tasksOn(sites),
    rate: sustainedRate(sites, job),
  });
  const fullest = Math.max(...sites.map(({ tasks }) => tasks));
  // On nodes that are equally full, a replica gains only what it takes from other services.
  const mayGain = (): boolean =>
    sites.some(({ tasks, room, cores }) => tasks < room && (tasks < Math.max(fullest, cores / job.most) || job.pause));
  const plans = [plan()];
  while (plans.length <= MOST_NEW_TASKS && plans.at(-1)!.rate < goal && mayGain() && place(sites)) plans.push(plan());
  const best = Math.max(...plans.map(({ rate }) => rate));
  return plans.find(({ rate }) => rate >= 0.95 * best)!;
}

/** Places the same number of tasks anew. Returns null if the tasks are spread already. */
function spread(present: readonly Candidate[]): Candidate[] | null {
  const fullest = Math.max(...present.map(({ tasks }) => tasks));
  if (!present.some(({ tasks, room }) => tasks < room && tasks < fullest - 1)) return null;
  const sites = present.map((site) => ({ ...site, tasks: 0 }));
  for (let left = tasksOn(present); left > 0; left--) if (!place(sites)) return null;
  return sites;
}
