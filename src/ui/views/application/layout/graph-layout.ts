/**
 * Lays out groups as dependency graphs from left to right. A group has its title and the legend of its networks, then the boxes
 * that arrows connect, then the others in rows. Every box is as wide as its name needs.
 */
import { LABEL_HEIGHT, MARK_PITCH, metricsOf } from './metrics.ts';
import { overflowOf } from './overflow.ts';
import { type Block, placePaths } from './place-paths.ts';
import { type RankedPaths, rankPaths } from './rank-paths.ts';
import { packSkyline } from './skyline.ts';
import { type LoneBox, splitPaths } from './split-paths.ts';
import {
  type Density,
  type GraphGroup,
  type Layout,
  moved,
  type PlacedArrow,
  type PlacedGroup,
  type Point,
  type Size,
} from './types.ts';

interface Variant {
  readonly density: Density;
  /** `table`: the parts of a group begin new rows, and lone boxes line up. `rows`: they need not line up. `flow`: all is packed. */
  readonly packing: 'table' | 'rows' | 'flow';
  readonly usesStubs: boolean;
  readonly separatesLabels: boolean;
}

/** From the most readable to the smallest. */
const variants: readonly Variant[] = [
  { density: 'full', packing: 'table', usesStubs: false, separatesLabels: true },
  { density: 'compact', packing: 'table', usesStubs: false, separatesLabels: true },
  { density: 'compact', packing: 'table', usesStubs: true, separatesLabels: true },
  { density: 'compact', packing: 'rows', usesStubs: true, separatesLabels: true },
  { density: 'tiny', packing: 'table', usesStubs: true, separatesLabels: true },
  { density: 'tiny', packing: 'rows', usesStubs: true, separatesLabels: true },
  { density: 'tiny', packing: 'flow', usesStubs: true, separatesLabels: true },
  { density: 'tiny', packing: 'flow', usesStubs: true, separatesLabels: false },
];

const BOX_GAP = 12;
const GROUP_GAP = 32;
/** The part of a stub that its label leaves free. */
const STUB_LENGTH = 16;
/** The client symbol before a stub. Without it, the stub would seem to come from the box on its left. */
const ORIGIN_SIZE = 16;

/** `isList`: every group begins a row, so that its title stays in place when it is expanded. */
export function layOutGraph(groups: readonly GraphGroup[], size: Size, isList = false): Layout {
  const tried: Layout[] = [];
  for (const variant of variants) {
    if (variant.packing !== 'flow' && boxArea(groups, variant.density) > size.width * size.height) continue;
    const placed = groups.map((group) => placeGroup(group, variant, size.width));
    const gap = { x: GROUP_GAP, y: metricsOf[variant.density].rowGap };
    const { width, height, positions } = packSkyline(
      placed.map((group) => ({ ...group, startsRow: isList })),
      size.width,
      gap,
    );
    const layout = { width, height, groups: placed.map((group, index) => ({ ...group, ...positions[index]! })) };
    if (overflowOf(layout, size) === 0) return layout;
    tried.push(layout);
  }
  return tried.sort((a, b) => overflowOf(a, size) - overflowOf(b, size))[0]!;
}

/** A lower bound that spares ranking the variants that cannot fit. */
function boxArea(groups: readonly GraphGroup[], density: Density): number {
  const widths = groups.flatMap(({ boxes }) => boxes.map(({ markedWidths }) => markedWidths?.[density] ?? 0));
  return widths.reduce((sum, width) => sum + width, 0) * metricsOf[density].boxHeight;
}

