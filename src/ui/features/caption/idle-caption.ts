/** The caption's text while nothing is wrong or changing. It describes the cluster as the current view shows it. */

import { plural, t } from '@lingui/core/macro';
import { shallow } from 'zustand/shallow';
import { i18n } from '#i18n';
import { assess, countsOf } from '../../../diagnosis/assessment/assess.ts';
import { runningContainers } from '../../../diagnosis/assessment/containers.ts';
import type { Quorum } from '../../../diagnosis/assessment/quorum.ts';
import { isIntroduced } from '../../../diagnosis/words/introduced-terms.ts';
import { toleranceText } from '../../../diagnosis/words/tolerance.ts';
import { type CaptionText, captionLines, code } from '../../../diagnosis/words/wording.ts';
import { isRegistryImage } from '../../../images/kinds/image-kind.ts';
import type { ContainerView, Snapshot } from '../../../protocol/snapshot.ts';
import { isLaptop } from '../../../protocol/start.ts';
import { registriesLast } from '../../../stacks/clients/service-roles.ts';
import type { ViewId } from '../../state/cluster-store.ts';

export interface IdleCaptionOptions {
  view: ViewId;
  /** The caption may suggest what to try. A lesson or a presenter makes its own suggestions. */
  invites: boolean;
  /** The cluster is a real swarm (`swarmscope watch`), of which only the Engine API is known. */
  isWatched: boolean;
  /** An incident (a troubleshooting exercise) hides the problems, so the caption must not claim good health. */
  isWithheld: boolean;
}

/** Caches the last text, because describing a large cluster is slow. */
let cached: { inputs: unknown[]; text: CaptionText } | undefined;

export function describeHealthy(
  cluster: Snapshot,
  { view, invites, isWatched, isWithheld }: IdleCaptionOptions,
): CaptionText {
  if (isWithheld) return describeIncident(cluster, view);
  const { machines, nodes, services, networks } = cluster;
  const inputs = [assess(cluster), machines, nodes, services, networks, view, invites, isWatched, i18n.locale];
  if (!cached || !shallow(cached.inputs, inputs))
    cached = { inputs, text: describeCluster(cluster, view, invites, isWatched) };
  return cached.text;
}

function describeIncident({ nodes }: Snapshot, view: ViewId): CaptionText {
  const advice = t`Find the cause in the terminal.`;
  if (view !== 'cluster') return captionLines(advice);
  return captionLines(
    nodes.length > 0 ? t`The picture shows only what the managers last reported.` : t`No manager reports anything.`,
    advice,
  );
}

/** Returns the first text that applies, from the most specific to the most general. */
export function describeCluster(cluster: Snapshot, view: ViewId, invites: boolean, isWatched = false): CaptionText {
  const { quorum } = assess(cluster);
  return (
    describeFormation(cluster, quorum, invites) ??
    describeUnknownNodes(cluster) ??
    (view === 'raft' ? describeRaft(quorum) : null) ??
    (invites && !isWatched ? describeLoneRegistry(cluster, view) : null) ??
    describeView(cluster, view, isWatched) ??
    describePlainContainer(cluster) ??
    describeOverview(cluster, invites)
  );
}

/** Describes a swarm that is locked, missing or still starting. Returns null once it has a leader. */
function describeFormation(cluster: Snapshot, quorum: Quorum, invites: boolean): CaptionText | null {
  const { machines, nodes } = cluster;
  const isListed = (name: string): boolean => quorum.leader === null || nodes.some(({ machine }) => machine === name);
  const locked = machines.find(({ name, swarm, power }) => power && swarm === 'locked' && isListed(name))?.name;
  if (locked)
    return captionLines(t`${locked} is locked.`, t`It rejoins the swarm when you run \`docker swarm unlock\` on it.`);
  // A laptop counts as a machine only once there is a swarm.
  const firstMachine = machines.find((machine) => !isLaptop(machine) || quorum.total > 0);
  if (!firstMachine && machines.length > 0) {
    const command = code('docker-machine create m1');
    return captionLines(t`There are no machines yet.`, invites ? t`Create one: ${command}` : '');
  }
  if (!firstMachine) return captionLines(t`This cluster has no nodes.`, invites ? t`Add a node to begin.` : '');
  if (quorum.total === 0) {
    const host = machines.find((one) => !isLaptop(one) && one.power && one.daemon === 'running');
    const command = code(`docker swarm init --advertise-addr ${host?.address}`);
    const node = host?.name;
    return captionLines(t`There is no swarm yet.`, invites && node ? t`Create one on ${node}: ${command}` : '');
  }
  return quorum.leader === null ? captionLines(t`The swarm is starting.`) : null;
}

