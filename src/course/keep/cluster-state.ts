/** Describes a cluster in the terms in which a replay must agree with the class. */
import { type ClusterState, LEADER_STATE, type StateDifference } from '../../protocol/kept-lecture.ts';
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
  return Object.fromEntries([
    ...Object.entries(nodes),
    ...Object.entries(services).map(([name, state]) => [`service ${name}`, state]),
    ...objects.map(({ kind, name }) => [`${kind} ${name}`, 'created']),
    ...labels,
    ...containers,
    ...(placement && leader ? [[LEADER_STATE, leader]] : []),
    // When a task that has ended is removed is a matter of timing.
    ...(placement ? Object.entries(tasks).filter(([, state]) => state.startsWith('running')) : []),
  ]);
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
