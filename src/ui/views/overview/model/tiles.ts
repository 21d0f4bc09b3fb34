/**
 * Turns tasks and containers into the tiles of the Overview. A tile shows what really runs: where the managers' record and the node's
 * container disagree, the container decides how it looks.
 */

import { t } from '@lingui/core/macro';
import { liveContainer, stopCause } from '../../../../diagnosis/facts/actual-state.ts';
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { ContainerView, MachineView, ServiceView, TaskView } from '../../../../protocol/snapshot.ts';
import { hasSlot } from '../../../../protocol/task-slot.ts';
import { NO_SERVICE } from '../../../look/identity.ts';
import { openHostPorts, portText } from '../../../state/host-ports.ts';
import { taskName } from '../../../state/rows.ts';
import { hasEnded, isUnplaceable, isWantedDown, type PreviewedTask } from '../../canvas/task-states.ts';

/**
 * `ailing` runs but is unhealthy, paused or given up by the managers. `unconfirmed` is on an unreachable or Down node of a watched swarm.
 * `comes` and `goes` belong to the preview of a command.
 */
export type TileLook =
  'running' | 'ailing' | 'unconfirmed' | 'starting' | 'pending' | 'failed' | 'ended' | 'comes' | 'goes';

/** A line that a drawing adds to a tile or a card. */
export interface Detail {
  icon?: 'image' | 'key' | 'volume' | 'lock' | 'ban' | 'signature';
  text: string;
}

export interface Tile {
  ref: ObjectRef;
  /** `web.3`, without its stack's prefix. */
  label: string;
  /** Unique on the page: a global service's task is `agent on node1`. */
  name: string;
  /** Stands for the label where only a square fits. */
  initial: string;
  serviceId: string | null;
  hueIndex: number;
  look: TileLook;
  /** Wordings of its state, longest first. The layout takes the first that fits. */
  states: string[];
  /** It simply runs, which needs no word. */
  isPlain?: boolean;
  /** During an update, the shortest name of its version. The tile always has room for it. */
  version?: string;
  /** Without its registry and namespace. */
  image: string;
  /** Image, error and other facts for the tooltip. */
  facts: string[];
  /** It runs an image other than the one its service now specifies. */
  outdated: boolean;
  /** The scheduler has found no node for it. */
  unplaceable: boolean;
  /** It waits at the leader, although it has a node. */
  isAssigned?: true;
  container: string | null;
  /** Ids of the overlay networks that its container is attached to. */
  networks: readonly string[];
  canBeKilled: boolean;
  /** Two tiles have its name, because one task has replaced the other. */
  generation?: 'old' | 'new';
  /** Its latest health checks, while it runs or if they have ended it. */
  probes?: ContainerView['probes'];
  /** The data of a database or a queue, while it runs. */
  holds?: ContainerView['holds'];
  details?: Detail[];
  /** Set if it has a CPU cost. A worker's items wait elsewhere, so it has no queue. */
  load?: 'server' | 'worker';
}

/** The parts of a tile that decide its size. */
export type TileShape = Pick<
  Tile,
  'label' | 'initial' | 'hueIndex' | 'version' | 'networks' | 'canBeKilled' | 'probes' | 'holds' | 'details' | 'load'
>;

type State = Pick<Tile, 'look' | 'states' | 'isPlain'>;

/** The colour and label that all tiles of a service share. */
export type ServiceLook = Pick<Tile, 'hueIndex' | 'label'>;

export interface TaskContext {
  service: ServiceView | undefined;
  /** The service's short name. */
  serviceLabel: string;
  machine: MachineView | undefined;
  /** The managers have marked the task's node as Down. */
  nodeIsDown: boolean;
  nodeIsUnreachable: boolean;
  /** No decision of the managers reaches the node. */
  isOutOfContact: boolean;
  /** Node of the task that replaced this one. */
  replacedOn: string | null;
  /** Its replacement does not run, or not yet. */
  awaitsSuccessor?: boolean;
  /** The service's tasks differ in their images, so each names its own. */
  showsImage: boolean;
  /** Id of the ingress network. */
  ingress: string | undefined;
  networksOf(container: string): readonly string[];
}

