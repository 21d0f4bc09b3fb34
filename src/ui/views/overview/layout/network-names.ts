/** Finds a place on each network's line for its name. */
import { t } from '@lingui/core/macro';
import type { Box } from '../../../state/geometry.ts';
import type { Measure } from '../../canvas/geometry.ts';
import type { Layout, Row } from './layout.ts';
import { portWidthOf } from './ports.ts';
import { wireOf } from './routes.ts';

type Span = readonly [start: number, end: number];

const NAME_PADDING = 4;
const CLEARANCE = 6;
/** The padlock with its margins, in font sizes. */
const LOCK_WIDTH = 1.5;

/**
 * Returns the box of each name in a row, by network id. A name keeps clear of the ports and of the names on nearby
 * lines, and also of the wires if there is room.
 */
export function nameBoxes(layout: Layout, row: Row, measure: Measure): Map<string, Box> {
  const { model, density, left, right } = layout;
  const cards = [...layout.cards.values()].filter((card) => card.row === row);
  const around = (x: number, width: number): Span => [x - width / 2, x + width / 2];
  const ports = cards.flatMap(({ port, portLabel, hostPort, hostPortLabel }) => [
    ...(portLabel ? [around(port.x, portWidthOf(portLabel, density))] : []),
    ...(hostPortLabel ? [around(hostPort.x, portWidthOf(hostPortLabel, density))] : []),
  ]);
  const wires = cards.flatMap((card) =>
    card.tiles.flatMap((placed) =>
      placed.tile.networks.flatMap((id) => wireOf(layout, card, placed, id)?.at(-1) ?? []),
    ),
  );
  // No request passes to the right of a short row.
  const underCards: Span = [left, Math.max(left, ...cards.map(({ box }) => box.x + box.w))];
  const names: { id: string; y: number; span: Span }[] = [];
  for (const { id, label, position, isEncrypted } of model.networks) {
    const y = row.lines.get(id) ?? 0;
    const mark = isEncrypted ? LOCK_WIDTH * density.label + measure(t`encrypted`, density.label, 700) : 0;
    const width = measure(label, density.label, 700) + mark + 2 * NAME_PADDING;
    const neighbours = names.filter((name) => y - name.y < density.label + 3).map(({ span }) => span);
    const touchesPorts = row.bottom - y < density.label + (density.isPinned ? 3 : 7);
    const texts = [...neighbours, ...(position === 'ingress' || touchesPorts ? ports : [])];
    const crossings = wires.filter((end) => end.y >= y).map(({ x }) => around(x, 4));
    const firstFree = (taken: readonly Span[]): number | undefined =>
      [left, ...taken.map(([, end]) => end)]
        .map((edge) => edge + CLEARANCE)
        .sort((a, b) => a - b)
        .find((x) => x + width <= right && taken.every(([start, end]) => end <= x || x + width + 2 <= start));
    const x =
      firstFree([...texts, underCards]) ??
      firstFree([...texts, ...crossings]) ??
      firstFree(texts) ??
      firstFree(neighbours) ??
      left;
    names.push({ id, y, span: [x, x + width] });
  }
  const h = density.label;
  return new Map(
    names.map(({ id, y, span: [start, end] }) => [id, { x: Math.round(start), y: y - h / 2, w: end - start, h }]),
  );
}
