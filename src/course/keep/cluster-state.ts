/** Describes a cluster in the terms in which a replay must agree with the class. */
import { type ClusterState, LEADER_STATE, type StateDifference } from '../../protocol/kept-lecture.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { summarize } from '../../sandbox/saved/outcome.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { ownContainers } from '../goals/propose-goals.ts';

const NAMED_OBJECTS = ['network', 'secret', 'config'];

/** Without `placement`, it leaves out what chance decides: the leader, and where the tasks run. */
export function clusterStateOf(world: World, { placement = true } = {}): ClusterState {
  const snapshot = world.snapshot();
  const { leader, nodes, services, tasks } = summarize(snapshot);
  const objects = world.directory(leader ?? '').filter(({ kind }) => NAMED_OBJECTS.includes(kind));
  const labels = snapshot.nodes.flatMap(({ machine, labels }) =>
    Object.entries(labels).map(([key, value]) => [`${machine} label ${key}`, value]),
  );
  const containers = snapshot.machines.flatMap((machine) =>
    machine.power ? [[`${machine.name} containers`, `${ownContainers(machine).length} running`]] : [],
  );
  // When a task that has ended is removed is a matter of timing.
  const running =
    snapshot.tasks.length > 0
      ? Object.entries(tasks).filter(([, state]) => state.startsWith('running'))
      : taskContainersOf(snapshot);
  return Object.fromEntries([
    ...Object.entries(nodes),
    ...Object.entries(services).map(([name, state]) => [`service ${name}`, state]),
    ...objects.map(({ kind, name }) => [`${kind} ${name}`, 'created']),
    ...labels,
    ...containers,
    ...(placement && leader ? [[LEADER_STATE, leader]] : []),
    ...(placement ? running : []),
  ]);
}

/** Without a manager nothing lists the tasks, but their containers run on. Those are named `service.slot.task`. */
function taskContainersOf({ machines }: Snapshot): [slot: string, state: string][] {
  return machines.flatMap(({ name: host, containers }) =>
    containers
      .filter(({ taskId, state }) => taskId !== null && state === 'running')
      .map(({ name }): [string, string] => {
        const [service, slot = ''] = name.split('.');
        // A global service's container has its node's id in place of a slot.
        return [`${service}.${/^\d+$/.test(slot) ? slot : host}`, `running ${host}`];
      }),
  );
}

/** Returns the names whose state differs, except those of the `unsteady` services and their tasks. */
export function differingNames(one: ClusterState, other: ClusterState, unsteady: readonly string[] = []): string[] {
  const isUnsteady = (name: string): boolean =>
    unsteady.some((service) => name === `service ${service}` || name.startsWith(`${service}.`));
  return Object.keys({ ...one, ...other }).filter((name) => one[name] !== other[name] && !isUnsteady(name));
}

export function stateDifference(name: string, inClass: ClusterState, inReplay: ClusterState): StateDifference {
  return { is: 'state', name, inClass: inClass[name] ?? null, inReplay: inReplay[name] ?? null };
}
