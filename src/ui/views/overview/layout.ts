/**
 * Lays out the Overview: a pure function from the model and the available space to boxes. From top to bottom, each row of nodes has its
 * Raft band, cards, network lines, ports and client line. Fewer rows are preferred to larger type, and names to everything else:
 * a small cluster scrolls rather than lose them.
 */
import { t } from '@lingui/core/macro';
import {
  type ButtonLabel,
  type CardPlan,
  type PlacedTile,
  placeTiles,
  planCard,
  tileWidthOf,
  WIRE_PITCH,
} from './card-layout.ts';
import { chips, type Density, densities } from './density.ts';
import type { Box, Measure, Point } from './geometry.ts';
import type { NodeModel, OverviewModel } from './model.ts';

export interface Space {
  width: number;
  height: number;
  /** Buttons need the size of a finger. */
  touch: boolean;
  /** Where the Clients box is, seen from the picture. */
  clients: 'left' | 'below';
  measure: Measure;
}

export interface Card {
  node: NodeModel;
  box: Box;
  row: Row;
  buttonLabel: ButtonLabel;
  tiles: PlacedTile[];
  /** Tiles are stacked, so their wires run down beside them. */
  hasGutter: boolean;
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
  clientLine: number;
}

export interface Tray {
  box: Box;
  title: string;
  tiles: PlacedTile[];
  /** Pending tasks for which there is no room. */
  more: number;
  density: Density;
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
  /** Horizontal extent of the cards. */
  left: number;
  right: number;
  rows: Row[];
  cards: Map<string, Card>;
  raftTitle: string;
  /** Explains as many of the Raft group's symbols as the band has room for. */
  legend: LegendEntry[];
  tray: Tray | null;
  /** Network names stand to the left of their lines, not on them. */
  hasNameColumn: boolean;
  /** Where the client line leaves the Clients box. */
  clients: Point;
}

/** Up to this size a cluster scrolls when it does not fit. */
const SCROLLS = { nodes: 12, tiles: 64 } as const;
const MOST_ROWS = 4;
const MARGIN = 6;
/** The client line meets the Clients box this far above the picture's lower edge. */
const CLIENT_INSET = 22;
/** The x of the vertical line that joins the client lines of all rows. */
export const CLIENT_TRUNK = 8;
const TRAY_HEIGHT = 28;
const TRAY_MIN_WIDTH = 260;
const MONO_EM = 0.6;

interface Plan {
  density: Density;
  left: number;
  cardWidth: number;
  hasNameColumn: boolean;
  rows: CardPlan[][];
}

/** Returns null if the cluster is too large for cards. */
export function layoutOverview(model: OverviewModel, space: Space): Layout | null {
  const { named, cells } = densities(space.touch, space.height);
  const attempt = (choices: readonly Density[], mostRows: number, mustFit: boolean): Layout | null => {
    for (let rows = 1; rows <= Math.min(mostRows, Math.max(1, model.nodes.length)); rows++) {
      for (const density of choices) {
        const plan =
          (rows === 1 ? planRows(model, space, density, rows, true) : null) ??
          // Names on the lines save width, but only the densest cards are worth that.
          (rows > 1 || density === choices.at(-1) ? planRows(model, space, density, rows, false) : null);
        const layout = plan && place(model, space, plan, 0);
        if (!layout || (mustFit && layout.height > space.height)) continue;
        return place(model, space, plan, Math.max(0, space.height - layout.height));
      }
    }
    return null;
  };
  const tiles = model.nodes.reduce((sum, node) => sum + node.tiles.length, 0);
  const mayScroll = model.nodes.length <= SCROLLS.nodes;
  return (
    attempt(named.slice(0, -1), 2, true) ??
    attempt(named, MOST_ROWS, true) ??
    (mayScroll && tiles <= SCROLLS.tiles ? attempt(named.slice(-1), SCROLLS.nodes, false) : null) ??
    attempt([cells], MOST_ROWS, true)
  );
}