function describeUnknownNodes({ nodes }: Snapshot): CaptionText | null {
  // A single Unknown node is usually one that is just joining.
  if (nodes.filter(({ state }) => state === 'unknown').length < 2) return null;
  return captionLines(
    t`Some nodes are Unknown.`,
    t`A new leader treats every node as Unknown until it has heard from it.`,
  );
}

function describeRaft(quorum: Quorum): CaptionText {
  const leader = quorum.leader ?? '';
  const { term } = quorum;
  return captionLines(
    term !== 'unknown' && term > 0 && isIntroduced('term')
      ? t`${leader} is the leader in term ${term}.`
      : t`${leader} is the leader.`,
    toleranceText({ ...quorum, reachable: quorum.inContact }),
  );
}

/** A registry alone is no application yet, so the caption names the first step. */
function describeLoneRegistry(cluster: Snapshot, view: ViewId): CaptionText | null {
  const { services } = cluster;
  if (view !== 'application' && view !== 'cluster') return null;
  if (services.length !== 1 || !isRegistryImage(services[0]!.image) || describePlainContainer(cluster)) return null;
  return captionLines(
    t`Only a registry runs so far.`,
    t`It hands your images to the nodes. In the editor, press Build and deploy.`,
  );
}

/** Returns the text for the Application, Scheduler (`orchestration`) or Network view, and otherwise null. */
function describeView(cluster: Snapshot, view: ViewId, isWatched: boolean): CaptionText | null {
  const { services, nodes } = cluster;
  if (services.length === 0) return null;
  const count = services.length;
  if (view === 'application')
    return captionLines(
      plural(count, { one: 'The application has one service.', other: 'The application has # services.' }),
      isWatched
        ? t`Services on the same network can reach each other by name.`
        : t`Each arrow is a connection that was tried, a published port or an inferred call.`,
    );
  if (view === 'orchestration') {
    const tasks = runningTasks(cluster);
    const eligible = nodes.filter(({ state, availability }) => state === 'ready' && availability === 'active').length;
    return captionLines(
      plural(tasks, {
        one: 'One task is running, and none is pending.',
        other: '# tasks are running, and none is pending.',
      }),
      plural(eligible, {
        0: 'No node is available for new tasks.',
        one: 'One node is available for new tasks.',
        other: 'Of the # available nodes, the scheduler prefers those with the fewest tasks of a service.',
      }),
    );
  }
  return view === 'network' ? describeNetwork(cluster) : null;
}

const runningTasks = (cluster: Snapshot): number =>
  [...assess(cluster).services.values()].reduce((sum, { count }) => sum + count, 0);

/** Describes one port of the routing mesh, preferably of a running service, or says that none is published. */
function describeNetwork(cluster: Snapshot): CaptionText {
  const { services, networks } = cluster;
  const ingressPorts = registriesLast(services).flatMap((service) =>
    service.ports
      .filter(({ mode }) => mode === 'ingress')
      .map((port) => ({ name: service.name, port, running: countsOf(cluster, service).count })),
  );
  const published = ingressPorts.find(({ running }) => running > 0) ?? ingressPorts[0];
  if (!published && services.some(({ networks = [] }) => networks.length > 0))
    return captionLines(
      t`Containers on the same overlay network can call each other by name.`,
      t`That needs no published port.`,
    );
  if (!published && networks?.some(({ ingress }) => ingress) === false)
    return captionLines(t`The swarm has no ingress network.`, t`Without one, the routing mesh cannot publish a port.`);
  if (!published)
    return captionLines(
      t`No service uses the routing mesh.`,
      t`Publish a port, and every node accepts requests for it.`,
    );
  const { published: number, protocol } = published.port;
  const service = published.name;
  const port = protocol === 'tcp' ? String(number) : `${number}/${protocol}`;
  if (published.running === 0)
    return captionLines(
      t`${service} publishes port ${port}, but has no running task.`,
      t`No node accepts that port until one runs.`,
    );
  return captionLines(
    t`Every node accepts port ${port}.`,
    t`The routing mesh forwards each request to a task of ${service}, on whichever node it runs.`,
  );
}

