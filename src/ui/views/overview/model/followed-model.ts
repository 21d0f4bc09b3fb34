/**
 * Builds the Overview's model while the user steps through ("follows") a request. It includes every stop of the whole
 * route, so that nothing appears or vanishes between steps.
 */

import type { RequestedDrawings } from '../../../../course/format/page-parts.ts';
import type { RequestStory } from '../../../../protocol/request-story.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { MAX_COLUMN_NODES } from '../../parts/columns/plan.ts';
import type { ServiceStyle } from '../../parts/tile.ts';
import { hostsPassed, networksUsed, stepsThrough, withRouteStops } from '../../parts/wiring/parties.ts';
import { MAX_COLUMN_TASKS, type OverviewModel, overviewModel, type Screen } from './model.ts';

/**
 * Returns true if a followed request is drawn on the map. Smaller clusters use columns, and so do larger ones, as an
 * excerpt, because their map has no space for the nodes' names.
 */
export const followsOnMap = ({ machines }: Snapshot): boolean => machines.length >= 20 && machines.length <= 100;

export function followedModel(
  snapshot: Snapshot,
  { steps }: RequestStory,
  serviceStyles: ReadonlyMap<string, ServiceStyle>,
  requested: RequestedDrawings = {},
  screen?: Screen,
): OverviewModel {
  const hosts = hostsPassed(steps);
  const machines = snapshot.machines.filter(({ name }) => hosts.has(name));
  const isLarge = snapshot.machines.length > MAX_COLUMN_NODES || snapshot.tasks.length > MAX_COLUMN_TASKS;
  const shown = isLarge
    ? { machines, tasks: snapshot.tasks.filter(({ machine }) => hosts.has(machine ?? '')) }
    : snapshot;
  const model = overviewModel(snapshot, shown, serviceStyles, [], requested, screen);
  const nodes = model.nodes.map((node) =>
    withRouteStops({ ...node, rank: null }, steps, model.networks, snapshot, serviceStyles),
  );
  const routeTiles = nodes.flatMap(({ tiles }) => tiles.filter((tile) => stepsThrough(tile, steps).length > 0));
  const used = networksUsed(steps, model.networks);
  const passed = [...hosts, ...used, ...routeTiles.flatMap(({ ref, networks }) => [ref, ...networks])];
  const fullModel: OverviewModel = {
    ...model,
    nodes,
    pending: [],
    following: { passed, isExcerpt: false },
  };
  return isLarge ? excerptOf(fullModel) : fullModel;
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
