/** Fits the Overview's layers to a projector's picture, whose height the terminal changes. */
import { t } from '@lingui/core/macro';
import type { Layer } from '../../../../course/format/page-parts.ts';
import { NO_SERVICE } from '../../../look/identity.ts';
import type { Space } from '../../parts/columns/frame.ts';
import { CLIENTS_HEIGHT } from '../../parts/sizes.ts';
import type { Tile } from '../../parts/tile.ts';
import type { NodeModel, OverviewModel } from '../model/model.ts';

/** The height of the Clients bar with one line. */
const THIN_CLIENTS_HEIGHT = 34;
/** The least height of each layer's wires, in the order in which they give way. */
const WIRE_HEIGHTS = { networks: 40, clients: THIN_CLIENTS_HEIGHT + 16, managers: 26 } as const;
/** The cards keep their names and two lines of tasks, with their margins. */
const CARDS_HEIGHT = 140;

/** A host's address is of use only for `docker swarm init`. */
const withoutAddress = (node: NodeModel): NodeModel => ({
  ...node,
  notes: node.notes.filter(({ text }) => text !== node.address),
});

/** Tells a container of `docker run` from the tasks beside it. */
const withStandaloneNote = (tile: Tile): Tile =>
  tile.ref.startsWith('container:') && tile.hueIndex === NO_SERVICE && !tile.initial && tile.isPlain
    ? { ...tile, isPlain: false, states: [t`Standalone`] }
    : tile;

/** Returns the model without the wires that would squeeze the cards, and the space in which to lay it out. */
export function projected(model: OverviewModel, space: Space): [OverviewModel, Space] {
  const hasList = Boolean(space.inset);
  const wires = (Object.keys(WIRE_HEIGHTS) as (keyof typeof WIRE_HEIGHTS)[]).filter(
    // A list of backends takes the place of the Clients bar, and counts their requests.
    (layer) => model.layers.includes(layer) && !(hasList && layer === 'clients'),
  );
  let spare = wires.reduce(
    (left, layer) => left - WIRE_HEIGHTS[layer],
    space.height - (space.inset ?? 0) - CARDS_HEIGHT,
  );
  const dropped: Layer[] = [];
  for (const layer of wires) {
    const isSubject = layer === 'networks' ? model.following || hasList : layer === 'managers' && model.isLeaderOpen;
    if (spare >= 0 || isSubject) continue;
    spare += WIRE_HEIGHTS[layer];
    dropped.push(layer);
  }
  const layers = model.layers.filter((layer) => !dropped.includes(layer));
  const hasArcs = layers.includes('managers');
  // A task that only passes through the scheduler must not move the cards, unless the caption speaks of it.
  const showsAllPending = model.announcesPending || (hasArcs && !model.only);
  const pending = showsAllPending ? model.pending : model.pending.filter(({ unplaceable }) => unplaceable);
  const hasTitle = pending.length > 0 || model.islands.length > 0 || model.following?.isExcerpt;
  const hasClients = layers.includes('clients');
  const hasSwarm = model.nodes.some(({ isInSwarm }) => isInSwarm);
  const nodes = model.nodes
    // The user's laptop leaves its column to the swarm, unless something happens there.
    .filter(({ tone, tiles }) => tone !== 'laptop' || !hasSwarm || tiles.length > 0 || model.following)
    .map((node) => (hasSwarm || node.tone === 'laptop' ? withoutAddress(node) : node))
    .map((node) => ({ ...node, tiles: node.tiles.map(withStandaloneNote) }));
  const isTitleAlone = model.only === 'raft' && model.raft?.links.length === 0 && !model.isLeaderOpen;
  const arcs = model.only === 'sessions' && !hasTitle ? 'sessions' : isTitleAlone ? 'title' : 'arcs';
  return [
    { ...model, nodes, layers, pending, networks: layers.includes('networks') ? model.networks : [] },
    {
      ...space,
      clients: hasList || !hasClients ? 'left' : 'below',
      inset: hasList ? space.inset : hasClients ? (model.hasVisitors ? CLIENTS_HEIGHT : THIN_CLIENTS_HEIGHT) : 0,
      projected: {
        above: hasArcs ? arcs : hasTitle ? 'title' : 'nothing',
        hasPorts: hasClients || layers.includes('networks'),
      },
    },
  ];
}