/** From this many nodes on, the view draws workers as tiles without a name or a button. */
const LARGE_CLUSTER_NODES = 100;

/** Exit codes from 128 on come from a signal, such as that of `docker stop`, and are not failures. */
const isRunningOrFailed = ({ state, exitCode }: ContainerView): boolean =>
  state === 'running' || (exitCode > 0 && exitCode < 128);

/** Returns a text if the newest running or failed container comes from `docker run` or Compose, not from a task. */
function describePlainContainer({ machines }: Snapshot): CaptionText | null {
  if (machines.length >= LARGE_CLUSTER_NODES) return null;
  let node = '';
  let newest: ContainerView | undefined;
  for (const { name, power, nodeId, containers } of machines)
    for (const one of power && nodeId ? containers : [])
      if (isRunningOrFailed(one) && (one.startedAt ?? -1) >= (newest?.startedAt ?? 0)) [node, newest] = [name, one];
  if (newest?.taskId !== null) return null;
  const { name: container, state, exitCode } = newest;
  const command = code(newest.compose ? 'docker stack deploy' : 'docker service create');
  if (state !== 'running')
    return captionLines(
      t`${container} on ${node} exited with code ${exitCode}.`,
      t`To see why, run \`docker logs ${container}\` there.`,
    );
  return captionLines(
    t`${container} is a plain container on ${node}, which Swarm does not manage.`,
    t`For containers that Swarm spreads and replaces, use ${command}.`,
  );
}

function overviewHeadline(size: number, count: number, service: string): string {
  if (count === 0)
    return plural(size, {
      one: 'A swarm of one node has no services yet.',
      other: 'A swarm of # nodes has no services yet.',
    });
  if (count === 1)
    return plural(size, {
      one: `A swarm of one node runs the ${service} service.`,
      other: `A swarm of # nodes runs the ${service} service.`,
    });
  return plural(size, {
    one: `A swarm of one node runs ${count} services.`,
    other: `A swarm of # nodes runs ${count} services.`,
  });
}

function describeOverview(cluster: Snapshot, invites: boolean): CaptionText {
  // Nothing is wrong, so a Down node has left and a service without tasks wants none. Neither is counted.
  const nodes = cluster.nodes.filter(({ state }) => state !== 'down');
  const services = cluster.services.filter((service) => countsOf(cluster, service).count > 0);
  const size = nodes.length;
  const count = services.length;
  if (count === 0 && cluster.services.length > 0)
    return captionLines(
      plural(size, { one: 'A swarm of one node is idle.', other: 'A swarm of # nodes is idle.' }),
      t`None of its services has a running task.`,
    );
  const lead = overviewHeadline(size, count, services[0]?.name ?? '');
  if (runningContainers(cluster) === 'unknown') {
    const source = t`It is a real swarm, shown as its managers report it.`;
    const isComplete = count > 0 && cluster.nodes.every(({ state }) => state === 'ready');
    return isComplete
      ? captionLines(t`All nodes are Ready, and no service lacks a task.`, source)
      : captionLines(lead, source);
  }
  if (!invites) return captionLines(lead);
  if (count === 0) return captionLines(lead, t`Add a service to see its tasks scheduled.`);
  const worker = size >= LARGE_CLUSTER_NODES && nodes.findLast(({ role }) => role === 'worker')?.machine;
  if (worker) return captionLines(lead, t`To kill a worker, run \`docker-machine kill ${worker}\`.`);
  if (count > 1) return captionLines(lead, t`The Application view shows how they connect.`);
  // The question below does not suit a job, or a service whose restarts are limited.
  if (services[0]?.restarts || services[0]?.completed !== undefined) return captionLines(lead);
  const tasks = runningTasks(cluster);
  return captionLines(
    lead,
    plural(tasks, {
      one: 'The leader keeps # task (container) running, but what happens when it fails?',
      other: 'The leader keeps # tasks (containers) running, but what happens when it fails?',
    }),
  );
}
