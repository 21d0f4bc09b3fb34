/**
 * Lays out the Overview: a pure function from the model and the available space to boxes. From top to bottom, each row of nodes has its
 * Raft band, session line, cards, network lines, ports and client line. Fewer rows are preferred to larger type, and names to everything else:
 * a small cluster scrolls rather than lose them.
 */
import { t } from '@lingui/core/macro';
import type { Box, Point } from '../../../state/geometry.ts';
import type { Measure } from '../../canvas/geometry.ts';
import type { OverviewModel } from '../model/model.ts';
import { type CardPlan, gridHeightOf, type PlacedTile, placeTiles, planCard, WIRE_PITCH } from './card-layout.ts';
import { type Density, densities } from './density.ts';
import { placePorts } from './ports.ts';
import { CLIENT_INSET, PINNED_CLIENT_INSET, spacingOf, ZONE_MARGIN } from './spacing.ts';
import { placeTray, type Tray } from './tray.ts';

export interface Space {
  width: number;
  height: number;
  /** Buttons need the size of a finger. */
  touch: boolean;
  /** Where the Clients box is, seen from the picture. */
  clients: 'left' | 'below';
  measure: Measure;
}

export interface Card extends Omit<CardPlan, 'columns' | 'rows' | 'spots'> {
  box: Box;
  row: Row;
  tiles: PlacedTile[];
  /** Centre of the port label on the card's lower edge. */
  port: Point;
  portLabel: string;
  /** Host-mode ports have their own box. It is at `port` unless the node has both kinds. */
  hostPort: Point;
  hostPortLabel: string;
}

export interface Row {
  top: number;
  bottom: number;
  /** The Raft band above this row's managers. */
  band: Box | null;
  /** Height of each network's line, by its id. */
  lines: ReadonlyMap<string, number>;
  sessionLine: number;
  clientLine: number;
  /** The lower edge of the zones' frames, if there are any. */
  end: number;
}