export function taskTile(task: TaskView, context: TaskContext): Tile {
  const { service, serviceLabel, machine } = context;
  const container = machine?.containers.find(({ taskId }) => taskId === task.id);
  const runs = container !== undefined && container === liveContainer(task, machine);
  const isOnlyListed = task.state === 'running' && stopCause(task, machine) !== null;
  const ports = context.nodeIsDown ? '' : openHostPorts(task, machine).map(portText).join(', ');
  const outdated = service !== undefined && task.image !== service.image;
  return {
    ref: `task:${task.id}`,
    label: task.slot > 0 || !serviceLabel ? taskName({ ...task, serviceName: serviceLabel }) : serviceLabel,
    name: taskName(task),
    initial: hasSlot(task) ? String(task.slot) : serviceLabel.slice(0, 1),
    serviceId: task.serviceId,
    hueIndex: service?.hueIndex ?? NO_SERVICE,
    ...taskState(task, container, context),
    image: shortImage(task.image),
    facts: [
      task.image,
      ports && t`Host ports: ${ports}`,
      task.err,
      isOnlyListed ? t`The managers still list it as Running.` : '',
    ].filter(Boolean),
    outdated,
    ...(context.showsImage && machine && { version: versionOf(task.image, outdated) }),
    unplaceable: isUnplaceable(task),
    container: container?.id ?? null,
    networks: runs ? context.networksOf(container.id) : reportedNetworks(task, context),
    canBeKilled: runs,
    probes: probesOf(container, runs),
    ...(runs && container.holds && { holds: container.holds }),
  };
}

const probesOf = (container: ContainerView | undefined, runs: boolean): Tile['probes'] =>
  runs || container?.probes?.at(-1) === 'failed' ? container?.probes : undefined;

/** A watched swarm does not show its containers, so a running task's networks follow from its service. */
function reportedNetworks(task: TaskView, { machine, service, nodeIsDown, ingress }: TaskContext): string[] {
  if (machine?.known !== 'node' || task.state !== 'running' || nodeIsDown || !service) return [];
  return serviceNetworks(service, ingress);
}

export function serviceNetworks(service: ServiceView, ingress: string | undefined): string[] {
  const usesMesh = ingress !== undefined && service.ports.some(({ mode }) => mode === 'ingress');
  return [...(service.networks ?? []).map(({ id }) => id), ...(usesMesh ? [ingress] : [])];
}

/** Returns true while a task's assignment has yet to reach its running host. Of a watched host, only the managers' record is known. */
export function isUndelivered(task: TaskView, machine: MachineView): boolean {
  if (machine.known === 'node' || task.state !== 'assigned' || stopCause(task, machine)) return false;
  return !machine.desiredStates?.[task.id] && !machine.containers.some(({ taskId }) => taskId === task.id);
}

export function slotOf(task: TaskView): string {
  return `${task.serviceId}.${hasSlot(task) ? task.slot : task.nodeId}`;
}

function taskState(task: TaskView, container: ContainerView | undefined, context: TaskContext): State {
  const { machine, nodeIsDown, nodeIsUnreachable, replacedOn } = context;
  const { preview } = task as Partial<PreviewedTask>;
  if (preview === 'comes') return { look: 'comes', states: [t`Would be added`, t`New`] };
  if (preview === 'goes') return { look: 'goes', states: [t`Would be stopped`, t`Would stop`] };
  const replaced =
    replacedOn === null
      ? []
      : context.awaitsSuccessor
        ? [t`New task on ${replacedOn}`]
        : [t`Replaced on ${replacedOn}`, t`Replaced`];
  const dockerState = task.state.charAt(0).toUpperCase() + task.state.slice(1);
  if (task.state === 'failed' || task.state === 'rejected') return { look: 'failed', states: [dockerState] };
  // A program that exits cleanly when it is stopped for its health leaves a task that is Complete.
  if (task.state === 'complete' && container?.health === 'unhealthy' && container.probes?.at(-1) === 'failed')
    return { look: 'failed', states: [t`Complete, unhealthy`, t`Unhealthy`] };
  if (hasEnded(task.state)) return { look: 'ended', states: [...replaced, dockerState] };
  if (!machine)
    return { look: 'pending', states: isUnplaceable(task) ? [t`No suitable node`, dockerState] : [dockerState] };
  const cause = stopCause(task, machine);
  if (cause === 'container-ended' && isWantedDown(task) && !nodeIsDown)
    return { look: 'ended', states: [...replaced, t`Stopped`] };
  if (cause && (container || task.state === 'running')) return { look: 'failed', states: [...replaced, t`Stopped`] };
  const isUntold = context.isOutOfContact && isWantedDown(task) && !container?.stopping;
  if ((nodeIsDown || isUntold) && container?.state === 'running')
    return { look: 'ailing', states: [t`Still running`, t`Running`] };
  if (nodeIsDown && container?.state === 'paused') return { look: 'ailing', states: [t`Paused`] };
  if (nodeIsDown && machine.known === 'node')
    return {
      look: 'unconfirmed',
      states: task.state === 'running' ? [t`May still run`, t`Unconfirmed`] : [t`Unconfirmed`],
    };
  if (nodeIsDown || cause) return { look: 'failed', states: [...replaced, nodeIsDown ? t`Lost` : t`Not started`] };
  if (nodeIsUnreachable) return { look: 'unconfirmed', states: [t`Unconfirmed`] };
  const desiredState = machine.known === 'node' ? task.desiredState : (machine.desiredStates?.[task.id] ?? 'running');
  if (isWantedDown(container?.stopping ? task : { ...task, desiredState }))
    return { look: 'starting', states: [t`Stopping`] };
  if (task.state === 'ready' && desiredState === 'ready')
    return { look: 'starting', states: [t`Waiting to start`, t`Waiting`] };
  if (task.state === 'assigned' && !container) return { look: 'pending', states: [dockerState] };
  const trouble = container && problemOf(container);
  if (trouble) return trouble;
  // The agent cannot report while there is no leader, so a container may run before its task does.
  if (task.state !== 'running' && container?.state !== 'running') return { look: 'starting', states: [dockerState] };
  if (context.showsImage) return { look: 'running', states: imageNames(task.image) };
  return runningState(container);
}

