/** Sizes of the diagram's parts at each density. Pairs are a minimum and a maximum. */
import type { Density } from './types.ts';

export type Range = readonly [number, number];

export interface Metrics {
  readonly boxWidth: Range;
  readonly narrowWidth: Range;
  readonly gutter: Range;
  readonly boxHeight: number;
  /** 0: volumes are shown inside the box. */
  readonly volumeHeight: number;
  /** Between a box and the edge of its innermost area. */
  readonly padding: number;
  /** Above the boxes, for the name of a network. */
  readonly header: number;
  /** Between the top or bottom edges of two overlapping areas. */
  readonly stagger: number;
  /** Between two parallel arrows that run between rows. */
  readonly lanePitch: number;
  readonly rowGap: number;
  readonly groupGap: number;
}

export const densities: readonly Density[] = ['large', 'full', 'compact', 'tiny'];

export const metricsOf: Readonly<Record<Density, Metrics>> = {
  large: {
    boxWidth: [140, 240],
    narrowWidth: [124, 170],
    gutter: [70, 220],
    boxHeight: 140,
    volumeHeight: 28,
    padding: 14,
    header: 42,
    stagger: 18,
    lanePitch: 28,
    rowGap: 24,
    groupGap: 32,
  },
  full: {
    boxWidth: [104, 216],
    narrowWidth: [112, 140],
    gutter: [66, 104],
    boxHeight: 92,
    volumeHeight: 28,
    padding: 12,
    header: 40,
    stagger: 18,
    lanePitch: 22,
    rowGap: 14,
    groupGap: 20,
  },
  compact: {
    boxWidth: [92, 190],
    narrowWidth: [76, 120],
    gutter: [64, 100],
    boxHeight: 60,
    volumeHeight: 20,
    padding: 8,
    header: 24,
    stagger: 6,
    lanePitch: 14,
    rowGap: 10,
    groupGap: 12,
  },
  tiny: {
    boxWidth: [88, 180],
    narrowWidth: [72, 110],
    gutter: [64, 100],
    boxHeight: 28,
    volumeHeight: 0,
    padding: 5,
    header: 19,
    stagger: 3,
    lanePitch: 9,
    rowGap: 8,
    groupGap: 2,
  },
};

/** Height of the name of a network or a stack. */
export const NAME_HEIGHT = 18;
/** Height of an arrow's label, which is a button. */
export const LABEL_HEIGHT = 24;
/** Between the side edges of two areas that begin or end at the same column. */
export const AREA_INSET = 5;
/** Between two parallel arrows in a gutter. */
export const TRACK_PITCH = 7;
/** The width of a network's mark, with the space after it. */
export const MARK_PITCH = 14;
/** In a narrower container, areas run from top to bottom. */
export const LEAST_WIDTH_ACROSS = 520;
