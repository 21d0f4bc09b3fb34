/** The sizes of the Overview's parts at each density, in pixels. The layout takes the roomiest density that fits. */

export interface Density {
  name: 'large' | 'normal' | 'small' | 'chips' | 'cells';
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
  /** Height of the Raft band above the managers. */
  band: number;
  /** Between two network lines. */
  pitch: number;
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
  tileHeight: 92,
  band: 96,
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
  tileHeight: 48,
  band: 60,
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
  tileHeight: 40,
  band: 54,
  pitch: 16,
};

export const chips: Density = {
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
  band: 48,
  pitch: 15,
};

const cells: Density = { ...chips, name: 'cells', task: 'cell', tileGap: 2, taskName: 12 };

const TOUCH_TARGET = 44;
/** In a lower picture, large cards would fit only until the first service is created. */
const LARGE_FROM = 480;

function forTouch(density: Density): Density {
  const tileHeight = density.task === 'cell' ? density.tileHeight : Math.max(density.tileHeight, TOUCH_TARGET);
  return { ...density, powerButton: TOUCH_TARGET, killButton: TOUCH_TARGET, tileHeight };
}

/** Returns the densities that show task names, roomiest first, and the one that does not. */
export function densities(touch: boolean, height: number): { named: Density[]; cells: Density } {
  // A one-line chip would be as tall as a tile at the size of a finger.
  if (touch)
    return { named: [normal, small, { ...chips, task: 'tile' as const }].map(forTouch), cells: forTouch(cells) };
  return { named: [...(height >= LARGE_FROM ? [large] : []), normal, small, chips], cells };
}
