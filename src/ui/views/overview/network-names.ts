/** Finds a place on each network's line for its name. */
import type { Measure } from './geometry.ts';
import type { Layout, Row } from './layout.ts';
import { portWidthOf } from './ports.ts';
import { wireOf } from './routes.ts';

type Span = readonly [start: number, end: number];

const NAME_PADDING = 4;
const CLEARANCE = 6;

/**
 * Returns the left edge of each name in a row, by network id. A name keeps clear of the ports and of the names on nearby
 * lines, and also of the wires if there is room.
 */
export function nameSpots(layout: Layout, row: Row, measure: Measure): Map<string, number> {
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
  const names: { id: string; y: number; span: Span }[] = [];
  for (const { id, label, position } of model.networks) {
    const y = row.lines.get(id) ?? 0;
    const width = measure(label, density.label, 700) + 2 * NAME_PADDING;
    const texts = [
      ...names.filter((name) => y - name.y < density.label + 3).map(({ span }) => span),
      ...(position === 'ingress' || row.bottom - y < 2 * density.label ? ports : []),
    ];
    const crossings = wires.filter((end) => end.y >= y).map(({ x }) => around(x, 4));
    const firstFree = (taken: readonly Span[]): number | undefined =>
      [left, ...taken.map(([, end]) => end)]
        .map((edge) => edge + CLEARANCE)
        .sort((a, b) => a - b)
        .find((x) => x + width <= right && taken.every(([start, end]) => end <= x || x + width + 2 <= start));
    const x = firstFree([...texts, ...crossings]) ?? firstFree(texts) ?? left;
    names.push({ id, y, span: [x, x + width] });
  }
  return new Map(names.map(({ id, span }) => [id, Math.round(span[0])]));
}
