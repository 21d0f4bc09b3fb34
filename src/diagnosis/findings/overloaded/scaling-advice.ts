/**
 * Finds the smallest change (more replicas, a higher CPU limit, more nodes) that ends an overload. It simulates the
 * scheduler's placement, and the caption offers the result as a button.
 */
import type { OverloadFigures, Relief, ServiceRelief } from '../../../protocol/finding.ts';
import type { NodeView, ResourcesView } from '../../../protocol/snapshot.ts';
import {
  coresPerTask,
  type NodeCapacity,
  nodeCapacityOf,
  sustainedRate,
  totalTasks,
  type WorkProfile,
} from '../../facts/load/capacity.ts';
import { sum } from '../../facts/load/steady-rate.ts';
import { meetsConstraints } from '../../facts/situation/meets-constraints.ts';
import type { Overload } from '../../facts/situation/overloads.ts';
import type { Situation } from '../../facts/situation/situation.ts';

/** Multiples of the demand. With the first, a queue drains at all, and with the second in a few seconds. */
const ENOUGH_FACTOR = 1.1;
const AMPLE_FACTOR = 2;
/** New nodes have to join and pull the image, by which time the queues are longer. */
const NEW_NODES_FACTOR = 1.6;
/** A plan with this share of the best rate is as good as the best. */
const NEARLY_BEST = 0.95;
const DRAIN_SECONDS = 10;
const MAX_NEW_TASKS = 60;
const MAX_NEW_NODES = 8;
const NEW_NODE_CORES = 2;
const CPU_LIMITS = [0.1, 0.25, 0.5, 1];

interface CandidateNode extends NodeCapacity {
  /** The most tasks of the service that it can have. */
  room: number;
  /** How many tasks of other services it runs. */
  others: number;
}

/**
 * Tries in order: a higher CPU limit, spreading the tasks anew, more replicas, and more nodes. Returns null if none
 * helps or is needed. `fixed` says why the service cannot be scaled, and `work.most` is the cores that a task may use.
 */
export function scalingAdviceOf(
  overload: Overload,
  fixed: OverloadFigures['fixed'],
  situation: Situation,
): Relief | null {
  const { service, job: work, arriving, queue, favoured } = overload;
  if (favoured) return null;
  const nodes = candidateNodes(overload, situation);
  const enough = ENOUGH_FACTOR * arriving;
  const ample = Math.max(AMPLE_FACTOR * arriving, arriving + (queue?.waiting ?? 0) / DRAIN_SECONDS);
  const unlimited = { ...work, most: 1 };
  // First try a higher CPU limit, with the tasks where they are.
  if (work.most < 1 && sustainedRate(nodes, unlimited) >= enough)
    return { is: 'limit', limit: CPU_LIMITS.find((most) => sustainedRate(nodes, { ...work, most }) >= ample) ?? 1 };
  if (fixed === 'data') return null;
  if (!fixed) {
    // Then compare more replicas with spreading the present ones anew.
    const { replicas, rate } = planScaling(nodes, unlimited, ample);
    if (sustainedRate(planSpread(nodes) ?? nodes, work) >= Math.max(enough, Math.min(rate, ample)))
      return { is: 'spread' };
    // Spread and scale at once if that needs fewer replicas, because tasks that stay on crowded nodes stay slow.
    const afresh = planScaling(planSpread(nodes) ?? nodes, work, ample);
    const needsFewerNewTasks = afresh.replicas > service.desired && afresh.replicas < replicas;
    if (afresh.rate >= Math.max(enough, NEARLY_BEST * rate) && needsFewerNewTasks)
      return { is: 'spread', replicas: afresh.replicas };
    // The missing tasks are on their way, or have a finding of their own.
    if (rate >= enough && replicas <= service.desired) return null;
    if (rate >= enough) return scaling(work, replicas);
  }
  // Last, add the fewest nodes that are enough, if the constraints allow a new worker.
  if (!suitsNewWorker(overload, situation)) return null;
  for (let count = 1; count <= MAX_NEW_NODES; count++) {
    const grown = withNewNodes(nodes, count, fixed === 'global');
    const { replicas, rate } = fixed
      ? { replicas: 0, rate: sustainedRate(grown, unlimited) }
      : planScaling(grown, unlimited, ample);
    if (rate < (count < MAX_NEW_NODES ? NEW_NODES_FACTOR * arriving : enough)) continue;
    if (replicas > service.desired) return { is: 'nodes', count, next: scaling(work, replicas) };
    return { is: 'nodes', count, ...(work.most < 1 && { next: { is: 'limit', limit: 1 } }) };
  }
  return null;
}

/** More replicas, together with lifting the CPU limit if there is one. */
const scaling = ({ most }: WorkProfile, replicas: number): ServiceRelief =>
  most < 1 ? { is: 'limit', limit: 1, replicas } : { is: 'scale', replicas };

function withNewNodes(nodes: readonly CandidateNode[], count: number, isGlobal: boolean): CandidateNode[] {
  const room = isGlobal ? 1 : Math.max(...nodes.map((candidate) => candidate.room));
  const blank = { name: '', cores: NEW_NODE_CORES, tasks: Number(isGlobal), otherDemands: [], room, others: 0 };
  return [...nodes, ...Array.from({ length: count }, () => ({ ...blank }))];
}

/**
 * Returns the intermediate replica counts for scaling in steps. The scheduler passes over the nodes once for a batch of
 * tasks, so nodes that lag by several tasks need a batch for each.
 */
