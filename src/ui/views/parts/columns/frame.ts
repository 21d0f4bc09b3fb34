/**
 * Computes the geometry of a cluster diagram, in pixels from its top left corner. It depends only on the available
 * space and the `ColumnPlan`, so starting or stopping a task never moves a node.
 *
 * In an upright diagram, each node is a card (a box), and the cards are equal columns. From top to bottom come a strip
 * for the arcs (curved links between nodes), the cards, one lane (horizontal line) per network through their lower
 * ends, the published ports, and the clients' line. A sideways diagram swaps the axes, so the cards are rows.
 */
import { t } from '@lingui/core/macro';
import type { Drawing } from '../../../../course/format/page-parts.ts';
import type { Box, Point } from '../../../state/geometry.ts';
import { fitOrTruncate, type Ruler, rulerOf } from '../../shared/fit-text.ts';
import type { Measure, Polyline } from '../../shared/geometry.ts';
import { CARD_FORMS, type CardForm, LINE_HEIGHT, MIN_TARGET_SIZE, SMALL_FONT_SIZE } from '../sizes.ts';
import { type ColumnPlan, MAX_COLUMN_NODES } from './plan.ts';

export interface Space {
  width: number;
  height: number;
  /** Where the Clients box is, relative to the diagram. */
  clients: 'left' | 'below';
  /** The height that an open list of backends takes at the lower edge. */
  inset?: number;
  /** The width that buttons take in the upper right corner. By default, that of Tools. */
  cornerWidth?: number;
  measure: Measure;
  /** Set on a projector, where only what is drawn gets any height, and where nothing changes a card's width. */
  projected?: { above: 'arcs' | keyof typeof PLAIN_STRIP; hasPorts: boolean };
}

export interface ColumnFrame {
  isSideways: boolean;
  width: number;
  /** Exceeds the available height only if that is less than a card needs. */
  height: number;
  form: CardForm;
  /** The cards, in the order of the plan's nodes. */
  boxes: Box[];
  /** The line for the state of Raft and the tasks without a node. */
  title: Box;
  /** The panel that shows the leader's components, if it is open. */
  openLeader: Box | null;
  registry: Box | null;
  /** The label of each network that has space for one. */
  names: (Box & { id: string; text: string })[];
  /**
   * These four are y coordinates, or x if sideways: the top of the arcs, the end of the cards' task area, each
   * network's lane by its id, and the line that connects the clients to the ports.
   */
  arcTop: number;
  tasksEnd: number;
  lanes: ReadonlyMap<string, number>;
  clientLine: number;
  /** The space below the clients' line, for the text of their requests or the button that ends a partition. */
  footnote: Box | null;
  /** The path from the Clients box to the clients' line. */
  clientPath: Polyline;
}

/** The widths of a card. Below `least`, a badge and a button do not fit, and the map replaces the columns. */
const COLUMN = { least: 48, wideFrom: 128, most: 340 } as const;
const ROW = { least: 28, rowFrom: 64, most: 168 } as const;
/** The heights of the title line, the leader's panel, a zone's bar and the registry. */
export const EXTRA_HEIGHT = { title: 24, leader: 50, zone: 30, registry: 32 } as const;
/** A projector's strip above the cards holds half a badge, and perhaps the title line, or low arcs without a title. */
const PLAIN_STRIP = { nothing: 24, title: 58, sessions: 54 } as const;
/** On a projector, the names of lanes that are this far apart stand below each other. */
const NAME_PITCH = 16;
const PHONE_WIDTH = 520;
/** The clients' line turns this far from the picture's edge. */
const EDGE = 8;
/** The clients' line runs this far below the cards. */
const CLIENT_LINE_OFFSET = 18;

/** The width of the strip for the ports beside sideways cards. The clients' line runs through its middle. */
export const PORT_STRIP = 56;

/** The lines of text that each drawing (an optional overlay) adds to a card, as [upright, sideways]. */
const DRAWING_LINES: Partial<Record<Drawing, [number, number]>> = {
  ranking: [2, 0],
  volume: [2, 1],
  secret: [1, 0],
  certificate: [2, 1],
  image: [1, 1],
  id: [1, 1],
  registry: [2, 1],
  template: [2, 2],
  mount: [2, 2],
  grant: [1, 1],
  store: [1, 1],
  desired: [3, 3],
  trust: [3, 1],
  token: [3, 1],
  limit: [1, 1],
};

/** Returns the height that every card reserves for the requested drawings and for node labels. */
function reservedHeight({ drawings, nodes }: ColumnPlan, isSideways: boolean): number {
  const labels = Math.max(0, ...nodes.map(({ notes }) => notes.filter(({ icon }) => icon === 'label').length));
  const lines = drawings.map((name) => DRAWING_LINES[name]?.[isSideways ? 1 : 0] ?? 0);
  return LINE_HEIGHT * (sum(lines) + (isSideways ? Math.min(1, labels) : labels));
}

