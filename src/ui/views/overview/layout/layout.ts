/** Lays out the Overview: a pure function from the model and the stage to boxes. `frame.ts` places the nodes, and this fills them. */

import { groupBy } from '../../../../lib/group-by.ts';
import type { Box } from '../../../state/geometry.ts';
import { type CardHead, cardHeads } from '../../parts/card-head.ts';
import { TARGET, TILE_SIZES } from '../../parts/sizes.ts';
import type { Tile } from '../../parts/tile.ts';
import type { NodeModel, OverviewModel } from '../model/model.ts';
import { countedTiles, type Heading, namedRows, squareTiles } from './crowded-tiles.ts';
import { type Fixture, fixturesOf } from './fixtures.ts';
import { type Frame, frameOf, type Space } from './frame.ts';
import { type PlacedPort, placePorts } from './ports.ts';
import { namedLayouts, type PlacedTile, sharedQueue, type TileRoom } from './tiles.ts';
import { placeTray, type Tray } from './tray.ts';

export interface Card {
  node: NodeModel;
  box: Box;
  head: CardHead;
  tiles: PlacedTile[];
  headings: Heading[];
  /** The room for one queue of all its tasks, if they are too small for their own. */
  queue: Box | null;
  /** The networks for which it has a rail, innermost first, and the distance between them. Squares have no rails. */
  rails: string[];
  railPitch: number;
  fixtures: Fixture[];
  /** The box of its fixtures. */
  foot: Box;
  ports: PlacedPort[];
}

export interface Layout extends Frame {
  model: OverviewModel;
  cards: Map<string, Card>;
  tray: Tray | null;
  /** The height at its lower edge that a list of backends covers. */
  inset: number;
}

/** Up to this many networks have the same rail in every card. */
const FEW_NETWORKS = 3;

/** Returns null if the cluster needs the map. The tasks of `subject` keep their names in a crowded node. */
export function layoutOverview(model: OverviewModel, space: Space, subject: readonly string[] = []): Layout | null {
  const frame = frameOf(model, space);
  if (!frame) return null;
  const { boxes, form, isSideways, tasksEnd, title, openLeader } = frame;
  const [first = { x: 0, y: 0, w: 0, h: 0 }] = boxes;
  const inner = isSideways ? { w: tasksEnd - first.x, h: first.h } : { w: first.w, h: tasksEnd - first.y };
  const heads = cardHeads(model.nodes, form, inner, space.measure);
  const kept = model.following?.passed ?? subject;
  const filled = (node: NodeModel, index: number, least: number): Filling => {
    const [box, { body }] = [boxes[index]!, heads[index]!];
    // The networks pass behind a node that is off, so its missed heartbeats can have their room.
    const more = node.session?.missed && !node.power && !isSideways ? box.y + box.h - TARGET / 2 - tasksEnd - 2 : 0;
    return fill(node, { ...body, x: box.x + body.x, y: box.y + body.y, h: body.h + more }, least, {
      ...frame,
      model,
      kept,
      measure: space.measure,
    });
  };
  const own = model.nodes.map((node, index) => filled(node, index, 0));
  const cards = model.nodes.map((node, index): [string, Card] => {
    const least = Math.max(0, ...own.map(({ step }, at) => (setsSize(model.nodes[at]!, step, node) ? step : 0)));
    const { step: _, ...filling } = least > own[index]!.step ? filled(node, index, least) : own[index]!;
    const box = boxes[index]!;
    return [node.name, { node, box, head: heads[index]!, ports: placePorts(node, box, isSideways), ...filling }];
  });
  const tray = openLeader ? null : placeTray(model.pending, title, space.measure);
  return { ...frame, model, cards: new Map(cards), tray, inset: space.inset ?? 0 };
}

/** The sizes of a card's tasks, from the largest on. */
const STEP = { large: 0, line: 1, squares: 2, counts: 3 } as const;