function planRows(
  model: OverviewModel,
  space: Space,
  density: Density,
  count: number,
  hasNameColumn: boolean,
): Plan | null {
  const { nodes, networks } = model;
  const names = Math.max(0, ...networks.map(({ name }) => space.measure(name, density.label, 700)));
  const trunks = count > 1 ? networks.length * WIRE_PITCH : 0;
  const left = Math.ceil(hasNameColumn && names > 0 ? names + 30 : CLIENT_TRUNK + 8 + trunks);
  const columns = Math.max(1, Math.ceil(nodes.length / count));
  const available = (space.width - left - 14 + density.gap) / columns - density.gap;
  const busiest = Math.max(0, ...nodes.map(({ tiles }) => tiles.length));
  const cardWidth = Math.floor(Math.min(available, density.nodeName * (16 + busiest)));
  const rows: CardPlan[][] = [];
  for (const [index, node] of nodes.entries()) {
    const card = planCard(node, cardWidth, density, space.measure);
    if (!card) return null;
    if (index % columns === 0) rows.push([]);
    rows.at(-1)!.push(card);
  }
  return { density, left, cardWidth, hasNameColumn, rows };
}

/** Places everything, and spends `spare` pixels of height on more room between the parts. */
function place(model: OverviewModel, space: Space, plan: Plan, spare: number): Layout {
  const { density, left, cardWidth } = plan;
  const { gap, padding, tileGap, tileHeight } = density;
  const { measure } = space;
  const hasPorts = model.nodes.some(({ ports }) => ports.length > 0);
  const rightOf = (count: number): number => left + count * (cardWidth + gap) - gap;
  const right = rightOf(plan.rows[0]?.length ?? 0);

  const perRow = spare / Math.max(1, plan.rows.length);
  const extraBand = Math.floor(Math.min(perRow * 0.15, density.band * 0.4));
  const extraPitch = Math.floor(Math.min((perRow * 0.3) / Math.max(1, model.networks.length), density.pitch * 0.6));
  const extraClient = Math.floor(Math.min(perRow * 0.1, 16));
  const rest = perRow - extraBand - extraPitch * model.networks.length - extraClient;
  const extraBody = Math.floor(Math.min(rest, tileHeight * 2));
  const pitch = density.pitch + extraPitch;

  const titles = model.raft?.titles ?? [];
  const titleWidthOf = (title: string): number => measure(title, density.label, 600) + 24;
  const hasOneManager = model.nodes.filter(({ isManager }) => isManager).length === 1;
  const titleRoom = hasOneManager ? cardWidth + gap / 2 : space.width - left;
  const raftTitle = titles.find((title) => titleWidthOf(title) <= titleRoom) ?? titles.at(-1) ?? '';
  const titleRight = left + (raftTitle ? titleWidthOf(raftTitle) : 0);
  const trayHasOwnLine = model.pending.length > 0 && space.width - titleRight < TRAY_MIN_WIDTH;

  const start = MARGIN + Math.floor(((rest - extraBody) * plan.rows.length) / 2);
  let y = start + (trayHasOwnLine ? TRAY_HEIGHT + 4 : 0);
  const rows: Row[] = [];
  const cards = new Map<string, Card>();
  for (const plans of plan.rows) {
    const managers = plans.filter(({ node }) => node.isManager).length;
    const isFirst = rows.length === 0;
    const bandHeight = managers > 0 || isFirst ? density.band + extraBand : 0;
    const top = y + bandHeight;
    const statusLines = Math.max(...plans.map((card) => card.statusLines));
    const tilesTop = top + padding + density.powerButton + statusLines * density.statusLine + tileGap;
    const tileRows = Math.max(1, ...plans.map((card) => card.rows));
    const linesTop = tilesTop + tileRows * (tileHeight + tileGap) + extraBody;
    const bottom = linesTop + model.networks.length * pitch + (hasPorts ? density.label + 2 : padding);
    const bandRight = Math.min(space.width - 2, Math.max(rightOf(managers) + gap / 2, isFirst ? titleRight : 0));
    const row: Row = {
      top,
      bottom,
      band: managers > 0 ? { x: left - gap / 2, y, w: bandRight - left + gap / 2, h: bandHeight } : null,
      lines: new Map(model.networks.map(({ id }, index) => [id, Math.round(linesTop + (index + 0.5) * pitch)])),
      clientLine: bottom + (hasPorts ? density.label + 12 + extraClient : 4),
    };
    rows.push(row);
    for (const [index, card] of plans.entries()) {
      const x = left + index * (cardWidth + gap);
      cards.set(card.node.name, {
        node: card.node,
        box: { x, y: top, w: cardWidth, h: bottom - top },
        row,
        buttonLabel: card.buttonLabel,
        tiles: placeTiles(card, x + padding, tilesTop, density, measure),
        hasGutter: card.gutter > 0,
        ...placePorts(card.node, { x, y: bottom }, cardWidth, density),
      });
    }
    y = row.clientLine + 12;
  }

  const last = rows.at(-1);
  const needed = (last?.clientLine ?? y) + (hasPorts ? CLIENT_INSET : MARGIN);
  const height = spare > 0 ? space.height : needed;
  const clients = space.clients === 'left' ? { x: 0, y: height - CLIENT_INSET } : { x: CLIENT_TRUNK, y: height };
  // Rounding leaves a few pixels, which would put a kink into the line.
  if (last && hasPorts && space.clients === 'left' && clients.y - last.clientLine < 24) last.clientLine = clients.y;

  const band = rows[0]?.band;
  const bandRight = band ? band.x + band.w : left;
  const trayLeft = trayHasOwnLine ? left : space.width - bandRight >= TRAY_MIN_WIDTH ? bandRight + gap : titleRight;
  const tray = placeTray(model, { x: trayLeft, y: start, w: space.width - 14 - trayLeft, h: TRAY_HEIGHT }, measure);
  const legend = legendOf(model, Math.min(bandRight, tray?.box.x ?? bandRight) - titleRight, density, measure);
  const { hasNameColumn } = plan;
  return {
    model,
    density,
    width: space.width,
    height,
    left,
    right,
    rows,
    cards,
    raftTitle,
    legend,
    tray,
    hasNameColumn,
    clients,
  };
}