export interface LegendEntry {
  symbol: 'heartbeat' | 'timer' | 'entry';
  text: string;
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
  raftTitle: string;
  /** Explains as many of the Raft group's symbols as the band has room for. */
  legend: LegendEntry[];
  /** How much of the band's right end the tray covers. */
  legendInset: number;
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
const MOST_ROWS = 4;
/** With fewer tiles on each node, packing saves too little to be worth their kill buttons. */
const PACKS_FROM = 4;
/** The x of the vertical line that joins the client lines of all rows. */
export const CLIENT_TRUNK = 8;
/** The padding of a network's name and its distance from the ports. */
const AROUND_NAME = 18;
const TRAY_HEIGHT = 28;
const TRAY_MIN_WIDTH = 260;
/** The session line's distance from the cards. It shares with Raft's arcs what the title leaves of the band. */
const SESSION_LANE = { least: 5, most: 22 } as const;
const RAFT_TITLE = 30;
/** The upper edge of a tray above the leader, which clears the badge on its card. */
const ABOVE_LEADER = TRAY_HEIGHT + 10;
/** Pinned cards are at most this wide. */
const PINNED_WIDTH = 320;
/** The heights of the registry and of the arrows above it. */
export const REGISTRY = { arrow: 28, bar: 28 } as const;

interface Plan {
  density: Density;
  left: number;
  cardWidth: number;
  hasNameColumn: boolean;
  rows: CardPlan[][];
}

/** Returns null if the cluster is too large for cards. */
export function layoutOverview(model: OverviewModel, space: Space): Layout | null {
  const { roomy, compact, tightest, packed, cells } = densities(space.touch, space.height);
  const attempt = (choices: readonly Density[], mostRows: number, mustFit: boolean): Layout | null => {
    for (let rows = 1; rows <= Math.min(mostRows, Math.max(1, model.nodes.length)); rows++) {
      for (const choice of choices) {
        const density = withRoomFor(model, choice);
        const plan =
          (rows === 1 && !density.isPinned ? planRows(model, space, density, rows, true) : null) ??
          // Names on the lines save width, but only the densest cards are worth that.
          (rows > 1 || density.isPinned || choice === choices.at(-1)
            ? planRows(model, space, density, rows, false)
            : null);
        const layout = plan && place(model, space, plan, 0);
        if (!layout || (mustFit && layout.height > space.height)) continue;
        return place(model, space, plan, Math.max(0, space.height - layout.height));
      }
    }
    return null;
  };
  const packing = packed && model.nodes.some(({ tiles }) => tiles.length >= PACKS_FROM) ? [packed] : [];
  const scrollingLeast = (): Layout | undefined =>
    [tightest, ...packing]
      .flatMap((density) => attempt([density], SCROLLS.nodes, false) ?? [])
      .sort((a, b) => a.height - b.height)[0];
  const tiles = model.nodes.reduce((sum, node) => sum + node.tiles.length, 0);
  const mayScroll = model.nodes.length <= SCROLLS.nodes;
  return (
    attempt(roomy, 2, true) ??
    attempt([...roomy, ...compact], MOST_ROWS, true) ??
    attempt([tightest], MOST_ROWS, true) ??
    attempt(packing, MOST_ROWS, true) ??
    (mayScroll && tiles <= SCROLLS.tiles ? scrollingLeast() : null) ??
    attempt([cells], MOST_ROWS, true)
  );
}

const leaderHeight = ({ label }: Density): number => Math.ceil(2.5 * label) + 14;

function withRoomFor({ zones, isLeaderOpen }: OverviewModel, density: Density): Density {
  return {
    ...density,
    ...(zones.length > 0 && { gap: Math.max(density.gap, 4 * ZONE_MARGIN) }),
    ...(isLeaderOpen && { band: Math.max(density.band, leaderHeight(density) + 16) }),
  };
}

function planRows(
  model: OverviewModel,
  space: Space,
  density: Density,
  count: number,
  hasNameColumn: boolean,
): Plan | null {
  const { nodes, networks } = model;
  const names = Math.max(0, ...networks.map(({ label }) => space.measure(label, density.label, 700)));
  const trunks = count > 1 ? networks.length * WIRE_PITCH : 0;
  const left = Math.ceil(hasNameColumn && names > 0 ? names + 30 : CLIENT_TRUNK + 8 + trunks);
  const columns = Math.max(1, Math.ceil(nodes.length / count));
  const available = (space.width - left - 14 + density.gap) / columns - density.gap;
  const busiest = Math.max(0, ...nodes.map(({ tiles }) => tiles.length));
  const longestName = Math.max(0, ...nodes.map(({ name }) => space.measure(name, density.nodeName, 700)));
  const usual = density.isPinned ? PINNED_WIDTH : density.nodeName * (16 + Math.max(3, busiest));
  const cardWidth = Math.floor(Math.min(available, Math.max(usual, longestName + 3 * density.powerButton)));
  const rows: CardPlan[][] = [];
  for (const [index, node] of nodes.entries()) {
    const card = planCard(node, cardWidth, density, space.measure);
    if (!card) return null;
    const free = columns - (rows.at(-1)?.length ?? columns);
    // A zone begins a new row rather than be split, if the rows suffice.
    const hosts = model.zones.find((zone) => zone.hosts.includes(node.name))?.hosts ?? [];
    const wouldSplit = !hosts.includes(nodes[index - 1]?.name ?? '') && hosts.length > free && hosts.length <= columns;
    if (free === 0 || (wouldSplit && nodes.length - index <= (count - rows.length) * columns)) rows.push([]);
    rows.at(-1)!.push(card);
  }
  return { density, left, cardWidth, hasNameColumn, rows };
}

/** Places everything, and spends `spare` pixels of height on more room between the parts. */
function place(model: OverviewModel, space: Space, plan: Plan, spare: number): Layout {
  const { density, left, cardWidth } = plan;
  const { gap, padding } = density;
  const { measure } = space;
  const hasPorts = model.nodes.some(({ ports }) => ports.length > 0);
  const rightOf = (count: number): number => left + count * (cardWidth + gap) - gap;
  const right = rightOf(plan.rows[0]?.length ?? 0);

  const spacing = spacingOf(density, plan.rows, { networks: model.networks.length, hasPorts }, spare);
  const { pitch } = spacing;
  const spaced = { ...density, tileGap: spacing.tileGap };

  const titles = model.raft?.titles ?? [];
  const titleWidthOf = (title: string): number => measure(title, density.label, 600) + 24;
  const hasOneManager = model.nodes.filter(({ isManager }) => isManager).length === 1;
  const titleRoom = hasOneManager ? cardWidth + gap / 2 : space.width - left;
  const raftTitle = titles.find((title) => titleWidthOf(title) <= titleRoom) ?? titles.at(-1) ?? '';
  const titleRight = left + (raftTitle ? titleWidthOf(raftTitle) : 0);
  // The leader creates the tasks. Those that must wait step aside, so as not to cover the Raft group for long.
  const isTrayAtLeader =
    model.nodes.some(({ name }) => name === model.leader) && !model.pending.some(({ unplaceable }) => unplaceable);
  const showsLeader = model.isLeaderOpen && model.nodes.some(({ name }) => name === model.leader);
  const pending = showsLeader ? [] : model.pending;
  const zoneFooter = model.zones.length > 0 ? density.powerButton + 8 : 0;
  const footer = zoneFooter + (model.registry ? REGISTRY.arrow + REGISTRY.bar + 2 : 0);
  const trayHasOwnLine = pending.length > 0 && !isTrayAtLeader && space.width - titleRight < TRAY_MIN_WIDTH;

  // The name of the lowest line stands between the ports of two cards.
  const lowest = plan.hasNameColumn ? undefined : model.networks.at(-1);
  const besidePorts = lowest ? measure(lowest.label, density.label, 700) + AROUND_NAME - gap : 0;

  const { start } = spacing;
  let y = start + (trayHasOwnLine ? TRAY_HEIGHT + 4 : 0);
  const rows: Row[] = [];
  const cards = new Map<string, Card>();
  for (const plans of plan.rows) {
    const managers = plans.findLastIndex(({ node }) => node.isManager) + 1;
    const isFirst = rows.length === 0;
    const bandHeight = managers > 0 || isFirst ? spacing.band : 0;
    const top = y + bandHeight;
    const statusLines = Math.max(...plans.map((card) => card.statusLines));
    // Under low headers, the notes of a failed node take no height from its busy neighbours.
    const tilesTopOf = (card: CardPlan): number => {
      const lines = density.hasLowHeader ? card.statusLines : statusLines;
      return top + padding + density.powerButton + lines * density.statusLine + spacing.tileGap;
    };
    const linesTop =
      Math.max(...plans.map((card) => tilesTopOf(card) + gridHeightOf(card, spaced))) + spacing.aboveLines;
    const bottom = linesTop + model.networks.length * pitch + spacing.belowLines;
    const bandRight = Math.min(space.width - 2, Math.max(rightOf(managers) + gap / 2, isFirst ? titleRight : 0));
    const row: Row = {
      top,
      bottom,
      band: managers > 0 ? { x: left - gap / 2, y, w: bandRight - left + gap / 2, h: bandHeight } : null,
      lines: new Map(model.networks.map(({ id }, index) => [id, Math.round(linesTop + (index + 0.5) * pitch)])),
      sessionLine:
        top - Math.max(SESSION_LANE.least, Math.min(SESSION_LANE.most, Math.floor((bandHeight - RAFT_TITLE) / 2))),
      clientLine: bottom + spacing.clientLine,
      end: bottom + spacing.clientLine + zoneFooter,
    };
    rows.push(row);
    for (const [index, card] of plans.entries()) {
      const x = left + index * (cardWidth + gap);
      cards.set(card.node.name, {
        ...card,
        box: { x, y: top, w: cardWidth, h: bottom - top },
        row,
        tiles: placeTiles(card, x + padding, tilesTopOf(card), spaced, measure),
        ...placePorts(card.node, { x, y: bottom }, cardWidth, density, besidePorts),
      });
    }
    y = row.clientLine + footer + 12;
  }

  const last = rows.at(-1);
  const needed = (last?.clientLine ?? y) + Math.max(spacing.foot, footer + 2);
  const height = spare > 0 ? space.height : needed;
  const clients = space.clients === 'left' ? { x: 0, y: height - CLIENT_INSET } : { x: CLIENT_TRUNK, y: height };
  // Pinned cards reach lower, and the line follows them as far as the box's rounded corner allows.
  if (last && density.isPinned && space.clients === 'left') clients.y = height - PINNED_CLIENT_INSET;
  else if (last && footer > 0 && space.clients === 'left') clients.y = height - footer - 2;
  // Rounding leaves a few pixels, which would put a kink into the line.
  if (last && hasPorts && footer === 0 && space.clients === 'left' && clients.y - last.clientLine < 24)
    last.clientLine = Math.max(last.clientLine, clients.y);

  const band = rows[0]?.band;
  const bandRight = band ? band.x + band.w : left;
  const trayLeft = trayHasOwnLine ? left : space.width - bandRight >= TRAY_MIN_WIDTH ? bandRight + gap : titleRight;
  const trayHeight = Math.min(TRAY_HEIGHT, spacing.band);
  const leader = isTrayAtLeader ? cards.get(model.leader!)?.box : undefined;
  const tray = leader
    ? placeTray(
        pending,
        { x: left, y: leader.y - Math.min(ABOVE_LEADER, spacing.band), w: space.width - 14 - left, h: trayHeight },
        measure,
        leader.x,
      )
    : placeTray(pending, { x: trayLeft, y: start, w: space.width - 14 - trayLeft, h: trayHeight }, measure);
  const legendInset = tray && !trayHasOwnLine && !leader ? Math.max(0, bandRight - tray.box.x) : 0;
  const legend = legendOf(model, bandRight - legendInset - titleRight, density, measure);
  const coversTitle = tray && leader && band && tray.box.y < band.y + density.label + 8;
  const { hasNameColumn } = plan;
  return {
    model,
    density,
    width: space.width,
    height,
    pitch,
    left,
    right,
    rows,
    cards,
    raftTitle: coversTitle && tray.box.x < titleRight ? '' : raftTitle,
    legend: coversTitle ? [] : legend,
    legendInset,
    tray,
    openLeader: showsLeader ? placeLeader(cards.get(model.leader!)!, density, left, space.width - 14) : null,
    hasNameColumn,
    clients,
  };
}

function placeLeader({ box, row }: Card, density: Density, left: number, right: number): Box {
  const [w, h] = [Math.min(right - left, 50 * density.label), leaderHeight(density)];
  return { x: Math.min(box.x, right - w), y: Math.max(row.band?.y ?? 0, row.sessionLine - 14 - h), w, h };
}

function legendOf({ raft, nodes }: OverviewModel, room: number, { label }: Density, measure: Measure): LegendEntry[] {
  const entries: LegendEntry[] = [];
  if (raft?.showsHeartbeats) entries.push({ symbol: 'heartbeat', text: t`Raft heartbeat` });
  if (nodes.some(({ hasTimer }) => hasTimer)) entries.push({ symbol: 'timer', text: t`election timer` });
  if (raft?.showsHeartbeats) entries.push({ symbol: 'entry', text: t`log entry` });
  let left = room;
  return entries.filter(({ text }) => {
    left -= measure(text, label, 400) + 32;
    return left >= 0;
  });
}
