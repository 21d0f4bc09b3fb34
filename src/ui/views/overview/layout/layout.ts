/**
 * Lays out the Overview: a pure function from the model and the available space to boxes in diagram pixels. `frameOf`
 * places the cards (node boxes), and this file fills them with tiles (task boxes), footers and ports.
 * `rails` are the lines in a card that link its tiles to networks. `step` ranks the tile sizes, from 0 (large) to 3
 * (only counts). The `tray` is the row of tasks without a node. Cards are columns, or rows if `isSideways`.
 */

import type { Box } from '../../../state/geometry.ts';
import { cardHeads } from '../../parts/card-head.ts';
import { fillArea, fillEvenly } from '../../parts/columns/fill.ts';
import { frameOf, type Space } from '../../parts/columns/frame.ts';
import { sharedQueue, type TileArea } from '../../parts/columns/tiles.ts';
import { placeTray, type Tray } from '../../parts/columns/tray.ts';
import { MIN_TARGET_SIZE, TILE_SIZES } from '../../parts/sizes.ts';
import { placePorts } from '../../parts/wiring/port-boxes.ts';
import { innerSize, railsOf, type WiredCard, type WiredLayout } from '../../parts/wiring/wired-layout.ts';
import type { NodeModel, OverviewModel } from '../model/model.ts';
import { type FooterItem, footerItemsOf } from './footer-items.ts';
import { projected } from './projected-space.ts';

export interface Card extends WiredCard {
  node: NodeModel;
  /** The box of one request queue for all its tasks, if they are too small to have their own. */
  queue: Box | null;
  fixtures: FooterItem[];
  /** The box around the footer's items. */
  foot: Box;
}

export interface Layout extends WiredLayout {
  model: OverviewModel;
  cards: Map<string, Card>;
  tray: Tray | null;
  /** The height at its lower edge that a list of backends covers. */
  inset: number;
}

/** Returns null if the cluster needs the map. The tasks of `subject` keep their names in a crowded node. */
export function layoutOverview(whole: OverviewModel, stage: Space, subject: readonly string[] = []): Layout | null {
  const [model, space] = whole.isProjected ? projected(whole, stage) : [whole, stage];
  const hasPorts = model.layers.includes('networks') || model.layers.includes('clients');
  const frame = frameOf(model, space);
  if (!frame) return null;
  const { boxes, form: cardShape, isSideways, tasksEnd, title: titleLine, openLeader: leaderPanel } = frame;
  const heads = cardHeads(model.nodes, cardShape, innerSize(frame), space.measure, model.isProjected);
  const kept = model.following?.passed ?? subject;
  const fillAt = (node: NodeModel, index: number, minStep: number): CardContents => {
    const [box, { body }] = [boxes[index]!, heads[index]!];
    // The networks pass behind a node that is off, so its missed heartbeats may use that strip, less a margin.
    const extraHeight =
      node.showsHearts && !node.power && !isSideways
        ? Math.max(0, box.y + box.h - MIN_TARGET_SIZE / 2 - tasksEnd - 2)
        : 0;
    // `body` is relative to its card. Of `frame`, only `isSideways` is read.
    return fillCard(node, { ...body, x: box.x + body.x, y: box.y + body.y, h: body.h + extraHeight }, minStep, {
      ...frame,
      model,
      kept,
      measure: space.measure,
    });
  };
  const allContents = fillEvenly(
    model.nodes.map(({ tiles, showsHearts, holdings }) => ({
      tiles,
      isSqueezed: showsHearts || holdings.volumes.length > 0,
    })),
    (index, minStep) => fillAt(model.nodes[index]!, index, minStep),
  );
  const cards = model.nodes.map((node, index): [string, Card] => {
    const { step: _, ...contents } = allContents[index]!;
    const box = boxes[index]!;
    return [
      node.name,
      { node, box, head: heads[index]!, ports: hasPorts ? placePorts(node, box, isSideways) : [], ...contents },
    ];
  });
  const tray = leaderPanel ? null : placeTray(model.pending, titleLine, space.measure);
  // A `Layout` extends the frame, so it also has the frame's size and network lanes.
  return { ...frame, model, cards: new Map(cards), tray, inset: space.inset ?? 0 };
}

type CardContents = Omit<Card, 'node' | 'box' | 'head' | 'ports'> & { step: number };

interface FillContext extends Pick<Layout, 'model' | 'isSideways'>, Pick<Space, 'measure'> {
  kept: readonly string[];
}

/** Divides a card between tiles (one row or more) and footer. A volume is large unless that shrinks the tiles. */
function fillCard(
  node: NodeModel,
  body: Box,
  minStep: number,
  { model, isSideways, kept, measure }: FillContext,
): CardContents {
  const { rails, railPitch, room: railThickness } = railsOf(node, body, model, isSideways);
  const minTaskHeight = node.tiles.length > 0 ? TILE_SIZES.line.height + (isSideways ? 0 : 2) : 0;
  // Divide the card twice: with a large volume icon (`roomy`) and with a small one (`compact`).
  // An upright card keeps 2 pixels between its tiles and its footer.
  const plans = [true, false].map((allowsLargeVolume) => {
    const w = body.w - (isSideways ? 0 : railThickness);
    const { fixtures, h } = footerItemsOf(
      node,
      { w, h: body.h - minTaskHeight, isSideways },
      allowsLargeVolume,
      measure,
    );
    const box = { ...body, h: body.h - h - (h > 0 && !isSideways ? 2 : 0) };
    const tileArea: TileArea = { box, rails: railThickness, isSideways, measure, isProjected: model.isProjected };
    return { room: tileArea, fixtures, foot: { x: body.x, y: body.y + body.h - h, w, h } };
  });
  const [roomy, compact] = plans as [(typeof plans)[number], (typeof plans)[number]];
  // A volume that was left behind, or is new and empty, matters more than the size of the tasks.
  const hasStrandedVolume =
    node.holdings.volumes.some((volume) => volume.isSeparated) && roomy.fixtures.length >= compact.fixtures.length;
  const isRoomyMissingItems = roomy.fixtures.length < compact.fixtures.length;
  const choices = hasStrandedVolume ? [roomy] : isRoomyMissingItems ? [compact] : plans;
  const areas = choices.map(({ room }) => room);
  const { tiles, headings, step, room: chosenArea, isCrowded } = fillArea(node.tiles, areas, minStep, kept);
  const { fixtures, foot } = choices[areas.indexOf(chosenArea)]!;
  const queue = isCrowded ? sharedQueue(tiles, chosenArea.box) : null;
  return { tiles, headings, queue, rails: isCrowded ? [] : rails, railPitch, fixtures, foot, step };
}
