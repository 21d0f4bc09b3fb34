/**
 * Suggests the commands that are most useful on a host in the cluster's current state. A `story` is a change that the
 * caption is narrating, such as a failover; its `recap` comes when it is over.
 */

import { assess, countsOf, isOutOfContact } from '../../../diagnosis/assessment/assess.ts';
import { hostFacts } from '../../../diagnosis/assessment/known.ts';
import { callNeighbours } from '../../../diagnosis/facts/load/calls.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { MachineView, ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { isLaptop } from '../../../protocol/start.ts';
import { canProxy, isStateless, webPortsOf } from '../../../stacks/clients/service-roles.ts';
import { hasCapability } from '../../state/capabilities.ts';
import { machineNamed, nodeWithId, serviceWithId, splitRef, taskWithId } from '../../state/rows.ts';
import { hasEnded } from '../../views/shared/task-states.ts';

/** Returns commands for the terminal of `hostName`, the most useful first. None of them removes anything. */
export function suggestCommands(snapshot: Snapshot, hostName: string | null, selection: ObjectRef | null): string[] {
  const host = machineNamed(snapshot, hostName);
  const { story } = snapshot;
  const isNarrating = story && story.phase.is !== 'recap';
  const hasDeadHost = snapshot.machines.some(({ power }) => !power);
  const service =
    selectedService(snapshot, selection) ??
    (isNarrating || hasDeadHost ? serviceActedOn(snapshot) : undefined) ??
    serviceOfInterest(snapshot);
  const listTasks = service ? `docker service ps ${service.name}` : 'docker service ls';
  // Only general listings are suggested if the host's state is unknown: the shell of a real swarm is on none of the
  // nodes, and a troubleshooting exercise hides each host's state.
  if (!hasCapability('shells') || !host || hostFacts(host).isOn === 'unknown')
    return [...new Set(['docker node ls', 'docker service ls', listTasks])];
  if (!host.power) return [];
  if (host.daemon === 'stopped') return ['sudo systemctl start docker'];
  if (host.swarm === 'locked') return ['docker swarm unlock', 'docker info'];
  if (host.swarm === 'inactive' && isLaptop(host)) return laptopSuggestions(snapshot);
  if (host.swarm === 'inactive')
    return [
      snapshot.quorum ? 'docker-machine ls' : `docker swarm init --advertise-addr ${host.address}`,
      'docker info',
    ];
  const requestCommands = curlCommands(snapshot, [...(service ? [service] : []), ...snapshot.services]);
  if (host.role !== 'manager') return ['docker ps', ...requestCommands, 'docker info'];
  // While a change is narrated, the leader and the counts keep changing, so the suggestions ignore them.
  const lacksQuorum = isNarrating ? story.steps.includes('quorum-lost') : !assess(snapshot).quorum.leader;
  if (lacksQuorum) return ['docker node ls', ...requestCommands, 'docker ps'];
  if (hasDeadHost || (isNarrating && service)) {
    const isAboutNodes = hasDeadHost || lostHosts(snapshot).size > 0;
    return [isAboutNodes ? 'docker node ls' : 'docker service ls', listTasks, ...requestCommands];
  }
  if (!service) return ['docker node ls', 'docker service create --name web --replicas 4 -p 80:80 nginx:1.26'];
  if (service.updateStatus?.state === 'paused') return [listTasks, `docker service rollback ${service.name}`];
  if (lacksTasks(snapshot, service)) return ['docker service ls', `docker service ps --no-trunc ${service.name}`];
  // All is well, so the suggestions are a listing that fits the selection, a way to scale up, and a request.
  const node = selectedNode(snapshot, selection);
  const overview = snapshot.services.length > 1 ? 'docker service ls' : 'docker node ls';
  const listWithoutNode = selection ? listTasks : overview;
  const listCommand = node ? `docker node ps ${node.name}` : listWithoutNode;
  const scaled = selectedService(snapshot, selection) ?? serviceToScale(snapshot, service);
  const scale = isScalable(scaled) ? `docker service scale ${scaled.name}=${scaled.desired + 4}` : listTasks;
  return [...new Set([listCommand, scale, ...requestCommands])];
}

