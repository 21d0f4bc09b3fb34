/** Moves the cards of a followed request into the boxes that the nodes had before, so that following it moves no node. */
import type { Card, Layout } from './layout.ts';

/** Returns null if the cards of `own` stand in other columns than those of `frame`, or do not fit above its network lines. */
export function withinFrame(own: Layout, frame: Layout): Layout | null {
  const rows = new Map(frame.rows.map((row) => [row, { ...row, band: null }]));
  const cards = new Map<string, Card>();
  for (const [name, card] of own.cards) {
    const before = frame.cards.get(name);
    if (!before || before.box.x !== card.box.x || before.box.w !== card.box.w) return null;
    const row = rows.get(before.row)!;
    const shift = before.box.y - card.box.y;
    const hasLines = own.model.networks.every(({ id }) => row.lines.has(id));
    if (!hasLines || card.filledTo + shift > Math.min(row.bottom, ...row.lines.values())) return null;
    cards.set(name, {
      ...card,
      box: before.box,
      row,
      tiles: card.tiles.map((tile) => ({ ...tile, box: { ...tile.box, y: tile.box.y + shift } })),
      filledTo: card.filledTo + shift,
      ports: card.ports.map((port) => ({ ...port, y: row.bottom })),
    });
  }
  return { ...frame, model: own.model, rows: [...rows.values()], cards, tray: null, openLeader: null };
}
