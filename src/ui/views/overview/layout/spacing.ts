/** Decides the vertical distances: the lanes for messages above the rows of cards, and the parts of each card. */
import type { Density } from './density.ts';

export interface Spacing {
  /** Added to each lane. */
  extraLane: number;
  /** From the tiles to the network lines, between those, and from them to the card's lower edge. */
  aboveLines: number;
  pitch: number;
  belowLines: number;
  /** From the card's lower edge to the client line, and from the last of those to the picture's edge. */
  clientLine: number;
  foot: number;
}

interface Content {
  rows: number;
  networks: number;
  hasPorts: boolean;
  /** The lanes may grow by this much. */
  laneGrowth: number;
}

/** The client line meets the Clients box this far above the picture's lower edge. */
export const CLIENT_INSET = 22;
export const PINNED_CLIENT_INSET = 11;
/** From a zone's frame to its cards. */
export const ZONE_MARGIN = 4;

/**
 * Heights of a lane. A `full` one holds the labels of an election. `arcs` and `sessions` are for further rows with and
 * without managers. A `squeezed` one holds one label, and is used only if the cards would otherwise not fit.
 * Further rows of workers then have room only for their `badges`.
 */
export const LANE = { most: 280, ample: 150, full: 110, arcs: 56, sessions: 42, squeezed: 27, badges: 12 } as const;

/** The lane above a single row depends on the height alone, so that the nodes' buttons hold still whatever they run. */
export const laneFor = (height: number): number =>
  Math.round(Math.max(LANE.squeezed, Math.min(LANE.most, height * 0.32)));

/** Cards take only a little of the `spare` height. The rest lies between them and the client line, where requests travel. */
export function spacingOf(density: Density, { rows, networks, hasPorts, laneGrowth }: Content, spare: number): Spacing {
  const { isPinned, label, padding, pitch } = density;
  let rest = spare / Math.max(1, rows);
  /** Adds up to `most` pixels to each of `count` distances, out of `share` of what is left. */
  const spend = (count: number, most: number, share = 0.5): number => {
    const each = count === 0 ? 0 : Math.floor(Math.max(0, Math.min(most, (rest * share) / count)));
    rest -= each * count;
    return each;
  };
  const ports = Number(hasPorts);
  return {
    extraLane: spend(1, laneGrowth, 0.75),
    pitch: pitch + spend(networks, 9, 0.7),
    belowLines: !hasPorts ? padding : isPinned ? 7 + spend(1, 6) : label + 2,
    aboveLines: 1 + spend(1, label),
    foot: isPinned ? 2 + spend(ports, PINNED_CLIENT_INSET - 2) : hasPorts ? CLIENT_INSET : 6,
    clientLine: hasPorts ? (isPinned ? 12 : label + 8) + spend(1, 16, 1) : 4,
  };
}

/** For a followed request, the networks get the `spare` height. The room for its label comes last, so a card's new line takes from that. */
export function followingSpacing({ label, pitch }: Density, { rows, networks }: Content, spare: number): Spacing {
  const each = spare / Math.max(1, rows);
  const wider = Math.floor(Math.min(pitch - 6, (each * 0.7) / (networks + 1)));
  return {
    extraLane: 0,
    pitch: pitch + 4 + wider,
    belowLines: label + 4,
    clientLine: label + 14 + wider,
    foot: CLIENT_INSET,
    aboveLines: 2 * label + Math.floor(Math.min(12 * label, each - wider * (networks + 1))),
  };
}