const clamp = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value));

/** Returns the diagram's geometry, or null if the cluster is too large for columns. */
export function frameOf(plan: ColumnPlan, space: Space): ColumnFrame | null {
  if (plan.nodes.length > MAX_COLUMN_NODES) return null;
  return space.width < PHONE_WIDTH || space.height > space.width
    ? sidewaysFrame(plan, space)
    : uprightFrame(plan, space);
}

/** Swaps x with y and w with h if the diagram is sideways, so upright code serves both. It is its own inverse. */
export function swapIfSideways<Shape extends Point>(
  { isSideways }: Pick<ColumnFrame, 'isSideways'>,
  shape: Shape,
): Shape {
  if (!isSideways) return shape;
  return { ...shape, x: shape.y, y: shape.x, ...('w' in shape && 'h' in shape && { w: shape.h, h: shape.w }) };
}

/** Returns for each node whether a partition or a zone border separates it from the previous one. */
function bordersOf({ nodes, zones }: ColumnPlan): { isWall: boolean; opensZone: boolean; isZoneEdge: boolean }[] {
  const zoneOf = (index: number): number => zones.findIndex(({ hosts }) => hosts.includes(nodes[index]?.name ?? ''));
  return nodes.map(({ island }, index) => {
    const isWall = index > 0 && nodes[index - 1]!.island !== island;
    const changesZone = zoneOf(index) !== zoneOf(index - 1);
    return { isWall, opensZone: zoneOf(index) >= 0 && (changesZone || isWall), isZoneEdge: index > 0 && changesZone };
  });
}

/** Returns the positions of boxes of one `size` in a row from `start` on, each after its gap. */
const startOffsets = (gaps: readonly number[], start: number, size: number): number[] =>
  gaps.map((_, index) => start + index * size + sum(gaps.slice(0, index + 1)));

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

const lanesOf = ({ networks }: ColumnPlan, lastLane: number, pitch: number): Map<string, number> =>
  new Map(networks.map(({ id }, index) => [id, Math.round(lastLane - (networks.length - 1 - index) * pitch)]));

