/**
 * The room that each card keeps from one action of the user to the next: for all that it has shown since, and all that it is expected
 * to show. The layout measures this room, so it holds still while the contents change. It follows from the snapshot alone.
 */
import { isOutOfContact } from '../../../../diagnosis/facts/actual-state.ts';
import { workingQuorum } from '../../../../diagnosis/facts/working-quorum.ts';
import type { Micros } from '../../../../protocol/events.ts';
import type { LastAction } from '../../../../protocol/last-action.ts';
import type { ServiceView, Snapshot, TaskView } from '../../../../protocol/snapshot.ts';
import { machineNamed, serviceWithId } from '../../../state/rows.ts';
import { GHOST_MICROS, hasEnded } from '../../canvas/task-states.ts';
import { forecastOf } from './forecast.ts';
import { underTheirVolumes, withHoldingsOf } from './holdings.ts';
import type { NodeModel } from './model.ts';
import { passingStatuses } from './node-status.ts';
import { seatTasks } from './seats.ts';
import { type ServiceLook, serviceNetworks, slotOf, type Tile, type TileShape, versionOf } from './tiles.ts';

export interface Room {
  /** For each seat, the tiles that it must be able to hold. */
  seats: TileShape[][];
  /** The seat of each of the node's tiles. */
  taken: number[];
  /** The other headers that the card must be able to hold. */
  headers: Partial<Pick<NodeModel, 'role' | 'tone' | 'hasTimer' | 'notes' | 'holdings'>>[];
}

/** More tiles are packed or drawn as cells, which leaves no room to reserve. */
const MOST_TILES = 120;

export function withRoom(nodes: NodeModel[], snapshot: Snapshot, looks: ReadonlyMap<string, ServiceLook>): NodeModel[] {
  const action = snapshot.lastAction;
  if (!action) return nodes;
  const tiles = new Map(nodes.flatMap((node) => node.tiles.map((tile) => [tile.ref, tile])));
  // The details of a lesson's drawings have no size that could be foreseen.
  if (tiles.size > MOST_TILES || [...tiles.values()].some(({ details }) => details)) return nodes;
  const tileOf = (task: TaskView | undefined): Tile | undefined => task && tiles.get(`task:${task.id}`);
  const tasks = snapshot.tasks.toSorted((a, b) => a.createdAt - b.createdAt || a.slot - b.slot);
  const departures = departuresOf(tasks);
  const leavesAt = (task: TaskView): Micros =>
    tileOf(task) ? Number.POSITIVE_INFINITY : (departures.get(task) ?? Number.POSITIVE_INFINITY);
  const isNew = (task: TaskView): boolean => task.createdAt >= action.at;
  const before = tasks.filter((task) => !isNew(task) && leavesAt(task) > action.at);
  const forecast = forecastOf(snapshot, action, before);
  const shapes = new Map(
    snapshot.services.map((service) => [service, shapeOf(service, snapshot, action, before, [...tiles.values()])]),
  );
  const shapeIn = (service: ServiceView, slot: number): TileShape => {
    const { label = service.name } = looks.get(service.name) ?? {};
    const hasSlots = service.mode.startsWith('replicated');
    return { ...shapes.get(service)!, label: hasSlots ? `${label}.${slot}` : label, initial: String(slot) };
  };
  const hasElection = snapshot.quorum !== null && (action.hasElected || !workingQuorum(snapshot)?.leader);

  return nodes.map((node) => {
    const machine = machineNamed(snapshot, node.name)!;
    const isHere = (task: TaskView): boolean => task.machine === node.name;
    const { seats: reserved = 0, guests = [] } = forecast.get(node.name) ?? {};
    const volumes = machine.volumes?.filter(({ createdAt }) => createdAt < action.at);
    const first = underTheirVolumes(before.filter(isHere), { ...machine, volumes }, snapshot);
    const seated = seatTasks(first, tasks.filter(isHere).filter(isNew), reserved, leavesAt);
    const expected = [...guests].map((service) => shapeIn(service, service.desired));
    const seats = seated.map((occupants, index) => ({
      tile: tileOf(occupants.at(-1)),
      shapes: [
        ...occupants.flatMap(({ serviceId, slot }) => {
          const service = serviceWithId(snapshot, serviceId);
          return service ? shapeIn(service, slot) : [];
        }),
        ...(index < first.length ? [] : expected),
      ],
    }));
    for (const tile of node.tiles) if (tile.ref.startsWith('container:')) seats.push({ tile, shapes: [] });
    const isLost = snapshot.quorum !== null && isOutOfContact(machine, snapshot);
    return {
      ...node,
      tiles: seats.flatMap(({ tile }) => tile ?? []),
      room: {
        seats: seats.map((seat) => seat.shapes),
        taken: seats.flatMap(({ tile }, index) => (tile ? index : [])),
        headers: [
          {
            notes: node.notes.filter(({ isPassing }) => !isPassing),
            holdings: withHoldingsOf([...guests], node.holdings),
          },
          ...(node.isInSwarm
            ? passingStatuses(node, machine, { isLost, hasElection }).map((status) => ({
                ...status,
                // A volume comes only after these notes have gone.
                holdings: {
                  ...node.holdings,
                  volumes: node.holdings.volumes.filter(({ name }) => volumes?.some((one) => one.name === name)),
                },
              }))
            : []),
        ],
      },
    };
  });
}

/** An ended task leaves its card after a while, or when the next one of its slot ends. `tasks` are in order of creation. */
function departuresOf(tasks: readonly TaskView[]): Map<TaskView, Micros> {
  const nextEnds = new Map<string, Micros>();
  const departures = new Map<TaskView, Micros>();
  for (const task of tasks.filter(({ state }) => hasEnded(state)).reverse()) {
    const next = nextEnds.get(slotOf(task)) ?? Number.POSITIVE_INFINITY;
    departures.set(task, Math.min(task.since + GHOST_MICROS, Math.max(task.since, next)));
    nextEnds.set(slotOf(task), task.since);
  }
  return departures;
}

/** Returns the most that a tile of the service shows besides its name. */
function shapeOf(
  service: ServiceView,
  snapshot: Snapshot,
  { rollouts }: LastAction,
  before: readonly TaskView[],
  tiles: readonly Tile[],
): Omit<TileShape, 'label' | 'initial'> {
  const isOwn = ({ serviceId }: { serviceId: string | null }): boolean => serviceId === service.id;
  const image = rollouts.find(isOwn)?.image;
  const versions = image
    ? [versionOf(image, false), ...before.filter(isOwn).map((task) => versionOf(task.image, true))]
    : [];
  const isChecked = snapshot.machines.some(({ containers }) =>
    containers.some(({ name, probes }) => probes && name.startsWith(`${service.name}.`)),
  );
  return {
    hueIndex: service.hueIndex,
    networks: serviceNetworks(service, snapshot.networks?.find(({ ingress }) => ingress)?.id),
    canBeKilled: true,
    version: versions.sort((a, b) => b.length - a.length)[0],
    probes: isChecked ? [] : undefined,
    load: tiles.find((tile) => isOwn(tile) && tile.load)?.load,
  };
}
