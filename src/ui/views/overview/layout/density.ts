/** The sizes of the Overview's parts at each density, in pixels. The layout takes the roomiest density that fits. */

export interface Density {
  name: 'large' | 'normal' | 'small' | 'chips' | 'list' | 'low' | 'tight' | 'packed' | 'narrow' | 'cells';
  /** `tile`: name and state on two lines, and the image on a third if the density is large. `chip`: one line. `cell`: a numbered square without a button. */
  task: 'tile' | 'chip' | 'cell';
  /** Between cards, inside a card, and between tiles. */
  gap: number;
  padding: number;
  tileGap: number;
  /** Font sizes. */
  nodeName: number;
  status: number;
  taskName: number;
  taskState: number;
  label: number;
  /** Height of the node's power button, and side of a task's kill button. */
  powerButton: number;
  killButton: number;
  statusLine: number;
  tileHeight: number;
  /** The height for the requests that wait below a task with a CPU cost. With 0, the tile shows their number. */
  queue: number;
  /** Between two network lines. */
  pitch: number;
  /** For scarce height. The cards also keep their width and their left edge, whatever the swarm runs. */
  isPinned?: true;
  /** Each tile takes the whole width of its card. */
  isList?: true;
  /** The role stands beside the node's name if it fits, and no line is reserved for notes. */
  hasLowHeader?: true;
  /** Names wrap and, if that is not enough, tiles go without their kill button. */
  squeezesNames?: true;
  /** Tiles are as narrow as their names on two lines, and fill one row after another. They have no kill button and share their wires. */
  isPacked?: true;
  /** The power button stands below the node's name, and neither the role nor a tile has an icon. */
  isNarrow?: true;
}

const large: Density = {
  name: 'large',
  task: 'tile',
  gap: 20,
  padding: 16,
  tileGap: 12,
  nodeName: 24,
  status: 18,
  taskName: 20,
  taskState: 16,
  label: 16,
  powerButton: 36,
  killButton: 32,
  statusLine: 25,
  tileHeight: 72,
  queue: 50,
  pitch: 28,
};

const normal: Density = {
  name: 'normal',
  task: 'tile',
  gap: 14,
  padding: 10,
  tileGap: 6,
  nodeName: 18,
  status: 14,
  taskName: 16,
  taskState: 13,
  label: 13,
  powerButton: 28,
  killButton: 24,
  statusLine: 18,
  tileHeight: 42,
  queue: 36,
  pitch: 18,
};

const small: Density = {
  ...normal,
  name: 'small',
  gap: 8,
  padding: 7,
  tileGap: 4,
  nodeName: 16,
  status: 13,
  taskName: 14,
  taskState: 12,
  powerButton: 26,
  statusLine: 16,
  tileHeight: 36,
  queue: 32,
  pitch: 16,
};

const chips: Density = {
  ...small,
  name: 'chips',
  task: 'chip',
  gap: 6,
  padding: 5,
  tileGap: 3,
  nodeName: 14,
  status: 12,
  taskName: 13,
  label: 12,
  powerButton: 24,
  statusLine: 15,
  tileHeight: 24,
  queue: 26,
  pitch: 15,
};

const low: Density = { ...chips, name: 'low', isPinned: true, gap: 5, padding: 4, tileGap: 2, pitch: 7, queue: 14 };
const list: Density = { ...low, name: 'list', isList: true };
const tight: Density = {
  ...low,
  name: 'tight',
  hasLowHeader: true,
  squeezesNames: true,
  tileGap: 1,
  taskName: 12,
  queue: 0,
};

/** Keeps up to twelve nodes in one row, where the height does not suffice for two. */
export const narrow: Density = {
  ...tight,
  name: 'narrow',
  hasLowHeader: undefined,
  isNarrow: true,
  isPacked: true,
  gap: 3,
  padding: 3,
  nodeName: 13,
  statusLine: 14,
};

/** Returns the height of a node's name and power button. */
export const titleHeightOf = ({ powerButton, isNarrow }: Density): number => powerButton * (isNarrow ? 2 : 1);

export const trayDensity: Density = { ...chips, taskName: 12 };

const asCells = (density: Density): Density => ({
  ...density,
  name: 'cells',
  task: 'cell',
  tileGap: 2,
  taskName: 12,
  queue: 0,
});

/** Returns true if one wire per network leaves a card's block of tiles, instead of one from each tile. */
export const sharesWires = ({ task, isPacked }: Density): boolean => task === 'cell' || isPacked === true;

const TOUCH_TARGET = 44;
/** In a lower picture, large cards would fit only until the first service is created. */
const LARGE_FROM = 480;
/** A lower picture shares the window with the terminal. */
export const LOW_BELOW = 300;

function forTouch(density: Density): Density {
  const tileHeight = density.task === 'cell' ? density.tileHeight : Math.max(density.tileHeight, TOUCH_TARGET);
  return { ...density, powerButton: TOUCH_TARGET, killButton: TOUCH_TARGET, tileHeight };
}

export interface Densities {
  /** Worth a second row of nodes. Like `compact`, roomiest first. */
  roomy: Density[];
  compact: Density[];
  /** The last that gives each task a button and its own wires. */
  tightest: Density;
  /** The last that shows task names. Null if tiles must suit a finger. */
  packed: Density | null;
  cells: Density;
}

export function densities(touch: boolean, height: number): Densities {
  if (touch) {
    // A one-line chip would be as tall as a tile at the size of a finger.
    const tightest = forTouch({ ...chips, task: 'tile', squeezesNames: true });
    return {
      roomy: [normal, small].map(forTouch),
      compact: [],
      tightest,
      packed: null,
      cells: forTouch(asCells(chips)),
    };
  }
  const tightest = tight;
  const packed: Density = { ...tightest, name: 'packed', isPacked: true };
  if (height < LOW_BELOW)
    return {
      roomy: [],
      compact: [list, low],
      tightest,
      packed,
      cells: asCells(tightest),
    };
  const roomy = [...(height >= LARGE_FROM ? [large] : []), normal, small];
  return { roomy, compact: [chips, low], tightest, packed, cells: asCells(chips) };
}

/** Returns the densities for a followed request, roomiest first. In all of them, the network lines are far enough apart to tell. */
export function followingDensities(height: number): Density[] {
  const tightest: Density = { ...tight, isPinned: undefined, pitch: chips.pitch, tileGap: chips.tileGap };
  return [...(height >= LARGE_FROM ? [large] : []), normal, small, chips, tightest];
}
