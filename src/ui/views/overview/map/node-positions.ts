/**
 * Positions the nodes on the map. From top to bottom come the band of managers, the session line (a horizontal bus that
 * stands for all sessions with the leader), and a grid of the other nodes. Positions depend only on roles, zones,
 * partitions and the map's size, never on tasks or failed nodes.
 */
import type { Box } from '../../../state/geometry.ts';
import type { Size } from '../../shared/element-size.ts';

/** The hosts of one side of a partition or of one zone, or those in none. */
export interface Group {
  managers: string[];
  others: string[];
}

export interface NodeBox extends Box {
  isManager: boolean;
  /** The x of the vertical line that connects it to the session line. */
  drop: number;
}

/** In map pixels, which are screen pixels at zoom 1. */
export interface NodePositions {
  places: Map<string, NodeBox>;
  band: Box;
  /** The greatest height of an arc between managers. */
  rise: number;
  sessionLine: number;
  /** One for each group, with the height of the strip at its foot that is free for a title. */
  frames: (Box & { foot: number })[];
}

const MAX_CARD_WIDTH = 640;
const MIN_WIDTH = { zone: 170, manager: 84 } as const;
const MARGIN = 8;
const BAND_TITLE_HEIGHT = 18;
const ZONE_TITLE_HEIGHT = 30;
/** Width over height, of a card that suits its name and tiles. */
const CARD_ASPECT = 1.7;
/** Narrow, so that the managers stay in one row, where their arcs and sessions cross no card. */
const MANAGER_ASPECT = 0.5;

const PARTITION_GAP = 12;

export function positionNodes(
  groups: readonly Group[],
  framed: 'zones' | 'sides' | null,
  { width, height }: Size,
): NodePositions {
  const isFramed = framed !== null;
  const managers = groups.flatMap((group) => group.managers);
  const otherCount = groups.reduce((sum, group) => sum + group.others.length, 0);
  const total = managers.length + otherCount;
  // Divide the height: the managers' arcs (`rise`), the managers, a `corridor` for the session line, the other nodes.
  const rise = managers.length > 1 ? Math.min(36, height * 0.06) : 2;
  const corridor = Math.min(32, height * 0.075);
  const [x, y, w] = [MARGIN, BAND_TITLE_HEIGHT + rise, width - 2 * MARGIN];
  const freeHeight = Math.max(8, height - y - corridor - 4);
  const fairHeight = freeHeight / gridOf(total, w, freeHeight, CARD_ASPECT).rows;
  // Managers stay readable among hundreds of workers.
  const minManagerHeight = Math.min(freeHeight * 0.3, 60);
  const managerHeight = Math.max(
    minManagerHeight,
    Math.min(fairHeight, freeHeight / 2),
    (freeHeight * managers.length) / total,
  );
  const managerArea = {
    x,
    y,
    w,
    h: managers.length > 0 ? Math.min(managerHeight, freeHeight * (otherCount > 0 ? 0.75 : 0.9)) : 0,
  };
  const workerArea = { x, y: y + managerArea.h + corridor, w, h: freeHeight - managerArea.h };

  const places = new Map<string, NodeBox>();
  const placeInGrid = (names: readonly string[], area: Box, isManager: boolean, slots = names.length): void => {
    const cells = cellsOf(slots, area, isManager ? MANAGER_ASPECT : CARD_ASPECT);
    for (const [index, name] of names.entries()) {
      const cell = cells[index]!;
      const gap = Math.min(10, cell.w * 0.14, cell.h * 0.25);
      const [w, h] = [Math.min(MAX_CARD_WIDTH, cell.w - gap), cell.h - gap * 0.6];
      const x = cell.x + (cell.w - w) / 2;
      places.set(name, { x, y: cell.y, w, h, isManager, drop: isManager ? x + w / 2 : x - gap / 2 });
    }
  };

  // Each framed group gets a column with its own managers. Otherwise all managers share the band at the top.
  const columns = isFramed ? groupColumns(groups, otherCount, workerArea, framed === 'sides') : null;
  if (!columns) placeInGrid(managers, managerArea, true);
  // Zones that wrap share one grid, so that the sessions of lower zones pass between the nodes of upper ones.
  const slots = columns ? undefined : Math.max(...groups.map((group) => group.others.length));
  const frames = (columns ?? cellsOf(groups.length, workerArea, CARD_ASPECT)).map((area, index) => {
    const pad = isFramed ? Math.min(4, area.h / 12) : 0;
    const foot = isFramed ? Math.min(ZONE_TITLE_HEIGHT, area.h * 0.4) : 0;
    const inner = { x: area.x + 2 * pad, y: area.y + pad, w: area.w - 4 * pad, h: area.h - foot - 2 * pad };
    placeInGrid(groups[index]!.others, inner, false, slots);
    if (columns) placeInGrid(groups[index]!.managers, { ...inner, y, h: managerArea.h }, true);
    const from = columns ? y - pad : area.y;
    return { x: area.x + pad, y: from, w: area.w - 2 * pad, h: area.y + area.h - pad - from, foot };
  });
  return {
    places,
    band: { x, y: 0, w, h: y + managerArea.h },
    rise,
    sessionLine: workerArea.y - corridor * 0.4,
    frames,
  };
}

/** Returns a column per group, managers included. Null if zones do not fit; a partition's sides shrink instead. */
function groupColumns(groups: readonly Group[], otherCount: number, area: Box, areSides: boolean): Box[] | null {
  const minWidths = groups.map(({ managers }) => Math.max(MIN_WIDTH.zone, managers.length * MIN_WIDTH.manager));
  const gap = areSides ? PARTITION_GAP : 0;
  const available = area.w - gap * (groups.length - 1);
  const needed = minWidths.reduce((sum, w) => sum + w, 0);
  if (needed > available && !areSides) return null;
  const scale = Math.min(1, available / needed);
  const spare = available - needed * scale;
  let end = area.x - gap;
  return groups.map((group, index) => {
    const w = minWidths[index]! * scale + (spare * (group.others.length + 1)) / (otherCount + groups.length);
    end += gap + w;
    return { ...area, x: end - w, w };
  });
}

function cellsOf(count: number, area: Box, aspect: number): Box[] {
  const { columns, rows } = gridOf(count, area.w, area.h, aspect);
  const [w, h] = [area.w / columns, area.h / rows];
  return Array.from({ length: count }, (_, index) => ({
    x: area.x + (index % columns) * w,
    y: area.y + Math.floor(index / columns) * h,
    w,
    h,
  }));
}

/** Returns the grid in which `count` cells of a shape (width over height) are largest. `size` is their height. */
export function gridOf(
  count: number,
  w: number,
  h: number,
  aspect: number,
): { columns: number; rows: number; size: number } {
  let best = { columns: 1, rows: 1, size: 0 };
  for (let rows = 1; rows <= count && h / rows > best.size; rows++) {
    const columns = Math.ceil(count / rows);
    const size = Math.min(h / rows, w / columns / aspect);
    if (size > best.size) best = { columns, rows, size };
  }
  return best;
}
