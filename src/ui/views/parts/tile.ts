/** Builds a `Tile` from a task or a container: the data of the small box that every view draws for it. */

import { t } from '@lingui/core/macro';
import { hostFacts } from '../../../diagnosis/assessment/known.ts';
import { liveContainer } from '../../../diagnosis/facts/actual-state.ts';
import { type ImageKind, imageKind } from '../../../images/kinds/image-kind.ts';
import { memoized } from '../../../lib/memoized.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { Place } from '../../../protocol/request-story.ts';
import type { ContainerView, MachineView, ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import { hasSlot } from '../../../protocol/task-slot.ts';
import { NO_SERVICE } from '../../look/identity.ts';
import { openHostPorts, portText } from '../../state/host-ports.ts';
import { taskName } from '../../state/rows.ts';
import { containerCondition, type TaskCondition } from '../shared/task-condition.ts';
import { isUnplaceable } from '../shared/task-states.ts';

/** A line of text that an optional overlay adds to a tile or to a node's card. */
export interface Detail {
  icon?: 'image' | 'key' | 'volume' | 'lock' | 'ban' | 'signature' | 'gossip';
  text: string;
}

export interface Tile extends TaskCondition {
  ref: ObjectRef;
  /** `web.3`, without its stack's prefix. */
  label: string;
  /** Unique on the page: a global service's task is `agent on node1`. */
  name: string;
  /** The slot number, shown on a square tile. Empty for a global or single-replica service, which shows its icon. */
  initial: string;
  serviceId: string | null;
  hueIndex: number;
  kind: ImageKind;
  /** During an update, the shortest name of its version. */
  version?: string;
  /** The version, if it stands at the tile's end and not in its state. */
  tag?: string;
  /** The image without its registry and namespace. */
  image: string;
  /** Image, error and other facts for the tooltip. */
  tooltipLines: string[];
  /** It runs an image other than the one its service now specifies. */
  outdated: boolean;
  /** The scheduler has found no node for it. */
  unplaceable: boolean;

  container: string | null;
  /** Ids of the overlay networks that its container is attached to. */
  networks: readonly string[];
  canBeKilled: boolean;
  /** Set if one task has replaced another, so that two tiles have the same name. */
  generation?: 'old' | 'new';
  /** The story that the caption tells has started it, beside older tasks of its service. */
  isNews?: true;
  /** Its latest health checks, while it runs or if they have ended it. */
  probes?: ContainerView['probes'];
  /** The data of a database or a queue, while it runs. */
  holds?: ContainerView['holds'];
  /** A stand-in runs in place of its image's software. */
  isStandIn?: true;
  details?: Detail[];
  /** Set if it uses CPU. A `server` has a queue of requests; a `worker` takes jobs that wait elsewhere. */
  load?: 'server' | 'worker';
}

/** The colour and label that all tiles of a service share. */
export type ServiceStyle = Pick<Tile, 'hueIndex' | 'label'>;

export interface TaskContext {
  condition: TaskCondition;
  service: ServiceView | undefined;
  /** The service's short name. */
  serviceLabel: string;
  machine: MachineView | undefined;
  /** The managers have marked the task's node as Down. */
  nodeIsDown: boolean;
  /** The images of the service's tasks, if each task is to name its own. */
  images: readonly string[] | null;
  /** Id of the ingress network. */
  ingress: string | undefined;
  networksOf(container: string): readonly string[];
}

export const kindOf: (image: string) => ImageKind = memoized(imageKind);

export function taskTile(task: TaskView, context: TaskContext): Tile {
  const { condition, service, serviceLabel, machine, images } = context;
  const container = machine?.containers.find(({ taskId }) => taskId === task.id);
  const runs = container !== undefined && container === liveContainer(task, machine);
  const ports = context.nodeIsDown ? '' : openHostPorts(task, machine).map(portText).join(', ');
  const outdated = service !== undefined && task.image !== service.image;
  return {
    ref: `task:${task.id}`,
    label: task.slot > 0 || !serviceLabel ? taskName({ ...task, serviceName: serviceLabel }) : serviceLabel,
    name: taskName(task),
    initial: hasSlot(task) && (service?.desired !== 1 || task.slot > 1) ? String(task.slot) : '',
    serviceId: task.serviceId,
    hueIndex: service?.hueIndex ?? NO_SERVICE,
    kind: kindOf(task.image),
    ...(images && condition.look === 'running' ? { look: 'running', states: imageNames(task.image) } : condition),
    image: shortImage(task.image),
    tooltipLines: [task.image, ports && t`Host ports: ${ports}`, task.err, condition.belief ?? ''].filter(Boolean),
    outdated,
    ...(images && machine && { version: versionOf(task.image, images) ?? (outdated ? t`old` : t`new`) }),
    unplaceable: isUnplaceable(task),
    container: container?.id ?? null,
    networks: runs ? context.networksOf(container.id) : reportedNetworks(task, context),
    canBeKilled: runs,
    probes: probesOf(container, runs),
    ...(runs && container.holds && { holds: container.holds }),
    ...(runs && container.standIn && { isStandIn: true }),
  };
}

/** Makes the version a tag, which no lack of room removes. On a square it takes the place of the slot's number. */
export function withVersionTag(tile: Tile): Tile {
  const { version, look, initial } = tile;
  if (!version || look === 'failed' || look === 'ended') return tile;
  return { ...tile, tag: version, initial: initial && version };
}

const probesOf = (container: ContainerView | undefined, runs: boolean): Tile['probes'] =>
  runs || container?.probes?.at(-1) === 'failed' ? container?.probes : undefined;

/** Infers a running task's networks from its service, if its container is unknown. */
function reportedNetworks(task: TaskView, { machine, service, nodeIsDown, ingress }: TaskContext): string[] {
  if (!machine || hostFacts(machine).containers !== 'unknown' || task.state !== 'running' || nodeIsDown || !service)
    return [];
  const usesMesh = ingress !== undefined && service.ports.some(({ mode }) => mode === 'ingress');
  return [...(service.networks ?? []).map(({ id }) => id), ...(usesMesh ? [ingress] : [])];
}

export const shortImage = (image: string): string => image.slice(image.lastIndexOf('/') + 1);

/** `registry/shop/api:2.1` becomes `api:2.1`, then `2.1`. */
function imageNames(image: string): string[] {
  const name = shortImage(image);
  return [name, name.slice(name.indexOf(':') + 1)];
}

const LONGEST_VERSION = 6;

/** Returns a short tag, or the `v2` of `customers-v2`, unless another of the images has the same. */
function versionOf(image: string, images: readonly string[]): string | undefined {
  const shortTag = (one: string): string | undefined => {
    const tag = imageNames(one).at(-1)!;
    return [tag, /-(v\d[\d.]*)$/.exec(tag)?.[1]].find((text) => text && text.length <= LONGEST_VERSION);
  };
  const version = shortTag(image);
  return images.some((other) => other !== image && shortTag(other) === version) ? undefined : version;
}

/**
 * Returns the tile of a container that no known task accounts for: one started by `docker run` or Compose, or a task's
 * container while no manager is left to describe the task. `styleOf` recalls a service by its name.
 */
export function containerTile(
  container: ContainerView,
  machine: MachineView,
  networksOf: TaskContext['networksOf'],
  styleOf: (service: string) => ServiceStyle | undefined,
): Tile {
  const { id, compose, taskId } = container;
  // A task's container is named `service.slot.taskId`. A global task has its node's id in place of the slot.
  const [, service, slot = ''] = (taskId !== null && /^(.+)\.([^.]+)\.[^.]+$/.exec(container.name)) || [];
  const known = service ? styleOf(service) : undefined;
  const initial = /^\d+$/.test(slot) ? slot : '';
  const withSlot = (prefix: string): string => (initial ? `${prefix}.${initial}` : prefix);
  const standaloneName = compose ? `${compose.service}-${compose.number}` : container.name;
  const name = service ? withSlot(service) : standaloneName;
  const runs = machine.power && (container.state === 'running' || container.state === 'paused');
  return {
    ref: `container:${id}`,
    label: known ? withSlot(known.label) : name,
    name,
    initial,
    serviceId: null,
    hueIndex: known?.hueIndex ?? NO_SERVICE,
    kind: kindOf(container.image),
    ...containerCondition(container, machine),
    image: shortImage(container.image),
    tooltipLines: [
      container.image,
      ...(taskId === null ? [t`A standalone container: the swarm does not manage it.`] : []),
    ],
    outdated: false,
    unplaceable: false,
    container: id,
    networks: runs ? networksOf(id) : [],
    canBeKilled: runs,
    probes: probesOf(container, runs),
    ...(runs && container.holds && { holds: container.holds }),
    ...(runs && container.standIn && { isStandIn: true }),
  };
}

/** Returns true if the tile is this stop on a request's route. */
export const isTileAt = (tile: Pick<Tile, 'ref' | 'container'>, place: Place | null): boolean =>
  place?.is === 'container' &&
  (tile.ref === place.ref || (tile.container !== null && tile.container === place.container));
