/**
 * The Overview's model while a request is followed. It has the same frame, and every place of the whole story, so that nothing
 * comes or goes from one step to the next.
 */

import { t } from '@lingui/core/macro';
import type { AskedDrawings } from '../../../../course/format/page-parts.ts';
import type { Party, Place, RequestStep, RequestStory } from '../../../../protocol/request-story.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../../look/identity.ts';
import { machineNamed, serviceWithId } from '../../../state/rows.ts';
import { shortener } from '../../canvas/task-names.ts';
import { MOST_NODES } from '../../parts/columns/plan.ts';
import { containerTile, isTileOf, type ServiceLook, type Tile } from '../../parts/tile.ts';
import { MOST_TASKS, type NodeModel, type OverviewModel, overviewModel } from './model.ts';

/** A cluster of this size follows a request on its map. In a larger one, the map has no room for the nodes' names. */
export const followsOnMap = ({ machines }: Snapshot): boolean => machines.length >= 20 && machines.length <= 100;

const placesOf = ({ sender, receiver, way }: RequestStep): Place[] => [sender, ...way, receiver ?? sender];

export function followedModel(
  snapshot: Snapshot,
  { steps }: RequestStory,
  looks: ReadonlyMap<string, ServiceLook>,
  asked: AskedDrawings = {},
): OverviewModel {
  const places = steps.flatMap(placesOf).filter((place) => 'machine' in place);
  const hosts = new Set(places.map(({ machine }) => machine));
  const machines = snapshot.machines.filter(({ name }) => hosts.has(name));
  const isLarge = snapshot.machines.length > MOST_NODES || snapshot.tasks.length > MOST_TASKS;
  const shown = isLarge
    ? { machines, tasks: snapshot.tasks.filter(({ machine }) => hosts.has(machine ?? '')) }
    : snapshot;
  const model = overviewModel(snapshot, shown, looks, [], asked);
  const stepsOf = (tile: Tile): RequestStep[] =>
    steps.filter((step) => placesOf(step).some((one) => isTileOf(tile, one)));
  const networksOf = (some: readonly RequestStep[]): string[] =>
    model.networks.flatMap(({ id, name }) => (some.some(({ network }) => network === name) ? id : []));

  const nodes = model.nodes.map((node): NodeModel => {
    const here = places.filter(({ machine }) => machine === node.name);
    const tiles = [...node.tiles];
    for (const place of here)
      if (place.is === 'container' && !tiles.some((tile) => isTileOf(tile, place)))
        tiles.push(missingTile(place, snapshot, looks));
    return {
      ...node,
      rank: null,
      // A container that has ended keeps the wires that the request takes.
      tiles: tiles.map((tile) => (tile.canBeKilled ? tile : { ...tile, networks: networksOf(stepsOf(tile)) })),
      dialledPorts: here.flatMap((place) => (place.is === 'port' ? place.port : [])),
    };
  });
  const parties = nodes.flatMap(({ tiles }) => tiles.filter((tile) => stepsOf(tile).length > 0));
  const passed = [...hosts, ...networksOf(steps), ...parties.flatMap(({ ref, networks }) => [ref, ...networks])];
  const whole: OverviewModel = {
    ...model,
    nodes,
    pending: [],
    following: { passed, isExcerpt: false },
  };
  return isLarge ? excerptOf(whole) : whole;
}

/** Leaves out all that the request does not pass. */
function excerptOf(model: OverviewModel): OverviewModel {
  const passed = model.following?.passed ?? [];
  const nodes = model.nodes
    .filter(({ name }) => passed.includes(name))
    .map((node) => ({ ...node, tiles: node.tiles.filter(({ ref }) => passed.includes(ref)) }));
  const networks = model.networks.filter(({ id, position }) => position === 'ingress' || passed.includes(id));
  return { ...model, nodes, networks, following: { passed, isExcerpt: true } };
}

function missingTile(party: Party, snapshot: Snapshot, looks: ReadonlyMap<string, ServiceLook>): Tile {
  const host = machineNamed(snapshot, party.machine);
  const container = host?.containers.find(({ id }) => id === party.container);
  const networksOf = (id: string): string[] =>
    snapshot.network?.endpoints.find((one) => one.container === id)?.interfaces.map(({ network }) => network) ?? [];
  if (host && container) return containerTile(container, host, networksOf, (name) => looks.get(name));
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
    facts: [],
    outdated: false,
    unplaceable: false,
    container: party.container,
    networks: [],
    canBeKilled: false,
  };
}
