/** Finds the node, service, task or network that a name in a lesson stands for. */
import type { ObjectRef } from '../../protocol/events.ts';
import type { Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { serviceIdentity } from '../look/identity.ts';
import { networkColour } from '../look/network-colour.ts';
import type { Theme } from '../look/palette.ts';
import { machineNamed, serviceWithId, taskName } from './rows.ts';

export interface NamedObject {
  ref: ObjectRef;
  /** Other refs under which a view may draw it. A service is also drawn as its tasks. */
  parts: readonly ObjectRef[];
  /** Its substitute in a view that does not draw it. */
  owner: ObjectRef | null;
  /** Nodes have no colour of their own. */
  colour: string | null;
}

export function namedObject(snapshot: Snapshot | null, name: string, theme: Theme): NamedObject | null {
  if (!snapshot) return null;
  const { services, tasks, nodes, networks = [] } = snapshot;
  if (machineNamed(snapshot, name)) {
    const parts = nodes.filter(({ machine }) => machine === name).map(({ id }): ObjectRef => `node:${id}`);
    return { ref: `machine:${name}`, parts, owner: null, colour: null };
  }
  const service = findByName(services, name);
  if (service) {
    const parts = tasks.filter((task) => task.serviceId === service.id && !task.successor).flatMap(refsOf);
    return { ref: `service:${service.id}`, parts, owner: null, colour: serviceIdentity(service.hueIndex, theme).edge };
  }
  const network = findByName(networks, name);
  if (network) {
    const position = network.ingress ? 'ingress' : networks.filter(({ ingress }) => !ingress).indexOf(network);
    return { ref: `network:${network.id}`, parts: [], owner: null, colour: networkColour(position, theme) };
  }
  const task = tasks.find((one) => !one.successor && taskName(one) === name);
  const owner = task && serviceWithId(snapshot, task.serviceId);
  if (!task || !owner) return null;
  const colour = serviceIdentity(owner.hueIndex, theme).edge;
  return { ref: `task:${task.id}`, parts: refsOf(task).slice(1), owner: `service:${owner.id}`, colour };
}

/** Finds an object by name. The stack's prefix may be left out, as in the views, if only one object then matches. */
function findByName<T extends { name: string }>(objects: readonly T[], name: string): T | undefined {
  const inStacks = objects.filter((one) => one.name.endsWith(`_${name}`));
  return objects.find((one) => one.name === name) ?? (inStacks.length === 1 ? inStacks[0] : undefined);
}

function refsOf({ id, containerId }: TaskView): ObjectRef[] {
  return containerId ? [`task:${id}`, `container:${containerId}`] : [`task:${id}`];
}