function legendOf({ raft, nodes }: OverviewModel, room: number, { label }: Density, measure: Measure): LegendEntry[] {
  const entries: LegendEntry[] = [];
  if (raft?.showsHeartbeats) entries.push({ symbol: 'heartbeat', text: t`heartbeat` });
  if (nodes.some(({ hasTimer }) => hasTimer)) entries.push({ symbol: 'timer', text: t`election timer` });
  if (raft?.showsHeartbeats) entries.push({ symbol: 'entry', text: t`log entry` });
  let left = room;
  return entries.filter(({ text }) => {
    left -= measure(text, label, 400) + 32;
    return left >= 0;
  });
}

/** Places the boxes of a node's ports on the lower edge of its card, which begins at `corner`. */
function placePorts(
  { ports, hostPorts }: NodeModel,
  corner: Point,
  width: number,
  density: Density,
): Pick<Card, 'port' | 'portLabel' | 'hostPort' | 'hostPortLabel'> {
  const meshPorts = ports.filter((port) => !hostPorts.includes(port));
  const hasBoth = meshPorts.length > 0 && hostPorts.length > 0;
  const at = (share: number): Point => ({ x: Math.round(corner.x + width * (hasBoth ? share : 0.5)), y: corner.y });
  const characters = (hasBoth ? width / 2 - 16 : width - 24) / (density.label * MONO_EM);
  const host = portLabelOf(hostPorts, characters);
  const named = `host ${host}`;
  return {
    port: at(0.25),
    portLabel: portLabelOf(meshPorts, characters),
    hostPort: at(0.75),
    hostPortLabel: host && named.length <= characters ? named : host,
  };
}

/** Lists as many ports as fit into so many characters, and counts the others. */
function portLabelOf(ports: readonly number[], characters: number): string {
  for (let count = ports.length; count > 0; count--) {
    const more = count < ports.length ? [`+${ports.length - count}`] : [];
    const label = [...ports.slice(0, count).map((port) => `:${port}`), ...more].join(' ');
    if (label.length <= characters || count === 1) return label;
  }
  return '';
}

/** Lines up the tasks without a node at the right end of `room`. */
function placeTray({ pending }: OverviewModel, room: Box, measure: Measure): Tray | null {
  if (pending.length === 0) return null;
  const density = chips;
  const explained = t`Pending: no suitable node`;
  const hasRoom = measure(explained, density.label, 600) + tileWidthOf(pending[0]!, density, measure) < room.w - 60;
  const title = hasRoom && pending.some(({ unplaceable }) => unplaceable) ? explained : t`Pending`;
  const MORE_WIDTH = 44;
  const tiles: PlacedTile[] = [];
  let used = measure(title, density.label, 600) + 16;
  for (const tile of pending) {
    const w = tileWidthOf(tile, density, measure);
    if (used + w + (tiles.length + 1 < pending.length ? MORE_WIDTH : 0) > room.w) break;
    const box = { x: used, y: room.y + 2, w, h: density.tileHeight };
    tiles.push({ tile, box, state: '', image: '' });
    used += w + density.tileGap;
  }
  const more = pending.length - tiles.length;
  const w = Math.ceil(used + (more > 0 ? MORE_WIDTH : 0));
  const x = room.x + room.w - w;
  for (const { box } of tiles) box.x += x;
  return { box: { ...room, x, w }, title, tiles, more, density };
}
