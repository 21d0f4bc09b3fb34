/** Places a service's tasks in its box, at the largest size that fits. The box names the service, so a tile names its node. */
import { t } from '@lingui/core/macro';
import type { Box } from '../../state/geometry.ts';
import type { Measure } from '../canvas/geometry.ts';
import { SMALL_TYPE, TILE_SIZES } from '../parts/sizes.ts';
import { squareFace, squareWidth, type TileFace, tileFace } from '../parts/tile-face.ts';
import type { HostedTile } from './hosted-tiles.ts';

export interface PlacedTile {
  readonly tile: HostedTile;
  readonly face: TileFace;
  readonly box: Box;
}

export interface PlacedTiles {
  readonly placed: readonly PlacedTile[];
  /** The number of tasks without a place. Their count follows the last square. */
  readonly more: number;
}

/** Longest first. A task without a node keeps its own name. */
const labelsOf = ({ label, host }: HostedTile): string[] =>
  host === null ? [label, label, t`New task`] : [t`${label} on ${host}`, t`on ${host}`, host];

/** A box that is wide and low has its lines side by side. */
const LEAST_COLUMN = 100;

export function placeTiles(tiles: readonly HostedTile[], width: number, height: number, measure: Measure): PlacedTiles {
  const placed = inRows(tiles, width, height, measure);
  return placed ? { placed, more: 0 } : asSquares(tiles, width, height, measure);
}

function inRows(
  tiles: readonly HostedTile[],
  width: number,
  height: number,
  measure: Measure,
): PlacedTile[] | undefined {
  const rowsOf = ({ height: h, gap }: { height: number; gap: number }): number =>
    Math.floor((height + gap) / (h + gap));
  const size = tiles.length <= rowsOf(TILE_SIZES.large) ? 'large' : 'line';
  const { height: h, gap } = TILE_SIZES[size];
  const columns = Math.ceil(tiles.length / rowsOf(TILE_SIZES[size]));
  const w = Math.floor((width + gap) / columns) - gap;
  if (columns > 1 && w < LEAST_COLUMN) return undefined;
  const choices = [0, 1, 2].map((wording) =>
    tiles.flatMap((tile, index): PlacedTile | [] => {
      const face = tileFace({ ...tile, label: labelsOf(tile)[wording]! }, size, w, measure, tile.side !== undefined);
      const [x, y] = [(index % columns) * (w + gap), Math.floor(index / columns) * (h + gap)];
      return face?.lines.length === 1 ? { tile, face: { ...face, type: SMALL_TYPE }, box: { x, y, w, h } } : [];
    }),
  );
  // A word on a task's state is worth more than its icon, and that more than a longer name.
  const told = (choice: readonly PlacedTile[]): number =>
    choice.reduce((sum, { face }) => sum + (face.state ? 2 : 0) + (face.icon ? 1 : 0), 0);
  return choices.filter(({ length }) => length === tiles.length).sort((a, b) => told(b) - told(a))[0];
}

function asSquares(tiles: readonly HostedTile[], width: number, height: number, measure: Measure): PlacedTiles {
  const { height: h, gap } = TILE_SIZES.square;
  const w = Math.max(...tiles.map((tile) => squareWidth(tile, measure)));
  const columns = Math.floor((width + gap) / (w + gap));
  const room = columns * Math.floor((height + gap) / (h + gap));
  const isUsual = ({ look }: HostedTile): number => Number(look === 'running');
  // The count takes the place of two squares, and the tasks in trouble keep theirs.
  const shown =
    tiles.length <= room ? tiles : tiles.toSorted((a, b) => isUsual(a) - isUsual(b)).slice(0, Math.max(0, room - 2));
  const placed = shown.map((tile, index) => ({
    tile,
    face: squareFace(tile),
    box: { x: (index % columns) * (w + gap), y: Math.floor(index / columns) * (h + gap), w, h },
  }));
  return { placed, more: tiles.length - shown.length };
}