function placeGroup(group: GraphGroup, variant: Variant, available: number): PlacedGroup {
  const { density, packing } = variant;
  const { paths, lone } = rankedParts(group, variant);
  const { title, legend, lineLegend, ...headerSize } = placeHeader(group, available);
  const cell = packing === 'table' ? Math.max(0, ...lone.map((one) => loneWidth(one, density))) : 0;
  const blocks = [
    ...paths.map((ranked) => placePaths(ranked, density, available)),
    ...lone.map((one) => placeLone(one, density, Math.min(available, Math.max(cell, loneWidth(one, density))))),
  ];
  const items = blocks.map((block, index) => ({
    width: block.width,
    // Extra space sets the paths apart from the rows below them.
    height: block.height + (packing !== 'flow' && index < paths.length && lone.length > 0 ? BOX_GAP : 0),
    startsRow: packing !== 'flow' && (index === 0 || index === paths.length),
  }));
  // The header counts as a row of boxes where boxes can stand beside it, so that rows stay level.
  const inset = packing === 'flow' ? (metricsOf[density].boxHeight - LABEL_HEIGHT) / 2 : 0;
  const header = headerSize.width > 0 ? [{ width: headerSize.width, height: headerSize.height + 2 * inset }] : [];
  const gap = { x: BOX_GAP, y: metricsOf[density].rowGap / (packing === 'flow' ? 2 : 1) };
  const { width, height, positions } = packSkyline([...header, ...items], available, gap);
  const offsets = positions.slice(header.length);
  const arrows = new Map(
    blocks.flatMap((block, index) => block.arrows.map((arrow) => [arrow.id, movedArrow(arrow, offsets[index]!)])),
  );
  return {
    id: group.id,
    density,
    width,
    height,
    title: title && moved(title, { x: 0, y: inset }),
    legend: legend!.map(({ network, rect }) => ({ network, rect: moved(rect, { x: 0, y: inset }) })),
    lineLegend: lineLegend && moved(lineLegend, { x: 0, y: inset }),
    areas: [],
    boxes: blocks.flatMap(({ boxes }, index) =>
      boxes.map(({ id, rect }) => ({ id, rect: moved(rect, offsets[index]!) })),
    ),
    arrows: group.arrows.map(({ id }) => arrows.get(id)!),
  };
}

function movedArrow({ id, points, label, origin }: PlacedArrow, by: Point): PlacedArrow {
  const line = points.map((point) => moved(point, by));
  return { id, points: line, label: label && moved(label, by), ...(origin && { origin: moved(origin, by) }) };
}

interface RankedParts {
  readonly paths: readonly RankedPaths[];
  readonly lone: readonly LoneBox[];
}

/** Ranking is the slow step, and dragging a divider asks for a layout in every frame. */
const rankings = new WeakMap<GraphGroup, Map<string, RankedParts>>();

function rankedParts(group: GraphGroup, { density, usesStubs, separatesLabels }: Variant): RankedParts {
  const known = rankings.get(group) ?? new Map<string, RankedParts>();
  rankings.set(group, known);
  const key = `${density} ${usesStubs} ${separatesLabels}`;
  if (!known.has(key)) {
    const { paths, lone } = splitPaths(group, usesStubs);
    known.set(key, {
      paths: paths.map(({ boxes, arrows }) => rankPaths(boxes, arrows, density, separatesLabels)),
      lone,
    });
  }
  return known.get(key)!;
}

function placeHeader(
  { titleWidth, networkWidths, lineLegendWidth }: GraphGroup,
  available: number,
): Size & Pick<PlacedGroup, 'title' | 'legend' | 'lineLegend'> {
  const networks = Object.keys(networkWidths);
  const widths = [...(titleWidth > 0 ? [titleWidth] : []), ...networks.map((id) => MARK_PITCH + networkWidths[id]!)];
  if (lineLegendWidth) widths.push(lineLegendWidth);
  const sizes = widths.map((width) => ({
    width: Math.min(available, Math.max(LABEL_HEIGHT, width)),
    height: LABEL_HEIGHT,
  }));
  const { width, height, positions } = packSkyline(sizes, available, { x: BOX_GAP, y: 0 });
  const rects = sizes.map((size, index) => ({ ...size, ...positions[index]! }));
  const title = titleWidth > 0 ? rects.shift()! : null;
  const legend = networks.map((network, index) => ({ network, rect: rects[index]! }));
  return { width, height, title, legend, lineLegend: rects[networks.length] };
}

const stubWidth = ({ stub }: LoneBox): number => (stub ? ORIGIN_SIZE + stub.labelWidth + STUB_LENGTH : 0);

const loneWidth = (lone: LoneBox, density: Density): number => stubWidth(lone) + lone.box.markedWidths![density];

function placeLone(lone: LoneBox, density: Density, width: number): Block {
  const { box, stub } = lone;
  const height = metricsOf[density].boxHeight;
  const [x, y] = [stubWidth(lone), height / 2];
  const boxes = [{ id: box.id, rect: { x, y: 0, width: width - x, height } }];
  if (!stub) return { width, height, boxes, arrows: [] };
  const origin = { x: 0, y: y - ORIGIN_SIZE / 2, width: ORIGIN_SIZE, height: ORIGIN_SIZE };
  const label = { x: ORIGIN_SIZE, y: y - LABEL_HEIGHT / 2, width: stub.labelWidth, height: LABEL_HEIGHT };
  const points = [
    { x: label.x + label.width / 2, y },
    { x, y },
  ];
  return { width, height, boxes, arrows: [{ id: stub.id, points, label, origin }] };
}
