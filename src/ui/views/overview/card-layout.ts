/** Lays out the inside of one node card: how its header wraps, and the grid of its tiles. */
import { t } from '@lingui/core/macro';
import type { Density } from './density.ts';
import type { Box, Measure } from './geometry.ts';
import type { NodeModel } from './model.ts';
import type { Tile } from './tiles.ts';

export interface PlacedTile {
  tile: Tile;
  box: Box;
  /** The wording of its state that fits; empty if none does. */
  state: string;
  /** Empty if there is no room for it. */
  image: string;
}

/** Where the power button has room for its word, seen from its icon. */
export type ButtonLabel = 'beside' | 'below' | 'none';

/** Font size of a word below the icon. */
export const LABEL_BELOW = 12;

/** Below the icon there is room only for a translation's shortest word. */
export function powerWord(power: boolean, label: ButtonLabel): string {
  if (label !== 'below') return power ? t`Kill` : t`Start`;
  return power ? t({ message: 'Kill', context: 'node button' }) : t({ message: 'Start', context: 'node button' });
}

export interface CardPlan {
  node: NodeModel;
  buttonLabel: ButtonLabel;
  statusLines: number;
  columns: number;
  rows: number;
  tileWidth: number;
  /** Space to the left of each column, for the wires of stacked tiles. */
  gutter: number;
}

/** Distance between two wires in a gutter. */
export const WIRE_PITCH = 4;
/** Horizontal padding of a tile's text. */
export const tileInset = ({ padding }: Density): number => Math.min(12, padding);
/** A longer name is shortened with an ellipsis, so that one name cannot push the whole cluster out of the cards. */
const LONGEST_NAME_EM = 13;

/** Returns null if the node's name, its button or one of its tiles does not fit into `width`. */
export function planCard(node: NodeModel, width: number, density: Density, measure: Measure): CardPlan | null {
  const { padding, tileGap, nodeName, status, powerButton } = density;
  const inner = width - 2 * padding;
  const nameWidth = Math.min(measure(node.name, nodeName, 700), LONGEST_NAME_EM * nodeName);
  if (nameWidth + 4 + powerButton > inner) return null;
  const word = (label: ButtonLabel, size: number): number =>
    Math.max(...[true, false].map((power) => measure(powerWord(power, label), size, 600)));
  const fitsBelow = powerButton >= 3 * LABEL_BELOW && word('below', LABEL_BELOW) <= powerButton - 2;

  const narrowest = Math.max(1, ...node.tiles.map((tile) => tileWidthOf(tile, density, measure)));
  const columnsWith = (gutter: number) => Math.floor((inner + tileGap) / (narrowest + gutter + tileGap));
  const wires = density.task === 'cell' ? 0 : new Set(node.tiles.flatMap(({ networks }) => networks)).size;
  const gutter = node.tiles.length > columnsWith(0) && wires > 0 ? wires * WIRE_PITCH + 3 : 0;
  const columns = columnsWith(gutter);
  if (columns < 1) return null;
  const widest = density.task === 'cell' ? narrowest : Math.max(narrowest, density.taskName * 8);

  const iconWidth = status + 5;
  const hasRoleIcon = node.hasTimer || node.tone === 'leader' || node.tone === 'laptop';
  const lines = (text: string, hasIcon: boolean) => lineCount(text, inner - (hasIcon ? iconWidth : 0), status, measure);
  const noteLines = node.notes.reduce((sum, note) => sum + (note.icon ? 1 : lines(note.text, false)), 0);
  return {
    node,
    buttonLabel: nameWidth + word('beside', status) + status + 30 <= inner ? 'beside' : fitsBelow ? 'below' : 'none',
    // One line is reserved for notes, so that tiles do not jump when a countdown appears.
    statusLines: lines(node.role, hasRoleIcon) + Math.max(1, noteLines),
    columns,
    rows: Math.ceil(node.tiles.length / columns),
    tileWidth: Math.floor(Math.min(widest, (inner + tileGap) / columns - tileGap - gutter)),
    gutter,
  };
}

/** Returns the narrowest width at which a tile shows its whole name and its button. */
export function tileWidthOf({ label, initial }: Tile, density: Density, measure: Measure): number {
  const { task, taskName, killButton, tileHeight } = density;
  if (task === 'cell') return Math.max(tileHeight, Math.ceil(measure(initial, taskName, 700)) + 4);
  const name = Math.min(measure(label, taskName, 700), LONGEST_NAME_EM * taskName);
  return Math.ceil(Math.max(name + tileInset(density) + killButton + 1, task === 'tile' ? taskName * 5.4 : 0));
}

/** Places the tiles row by row from the point `x`, `y`. */
export function placeTiles(plan: CardPlan, x: number, y: number, density: Density, measure: Measure): PlacedTile[] {
  const { columns, tileWidth, gutter } = plan;
  const { tileGap, tileHeight } = density;
  return plan.node.tiles.map((tile, index) => {
    const box = {
      x: x + gutter + (index % columns) * (gutter + tileWidth + tileGap),
      y: y + Math.floor(index / columns) * (tileHeight + tileGap),
      w: tileWidth,
      h: tileHeight,
    };
    const room = tileWidth - tileInset(density) - 3;
    const hasLine = density.name === 'large' && !tile.states.includes(tile.image);
    const image = hasLine && measure(tile.image, density.taskState, 400) <= room ? tile.image : '';
    return { tile, box, state: stateThatFits(tile, tileWidth, density, measure), image };
  });
}

function stateThatFits(tile: Tile, width: number, density: Density, measure: Measure): string {
  const { task, taskName, taskState, killButton, tileHeight } = density;
  if (task === 'cell') return '';
  const isButtonBeside = tile.canBeKilled && killButton > tileHeight * 0.7;
  const beside = task === 'chip' ? measure(tile.label, taskName, 700) + 6 : 0;
  const room = width - tileInset(density) - beside - (isButtonBeside ? killButton : 3);
  return tile.states.find((state) => measure(state, taskState, 400) <= room) ?? '';
}

/** Counts the lines of a text that wraps between words. */
function lineCount(text: string, width: number, size: number, measure: Measure): number {
  let lines = 1;
  let line = '';
  for (const word of text.split(' ')) {
    const longer = line ? `${line} ${word}` : word;
    const wraps = line !== '' && measure(longer, size, 600) > width;
    if (wraps) lines++;
    line = wraps ? word : longer;
  }
  return lines;
}