const runningState = (container: ContainerView | undefined): State =>
  container?.health === 'healthy'
    ? { look: 'running', states: [t`Healthy`] }
    : { look: 'running', states: [t`Running`], isPlain: true };

function problemOf({ state, health }: ContainerView): State | null {
  if (state === 'paused') return { look: 'ailing', states: [t`Paused`] };
  if (state !== 'running') return null;
  if (health === 'unhealthy') return { look: 'ailing', states: [t`Unhealthy`] };
  return health === 'starting' ? { look: 'starting', states: [t`Health: starting`, t`Starting`] } : null;
}

export const shortImage = (image: string): string => image.slice(image.lastIndexOf('/') + 1);

/** `registry/shop/api:2.1` becomes `api:2.1`, then `2.1`. */
function imageNames(image: string): string[] {
  const name = shortImage(image);
  return [name, name.slice(name.indexOf(':') + 1)];
}

const LONGEST_VERSION = 6;

/** A tag without a number, such as `latest`, may be that of both images. */
export function versionOf(image: string, isOutdated: boolean): string {
  const tag = imageNames(image).at(-1)!;
  return tag.length <= LONGEST_VERSION && /\d/.test(tag) ? tag : isOutdated ? t`old` : t`new`;
}

/**
 * Returns the tile of a container that no known task accounts for: one started by `docker run` or Compose, or a task's container while no
 * manager is left to describe the task. `lookOf` recalls a service by its name.
 */
export function containerTile(
  container: ContainerView,
  machine: MachineView,
  networksOf: TaskContext['networksOf'],
  lookOf: (service: string) => ServiceLook | undefined,
): Tile {
  const { id, compose, taskId } = container;
  const [, service, slot] = (taskId !== null && /^(.+)\.([^.]+)\.[^.]+$/.exec(container.name)) || [];
  const known = service ? lookOf(service) : undefined;
  const withSlot = (prefix: string): string => (/^\d+$/.test(slot!) ? `${prefix}.${slot}` : prefix);
  const name = service ? withSlot(service) : compose ? `${compose.service}-${compose.number}` : container.name;
  const label = known ? withSlot(known.label) : name;
  const runs = machine.power && (container.state === 'running' || container.state === 'paused');
  return {
    ref: `container:${id}`,
    label,
    name,
    initial: label.slice(0, 1),
    serviceId: null,
    hueIndex: known?.hueIndex ?? NO_SERVICE,
    ...containerState(container, machine),
    image: shortImage(container.image),
    facts: [container.image, ...(taskId === null ? [t`A standalone container: the swarm does not manage it.`] : [])],
    outdated: false,
    unplaceable: false,
    container: id,
    networks: runs ? networksOf(id) : [],
    canBeKilled: runs,
    probes: probesOf(container, runs),
    ...(runs && container.holds && { holds: container.holds }),
  };
}

function containerState(container: ContainerView, { power, daemon }: MachineView): State {
  const { state, exitCode, takenPort } = container;
  if (state === 'exited' || state === 'dead' || state === 'removing') {
    // SIGTERM and SIGKILL are how `docker stop` ends a container.
    const look = [0, 137, 143].includes(exitCode) ? 'ended' : 'failed';
    return { look, states: [t`Exited (${exitCode})`, t`Exited`] };
  }
  if (!power || (state === 'restarting' && daemon === 'stopped')) return { look: 'failed', states: [t`Stopped`] };
  if (takenPort) return { look: 'failed', states: [t`Port ${takenPort} taken`, t`Port taken`, t`Created`] };
  if (state === 'created') return { look: 'starting', states: [t`Created`] };
  if (state === 'restarting') return { look: 'starting', states: [t`Restarting`] };
  return problemOf(container) ?? runningState(container);
}
