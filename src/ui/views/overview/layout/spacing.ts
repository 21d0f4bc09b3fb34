/** Decides the vertical distances in a row of cards, and shares out the height that is left over. */
import type { CardPlan } from './card-layout.ts';
import type { Density } from './density.ts';

export interface Spacing {
  /** Above the first row, and below the last client line. */
  start: number;
  foot: number;
  band: number;
  tileGap: number;
  /** From the tiles to the network lines, between those, and from them to the card's lower edge. */
  aboveLines: number;
  pitch: number;
  belowLines: number;
  /** From the card's lower edge to the client line. */
  clientLine: number;
}

interface Content {
  networks: number;
  hasPorts: boolean;
}

/** The client line meets the Clients box this far above the picture's lower edge. */
export const CLIENT_INSET = 22;
export const PINNED_CLIENT_INSET = 11;
/** From a zone's frame to its cards. */
export const ZONE_MARGIN = 4;
const MARGIN = 6;
const PINNED_FOOT = 2;
/** Pinned cards spend spare height on their lines and gaps up to these sizes. */
const PINNED_MOST = { pitch: 16, extraGap: 3, extraClient: 6 } as const;

export function spacingOf(density: Density, rows: readonly CardPlan[][], content: Content, spare: number): Spacing {
  const perRow = spare / Math.max(1, rows.length);
  return density.isPinned ? pinned(density, rows, content, perRow) : centred(density, rows.length, content, perRow);
}

function centred(density: Density, rows: number, { networks, hasPorts }: Content, spare: number): Spacing {
  const extraBand = Math.floor(Math.min(spare * 0.3, density.band * 0.5));
  const extraPitch = Math.floor(Math.min((spare * 0.3) / Math.max(1, networks), density.pitch * 0.6));
  const extraClient = Math.floor(Math.min(spare * 0.1, 16));
  const rest = spare - extraBand - extraPitch * networks - extraClient;
  const aboveLines = Math.floor(Math.min(rest, density.tileHeight * 2));
  return {
    start: MARGIN + Math.floor(((rest - aboveLines) * rows) / 2),
    foot: hasPorts ? CLIENT_INSET : MARGIN,
    band: density.band + extraBand,
    tileGap: density.tileGap,
    aboveLines,
    pitch: density.pitch + extraPitch,
    belowLines: hasPorts ? density.label + 2 : density.padding,
    clientLine: hasPorts ? density.label + 12 + extraClient : 4,
  };
}

function pinned(
  density: Density,
  rows: readonly CardPlan[][],
  { networks, hasPorts }: Content,
  spare: number,
): Spacing {
  let rest = spare;
  /** Adds up to `most` pixels to each of `count` distances, out of half of what is left. */
  const spend = (count: number, most: number): number => {
    const each = count === 0 ? 0 : Math.floor(Math.min(most, rest / 2 / count));
    rest -= each * count;
    return each;
  };
  const extraPitch = spend(networks, PINNED_MOST.pitch - density.pitch);
  const tileRows = Math.max(1, ...rows.flat().map((card) => card.rows.length));
  // A wider gap would also widen a grid of several columns.
  const isOneColumn = rows.flat().every(({ columns, node }) => columns === 1 || node.tiles.length < 2);
  const extraGap = spend(isOneColumn ? tileRows + 1 : 0, PINNED_MOST.extraGap);
  const extraFoot = spend(hasPorts ? 1 : 0, PINNED_CLIENT_INSET - PINNED_FOOT);
  const extraClient = spend(hasPorts ? 2 : 0, PINNED_MOST.extraClient);
  return {
    start: 1,
    foot: PINNED_FOOT + extraFoot,
    band: density.band,
    tileGap: density.tileGap + extraGap,
    aboveLines: 1 + Math.floor(rest),
    pitch: density.pitch + extraPitch,
    belowLines: hasPorts ? 7 + extraClient : density.padding,
    clientLine: hasPorts ? 12 + extraClient : 0,
  };
}
