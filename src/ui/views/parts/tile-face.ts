/** Decides what fits on a tile (a task's box), its "face": first the name, then an unusual state, then the icon. */
import { t } from '@lingui/core/macro';
import { heldDataText } from '../../state/held-data.ts';
import { firstThatFits, rulerOf } from '../shared/fit-text.ts';
import type { Measure } from '../shared/geometry.ts';
import { wordsOf, wrapName } from '../shared/short-names.ts';
import { MIN_TARGET_SIZE, PROBES_WIDTH, SMALL_FONT_SIZE, TILE_SIZES, type TileSize } from './sizes.ts';
import type { Tile } from './tile.ts';

export interface TileFace {
  size: TileSize;
  /** The name, line by line. `type` is its font size. */
  lines: string[];
  type: number;
  /** `kind` shows the kind of image. `state` shows the state instead, because its text does not fit. */
  icon: 'kind' | 'state' | null;
  /** The state's text. Empty if none is needed or none fits. */
  state: string;
  /** Neither the state's text nor an icon fits, so the state's symbol takes the place of the absent kill button. */
  hasStateMark?: boolean;
  /** Whether the health check results, or the CPU bar, fit beside the state. */
  hasProbeRoom?: boolean;
  hasMeterRoom?: boolean;
}

const END_INSET = 5;
const METER_WIDTH = 64;

export const squareFace = ({ initial }: Tile): TileFace => ({
  size: 'square',
  lines: initial ? [initial] : [],
  type: SMALL_FONT_SIZE,
  icon: initial ? null : 'kind',
  state: '',
});

export const squareWidth = ({ initial }: Tile, measure: Measure): number =>
  Math.max(TILE_SIZES.square.height, Math.ceil(measure(initial, SMALL_FONT_SIZE, 700)) + 3);

/** Returns the width that a tile's version takes at its end, with its padding and margins. */
export const tagWidth = ({ tag }: Tile, measure: Measure): number =>
  tag ? Math.ceil(measure(tag, SMALL_FONT_SIZE, 700)) + 16 : 0;

/** Returns the width at which a tile of one line shows its icon and its name. */
export function lineTileWidth({ label }: Pick<Tile, 'label'>, measure: Measure): number {
  const { inset, icon, spacing } = TILE_SIZES.line;
  return Math.ceil(inset + icon + spacing + measure(label, SMALL_FONT_SIZE, 700) + END_INSET + 1);
}

/** Returns null if the name does not fit. `hasButton` reserves space for a kill button, even if there is none now. */
export function tileFace(
  tile: Tile,
  size: Exclude<TileSize, 'square'>,
  width: number,
  measure: Measure,
  hasButton = true,
): TileFace | null {
  const { inset, icon, spacing, type } = TILE_SIZES[size];
  const textWidthOf = (hasIcon: boolean, hasEnd: boolean): number =>
    width -
    (hasIcon ? inset + icon + spacing : END_INSET + 1) -
    Math.max(tagWidth(tile, measure), hasEnd ? MIN_TARGET_SIZE - 2 : END_INSET);
  // Try it with and without the icon. A missing state costs more than a second line, and the icon wins a tie.
  const faces = [true, false].flatMap((hasIcon): TileFace | [] => {
    const name = fitName(tile.label, textWidthOf(hasIcon, hasButton), size === 'large' ? type : null, measure);
    if (!name) return [];
    const nameWidth = size === 'line' ? measure(`${tile.label} · `, SMALL_FONT_SIZE, 700) : 0;
    const maxWidth = textWidthOf(hasIcon, hasButton && tile.canBeKilled) - nameWidth;
    return { size, ...name, icon: hasIcon ? 'kind' : null, ...fitState(tile, size, maxWidth, measure) };
  });
  const needsStateText = tile.look !== 'running' || (tile.version !== undefined && !tile.tag);
  const penaltyOf = ({ lines, state }: TileFace): number => lines.length + (needsStateText && !state ? 2 : 0);
  const [best] = faces.sort((a, b) => penaltyOf(a) - penaltyOf(b));
  if (!best) return null;
  if (!best.icon) return hasButton ? withoutIcon(best, tile) : best;
  return lacksState(best, tile) ? { ...best, icon: 'state' } : best;
}

