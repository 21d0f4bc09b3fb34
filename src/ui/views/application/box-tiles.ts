/** Places the tiles of a service's tasks in its box. The box already names the service, so a tile names its node. */
import { t } from '@lingui/core/macro';
import type { Box } from '../../state/geometry.ts';
import { type FilledArea, fillArea } from '../parts/columns/fill.ts';
import { namedLayouts, type PlacedTile } from '../parts/columns/tiles.ts';
import { SMALL_FONT_SIZE, TILE_SIZES } from '../parts/sizes.ts';
import type { Measure } from '../shared/geometry.ts';
import type { HostedTile } from './hosted-tiles.ts';

/** Returns a tile's three possible labels, longest first. A task without a node keeps its own name. */
const labelsOf = ({ label, host }: HostedTile): string[] =>
  host === null ? [label, label, t`New task`] : [t`${label} on ${host}`, t`on ${host}`, host];

/** Rates a placement: a wrapped name costs most, and a visible state counts more than an icon. */
const scoreOf = (placed: readonly PlacedTile[]): number =>
  placed.reduce((sum, { face }) => sum + (face.state ? 2 : 0) + (face.icon ? 1 : 0) - 4 * face.lines.length, 0);

/** Tries each wording of the labels and keeps the best placement. If none fits, it falls back to `fillArea`. */
export function placeTiles(
  tiles: readonly HostedTile[],
  box: Box,
  measure: Measure,
  alwaysShown: readonly string[] = [],
): Pick<FilledArea, 'tiles' | 'headings'> {
  const room = { box, rails: 0, isSideways: tiles.length > 1 && box.h < 2 * TILE_SIZES.line.height, measure };
  const choices = [0, 1, 2].flatMap((wording) => {
    for (const layOut of namedLayouts(tiles.map((tile) => ({ ...tile, label: labelsOf(tile)[wording]! })))) {
      const placed = layOut(room);
      if (placed) return [placed.map((one) => ({ ...one, face: { ...one.face, type: SMALL_FONT_SIZE } }))];
    }
    return [];
  });
  const [best] = choices.sort((a, b) => scoreOf(b) - scoreOf(a));
  return best ? { tiles: best, headings: [] } : fillArea(tiles, [room], 0, alwaysShown);
}
