/** Finds what the user meant, when a command acts on another host or on another kind of object than they expect. */

import type { Refusal } from '../../../protocol/finding.ts';
import type { ScopeMismatch } from '../../../protocol/mismatch.ts';
import type { ContainerView, MachineView } from '../../../protocol/snapshot.ts';
import { isLaptop } from '../../../protocol/start.ts';
import type { Situation } from '../../facts/situation/situation.ts';

const runs = ({ state }: ContainerView): boolean => state === 'running';

const runsTaskOf = ({ containers }: MachineView, serviceId: string, { tasks }: Situation): boolean =>
  containers.some((one) => runs(one) && tasks.get(one.taskId ?? '')?.serviceId === serviceId);

/** Unlike this, a task's name has a dot, and an ID has digits. */
const PROGRAM = /^[a-z/-]+$/;

/** `name` is the object that Docker has not found. The host is in the swarm that is shown, or in none. */
export function scopeMismatchOf(
  reason: Refusal,
  command: string,
  name: string,
  host: MachineView,
  situation: Situation,
): ScopeMismatch | undefined {
  const { services, machines } = situation.snapshot;
  switch (reason) {
    case 'empty-list':
      return missingFromList(command, host, situation);
    case 'no-container': {
      const [service, another] = services.filter((one) => one.name === `${one.stack}_${name}`);
      const meant = services.find((one) => one.name === name) ?? (another ? undefined : service);
      const isNamed = (one: ContainerView): boolean =>
        one.name === name || (name.length >= 12 && one.id.startsWith(name));
      const node = meant && [host, ...machines].find((machine) => runsTaskOf(machine, meant.id, situation))?.name;
      if (meant) return { of: 'scope', is: 'service', name: meant.name, ...(node && { node }) };
      // After an empty `$(docker ps -q)`, the program's name has taken the container's place.
      if (command.endsWith(' exec') && PROGRAM.test(name) && !host.containers.some(runs))
        return missingFromList(command, host, situation);
      return onOtherHosts('containers', host, machines, ({ containers }) => containers.some(isNamed));
    }
    case 'no-volume':
      return onOtherHosts('volumes', host, machines, ({ volumes = [] }) => volumes.some((one) => one.name === name));
    case 'no-service':
      return plainContainer([host, ...machines], (one) => one.name === name);
    case 'no-stack':
    case 'empty-stack': {
      const isService = services.some((one) => one.name === name) && !services.some(({ stack }) => stack === name);
      return isService ? { of: 'scope', is: 'service', name } : undefined;
    }
    case 'swarm-object':
      return { of: 'scope', is: 'swarm-object' };
    case 'in-swarm': {
      // With a second swarm, the host may well be meant to leave its own.
      const hasOneSwarm = machines.every(({ role, nodeId }) => role !== 'manager' || situation.nodeWithId(nodeId));
      if (command !== 'docker swarm join' || !host.role || !situation.nodeWithId(host.nodeId) || !hasOneSwarm)
        return undefined;
      const outsider = machines.find((one) => one.power && one.swarm === 'inactive' && !isLaptop(one))?.name;
      return { of: 'scope', is: 'member', role: host.role, ...(outsider && { outsider }) };
    }
    default:
      return undefined;
  }
}

function missingFromList(command: string, host: MachineView, situation: Situation): ScopeMismatch | undefined {
  const { services, machines } = situation.snapshot;
  const [, group] = command.split(' ');
  const stack = services.find((one) => one.stack)?.stack;
  switch (group) {
    case 'compose':
      return stack ? { of: 'scope', is: 'stack', name: stack } : undefined;
    case 'service':
      return services.length === 0 ? plainContainer([host, ...machines], runs) : undefined;
    case 'volume': {
      const isMissing = ({ name }: { name: string }): boolean => !host.volumes?.some((own) => own.name === name);
      return onOtherHosts('volumes', host, machines, ({ volumes = [] }) => volumes.some(isMissing));
    }
    case 'image':
    case 'images': {
      const isMissing = ({ image }: ContainerView): boolean => !host.containers.some((own) => own.image === image);
      return onOtherHosts('images', host, machines, ({ containers }) => containers.some(isMissing));
    }
  }
  const service = services.findLast((one) => situation.runningCount(one) > 0 && !runsTaskOf(host, one.id, situation));
  if (!service)
    return host.containers.some(runs)
      ? undefined
      : onOtherHosts('containers', host, machines, ({ containers }) => containers.some(runs));
  const mismatch = onOtherHosts('containers', host, machines, (machine) => runsTaskOf(machine, service.id, situation));
  return mismatch && { ...mismatch, service: service.name };
}

type OtherHosts = ScopeMismatch & { is: 'other-hosts' };

function onOtherHosts(
  objects: OtherHosts['objects'],
  host: MachineView,
  machines: readonly MachineView[],
  has: (machine: MachineView) => boolean,
): OtherHosts | undefined {
  const nodes = machines.filter((machine) => machine !== host && machine.power && has(machine)).map(({ name }) => name);
  return nodes.length > 0 ? { of: 'scope', is: 'other-hosts', objects, nodes } : undefined;
}

/** Returns the first such container that belongs to no service. */
function plainContainer(
  machines: readonly MachineView[],
  isMeant: (container: ContainerView) => boolean,
): ScopeMismatch | undefined {
  for (const { name: node, containers } of machines) {
    const container = containers.find((one) => one.taskId === null && isMeant(one));
    if (container) return { of: 'scope', is: 'container', name: container.name, node };
  }
  return undefined;
}
