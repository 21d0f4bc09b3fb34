/** The model of the picture: one column for each node, with its stack of tasks and the scheduler's verdict on it. */
import { plural, t } from '@lingui/core/macro';
import { MAX_FAILURES } from '../../../protocol/scheduler-limits.ts';
import type { NodeView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { objectId } from '../../narration/event-subjects.ts';
import { machineNamed, nodeOfMachine, serviceWithId } from '../../state/rows.ts';
import { nodeProblems } from '../canvas/node-problems.ts';
import { withoutStack } from '../canvas/short-names.ts';
import { type TaskCondition, taskCondition } from '../canvas/task-condition.ts';
import { hasEnded, isWantedDown } from '../canvas/task-states.ts';
import type { TasksByHost } from './counted-tasks.ts';
import type { Placement, RankedNode } from './placement.ts';

export interface Block {
  /** Null if only the number of tasks is known. */
  task: TaskView | null;
  label: string;
  /** Null for another service than the one being placed. */
  hueIndex: number | null;
  /** Absent in a decision, which shows what the scheduler counted at that time. */
  condition?: TaskCondition | undefined;
  /** `old`: its desired state is Shutdown or Remove, so it is not counted. */
  status?: 'old';
  /** It was created during the current story. */
  isNew?: boolean;
}

export interface Column {
  host: string;
  /** From the bottom up. */
  blocks: readonly Block[];
  /** A `contender` is compared with the chosen node by its total. One that is `outranked` has lost before that. */
  standing: 'chosen' | 'contender' | 'outranked' | 'rejected' | 'none';
  figures: string;
  verdict: string;
  /** Its group under the spread preferences. */
  group?: string;
  rejection?: { filter: string; reason: string };
  /** If not all columns fit, those with the lowest number stay. */
  priority: number;
}

export function blockOf(task: TaskView, snapshot: Snapshot): Block {
  const service = serviceWithId(snapshot, task.serviceId);
  const name = service ? withoutStack(service) : task.serviceName || task.id.slice(0, 12);
  return {
    task,
    label: task.slot > 0 || task.isSlotZero ? `${name}.${task.slot}` : name,
    hueIndex: service?.hueIndex ?? null,
    isNew: task.createdAt >= (snapshot.story?.startedAt ?? Number.POSITIVE_INFINITY),
  };
}

export const presentBlock = (task: TaskView, snapshot: Snapshot): Block => ({
  ...blockOf(task, snapshot),
  condition: taskCondition(task, snapshot),
  ...(isWantedDown(task) && { status: 'old' }),
});

const filterTitle = (filter: string): string => t`Filter: ${filter}`;
const countText = (count: number): string => plural(count, { one: '# task', other: '# tasks' });

/** The nodes as the managers list them now. */
export function presentColumns(snapshot: Snapshot, hosts: readonly string[], counted: TasksByHost): Column[] {
  const old = snapshot.story ? snapshot.tasks.filter((task) => isWantedDown(task) && !hasEnded(task.state)) : [];
  return hosts.map((host) => {
    const machine = machineNamed(snapshot, host)!;
    const tasks = counted.get(host) ?? [];
    const isNotable = snapshot.story?.nodes.includes(host) || nodeProblems(snapshot, machine).length > 0;
    let blocks: Block[] | undefined;
    return {
      host,
      // Only a dozen of a thousand columns are drawn.
      get blocks() {
        blocks ??= [...tasks, ...old.filter((task) => task.machine === host)].map((task) =>
          presentBlock(task, snapshot),
        );
        return blocks;
      },
      standing: 'none',
      figures:
        tasks.length === 0 && old.some((task) => task.machine === host)
          ? ''
          : machine.power || tasks.length === 0
            ? countText(tasks.length)
            : plural(tasks.length, { one: '# task still listed', other: '# tasks still listed' }),
      verdict: '',
      priority: isNotable ? 0 : 1,
    };
  });
}

/** The nodes just before a decision. One of which the recording tells nothing certain gets no column. */
export function decisionColumns(
  snapshot: Snapshot,
  hosts: readonly string[],
  counted: TasksByHost,
  placement: Placement,
): Column[] {
  const { event, ranked, rejected, chosen, service, isPreassigned, eligible, filled } = placement;
  const serviceId = objectId(event.objects, 'service');
  const taskId = objectId(event.objects, 'task');
  const hueIndex = serviceWithId(snapshot, serviceId)?.hueIndex ?? null;
  const tasksOn = (host: string, isOwn: boolean): TaskView[] =>
    counted.get(host)?.filter((task) => (task.serviceId === serviceId) === isOwn) ?? [];
  const blocksOn = (host: string, isOwn: boolean, count: number): Block[] => {
    const tasks = tasksOn(host, isOwn);
    return Array.from({ length: count }, (_, index) => ({
      ...(tasks.length === count
        ? blockOf(tasks[index]!, snapshot)
        : { task: null, label: isOwn ? service : t`other task` }),
      hueIndex: isOwn ? hueIndex : null,
    }));
  };
  const traced = new Set([...ranked, ...rejected].map(({ node }) => node));
  const untraced = snapshot.nodes.filter(({ machine }) => !traced.has(machine)).length;
  // The trace lists only the best nodes of one group. The others can be inferred if every recorded figure agrees.
  const isRestKnown =
    untraced === eligible + filled - ranked.length &&
    ranked.every(({ node, allTasks }) => allTasks === (counted.get(node)?.length ?? 0));
  const winner = ranked.find(({ node }) => node === chosen);
  const groupText = spreadGroups(snapshot, placement, (host) => tasksOn(host, true).length);
  const replaced = snapshot.tasks.find(({ successor }) => successor !== null && successor === taskId);

  return hosts.flatMap((host): Column | [] => {
    const rank = ranked.find(({ node }) => node === host);
    const rejection = rank ? undefined : rejected.find(({ node }) => node === host);
    if (!rank && !rejection && !isRestKnown && !isPreassigned) return [];
    if (rejection || (!rank && filled > 0)) {
      const isOrigin = replaced?.machine === host && isWantedDown(replaced);
      const isFirst = rejected.find(({ filter }) => filter === rejection?.filter)?.node === host;
      return {
        host,
        blocks: isOrigin ? [presentBlock(replaced, snapshot)] : [],
        standing: 'rejected',
        figures: counted.has(host) ? countText(counted.get(host)!.length) : '',
        verdict: t`Ruled out`,
        rejection: (rejection && { filter: filterTitle(rejection.filter), reason: rejection.reason }) ?? {
          filter: t`No room left`,
          reason: t`Earlier tasks of this batch have filled it.`,
        },
        priority: isOrigin || isFirst ? 1 : 4,
      };
    }
    const own = rank?.serviceTasks ?? tasksOn(host, true).length;
    const total = rank?.allTasks ?? counted.get(host)?.length ?? 0;
    const layers = [blocksOn(host, true, own), blocksOn(host, false, total - own)];
    const group = groupText(host);
    const [standing, verdict]: Verdict = isPreassigned
      ? host === chosen
        ? ['chosen', t`Its own node`]
        : ['none', '']
      : group !== groupText(chosen!)
        ? ['outranked', t`Other group`]
        : verdictOn(rank ?? { node: host, failures: 0, serviceTasks: own, allTasks: total }, winner, placement);
    return {
      host,
      blocks: (isPreassigned ? layers.toReversed() : layers).flat(),
      standing,
      figures: figuresText(own, total, service),
      group,
      verdict,
      priority: host === chosen ? 0 : rank ? 2 + ranked.indexOf(rank) / ranked.length : 3,
    };
  });
}

function figuresText(own: number, total: number, service: string): string {
  const tasks = countText(total);
  if (total === 0) return tasks;
  if (own === total) return plural(own, { one: `# ${service} task`, other: `# ${service} tasks` });
  return own === 0 ? t`${tasks}, none of ${service}` : t`${tasks}, ${own} of ${service}`;
}

type Verdict = [standing: Column['standing'], text: string];

/** Compares as SwarmKit's `nodeLess` does: recent failures, then the service's tasks, then all tasks. */
function verdictOn(
  rank: RankedNode,
  winner: RankedNode | undefined,
  { chosen, decidedBy, service }: Placement,
): Verdict {
  const { node, failures, serviceTasks, allTasks } = rank;
  if (node === chosen) {
    const texts = {
      only: t`The only one left`,
      failures: t`Fewer failures`,
      serviceTasks: t`Fewest ${service} tasks`,
      allTasks: t`Fewest in total`,
      tie: t`Wins the tie`,
      preference: t`Best of its group`,
      batch: t`Next in turn`,
    };
    return ['chosen', texts[decidedBy]];
  }
  if (!winner) return ['contender', t`Not its turn`];
  if (failures >= MAX_FAILURES && failures > winner.failures) return ['outranked', t`${failures} recent failures`];
  if (serviceTasks > winner.serviceTasks) return ['outranked', t`More ${service} tasks`];
  if (serviceTasks < winner.serviceTasks || allTasks < winner.allTasks)
    return ['outranked', decidedBy === 'batch' ? t`Not its turn` : ''];
  return ['contender', allTasks > winner.allTasks ? t`More in total` : t`Tied`];
}

/** Returns a function that names a host's group under the spread preferences, with the group's count. */
function spreadGroups(
  snapshot: Snapshot,
  { spread, decidedBy, service }: Placement,
  countOn: (host: string) => number,
): (host: string) => string {
  if (decidedBy !== 'preference') return () => '';
  const groupOf = (node: NodeView | undefined): string =>
    spread
      .map((descriptor) => {
        const key = descriptor.replace(/^\w+\.labels\./i, '');
        const labels = (/^engine/i.test(descriptor) ? node?.engineLabels : node?.labels) ?? {};
        return Object.hasOwn(labels, key) && labels[key] ? `${key}=${labels[key]}` : t`without ${key}`;
      })
      .join(', ');
  const counts = new Map<string, number>();
  for (const node of snapshot.nodes)
    counts.set(groupOf(node), (counts.get(groupOf(node)) ?? 0) + countOn(node.machine));
  return (host) => {
    const group = groupOf(nodeOfMachine(snapshot, host));
    const count = counts.get(group) ?? 0;
    return `${group}: ${figuresText(count, count, service)}`;
  };
}

/** Keeps the columns that matter most, in their order. */
export function mostTelling(columns: readonly Column[], count: number): Column[] {
  const kept = new Set(columns.toSorted((a, b) => a.priority - b.priority).slice(0, count));
  return columns.filter((column) => kept.has(column));
}