/** Returns the commands that lead from creating the first machine to a client that is connected to its swarm. */
function laptopSuggestions({ machines, quorum }: Snapshot): string[] {
  const others = machines.filter((machine) => !isLaptop(machine));
  const name = (others.find(({ role }) => role === 'manager') ?? others[0])?.name;
  if (name === undefined) return ['docker-machine create m1', 'ls examples'];
  const connect = `eval $(docker-machine env ${name})`;
  const init = `docker-machine ssh ${name} docker swarm init --advertise-addr $(docker-machine ip ${name})`;
  return quorum ? ['docker-machine ls', connect] : [connect, init, 'docker-machine ls'];
}

function selectedService(snapshot: Snapshot, selection: ObjectRef | null): ServiceView | undefined {
  const { kind, id } = selection ? splitRef(selection) : { kind: '', id: '' };
  return serviceWithId(snapshot, kind === 'task' ? (taskWithId(snapshot, id)?.serviceId ?? null) : id);
}

/** Returns the service that the user's last action changed, or else the first that lost a task through it. */
function serviceActedOn(snapshot: Snapshot): ServiceView | undefined {
  const { lastAction, tasks } = snapshot;
  if (!lastAction) return undefined;
  if (lastAction.serviceId) return serviceWithId(snapshot, lastAction.serviceId);
  const lost = lostHosts(snapshot);
  const task = tasks.find(({ machine, state, since }) =>
    hasEnded(state) ? since >= lastAction.at && (lost.size === 0 || lost.has(machine)) : lost.has(machine),
  );
  return serviceWithId(snapshot, task?.serviceId ?? null);
}

function lostHosts(snapshot: Snapshot): Set<string | null> {
  const isLost = (machine: MachineView): boolean =>
    isOutOfContact(machine, snapshot) || nodeWithId(snapshot, machine.nodeId)?.availability === 'drain';
  return new Set(snapshot.machines.filter(isLost).map(({ name }) => name));
}

const lacksTasks = (snapshot: Snapshot, service: ServiceView): boolean =>
  countsOf(snapshot, service).believed < service.desired;

/** Returns a service with a paused update or missing tasks, or else the first with a web port, or else the first. */
function serviceOfInterest(snapshot: Snapshot): ServiceView | undefined {
  const { services } = snapshot;
  return (
    services.find((service) => service.updateStatus?.state === 'paused' || lacksTasks(snapshot, service)) ??
    services.find((service) => webPortsOf(service).length > 0) ??
    services[0]
  );
}

/** A host-mode port allows one task per node, so further replicas of such a service might stay pending. */
const isScalable = (service: ServiceView): boolean =>
  service.mode === 'replicated' && isStateless(service) && !service.ports.some(({ mode }) => mode === 'host');

/** Returns the service to scale: the one that a proxy calls, or else this one, or else any that is scalable. */
function serviceToScale(snapshot: Snapshot, service: ServiceView): ServiceView {
  const called = canProxy(service) ? callNeighbours(service.id, 'called', snapshot) : [];
  const backends = snapshot.services.filter(({ id }) => called.includes(id));
  return [...backends, service, ...snapshot.services].find(isScalable) ?? service;
}

function selectedNode(snapshot: Snapshot, selection: ObjectRef | null): MachineView | undefined {
  return snapshot.machines.find(({ name, nodeId }) => nodeId !== null && selection === `machine:${name}`);
}

/** Returns a `curl` command for the first published web port. Behind a proxy, it uses the clients' host and path. */
function curlCommands({ network }: Snapshot, services: readonly ServiceView[]): string[] {
  const port = services.flatMap(webPortsOf).find(({ mode }) => mode === 'ingress')?.published;
  if (port === undefined) return [];
  const route = network?.loads.flatMap(({ web = [] }) => web).find((one) => one.port === port && !one.tls);
  const { host = 'localhost', path = '/' } = route ?? {};
  const header = host === 'localhost' ? '' : `-H 'Host: ${host}' `;
  return [`curl ${header}localhost${port === 80 ? '' : `:${port}`}${path === '/' ? '' : path}`];
}