const lacksState = ({ state }: TileFace, { look }: Tile): boolean => look !== 'running' && !state;

/** Takes the icon off a face that has space for a kill button. An icon stays if nothing else can show the state. */
export function withoutIcon(face: TileFace, tile: Tile): TileFace {
  if (!lacksState(face, tile)) return { ...face, icon: null };
  return tile.canBeKilled ? face : { ...face, icon: null, hasStateMark: true };
}

/** Fits a name into `maxWidth`, or returns null. Only a large tile has a `maxFontSize` and may use a second line. */
function fitName(
  label: string,
  maxWidth: number,
  maxFontSize: number | null,
  measure: Measure,
): Pick<TileFace, 'lines' | 'type'> | null {
  const type = [maxFontSize ?? SMALL_FONT_SIZE, SMALL_FONT_SIZE].find((one) => measure(label, one, 700) <= maxWidth);
  if (type) return { lines: [label], type };
  const fits = (line: string): boolean => measure(line, SMALL_FONT_SIZE, 700) <= maxWidth;
  const lines = maxFontSize && wordsOf(label).every(fits) ? wrapName(label, fits) : [];
  return lines.length === 2 ? { lines, type: SMALL_FONT_SIZE } : null;
}

function fitState(
  tile: Tile,
  size: TileSize,
  maxWidth: number,
  measure: Measure,
): Pick<TileFace, 'state' | 'hasProbeRoom' | 'hasMeterRoom'> {
  const isSteady = tile.look === 'running' && !tile.version && !tile.holds;
  const hasFailedProbe = tile.probes?.some((result) => result !== 'passed');
  if (tile.load && size === 'large' && isSteady && !hasFailedProbe && maxWidth >= METER_WIDTH)
    return { state: '', hasMeterRoom: true };
  const stateTextWithin = (width: number): string =>
    firstThatFits(stateTextsOf(tile), width, rulerOf(measure, SMALL_FONT_SIZE, 600)) ?? '';
  const besideProbes = stateTextWithin(maxWidth - PROBES_WIDTH);
  const hasProbeRoom = tile.probes !== undefined && maxWidth >= PROBES_WIDTH && (isSteady || besideProbes !== '');
  return { state: hasProbeRoom ? besideProbes : stateTextWithin(maxWidth), hasProbeRoom };
}

/** Returns the wordings of a tile's state, longest first. */
function stateTextsOf({ look, states: all, isPlain, version, tag, generation, isNews, holds, image }: Tile): string[] {
  if (tag && look === 'running') return holds ? [heldDataText(holds)] : [];
  // A replacement says that it is new, because a task never moves.
  const plainStates = isPlain && generation === 'new' ? [t`new`] : [];
  const states = isNews && look === 'running' ? [t`new`] : isPlain ? plainStates : all;
  // A replaced task that still runs is shortened to "old copy", because "Running" would also fit its replacement.
  if (look === 'stranded') return [all[0]!, t`old copy`, t`old`];
  if (look !== 'running') {
    // A failed task shows its whole image if that fits, because the fault may be in the name and not in the tag.
    const imageNames = version && look === 'failed' ? [image, image.replace(/^.*:/, ':')] : [];
    const versions = version && !tag ? [...imageNames, version] : [];
    return [...versions.flatMap((one) => states.map((state) => `${one} · ${state}`)), ...states];
  }
  const held = holds ? [heldDataText(holds)] : [];
  const both = held.flatMap((data) => states.map((state) => `${state}, ${data}`));
  // If only one fits, the version during an update wins over the stored data, and the data over the state.
  return version ? [...held.map((data) => `${version}, ${data}`), version] : [...both, ...held, ...states];
}
