/** The places for each network's name: to the left of its line, or else on it. */

import { t } from '@lingui/core/macro';
import type { Measure } from '../../canvas/geometry.ts';
import type { Layout, Row } from '../layout/layout.ts';
import { VIP_WIDTH, vipX } from '../layout/ports.ts';
import { wireOf } from '../layout/routes.ts';
import type { NetworkModel } from '../model/model.ts';
import type { Wish, Wording } from './label.ts';

const PADDING = 4;
const STEP = 4;
/** The padlock with its margins, in font sizes. */
const LOCK_WIDTH = 1.5;

export const networkNames = (layout: Layout, measure: Measure): Wish[] =>
  layout.rows.flatMap((row) =>
    // The lowest line has the fewest places, between the ports.
    layout.model.networks
      .toReversed()
      .map((network): Wish => ({ kind: 'network', of: network.id, places: placesOf(network, row, layout, measure) })),
  );

function* placesOf(network: NetworkModel, row: Row, layout: Layout, measure: Measure): Generator<Wording> {
  const { density, left, right, hasNameColumn } = layout;
  const { id, label: text, isEncrypted } = network;
  const [h, y] = [density.label, row.lines.get(id) ?? 0];
  const mark = isEncrypted && !hasNameColumn ? LOCK_WIDTH * h + measure(t`encrypted`, h, 700) : 0;
  const w = measure(text, h, 700) + mark + 2 * PADDING;
  if (hasNameColumn) yield { text, x: left - 14 - w, y: y - h / 2, w, h };
  const cards = [...layout.cards.values()].filter((card) => card.row === row);
  const wires = cards
    .flatMap((card) =>
      card.tiles.flatMap((one) => one.tile.networks.map((to) => wireOf(layout, card, one, to)?.at(-1))),
    )
    .flatMap((end) => (end && end.y >= y ? end.x : []))
    .concat(cards.flatMap(({ ports }) => ports.map(({ x }) => x)));
  const along = Array.from({ length: (right - left - w) / STEP }, (_, index) => left + (index + 1) * STEP).filter((x) =>
    row.shores.some(({ box }) => x >= box.x && x + w <= box.x + box.w),
  );
  const isClear = (x: number, others: number[], by: number): boolean =>
    others.every((other) => other < x - by || other > x + w + by);
  const clearOfVips = along.filter((x) => isClear(x, cards.map(vipX), VIP_WIDTH / 2));
  const clearOfWires = clearOfVips.filter((x) => isClear(x, wires, STEP));
  for (const x of [...clearOfWires, ...clearOfVips]) yield { text, x, y: y - h / 2, w, h };
  // Between dense lines, a name may have to stand a little off its own.
  for (const shift of [0, 2, -2, -5]) for (const x of along) yield { text, x, y: y - h / 2 + shift, w, h };
}
