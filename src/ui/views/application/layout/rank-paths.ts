/** Asks dagre for the columns and the heights of connected boxes. The result does not depend on the container's size. */
import { Graph, layout } from '@dagrejs/dagre';
import { groupBy } from '../../../../lib/group-by.ts';
import { LABEL_HEIGHT, metricsOf } from './metrics.ts';
import type { Density, GraphArrow, GraphBox, Point } from './types.ts';

/** A place in a column. `y` is the middle of the box, or the height at which an arrow passes. */
export interface Station {
  readonly column: number;
  readonly y: number;
}

/** Columns of boxes alternate with columns of labels. */
export interface RankedPaths {
  readonly columnWidths: readonly number[];
  readonly height: number;
  readonly boxes: ReadonlyMap<string, Station>;
  /** Each arrow with the columns that it passes between its two boxes. */
  readonly arrows: readonly (GraphArrow & { readonly stations: readonly Station[] })[];
}

/** Centred columns look best, but another alignment is taken if it saves more than this share of the height. */
const WORTHWHILE_SAVING = 0.1;
/** Each alignment is another run of dagre, which is too slow for more arrows. */
const MOST_ARROWS_REALIGNED = 24;

/** `separatesLabels`: every label has a place of its own. Otherwise arrows run close together, and some lose their labels. */
export function rankPaths(
  boxes: readonly GraphBox[],
  arrows: readonly GraphArrow[],
  density: Density,
  separatesLabels: boolean,
): RankedPaths {
  const rank = (align?: Alignment): RankedPaths => rankAligned(boxes, arrows, density, separatesLabels, align);
  const centred = rank();
  if (arrows.length > MOST_ARROWS_REALIGNED) return centred;
  const lowest = [rank('UL'), rank('UR')].sort((a, b) => a.height - b.height)[0]!;
  return lowest.height < centred.height * (1 - WORTHWHILE_SAVING) ? lowest : centred;
}

type Alignment = 'UL' | 'UR';

function rankAligned(
  boxes: readonly GraphBox[],
  arrows: readonly GraphArrow[],
  density: Density,
  separatesLabels: boolean,
  align: Alignment | undefined,
): RankedPaths {
  const { boxHeight, rowGap } = metricsOf[density];
  const graph = new Graph();
  graph.setGraph({ rankdir: 'LR', nodesep: rowGap, edgesep: separatesLabels ? 2 : 4, ...(align && { align }) });
  // Widths are left out, so that everything in one column has the same x.
  for (const { id } of boxes) graph.setNode(id, { width: 1, height: boxHeight });
  for (const { from, to } of arrows)
    graph.setEdge(from, to, { width: 1, height: separatesLabels ? LABEL_HEIGHT : 1, labelpos: 'c' });
  layout(graph);

  const centres = boxes.map(({ id }) => graph.node(id) as Point);
  const bends = arrows.map(({ from, to }) => (graph.edge(from, to).points as Point[]).slice(1, -1));
  const xs = [...new Set([...centres, ...bends.flat()].map(({ x }) => x))].sort((a, b) => a - b);
  const extents = [
    ...centres.flatMap(({ y }) => [y - boxHeight / 2, y + boxHeight / 2]),
    ...bends.flat().flatMap(({ y }) => [y - LABEL_HEIGHT / 2, y + LABEL_HEIGHT / 2]),
  ];
  const top = Math.round(Math.min(...extents));
  const stationAt = ({ x, y }: Point): Station => ({ column: xs.indexOf(x), y: Math.round(y) - top });
  const stations = new Map(boxes.map(({ id }, index) => [id, stationAt(centres[index]!)]));
  const routed = arrows.map((arrow, index) => ({ ...arrow, stations: bends[index]!.map(stationAt) }));
  // dagre can cross arrows that fan out from one box to the next column, so they swap their places into the order of their targets.
  const short = routed.filter((arrow) => arrow.stations.length === 1);
  for (const fan of groupBy(short, (arrow) => `${arrow.from} ${arrow.stations[0]!.column}`).values()) {
    const places = fan.flatMap((arrow) => arrow.stations).sort((a, b) => a.y - b.y);
    fan.sort((a, b) => stations.get(a.to)!.y - stations.get(b.to)!.y);
    for (const [index, arrow] of fan.entries()) arrow.stations = [places[index]!];
  }
  const columnWidths = xs.map((_, column) => {
    const members = boxes.filter(({ id }) => stations.get(id)!.column === column);
    const passing = routed.filter((arrow) => arrow.stations.some((station) => station.column === column));
    return members.length > 0
      ? Math.max(...members.map(({ markedWidths }) => markedWidths![density]))
      : Math.max(...passing.map(({ labelWidth }) => labelWidth));
  });
  return { columnWidths, height: Math.round(Math.max(...extents)) - top, boxes: stations, arrows: routed };
}