function uprightFrame(
  plan: ColumnPlan,
  { width, height: availableHeight, clients, inset = 0, cornerWidth = 44, measure, projected }: Space,
): ColumnFrame | null {
  const { nodes, networks } = plan;
  const count = Math.max(1, nodes.length);
  const ruler = rulerOf(measure, SMALL_FONT_SIZE, 700);
  // Divide the width: the networks' names on the left, then equal cards with gaps between them.
  const widthPerNode = width / count;
  const narrowGap = widthPerNode >= 90 ? 8 : 4;
  const gap = widthPerNode >= 160 ? 12 : narrowGap;
  const gaps = bordersOf(plan).map(({ isWall, isZoneEdge }, index) => {
    const wall = isWall ? clamp(Math.round(widthPerNode / 5), 8, 36) : 0;
    return index === 0 ? 0 : gap + Math.max(wall, isZoneEdge ? 8 : 0);
  });
  const margin = widthPerNode >= 90 ? 18 : 8;
  const right = width - margin;
  // The names of the networks get what the columns can spare.
  const longestNameWidth = Math.max(ruler('frontend'), ...networks.map(({ label }) => ruler(label)));
  const spare = right - sum(gaps) - count * COLUMN.least;
  const left = projected
    ? margin + 2
    : Math.floor(Math.max(EDGE + 4, Math.min(longestNameWidth + 26, width / 6, spare)));
  const w = Math.floor(Math.min(COLUMN.most, (right - left - sum(gaps)) / count));
  if (w < COLUMN.least) return null;

  // Divide the height: the arcs above the cards (`top`), the cards, and the margin for all that is below them.
  const isLow = availableHeight < 300;
  const footer =
    (plan.zones.length > 0 ? EXTRA_HEIGHT.zone : 0) + (plan.hasRegistry ? EXTRA_HEIGHT.registry : 0) + inset;
  const isPartitioned = nodes.some(({ island }) => island >= 0);
  const requestTextHeight = footer > 0 ? 0 : LINE_HEIGHT + 2;
  const wantedFootnote = isPartitioned ? MIN_TARGET_SIZE : requestTextHeight;
  const footnote = isLow || projected ? 0 : wantedFootnote;
  const isBare = projected?.hasPorts === false && plan.zones.length === 0;
  const bottomMargin = footer + (footnote > 0 ? CLIENT_LINE_OFFSET + 3 + footnote : isBare ? 10 : 26);
  const minCardHeight =
    CARD_FORMS.narrow.head + (projected ? 34 : 50) + networks.length * 4 + reservedHeight(plan, false);
  const plainStrip = projected && projected.above !== 'arcs' ? PLAIN_STRIP[projected.above] : null;
  const minArcHeight = plainStrip ?? (plan.isLeaderOpen ? EXTRA_HEIGHT.leader + 44 : 42);
  const height = Math.max(availableHeight, minArcHeight + minCardHeight + bottomMargin);
  const plainArcHeight = availableHeight < (projected ? 200 : 260) ? 0 : 78;
  const usualArcHeight =
    plainStrip ?? clamp(availableHeight * 0.23, plan.isLeaderOpen ? minArcHeight + 24 : plainArcHeight, 150);
  const top = Math.round(Math.max(minArcHeight, Math.min(usualArcHeight, height - bottomMargin - minCardHeight)));
  const bottom = height - bottomMargin;
  const isWide = w >= COLUMN.wideFrom && (projected || bottom - top >= minCardHeight + 60);
  const form = isWide ? 'wide' : 'narrow';
  // The networks' lanes, `pitch` apart, share the lower part of a card's body.
  const bodyHeight = bottom - top - CARD_FORMS[form].head - reservedHeight(plan, false);
  const pitch = clamp((bodyHeight * 0.4 - 20) / Math.max(1, networks.length - 1), 4, projected ? NAME_PITCH : 18);
  const lastLane = bottom - (bodyHeight < 90 ? (projected ? 18 : 15) : 22);
  const lanes = lanesOf(plan, lastLane, pitch);
  const clientLine = bottom + CLIENT_LINE_OFFSET;
  const entry =
    clients === 'left'
      ? { x: 0, y: Math.max(clientLine, height - 60) }
      : { x: EDGE, y: height - (projected ? inset - 6 : 0) };
  const boxes = startOffsets(gaps, left, w).map((x) => ({ x, y: top, w, h: bottom - top }));
  // A waiting task's halo reaches above its line.
  const titleTop = projected?.above === 'title' ? 6 : 0;
  const title = { x: left, y: titleTop, w: (projected ? right : width - cornerWidth) - left, h: EXTRA_HEIGHT.title };
  const plainArcTop = top >= 64 ? EXTRA_HEIGHT.title + 1 : 4;
  return {
    isSideways: false,
    width,
    height,
    form,
    boxes,
    title,
    openLeader: plan.isLeaderOpen ? { ...title, y: 1, w: Math.min(title.w, 660), h: EXTRA_HEIGHT.leader - 4 } : null,
    registry: plan.hasRegistry
      ? { x: left, y: height - inset - EXTRA_HEIGHT.registry, w: right - left, h: EXTRA_HEIGHT.registry - 4 }
      : null,
    names: projected
      ? namesOnLanes(plan, lanes, boxes, pitch, ruler)
      : networks
          .map(({ id, label }, index) => {
            const text = fitOrTruncate([label], left - 20, ruler, 'end');
            const y = lastLane - (networks.length - 1 - index) * Math.max(pitch, SMALL_FONT_SIZE + 1) - 7;
            return { id, text, x: left - 15 - ruler(text), y, w: ruler(text), h: 14 };
          })
          .filter(({ y, text }) => y >= top && text.length > 0),
    arcTop: plan.isLeaderOpen ? EXTRA_HEIGHT.leader + 4 : plainArcTop,
    tasksEnd: isBare ? bottom - 8 : Math.min(lastLane + pitch, ...lanes.values()) - (bodyHeight < 90 ? 5 : 10),
    lanes,
    clientLine,
    footnote:
      footnote > 0
        ? { x: left, y: clientLine + 3 + (plan.zones.length > 0 ? EXTRA_HEIGHT.zone : 0), w: right - left, h: footnote }
        : null,
    clientPath: [entry, { x: EDGE, y: entry.y }, { x: EDGE, y: clientLine }],
  };
}

/** Puts each network's name on its lane: in the first card, or if the lanes are close, spread over the swarm's cards. */
function namesOnLanes(
  { networks, nodes }: ColumnPlan,
  lanes: ColumnFrame['lanes'],
  cards: readonly Box[],
  pitch: number,
  ruler: Ruler,
): ColumnFrame['names'] {
  const members = cards.filter((_, index) => index === 0 || !['outside', 'laptop'].includes(nodes[index]?.tone ?? ''));
  const boxes = pitch < NAME_PITCH - 2 ? members : networks.flatMap(() => cards[0] ?? []);
  return networks.flatMap(({ id, label }, index) => {
    const box = boxes[index % boxes.length];
    if (!box) return [];
    const share = box.w / Math.ceil(networks.length / boxes.length);
    const text = fitOrTruncate([label], share - 20, ruler, 'end');
    const x = box.x + 6 + share * Math.floor(index / boxes.length);
    return { id, text, x, y: lanes.get(id)! - 7, w: ruler(text) + 8, h: 14 };
  });
}

