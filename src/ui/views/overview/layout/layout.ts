/**
 * Lays out the Overview: a pure function from the model and the available space to boxes. From top to bottom, each row of nodes has its
 * lane for messages, cards, network lines, ports and client line. Fewer rows are preferred to larger type, and names to everything else:
 * a small cluster scrolls rather than lose them.
 */

import type { Box, Point } from '../../../state/geometry.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { excerptOf } from '../model/followed-model.ts';
import type { OverviewModel } from '../model/model.ts';
import { type CardPlan, gridHeightOf, type PlacedTile, PROBES_OVERHANG, placeTiles } from './card-layout.ts';
import { type Density, densities, followingDensities, narrow, titleHeightOf } from './density.ts';
import { type PlacedPort, placePorts } from './ports.ts';
import { CLIENT_TRUNK, planRows, RIGHT_MARGIN, type RowPlan } from './row-plan.ts';
import {
  CLIENT_INSET,
  followingSpacing,
  LANE,
  laneFor,
  PINNED_CLIENT_INSET,
  spacingOf,
  ZONE_MARGIN,
} from './spacing.ts';
import { placeTray, type Tray } from './tray.ts';
import { withinFrame } from './within-frame.ts';

export interface Space {
  width: number;
  height: number;
  /** Buttons need the size of a finger. */
  touch: boolean;
  /** Where the Clients box is, seen from the picture. */
  clients: 'left' | 'below';
  measure: Measure;
}

export interface Card extends Omit<CardPlan, 'columns' | 'rows' | 'spots' | 'queues'> {
  box: Box;
  row: Row;
  tiles: PlacedTile[];
  /** The lower edge of its texts and tiles. */
  filledTo: number;
  ports: PlacedPort[];
}

export interface Row {
  /** The lane reaches from here to the cards' `top`. */
  laneTop: number;
  top: number;
  bottom: number;
  /** The Raft band behind this row's managers. */
  band: Box | null;
  /** The ground of each island in this row. Without a partition, there is one for the whole row. */
  shores: { island: number; box: Box }[];
  /** Height of each network's line, by its id. */
  lines: ReadonlyMap<string, number>;
  sessionLine: number;
  clientLine: number;
  /** The lower edge of the zones' frames, if there are any. */
  end: number;
}

export interface Layout {
  model: OverviewModel;
  density: Density;
  width: number;
  /** Exceeds the available height if the picture scrolls. */
  height: number;
  /** The distance between two network lines. */
  pitch: number;
  /** Horizontal extent of the cards. */
  left: number;
  right: number;
  rows: Row[];
  cards: Map<string, Card>;
  tray: Tray | null;
  /** The leader's components, which take the place of the Raft band and the tray. */
  openLeader: Box | null;
  /** Network names stand to the left of their lines, not on them. */
  hasNameColumn: boolean;
  /** Where the client line leaves the Clients box. */
  clients: Point;
}

/** Up to this size a cluster scrolls when it does not fit. */
const SCROLLS = { nodes: 12, tiles: 64 } as const;
/** Fewer nodes are too wide for one row only on a phone, where scrolling is expected. */
const NARROW_FROM = 8;
const MOST_ROWS = 4;
/** With fewer tiles on each node, packing saves too little to be worth their kill buttons. */
const PACKS_FROM = 4;
/** The padding of a network's name and its distance from the ports. */
const AROUND_NAME = 18;
const TRAY_HEIGHT = 28;
/** The height of the note above an excerpt, which also uses the top of the lane. */
const EXCERPT_NOTE = 14;
const SHORE_MARGIN = 6;
/** The heights of the registry and of the arrows above it. */
export const REGISTRY = { arrow: 28, bar: 28 } as const;

/** Returns null if the cluster is too large for cards. */
export function layoutOverview(model: OverviewModel, space: Space): Layout | null {
  if (model.following) return layoutInPlace(model, space) ?? layoutFollowing(model, space);
  const still = layoutRoomiest(model, space);
  if (!model.nodes.some(({ room }) => room) || lossOf(still, space) === 0) return still;
  // Reserved room is worth smaller type, but not the tasks' buttons or names, nor a node out of sight.
  const compact = layoutRoomiest({ ...model, nodes: model.nodes.map((node) => ({ ...node, room: undefined })) }, space);
  const hidesMore = !space.touch && (still?.height ?? 0) > (compact?.height ?? 0);
  return hidesMore || lossOf(compact, space) < lossOf(still, space) ? compact : still;
}

