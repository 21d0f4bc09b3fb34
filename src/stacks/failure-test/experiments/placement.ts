/**
 * Experiments that move tasks to nodes where the scheduler could have put them, so that its luck does not decide the
 * result. The tasks are killed while all other nodes are paused, which leaves the services unchanged.
 */
import { t } from '@lingui/core/macro';
import { shortList } from '../../../diagnosis/words/wording.ts';
import type { NodeView, VolumeView } from '../../../protocol/snapshot.ts';
import { SECOND } from '../../../sandbox/copy/trial.ts';
import { type LiveTask, taskInPlaceOf } from '../../../sandbox/observer/standing.ts';
import type { Baseline } from '../baseline.ts';
import { type Plan, setAvailability, wait } from '../plan.ts';
import type { Subject } from '../subjects.ts';
import { kill, successorOf } from './crash.ts';
import { powerCut } from './node.ts';

/** A move and the failure after it each use up a restart, and so may the absence of a service that moves too. */
const RESTARTS_NEEDED = 3;

/** Returns the nodes to which a task could move, and that have none of its service. */
function freeNodes({ service, spec, room, live }: Subject, restarts = RESTARTS_NEEDED): NodeView[] {
  const attempts = spec.TaskTemplate.RestartPolicy?.MaxAttempts || Infinity;
  if (service.mode !== 'replicated' || service.restarts === 'never' || attempts < restarts) return [];
  return room.filter((node) => live.every(({ machine }) => machine !== node.machine));
}

/** Returns the part of an experiment that forces the successors of `tasks` onto `targets`. */
function moveTasks(
  tasks: readonly LiveTask[],
  targets: readonly NodeView[],
  { nodes }: Baseline,
): Required<Pick<Plan, 'kind' | 'act' | 'followUp' | 'runsAlone'>> {
  const others = nodes.filter(
    ({ id, availability }) => availability === 'active' && !targets.some((one) => one.id === id),
  );
  return {
    kind: 'placement',
    runsAlone: true,
    act(trial) {
      for (const node of others) setAvailability(trial, node, 'pause');
    },
    *followUp(trial) {
      const running = tasks.flatMap((task) => taskInPlaceOf(task, trial.world.snapshot()) ?? []);
      for (const task of running) kill(trial, task);
      yield* wait(trial, 2 * SECOND);
      for (const node of others) setAvailability(trial, node, 'active');
      for (const task of running) yield* successorOf(trial, task);
    },
  };
}

/** Returns one task of each service that could move to one of the targets. */
const movableTasks = ({ services }: Baseline, targets: readonly NodeView[]): LiveTask[] =>
  services.flatMap((one) =>
    freeNodes(one).some(({ id }) => targets.some((node) => node.id === id)) ? one.live[0]! : [],
  );

/** Moves tasks to workers. That breaks a program that reads the swarm from its daemon, as a worker's knows nothing. */
function onWorkers(baseline: Baseline): Plan[] {
  const workers = baseline.nodes.filter(({ role }) => role === 'worker');
  const tasks = movableTasks(baseline, workers);
  return tasks.length > 0
    ? [{ subject: 'workers', title: t`Tasks land on workers`, ...moveTasks(tasks, workers, baseline) }]
    : [];
}

/** Moves tasks to the leader and powers it off. They wait longest then, and for ever if no quorum is left. */
function onLeader(baseline: Baseline): Plan[] {
  const leader = baseline.nodes.filter(({ machine }) => machine === baseline.snapshot.quorum?.leader);
  const tasks = movableTasks(baseline, leader);
  if (tasks.length === 0) return [];
  const [moving, powerOff] = [moveTasks(tasks, leader, baseline), powerCut([leader[0]!.machine])];
  return [
    {
      ...powerOff,
      ...moving,
      subject: 'leader',
      title: t`Tasks land on the leader, which then fails`,
      *followUp(trial) {
        yield* moving.followUp(trial);
        yield* wait(trial, SECOND);
        powerOff.act(trial);
      },
    },
  ];
}

/**
 * Moves several members of a replicated store, such as a database cluster, away from their data. It survives one empty
 * member, but nothing keeps the others on their nodes either.
 */
function memberMoves(baseline: Baseline): Plan[] {
  const stores = baseline.services.filter(({ id }) => baseline.markers.some(({ serviceId }) => serviceId === id));
  return [...new Set(stores.flatMap(({ cluster }) => cluster ?? []))].flatMap((cluster) => {
    const members = stores.filter((one) => one.cluster === cluster);
    const taken = members.flatMap(({ live }) => live.map(({ machine }) => machine));
    const free = (one: Subject): NodeView[] => freeNodes(one, 1).filter(({ machine }) => !taken.includes(machine));
    const tasks = members.flatMap((one) => one.live.slice(0, free(one).length));
    if (tasks.length < 2) return [];
    const names = shortList(members.map(({ name }) => name));
    const title = t`Members of ${names} land on other nodes`;
    return { subject: members[0]!.service.name, title, ...moveTasks(tasks, members.flatMap(free), baseline) };
  });
}

/**
 * Moves a task to a node whose volume of the same name is the wrong one: another server keeps its data there, or it is
 * local because it is older than the service's options. `markers` says where each service keeps its data.
 */
function onOtherVolumes(baseline: Baseline): Plan[] {
  const volumeOn = (node: string, source: string): VolumeView | undefined =>
    baseline.snapshot.machines.find(({ name }) => name === node)?.volumes?.find(({ name }) => name === source);
  return baseline.services.flatMap((subject) => {
    const shared = baseline.markers.filter(({ serviceId, isShared }) => serviceId === subject.id && isShared);
    const exclusive = baseline.markers.filter(({ isExclusive, isShared }) => isExclusive && !isShared);
    const sources = exclusive.flatMap(({ serviceId, source }) => (serviceId === subject.id ? source : []));
    const target = freeNodes(subject, 1).find(
      ({ machine }) =>
        exclusive.some(({ node, source }) => node === machine && sources.includes(source)) ||
        shared.map(({ source }) => volumeOn(machine, source)).some((volume) => volume && !volume.shared),
    );
    if (!target) return [];
    const [service, node] = [subject.name, target.machine];
    const title = t`A task of ${service} lands on ${node}`;
    return { subject: `${subject.service.name}@${node}`, title, ...moveTasks([subject.live[0]!], [target], baseline) };
  });
}

export const placements = (baseline: Baseline): Plan[] =>
  [onWorkers, onLeader, memberMoves, onOtherVolumes].flatMap((plansOf) => plansOf(baseline));
