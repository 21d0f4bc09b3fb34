/**
 * Adds the containers and ports of a request's route to the diagram, even those that no longer exist, so that nothing
 * appears or vanishes while the user steps through it. A `Place` is a stop on the route, and a `Party` is a container.
 * A `Tile` is a container's box in the diagram, and a wire joins it to a network.
 */
import { t } from '@lingui/core/macro';
import type { Party, Place, RequestStep } from '../../../../protocol/request-story.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../../look/identity.ts';
import { machineNamed, serviceWithId } from '../../../state/rows.ts';
import { shortener } from '../../shared/task-names.ts';
import type { NetworkModel } from '../columns/networks.ts';
import { containerTile, isTileAt, type ServiceStyle, type Tile } from '../tile.ts';
import type { WiredNode } from './wired-node.ts';

/** The stops of one step, in order. A step without a receiver ends at its sender. */
export const placesOf = ({ sender, receiver, way }: RequestStep): Place[] => [sender, ...way, receiver ?? sender];

export const hostsPassed = (steps: readonly RequestStep[]): Set<string> =>
  new Set(steps.flatMap(placesOf).flatMap((place) => ('machine' in place ? place.machine : [])));

export const stepsThrough = (tile: Tile, steps: readonly RequestStep[]): RequestStep[] =>
  steps.filter((step) => placesOf(step).some((place) => isTileAt(tile, place)));

/** Returns the ids of the networks that the steps cross. A step knows only its network's name. */
export const networksUsed = (steps: readonly RequestStep[], networks: readonly NetworkModel[]): string[] =>
  networks.flatMap(({ id, name }) => (steps.some(({ network }) => network === name) ? id : []));

/** Adds the containers and ports that the steps name and the node lacks. */
export function withRouteStops<Node extends WiredNode>(
  node: Node,
  steps: readonly RequestStep[],
  networks: readonly NetworkModel[],
  snapshot: Snapshot,
  serviceStyles: ReadonlyMap<string, ServiceStyle>,
): Node {
  const stopsOnNode = steps.flatMap(placesOf).filter((place) => 'machine' in place && place.machine === node.name);
  const tiles = [...node.tiles];
  for (const place of stopsOnNode)
    if (place.is === 'container' && !tiles.some((tile) => isTileAt(tile, place)))
      tiles.push(partyTile(place, snapshot, serviceStyles));
  return {
    ...node,
    // Only a running container `canBeKilled`. One that has ended gets wires to the networks that the request took.
    tiles: tiles.map((tile) =>
      tile.canBeKilled ? tile : { ...tile, networks: networksUsed(stepsThrough(tile, steps), networks) },
    ),
    dialledPorts: stopsOnNode.flatMap((place) => (place.is === 'port' ? place.port : [])),
  };
}

/** Returns a tile for a container on the route, or a "Not running" placeholder if it is gone. */
export function partyTile(party: Party, snapshot: Snapshot, serviceStyles: ReadonlyMap<string, ServiceStyle>): Tile {
  const host = machineNamed(snapshot, party.machine);
  const container = host?.containers.find(({ id }) => id === party.container);
  const networksOf = (id: string): string[] =>
    snapshot.network?.endpoints.find((one) => one.container === id)?.interfaces.map(({ network }) => network) ?? [];
  if (host && container) return containerTile(container, host, networksOf, (name) => serviceStyles.get(name));
  // With a limit of 0, even a short name loses its stack's prefix.
  const label = shortener(snapshot.services, 0)(party.name);
  return {
    ref: party.ref,
    label,
    name: party.name,
    initial: '',
    kind: 'other',
    serviceId: party.service,
    hueIndex: serviceWithId(snapshot, party.service)?.hueIndex ?? NO_SERVICE,
    look: 'ended',
    states: [t`Not running`],
    image: '',
    tooltipLines: [],
    outdated: false,
    unplaceable: false,
    container: party.container,
    networks: [],
    canBeKilled: false,
  };
}
