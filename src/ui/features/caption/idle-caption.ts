/**
 * Describes the cluster while no story is being told. It needs nothing but a snapshot, so it also serves a watched swarm and a session
 * that was opened in the middle of a failure. Problems come first; a healthy cluster is described as the current view shows it.
 */

import { plural, t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { outageOf, type Reachability, reachabilityOf, runningContainers } from '../../../protocol/reachability.ts';
import type { Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { isLaptop } from '../../../protocol/start.ts';
import type { ViewId } from '../../state/cluster-store.ts';
import { type CaptionText, listOf, say } from './wording.ts';

export type Cluster = Pick<Snapshot, 'machines' | 'nodes' | 'services' | 'tasks' | 'quorum' | 'links' | 'stale'>;

/** `invites`: the caption may suggest what to try. A lesson or a presenter makes its own suggestions. */
export function describeCluster(cluster: Cluster, view: ViewId, invites: boolean): CaptionText {
  const reach = reachabilityOf(cluster);
  return (
    withQuorumAsCause(describeControlPlane(cluster, reach, invites), reach) ??
    describeSilentNodes(cluster, reach) ??
    (view === 'raft' ? describeRaft(cluster, reach) : null) ??
    describeServiceProblem(cluster) ??
    describeView(cluster, view) ??
    describeOverview(cluster, reach, invites)
  );
}

function withQuorumAsCause(text: CaptionText | null, { total, leader }: Reachability): CaptionText | null {
  return text && total > 0 && leader === null ? { ...text, why: 'swarm:quorum' } : text;
}

const isWatched = ({ machines }: Cluster): boolean => machines[0]?.known === 'node';

function describeControlPlane(cluster: Cluster, reach: Reachability, invites: boolean): CaptionText | null {
  const { machines } = cluster;
  const locked = machines.find(({ swarm, power }) => power && swarm === 'locked')?.name;
  if (locked) return say(t`${locked} is locked.`, t`It rejoins the swarm when you run docker swarm unlock on it.`);
  const first = machines.find((machine) => !isLaptop(machine) || reach.total > 0);
  if (!first && machines.length > 0) {
    const command = 'docker-machine create m1';
    return say(t`There are no machines yet.`, invites ? t`Create one: ${command}` : '');
  }
  if (!first) return say(t`This cluster has no nodes.`, invites ? t`Add a node to begin.` : '');
  if (reach.total === 0) {
    if (machines.some(({ role }) => role === 'worker')) return say(t`The workers have no manager.`);
    const command = `docker swarm init --advertise-addr ${first.address}`;
    const node = first.name;
    return say(t`There is no swarm yet.`, invites ? t`Create one on ${node}: ${command}` : '');
  }
  if (reach.leader !== null) return null;
  const { total, needed } = reach;
  const reachable = reach.group.length;
  const containers = isWatched(cluster) ? 0 : runningContainers(cluster);
  const serving =
    containers > 0
      ? plural(containers, { one: '# container keeps running.', other: '# containers keep running.' })
      : '';
  if (reach.hasQuorum)
    return say(t`The swarm has no leader.`, t`It accepts no changes until the managers elect one.`, serving);
  return say(
    t`The swarm has no quorum.`,
    t`Managers in contact: ${reachable} of ${total}, and changes need ${needed}.`,
    serving,
  );
}

function describeSilentNodes(cluster: Cluster, reach: Reachability): CaptionText | null {
  const { machines, nodes, services, links } = cluster;
  const silent = new Set(machines.filter((machine) => outageOf(machine, reach, links)).map(({ name }) => name));
  const node = nodes.find(({ machine, state }) => state !== 'down' && silent.has(machine))?.machine;
  if (node) {
    const counted = services.reduce((sum, { running }) => sum + running, 0);
    const text = say(
      t`${node} is silent, but not marked Down yet.`,
      countMismatchText(runningContainers(cluster), counted),
    );
    return { ...text, why: `machine:${node}` };
  }
  // A single Unknown node is usually one that is just joining.
  if (nodes.filter(({ state }) => state === 'unknown').length < 2) return null;
  return say(t`Some nodes are Unknown.`, t`A new leader treats every node as Unknown until it has heard from it.`);
}

/** Empty if the managers' count is right. */
export function countMismatchText(running: number, reported: number): string {
  if (running >= reported) return '';
  const counted = reported.toLocaleString(i18n.locale);
  return plural(running, {
    one: `# task is running, but the managers still count ${counted}.`,
    other: `# tasks are running, but the managers still count ${counted}.`,
  });
}

export function describeServiceProblem({ services, tasks, nodes }: Cluster): CaptionText | null {
  const isBusy = (state = ''): boolean => state !== '' && !state.endsWith('completed');
  const row = services.find(
    ({ running, desired, completed, updateStatus }) => (completed ?? running) < desired || isBusy(updateStatus?.state),
  );
  if (!row) return null;
  const { name: service, running, desired, completed, left, updateStatus } = row;
  const own = tasks.filter(({ serviceId }) => serviceId === row.id);
  const unscheduled = own.find(
    ({ state, desiredState, err }) => state === 'pending' && err && desiredState !== 'shutdown',
  );
  const place = ({ slot, nodeId }: TaskView): number | string | null => slot || nodeId;
  const failures = own.filter(({ state }) => state === 'failed' || state === 'rejected');
  const filled = new Set(failures.length > 0 ? own.filter(({ state }) => state === 'running').map(place) : []);
  const failed = failures
    .filter((task) => !filled.has(place(task)))
    .reduce<TaskView | undefined>((latest, task) => (latest && latest.since > task.since ? latest : task), undefined);
  const culprit = unscheduled ?? failed;
  const why = culprit ? (`task:${culprit.id}` as const) : (`service:${row.id}` as const);
  const error = culprit?.err ?? '';
  const detail = unscheduled ? t`Scheduler: ${error}.` : error ? t`Last error: ${error}.` : '';
  const state = updateStatus?.state ?? '';
  if (state.endsWith('paused')) return { ...say(t`The update of ${service} is paused.`, detail), why };
  if (state === 'updating')
    return { ...say(t`${service} is being updated, slot by slot.`, unscheduled ? detail : ''), why };
  if (state === 'rollback_started') return { ...say(t`${service} is being rolled back.`, detail), why };
  if (completed !== undefined)
    return { ...say(t`The job ${service} has completed ${completed} of ${desired} tasks.`, detail), why };
  const node = nodes.find(
    ({ id, availability }) =>
      availability === 'drain' && own.some(({ nodeId, successor }) => nodeId === id && successor),
  )?.machine;
  const draining = node ? t`${node} is drained, so its tasks move to other nodes.` : '';
  const policy = left ? t`Its restart policy allows no more restarts.` : '';
  return {
    ...say(t`${service} has ${running} of ${desired} tasks running.`, detail, policy, detail ? '' : draining),
    why,
  };
}

function describeRaft({ quorum }: Cluster, reach: Reachability): CaptionText {
  const { needed, total } = reach;
  const leader = reach.leader ?? '';
  const term = quorum?.term ?? 0;
  return say(
    term > 0 ? t`${leader} is the leader in term ${term}.` : t`${leader} is the leader.`,
    total > 1 ? t`A change is committed once ${needed} of the ${total} managers have stored it.` : '',
    tolerance(reach),
  );
}

export function tolerance({ group, needed, total }: Reachability): string {
  if (total === 1) return t`With one manager, nobody can take over.`;
  const spare = group.length - needed;
  if (spare === 0) return t`One more manager failure would cost the quorum.`;
  return plural(spare, {
    one: 'The swarm tolerates one manager failure.',
    other: 'The swarm tolerates # manager failures.',
  });
}

function describeView({ services, nodes, machines }: Cluster, view: ViewId): CaptionText | null {
  if (services.length === 0) return null;
  const count = services.length;
  if (view === 'application')
    return say(
      plural(count, { one: 'The application has one service.', other: 'The application has # services.' }),
      machines[0]?.known
        ? t`Services on the same network can reach each other by name.`
        : t`Each arrow is a connection that a container or client really opened.`,
    );
  if (view === 'orchestration') {
    const tasks = services.reduce((sum, { running }) => sum + running, 0);
    const eligible = nodes.filter(({ state, availability }) => state === 'ready' && availability === 'active').length;
    return say(
      plural(tasks, {
        one: 'One task is running, and none is pending.',
        other: '# tasks are running, and none is pending.',
      }),
      plural(eligible, {
        one: 'One node is available for new tasks.',
        other: 'For a new task, the scheduler filters the # available nodes and picks the least loaded.',
      }),
    );
  }
  if (view !== 'network') return null;
  const published = services.flatMap(({ name, ports }) =>
    ports.filter(({ mode }) => mode === 'ingress').map((port) => ({ name, port })),
  )[0];
  if (!published && services.some(({ networks = [] }) => networks.length > 0))
    return say(
      t`Containers on the same overlay network can call each other by name.`,
      t`That needs no published port.`,
    );
  if (!published)
    return say(t`No service uses the routing mesh.`, t`Publish a port, and every node accepts requests for it.`);
  const [service, port] = [published.name, String(published.port.published)];
  return say(
    t`Every node accepts port ${port}.`,
    t`The routing mesh forwards each request to a task of ${service}, on whichever node it runs.`,
  );
}

const busyByTasks = new WeakMap<Cluster['tasks'], ReadonlySet<string | null>>();

/** Returns the ids of the nodes that run a task. Most snapshots change no task, so the result is cached. */
function busyNodes(tasks: Cluster['tasks']): ReadonlySet<string | null> {
  const busy =
    busyByTasks.get(tasks) ?? new Set(tasks.filter(({ state }) => state === 'running').map(({ nodeId }) => nodeId));
  busyByTasks.set(tasks, busy);
  return busy;
}

/** In a swarm of this size, the workers are tiles without a name or a button. */
const NAMELESS_FROM = 100;

function describeOverview(cluster: Cluster, reach: Reachability, invites: boolean): CaptionText {
  const { nodes, services } = cluster;
  const down = nodes.filter(({ state }) => state === 'down').map(({ machine }) => machine);
  if (down.length > 0) {
    const names = listOf(down);
    const text = say(
      plural(down.length, { one: `${names} is Down.`, other: `${names} are Down.` }),
      services.length > 0 ? t`All services run on the remaining nodes.` : '',
      reach.group.length < reach.total ? tolerance(reach) : '',
    );
    return { ...text, why: `machine:${down[0]}` };
  }
  const drained = nodes.filter(({ availability }) => availability === 'drain').map(({ machine }) => machine);
  if (drained.length > 0) {
    const names = listOf(drained);
    return say(
      plural(drained.length, { one: `${names} is drained.`, other: `${names} are drained.` }),
      t`A drained node stays in the swarm, but runs no tasks.`,
    );
  }
  const size = nodes.length;
  const count = services.length;
  const service = services[0]?.name ?? '';
  const lead =
    count === 0
      ? plural(size, {
          one: 'A swarm of one node has no services yet.',
          other: 'A swarm of # nodes has no services yet.',
        })
      : count === 1
        ? plural(size, {
            one: `A swarm of one node runs the ${service} service.`,
            other: `A swarm of # nodes runs the ${service} service.`,
          })
        : plural(size, {
            one: `A swarm of one node runs ${count} services.`,
            other: `A swarm of # nodes runs ${count} services.`,
          });
  if (isWatched(cluster)) return say(lead, t`It is a real swarm, shown as its managers report it.`);
  if (!invites) return say(lead);
  if (count === 0) return say(lead, t`Add a service to see its tasks scheduled.`);
  const worker = size >= NAMELESS_FROM && nodes.findLast(({ role }) => role === 'worker')?.machine;
  if (worker)
    return say(
      lead,
      t`To kill a worker, run docker-machine kill ${worker}. On a red tile, a dash means powered off, and a cross means Down.`,
    );
  if (count > 1) return say(lead, t`The Application view shows how they connect.`);
  const tasks = services.reduce((sum, { running }) => sum + running, 0);
  const busy = busyNodes(cluster.tasks);
  const node =
    tasks >= size
      ? nodes.findLast(({ id, state, availability }) => state === 'ready' && availability === 'active' && !busy.has(id))
          ?.machine
      : undefined;
  if (node) return say(lead, t`${node} is empty: Swarm does not rebalance, so only new tasks go there.`);
  return say(
    lead,
    plural(tasks, {
      one: 'The leader keeps # task (container) running.',
      other: 'The leader keeps # tasks (containers) running.',
    }),
    t`What happens when it fails?`,
  );
}