/** Ranks what a layout gives up, in the order in which `layoutRoomiest` does so. */
function lossOf(layout: Layout | null, { height }: Space): number {
  const { isPacked, isNarrow, task } = layout?.density ?? {};
  return [isPacked, isNarrow, layout && layout.height > height, task === 'cell', !layout].lastIndexOf(true) + 1;
}

function layoutRoomiest(model: OverviewModel, space: Space): Layout | null {
  const { roomy, compact, tightest, packed, cells } = densities(space.touch, space.height);
  const lane = laneFor(space.height);
  const attempt = (choices: readonly Density[], mostRows: number, leastLane: number, mustFit = true): Layout | null => {
    for (let rows = 1; rows <= Math.min(mostRows, Math.max(1, model.nodes.length)); rows++) {
      for (const choice of choices) {
        const density = model.zones.length > 0 ? { ...choice, gap: Math.max(choice.gap, 4 * ZONE_MARGIN) } : choice;
        const plan =
          (rows === 1 && !density.isPinned ? planRows(model, space, density, rows, true) : null) ??
          // Names on the lines save width, but only the densest cards are worth that.
          (rows > 1 || density.task !== 'tile' || choice === choices.at(-1)
            ? planRows(model, space, density, rows, false)
            : null);
        const first = rows > 1 ? Math.min(leastLane, LANE.full) : leastLane;
        const layout = plan && place(model, space, plan, first, 0);
        if (!layout || (mustFit && layout.height > space.height)) continue;
        return place(model, space, plan, first, Math.max(0, space.height - layout.height));
      }
    }
    return null;
  };
  const packing = packed && model.nodes.some(({ tiles }) => tiles.length >= PACKS_FROM) ? [packed] : [];
  const lowest = (leastLane: number): Layout | undefined =>
    [tightest, ...packing]
      .flatMap((density) => attempt([density], SCROLLS.nodes, leastLane, false) ?? [])
      .sort((a, b) => a.height - b.height)[0];
  const scrollingLeast = (): Layout | undefined => {
    const squeezed = lowest(LANE.squeezed);
    // Rows that have to be scrolled through anyway may as well have their lanes.
    const isLong = squeezed && squeezed.rows.length > 1 && (space.touch || squeezed.height > space.height + LANE.arcs);
    return isLong ? lowest(LANE.arcs) : squeezed;
  };
  const tiles = model.nodes.reduce((sum, node) => sum + node.tiles.length, 0);
  const hasQueues = model.nodes.some((node) => node.tiles.some(({ load }) => load === 'server'));
  const mayScroll = model.nodes.length <= SCROLLS.nodes;
  return (
    // A tall lane gives way before the type becomes smaller.
    attempt(roomy, 2, Math.min(lane, LANE.ample)) ??
    // Queues are worth more than the lane.
    (hasQueues ? attempt([...roomy.slice(-1), ...compact], 1, Math.min(lane, LANE.sessions)) : null) ??
    attempt([...roomy, ...compact, tightest], MOST_ROWS, lane) ??
    (lane >= LANE.full ? attempt([tightest, ...packing], 1, LANE.full) : null) ??
    attempt([tightest], MOST_ROWS, LANE.squeezed) ??
    attempt(packing, MOST_ROWS, LANE.squeezed) ??
    (mayScroll && packed && model.nodes.length >= NARROW_FROM ? attempt([narrow], 1, LANE.squeezed) : null) ??
    (mayScroll && tiles <= SCROLLS.tiles ? scrollingLeast() : null) ??
    attempt([cells], MOST_ROWS, LANE.squeezed)
  );
}

/** Keeps the nodes' boxes for a followed request, if they show all of it: every task with its name and its wires, and the ports. */
function layoutInPlace(model: OverviewModel, space: Space): Layout | null {
  const { resting, isExcerpt } = model.following ?? {};
  const hasPorts = resting?.keepsPortRoom || resting?.nodes.some(({ ports }) => ports.length > 0);
  const frame = resting && hasPorts && !isExcerpt ? layoutOverview(resting, space) : null;
  if (!frame || frame.height > space.height || lossOf(frame, space) > 0) return null;
  const plan = planRows(model, space, frame.density, frame.rows.length, frame.hasNameColumn);
  return plan && withinFrame(place(model, space, plan, 0, 0), frame);
}

