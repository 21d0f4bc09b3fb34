/**
 * Lays out the Network view's diagram. The nodes' cards stand where the Overview has them, and each is divided between
 * its tasks and its load balancer, which stands next to the networks.
 */

import type { RequestedDrawings } from '../../../course/format/page-parts.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Box } from '../../state/geometry.ts';
import { cardHeads } from '../parts/card-head.ts';
import { excerptSize, fittingFrame, keepTopNodes } from '../parts/columns/excerpt.ts';
import { fillArea, fillEvenly } from '../parts/columns/fill.ts';
import { type ColumnFrame, frameOf, type Space } from '../parts/columns/frame.ts';
import type { ShownRows } from '../parts/columns/node-tiles.ts';
import type { PlacedTile } from '../parts/columns/tiles.ts';
import { LINE_HEIGHT, TILE_SIZES } from '../parts/sizes.ts';
import type { Tile } from '../parts/tile.ts';
import { hostsPassed } from '../parts/wiring/parties.ts';
import { placePorts } from '../parts/wiring/port-boxes.ts';
import { innerSize, railsOf, type WiredCard, type WiredLayout } from '../parts/wiring/wired-layout.ts';
import { type Measure, translated } from '../shared/geometry.ts';
import { type NetworkScene, type SceneNode, sceneOf } from './scene.ts';
import type { Subject } from './subject.ts';

export interface Card extends WiredCard {
  node: SceneNode;
}

export interface Layout extends WiredLayout {
  model: NetworkScene;
  cards: ReadonlyMap<string, Card>;
  /** The number of nodes that are left out because the cluster is too large. */
  hidden: number;
  /** Only the containers that the user's request passes are drawn, because they would have no room for their names. */
  isReduced: boolean;
}

/**
 * A load balancer is one row of backends, under a title if the card has room. `row` and `titled` are its heights,
 * `widthOnSide` is its width in a sideways diagram, and it stands beside the tasks in cards from the width `besideFrom`
 * on.
 */
export const BALANCER = { row: 26, titled: 26 + LINE_HEIGHT, widthOnSide: 132, besideFrom: 190, gap: 5 } as const;

/** Returns null if not even some of the nodes fit. The request's nodes are shown even if the filter hides them. */
export function layoutNetwork(
  snapshot: Snapshot,
  filtered: ShownRows,
  subject: Subject,
  asked: RequestedDrawings,
  space: Space,
): Layout | null {
  const hostsOnPath = hostsPassed(subject.drawn?.story.steps ?? []);
  const listed = new Set(filtered.machines);
  const machines = snapshot.machines.filter((machine) => listed.has(machine) || hostsOnPath.has(machine.name));
  const shown = { machines, tasks: filtered.tasks };
  // If there is no frame for all nodes, those of the request are kept first, and then those of its service.
  const frameForAll = fittingFrame(snapshot, shown, asked, space);
  const serving = new Set(snapshot.tasks.flatMap((task) => (task.serviceId === subject.serviceId ? task.machine : [])));
  const priorityOf = (name: string): number => {
    if (hostsOnPath.has(name)) return 0;
    return serving.has(name) ? 1 : 2;
  };
  const kept = frameForAll ? shown : keepTopNodes(shown, priorityOf, excerptSize(space));
  const scene = sceneOf(snapshot, kept, subject, asked);
  const frame = frameForAll ?? frameOf(scene, space);
  if (!frame) return null;
  const fullCards = cardsOf(scene, frame, space.measure);
  const isOnPath = ({ ref }: Tile): boolean => scene.parties.includes(ref);
  // A container on the path has no name if it is merged into a count, or shrunk to a square.
  const isUnnamed = ({ tile, counted = [tile], face }: PlacedTile): boolean =>
    counted.some(isOnPath) && (counted.length > 1 || face.size === 'square');
  const isReduced = subject.source !== 'background' && fullCards.some(({ tiles }) => tiles.some(isUnnamed));
  const nodes = scene.nodes.map((node) => ({ ...node, tiles: node.tiles.filter(isOnPath) }));
  const cards = isReduced ? cardsOf({ ...scene, nodes }, frame, space.measure) : fullCards;
  const hidden = machines.length - kept.machines.length;
  return { ...frame, model: scene, cards: new Map(cards.map((card) => [card.node.name, card])), hidden, isReduced };
}

function cardsOf(scene: NetworkScene, frame: ColumnFrame, measure: Measure): Card[] {
  const { boxes, form, isSideways } = frame;
  const heads = cardHeads(scene.nodes, form, innerSize(frame), measure);
  return fillEvenly(scene.nodes, (index, minSizeStep) => {
    const [node, box, head] = [scene.nodes[index]!, boxes[index]!, heads[index]!];
    const body = translated(head.body, box);
    const { rails, railPitch, room } = railsOf(node, body, scene, isSideways);
    const [tasks, balancer] = node.balancer ? splitCardBody(body, room, isSideways) : [body];
    const filling = fillArea(
      node.tiles,
      [{ box: tasks, rails: room, isSideways, measure }],
      minSizeStep,
      scene.parties,
    );
    return {
      ...filling,
      node,
      box,
      head,
      rails: filling.isCrowded ? [] : rails,
      railPitch,
      ports: placePorts(node, box, isSideways),
      balancer: balancer && { box: balancer, network: scene.network },
    };
  });
}

/**
 * Divides a card's body between its tasks and its load balancer. `rails` is the space that the networks' lines need
 * beside them. A card that is too low for two rows has the load balancer before the tasks, if it is wide enough.
 */
function splitCardBody(body: Box, rails: number, isSideways: boolean): [tasks: Box, balancer?: Box] {
  const { row, titled, widthOnSide, besideFrom, gap } = BALANCER;
  const { height: line } = TILE_SIZES.line;
  if (isSideways && body.h >= titled + 2 * (line + gap)) {
    // Puts it below several rows of tasks, because their network lines would run through it beside them.
    const below = { x: body.x + body.w - widthOnSide, y: body.y + body.h - titled - gap, w: widthOnSide, h: titled };
    return [{ ...body, h: body.h - titled - gap }, below];
  }
  if (isSideways) {
    const w = Math.min(widthOnSide, Math.floor(body.w * 0.48));
    // A title that only just fits would touch the Kill button above it.
    const hasTitle = body.h >= titled + 2 * gap;
    const h = hasTitle ? titled : Math.min(row, body.h);
    const y = hasTitle ? body.y : body.y + Math.floor((body.h - h) / 2);
    return [
      { ...body, w: body.w - w - gap },
      { x: body.x + body.w - w, y, w, h },
    ];
  }
  // An upright diagram has it below the tasks. In a low card it stands left of them, or is left out if that is narrow.
  const h = body.h >= titled + gap + 2 * line ? titled : row;
  if (body.h < row + gap + line) {
    const w = Math.floor(body.w * 0.42);
    return body.w < besideFrom
      ? [body]
      : [
          { ...body, x: body.x + w + gap, w: body.w - w - gap },
          { ...body, y: body.y + body.h - h, w, h },
        ];
  }
  return [
    { ...body, h: body.h - h - gap },
    { ...body, y: body.y + body.h - h, w: body.w - rails - 2, h },
  ];
}