function sidewaysFrame(
  plan: ColumnPlan,
  { width, height: availableHeight, clients, inset = 0, measure }: Space,
): ColumnFrame {
  const { nodes, networks } = plan;
  const count = Math.max(1, nodes.length);
  // Divide the height: the title and the networks' names, the leader's panel, then equal cards with gaps.
  const names = namesAbove(plan, width, measure);
  const title = {
    x: EDGE,
    y: 0,
    w: Math.min(width, ...names.flatMap(({ x, y }) => (y < 14 ? x : []))) - 2 * EDGE,
    h: EXTRA_HEIGHT.title,
  };
  const below = Math.max(title.h, ...names.map(({ y, h }) => y + h + 2));
  const top = below + (plan.isLeaderOpen ? EXTRA_HEIGHT.leader : 0) + 2;
  const bottomMargin = inset + (plan.hasRegistry ? EXTRA_HEIGHT.registry : 0) + (clients === 'left' ? 18 : 6);
  const gap = (availableHeight - top - bottomMargin) / count >= ROW.rowFrom + 8 ? 8 : 3;
  const gaps = bordersOf(plan).map(({ isWall, opensZone, isZoneEdge }, index) => {
    const zone = opensZone ? EXTRA_HEIGHT.zone + 2 : isZoneEdge ? 4 : 0;
    return (index === 0 ? 0 : gap) + zone + (isWall ? 34 : 0);
  });
  const reserved = reservedHeight(plan, true);
  const least = reserved > 0 ? ROW.rowFrom + reserved : ROW.least;
  const heightPerCard = Math.floor((availableHeight - top - bottomMargin - sum(gaps)) / count);
  const h = clamp(heightPerCard, least, Math.max(least, ROW.most));
  const height = Math.max(availableHeight, top + sum(gaps) + count * h + bottomMargin);
  // Divide the width: the arcs on the left, the cards with the lanes at their right end, and the ports.
  const [left, right] = [Math.round(clamp(width / 9, 36, 80)), width - PORT_STRIP];
  const pitch = clamp(24 / Math.max(1, networks.length - 1), 3, 8);
  const lastLane = right - 10;
  const lanes = lanesOf(plan, lastLane, pitch);
  const clientLine = right + PORT_STRIP / 2;
  const entry = clients === 'left' ? { x: 0, y: height - 12 } : { x: clientLine, y: height };
  const fullWidth = { x: EDGE, w: width - 2 * EDGE - 4 };
  return {
    isSideways: true,
    width,
    height,
    form: h >= ROW.rowFrom ? 'row' : 'slim',
    boxes: startOffsets(gaps, top, h).map((y) => ({ x: left, y, w: right - left, h })),
    title,
    openLeader: plan.isLeaderOpen ? { ...fullWidth, y: below, h: EXTRA_HEIGHT.leader - 4 } : null,
    registry: plan.hasRegistry ? { ...fullWidth, y: height - bottomMargin + 6, h: EXTRA_HEIGHT.registry - 4 } : null,
    names,
    arcTop: 3,
    tasksEnd: Math.min(lastLane + pitch, ...lanes.values()) - 7,
    lanes,
    clientLine,
    footnote: null,
    clientPath: [entry, { x: clientLine, y: entry.y }],
  };
}

/** Places the network labels of a sideways diagram in lane order: beside the title if they are short, else below it. */
function namesAbove({ networks }: ColumnPlan, width: number, measure: Measure): ColumnFrame['names'] {
  const ruler = rulerOf(measure, SMALL_FONT_SIZE, 700);
  // Except on a phone, the Tools button has the corner.
  const [right, spacing] = [width - (width < PHONE_WIDTH ? 12 : 46), 8];
  const texts = networks.map(({ id, label, isEncrypted }) => {
    const lock = isEncrypted ? ruler(t`encrypted`) + 20 : 0;
    const text = fitOrTruncate([label], right - EDGE - lock, ruler, 'end');
    return { id, text, w: ruler(text) + lock, h: 14 };
  });
  const lines: (typeof texts)[] = [];
  const widthOf = (line: typeof texts): number => sum(line.map(({ w }) => w + spacing)) - spacing;
  for (const text of texts)
    if (lines.length > 0 && widthOf([...lines.at(-1)!, text]) <= right - EDGE) lines.at(-1)!.push(text);
    else lines.push([text]);
  const first = widthOf(texts) <= width * 0.48 ? 5 : EXTRA_HEIGHT.title;
  return lines.flatMap((line, row) =>
    line.map((text, index) => ({ ...text, x: right - widthOf(line.slice(index)), y: first + row * 15 })),
  );
}
