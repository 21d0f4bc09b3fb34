/**
 * Lays out groups with their networks as areas. It tries each density, number of rows and number of groups side by side, and
 * takes the most readable result that fits. If none fits, it takes the one that overflows least.
 */
import { arrange, type Grid, orderedZones, type Zone } from './arrange.ts';
import { densities, LEAST_WIDTH_ACROSS, metricsOf } from './metrics.ts';
import { overflowOf } from './overflow.ts';
import { placeAcross } from './place-across.ts';
import { placeDown } from './place-down.ts';
import type { Density, GraphGroup, Layout, PlacedGroup, Size } from './types.ts';

const MOST_GROUPS_ACROSS = 3;
const GAP_ACROSS = 32;
/** How many numbers of rows are tried, beginning with the smallest that fits the width. */
const ROW_CHOICES = 5;
/** One step towards smaller boxes is as bad as this much `Grid.cost` per group. */
const DENSITY_COST = 4;
const DOWNWARD_COST = 100;

interface Candidate {
  readonly placed: PlacedGroup;
  readonly cost: number;
}

export function layOutAreas(groups: readonly GraphGroup[], size: Size): Layout {
  const placers = groups.map((group) => new GroupPlacer(group));
  if (size.width < LEAST_WIDTH_ACROSS || groups.length === 0) {
    const placed = placers.map((placer) => placer.down(size.width).placed);
    return pack(placed, 1, metricsOf.full.groupGap);
  }
  const options = densities.flatMap((density, step) =>
    Array.from({ length: Math.min(groups.length, MOST_GROUPS_ACROSS) }, (_, index) => {
      const across = index + 1;
      const share = {
        width: Math.floor((size.width - index * GAP_ACROSS) / across),
        height: size.height / Math.ceil(groups.length / across),
      };
      const chosen = placers.map((placer) => placer.best(density, share));
      const placed = chosen.map((one) => one.placed);
      const layout = pack(placed, across, metricsOf[density].groupGap);
      const cost = chosen.reduce((sum, one) => sum + one.cost + step * DENSITY_COST, index);
      return { layout, cost };
    }),
  );
  return options.sort((a, b) => overflowOf(a.layout, size) - overflowOf(b.layout, size) || a.cost - b.cost)[0]!.layout;
}

/** Returns true if no name of the stack, a box or a network has to be shortened. */
export function showsWholeNames(group: GraphGroup, { title, boxes, areas, density }: PlacedGroup): boolean {
  const least = new Map(group.boxes.map(({ id, leastWidths }) => [id, leastWidths[density]]));
  return (
    (title?.width ?? 0) >= group.titleWidth &&
    boxes.every(({ id, rect }) => rect.width >= least.get(id)!) &&
    areas.every(({ network, label }) => label.width >= group.networkWidths[network]!)
  );
}

/** Places one group in several ways, and arranges each grid only once. */
class GroupPlacer {
  private readonly group: GraphGroup;
  private readonly zones: readonly Zone[];
  private readonly grids = new Map<number, Grid>();

  constructor(group: GraphGroup) {
    this.group = group;
    this.zones = orderedZones(group);
  }

  best(density: Density, { width, height }: Size): Candidate {
    const { boxWidth, narrowWidth, gutter } = metricsOf[density];
    const mostColumns = (width + gutter[0] + boxWidth[0] - narrowWidth[0]) / (boxWidth[0] + gutter[0]);
    const mostRows = Math.max(...this.zones.map(({ length }) => length));
    const candidates: Candidate[] = [];
    for (let rows = 1; rows <= mostRows && candidates.length < ROW_CHOICES; rows++) {
      if (this.zones.reduce((sum, { length }) => sum + Math.ceil(length / rows), 0) > mostColumns) continue;
      const grid = this.grid(rows);
      const placed = placeAcross(this.group, grid, density, width);
      if (placed && showsWholeNames(this.group, placed)) candidates.push({ placed, cost: grid.cost });
    }
    const overflow = ({ placed }: Candidate): number => Math.max(0, placed.height - height);
    return candidates.sort((a, b) => overflow(a) - overflow(b) || a.cost - b.cost)[0] ?? this.down(width);
  }

  down(width: number): Candidate {
    const grid = this.grid(1);
    return { placed: placeDown(this.group, grid, width), cost: grid.cost + DOWNWARD_COST };
  }

  private grid(rows: number): Grid {
    const grid = this.grids.get(rows) ?? arrange(this.zones, this.group.arrows, rows);
    this.grids.set(rows, grid);
    return grid;
  }
}

/** Puts groups into a table with `across` columns, in reading order. */
function pack(groups: readonly PlacedGroup[], across: number, gap: number): Layout {
  const lefts = [0];
  for (let column = 0; column < across; column++) {
    const widths = groups.filter((_, index) => index % across === column).map(({ width }) => width);
    lefts.push(lefts[column]! + Math.max(0, ...widths) + GAP_ACROSS);
  }
  let top = 0;
  let bottom = 0;
  const placed = groups.map((group, index) => {
    if (index > 0 && index % across === 0) top = bottom + gap;
    bottom = Math.max(bottom, top + group.height);
    return { ...group, x: lefts[index % across]!, y: top };
  });
  return { width: lefts[across]! - GAP_ACROSS, height: bottom, groups: placed };
}