/** The networks get the lane's room, and every task has its name and its wires. If that does not fit, an excerpt is shown, which may scroll. */
function layoutFollowing(model: OverviewModel, space: Space): Layout | null {
  const isExcerpt = model.following?.isExcerpt;
  const lane = model.islands.length > 0 ? LANE.squeezed : LANE.badges;
  let lowest: Layout | null = null;
  for (let rows = 1; rows <= Math.max(1, model.nodes.length); rows++)
    for (const density of followingDensities(space.height)) {
      const plan =
        planRows(model, space, density, rows, true) ??
        (density.task === 'chip' ? planRows(model, space, density, rows, false) : null);
      if (!plan) continue;
      const layout = place(model, space, plan, lane, 0);
      if (layout.height <= space.height) return place(model, space, plan, lane, space.height - layout.height);
      if (!lowest || layout.height < lowest.height) lowest = layout;
    }
  if (isExcerpt) return lowest;
  const excerpt = layoutFollowing(excerptOf(model), space);
  return excerpt && (!lowest || excerpt.height < lowest.height) ? excerpt : lowest;
}

const leaderHeight = ({ label }: Density): number => Math.ceil(2.5 * label) + 14;

/** Places everything under a first lane of at least `lane` pixels, and spends `spare` pixels on more room between the parts. */
function place(model: OverviewModel, space: Space, plan: RowPlan, lane: number, spare: number): Layout {
  const { density, left, cardWidth, hasNameColumn } = plan;
  const { gap, padding } = density;
  const { measure, width } = space;
  const hasPorts =
    model.following !== undefined || model.keepsPortRoom || model.nodes.some(({ ports }) => ports.length > 0);
  const right = Math.max(left, ...plan.rows.flat().map(({ x }) => x + cardWidth));
  const laneGrowth = Math.min(laneFor(space.height) - lane, plan.rows.length > 1 ? LANE.arcs : LANE.most);
  const spacing = (model.following ? followingSpacing : spacingOf)(
    density,
    { rows: plan.rows.length, networks: model.networks.length, hasPorts, laneGrowth },
    spare,
  );
  const { pitch } = spacing;
  const zoneFooter = model.zones.length > 0 ? density.powerButton + 8 : 0;
  const footer = zoneFooter + (model.registry ? REGISTRY.arrow + REGISTRY.bar + 2 : 0);
  // The name of the lowest line stands between the ports of two cards.
  const lowest = hasNameColumn ? undefined : model.networks.at(-1);
  const besidePorts = lowest ? measure(lowest.label, density.label, 700) + AROUND_NAME - gap : 0;
  const hasBand = model.islands.length === 0 && model.raft?.isLone === false;

  let y = model.following?.isExcerpt ? EXCERPT_NOTE : 0;
  const rows: Row[] = [];
  const cards = new Map<string, Card>();
  for (const plans of plan.rows) {
    const managers = plans.filter(({ node }) => node.isManager);
    const hasOpenLeader = model.isLeaderOpen && plans.some(({ node }) => node.name === model.leader);
    const aboveWorkers = lane > LANE.squeezed ? LANE.sessions : LANE.badges;
    const least = rows.length === 0 ? lane : Math.min(lane, managers.length > 0 ? LANE.arcs : aboveWorkers);
    const laneHeight = Math.max(least + spacing.extraLane, hasOpenLeader ? leaderHeight(density) + 18 : 0);
    const top = y + laneHeight;
    const tilesTopOf = ({ statusLines }: CardPlan): number =>
      top + padding + titleHeightOf(density) + statusLines * density.statusLine + density.tileGap;
    const linesTop =
      Math.max(...plans.map((card) => tilesTopOf(card) + gridHeightOf(card, density))) + spacing.aboveLines;
    const bottom = linesTop + model.networks.length * pitch + spacing.belowLines;
    const behind = (some: typeof plans, margin: number, end: number): Box => {
      const x = some[0]!.x - margin;
      return { x, y: y + 1, w: some.at(-1)!.x + cardWidth + margin - x, h: end - y - 1 };
    };
    const belowLeader = hasOpenLeader ? Math.max(5, laneHeight - leaderHeight(density) - 24) : laneHeight;
    const row: Row = {
      laneTop: y,
      top,
      bottom,
      band:
        hasBand && managers.length > 0
          ? behind(managers, gap / 2, top + padding + density.powerButton + density.statusLine)
          : null,
      shores: [...new Set(plans.map(({ node }) => node.island))].map((island) => ({
        island,
        box: behind(
          plans.filter(({ node }) => node.island === island),
          SHORE_MARGIN,
          bottom + SHORE_MARGIN,
        ),
      })),
      lines: new Map(model.networks.map(({ id }, index) => [id, Math.round(linesTop + (index + 0.5) * pitch)])),
      sessionLine: top - Math.min(belowLeader, Math.round(laneHeight * 0.3 + (laneHeight < LANE.sessions ? 0 : 5))),
      clientLine: bottom + spacing.clientLine,
      end: bottom + spacing.clientLine + zoneFooter,
    };
    rows.push(row);
    for (const card of plans) {
      const { x } = card;
      const tiles = placeTiles(card, x + padding, tilesTopOf(card), density, measure);
      cards.set(card.node.name, {
        ...card,
        box: { x, y: top, w: cardWidth, h: bottom - top },
        row,
        tiles,
        filledTo: Math.max(
          tilesTopOf(card),
          ...tiles.flatMap(({ box, queue }) => (queue ? box.y + queue.top + queue.height : [])),
          ...tiles.map(
            ({ box, hasProbeRoom }) => box.y + box.h + (hasProbeRoom && density.task === 'tile' ? PROBES_OVERHANG : 0),
          ),
        ),
        ports: placePorts(card.node, { x, y: bottom }, cardWidth, density, besidePorts),
      });
    }
    y = row.clientLine + footer + (model.islands.length > 0 ? 16 : 4);
  }

  const last = rows.at(-1);
  const height = spare > 0 ? space.height : (last?.clientLine ?? lane) + Math.max(spacing.foot, footer + 2);
  const clients = space.clients === 'left' ? { x: 0, y: height - CLIENT_INSET } : { x: CLIENT_TRUNK, y: height };
  // Pinned cards reach lower, and the line follows them as far as the box's rounded corner allows.
  if (last && density.isPinned && space.clients === 'left') clients.y = height - PINNED_CLIENT_INSET;
  else if (last && footer > 0 && space.clients === 'left') clients.y = height - footer - 2;
  if (last && hasPorts && footer === 0 && space.clients === 'left')
    last.clientLine = Math.max(last.clientLine, clients.y);

  const leader = cards.get(model.leader ?? '');
  const openLeader = model.isLeaderOpen && leader ? placeLeader(leader, density, left, width - RIGHT_MARGIN) : null;
  const tray = openLeader ? null : trayAbove(leader, model, left, space);
  return { model, density, width, height, pitch, left, right, rows, cards, tray, openLeader, hasNameColumn, clients };
}

