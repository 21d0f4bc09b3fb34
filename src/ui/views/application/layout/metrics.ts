/** The sizes of the Application diagram's parts, in CSS pixels. */

export type Density = 'large' | 'full' | 'compact' | 'tiny';

export interface Metrics {
  readonly density: Density;
  /** A box is at least this wide, and grows if there is room. */
  readonly boxWidth: number;
  readonly boxHeight: number;
  /** A box with volumes is higher by this line. If it is 0, an icon beside the name stands for them. */
  readonly volumeHeight: number;
  /** The space between two rows, and between a box and the edge of its innermost area. */
  readonly padding: number;
}

/** The sizes that the layout can choose from, largest first. */
export const SIZES: readonly Metrics[] = [
  { density: 'large', boxWidth: 140, boxHeight: 146, volumeHeight: 18, padding: 14 },
  { density: 'full', boxWidth: 122, boxHeight: 92, volumeHeight: 18, padding: 12 },
  { density: 'full', boxWidth: 122, boxHeight: 92, volumeHeight: 0, padding: 10 },
  { density: 'compact', boxWidth: 92, boxHeight: 60, volumeHeight: 0, padding: 4 },
  { density: 'tiny', boxWidth: 72, boxHeight: 36, volumeHeight: 0, padding: 4 },
  { density: 'tiny', boxWidth: 72, boxHeight: 28, volumeHeight: 0, padding: 4 },
];

/** The height of a title, a network's name or an arrow's label. All of them can be buttons. */
export const LABEL_HEIGHT = 24;
/** The width of a network's mark, with the space after it. */
export const MARK_PITCH = 14;
/** An arrow's head and its label keep this distance from each other. */
export const ARROWHEAD_CLEARANCE = 10;