export function scalingSteps(advice: Relief | null, overload: Overload, situation: Situation): number[] {
  const newNodes = advice?.is === 'nodes' ? advice.count : 0;
  const change = advice?.is === 'nodes' ? advice.next : advice;
  const target = change?.replicas ?? 0;
  const nodes = withNewNodes(candidateNodes(overload, situation), newNodes, false);
  const taskCounts = (): number[] => nodes.flatMap(({ tasks, room }) => (tasks < room ? tasks : []));
  const steps: number[] = [];
  for (let level = Math.min(...taskCounts()); level + 1 < Math.max(...taskCounts()); level++) {
    const lagging = nodes.filter(({ tasks, room }) => tasks === level && tasks < room);
    for (const candidate of lagging) candidate.tasks++;
    if (lagging.length > 1) steps.push(totalTasks(nodes));
  }
  return steps.filter((replicas) => replicas > overload.service.desired && replicas < target);
}

/** Returns true if no number of replicas is enough on the nodes that the service may use. */
export const lacksNodes = (overload: Overload, situation: Situation): boolean => {
  const unlimited = { ...overload.job, most: 1 };
  const { rate } = planScaling(candidateNodes(overload, situation), unlimited, AMPLE_FACTOR * overload.arriving);
  return rate < ENOUGH_FACTOR * overload.arriving;
};

function candidateNodes({ service, loads }: Overload, situation: Situation): CandidateNode[] {
  const { snapshot, tasks, absent } = situation;
  const rivals = (snapshot.taskLoads ?? []).filter((load) => load.service !== service.id);
  const wanted = tasks.get(loads[0]?.task)?.reservations;
  const perNode = service.ports.some(({ mode }) => mode === 'host') ? 1 : (service.maxPerNode ?? Infinity);
  return snapshot.nodes.flatMap((node) => {
    const machine = situation.machineNamed(node.machine);
    if (machine?.nodeId !== node.id) return [];
    const serviceTasks = loads.filter((load) => load.machine === machine.name).length;
    const others = tasks.runningOn(node.id).filter(({ serviceId }) => serviceId !== service.id);
    const tasksThatFit = (kind: keyof ResourcesView, total: number): number =>
      wanted?.[kind]
        ? Math.floor((total - sum(others.map(({ reservations }) => reservations?.[kind] ?? 0))) / wanted[kind])
        : Infinity;
    const isEligible =
      node.availability === 'active' &&
      !absent.some(({ id }) => id === node.id) &&
      meetsConstraints(service.constraints, node, situation);
    const room = isEligible
      ? Math.min(
          perNode,
          tasksThatFit('nanoCpus', machine.cpus * 1e9),
          tasksThatFit('memoryBytes', machine.memoryBytes),
        )
      : 0;
    return { ...nodeCapacityOf(machine.name, machine.cpus, serviceTasks, rivals), room, others: others.length };
  });
}

function suitsNewWorker({ service }: Overload, situation: Situation): boolean {
  const blank = { id: '', machine: '', address: '', role: 'worker', labels: {}, engineLabels: {} } as const;
  const node: NodeView = { ...situation.snapshot.nodes[0]!, ...blank };
  return meetsConstraints(service.constraints, node, situation);
}

/** Adds a task, or returns false if none fits. Of nodes that the scheduler finds equal, it assumes the busiest. */
function placeTask(nodes: readonly CandidateNode[]): boolean {
  const coresAfterAdding = (candidate: NodeCapacity): number =>
    coresPerTask({ ...candidate, tasks: candidate.tasks + 1 });
  const open = nodes.filter(({ tasks, room }) => tasks < room);
  if (open.length === 0) return false;
  // Prefer the fewest tasks of this service, then the fewest of others, then the least CPU left per task.
  open.reduce((a, b) =>
    (a.tasks - b.tasks || a.others - b.others || coresAfterAdding(a) - coresAfterAdding(b)) <= 0 ? a : b,
  ).tasks++;
  return true;
}

/** Returns the fewest replicas that reach the goal, or else come close to the most that the nodes allow. */
function planScaling(
  present: readonly CandidateNode[],
  work: WorkProfile,
  target: number,
): { replicas: number; rate: number } {
  const nodes = present.map((candidate) => ({ ...candidate }));
  const plan = (): { replicas: number; rate: number } => ({
    replicas: totalTasks(nodes),
    rate: sustainedRate(nodes, work),
  });
  const fullest = Math.max(...nodes.map(({ tasks }) => tasks));
  // On nodes that are equally full, a replica gains only what it takes from other services.
  const mayGain = (): boolean =>
    nodes.some(
      ({ tasks, room, cores }) => tasks < room && (tasks < Math.max(fullest, cores / work.most) || work.pause),
    );
  const plans = [plan()];
  while (plans.length <= MAX_NEW_TASKS && plans.at(-1)!.rate < target && mayGain() && placeTask(nodes))
    plans.push(plan());
  const best = Math.max(...plans.map(({ rate }) => rate));
  return plans.find(({ rate }) => rate >= NEARLY_BEST * best)!;
}

/** Places the same number of tasks anew. Returns null if the tasks are spread already. */
function planSpread(present: readonly CandidateNode[]): CandidateNode[] | null {
  const fullest = Math.max(...present.map(({ tasks }) => tasks));
  if (!present.some(({ tasks, room }) => tasks < room && tasks < fullest - 1)) return null;
  const nodes = present.map((candidate) => ({ ...candidate, tasks: 0 }));
  for (let left = totalTasks(present); left > 0; left--) if (!placeTask(nodes)) return null;
  return nodes;
}