/** The Tools button lies over this corner of the picture. */
export const toolsCorner = (width: number): Box => ({ x: width - 40, y: 0, w: 40, h: 26 });

/** The leader creates the tasks, so they stand above it or beside the Raft arcs. Those that must wait go to the corner. */
function trayAbove(
  leader: Card | undefined,
  { pending, islands }: OverviewModel,
  left: number,
  space: Space,
): Tray | null {
  const room = { x: left, y: 0, w: toolsCorner(space.width).x - left, h: TRAY_HEIGHT - 1 };
  if (!leader || (islands.length === 0 && pending.some(({ unplaceable }) => unplaceable)))
    return placeTray(pending, room, space.measure);
  const y = Math.max(leader.row.laneTop, leader.row.sessionLine - TRAY_HEIGHT - 6);
  // In a low lane, an island's title is worth more than the tasks that are about to be sent.
  const coversTitle = islands.length > 0 && y - leader.row.laneTop < TRAY_HEIGHT;
  const shown = coversTitle ? pending.filter(({ isAssigned }) => !isAssigned) : pending;
  const { band } = leader.row;
  // The last Raft arc ends before the middle of the last manager.
  const startX = band ? band.x + band.w - leader.box.w / 2 : leader.box.x;
  return placeTray(shown, { ...room, y }, space.measure, startX);
}

function placeLeader({ box, row }: Card, density: Density, left: number, right: number): Box {
  const [w, h] = [Math.min(right - left, 50 * density.label), leaderHeight(density)];
  return { x: Math.min(box.x, right - w), y: Math.max(row.laneTop + 1, row.sessionLine - 22 - h), w, h };
}