/**
 * Returns true if `node` must not draw its tasks larger than `other` does. A fuller node must not look emptier, and a service that is
 * squares or a count on one node is so on all. A node that has lost room to its missed heartbeats does not shrink the others.
 */
function setsSize(other: NodeModel, step: number, node: NodeModel): boolean {
  const [count, more] = [node.tiles.length, other.tiles.length];
  if (count < 2 || other.session?.missed) return false;
  if (step <= STEP.squares && more > count && more <= 3 * count) return true;
  const repeated = ({ tiles }: NodeModel): (string | null)[] =>
    [...groupBy(tiles, ({ serviceId }) => serviceId)].flatMap(([id, all]) => (id && all.length > 1 ? id : []));
  return step >= STEP.squares && repeated(other).some((id) => repeated(node).includes(id));
}

type Filling = Omit<Card, 'node' | 'box' | 'head' | 'ports'> & { step: number };

interface Setting extends Pick<Layout, 'model' | 'isSideways'>, Pick<Space, 'measure'> {
  kept: readonly string[];
}

/** The fixtures leave room for one row of tasks. A volume is drawn large unless that costs the tasks a size. */
function fill(node: NodeModel, body: Box, leastStep: number, { model, isSideways, kept, measure }: Setting): Filling {
  const ids = model.networks.map(({ id }) => id);
  const isOwn = (id: string): boolean => node.tiles.some(({ networks }) => networks.includes(id));
  const rails = ids.length <= FEW_NETWORKS && body.w >= 100 && body.h >= 50 ? ids : ids.filter(isOwn);
  const railPitch = !isSideways && body.w >= 150 && rails.length <= FEW_NETWORKS ? 8 : 5;
  const railRoom = rails.length > 0 ? rails.length * railPitch + (isSideways ? 0 : -1) : 0;
  const leastForTasks = node.tiles.length > 0 ? TILE_SIZES.line.height + (isSideways ? 0 : 2) : 0;
  const plans = [true, false].map((isRoomy) => {
    const w = body.w - (isSideways ? 0 : railRoom);
    const { fixtures, h } = fixturesOf(node, { w, h: body.h - leastForTasks, isSideways }, isRoomy, measure);
    const box = { ...body, h: body.h - h - (h > 0 && !isSideways ? 2 : 0) };
    const room: TileRoom = { box, rails: railRoom, isSideways, measure };
    return { room, fixtures, foot: { x: body.x, y: body.y + body.h - h, w, h } };
  });
  const [roomy, compact] = plans as [(typeof plans)[number], (typeof plans)[number]];
  // A volume that was left behind, or is new and empty, matters more than the size of the tasks.
  const isParted =
    node.holdings.volumes.some((volume) => volume.isParted) && roomy.fixtures.length >= compact.fixtures.length;
  const choices = isParted ? [roomy] : roomy.fixtures.length < compact.fixtures.length ? [compact] : plans;
  for (const layOut of namedLayouts(node.tiles))
    for (const { room, fixtures, foot } of choices) {
      const tiles = node.tiles.length > 0 ? layOut(room) : [];
      const step = tiles?.[0]?.face.size === 'line' ? STEP.line : STEP.large;
      if (tiles && step >= leastStep)
        return { tiles, headings: [], queue: null, rails, railPitch, fixtures, foot, step };
    }
  const { room, fixtures, foot } = choices.at(-1)!;
  const isKept = ({ ref }: Tile): boolean => kept.includes(ref);
  const rows = isSideways && leastStep <= STEP.line ? namedRows(node.tiles, room) : null;
  const squares = !rows && leastStep <= STEP.squares ? squareTiles(node.tiles, room, isKept) : null;
  const { tiles, headings } = squares ?? { tiles: rows ?? countedTiles(node.tiles, room, isKept), headings: [] };
  const step = rows ? STEP.line : squares ? STEP.squares : STEP.counts;
  return { tiles, headings, queue: sharedQueue(tiles, room.box), rails: [], railPitch, fixtures, foot, step };
}
