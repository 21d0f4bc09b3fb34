/** The labels of the lane that stand still: the titles of Raft and of the islands, crosses, and the names of new marks. */
import { t } from '@lingui/core/macro';
import type { Box } from '../../../state/geometry.ts';
import { lengthOf, type Measure, type Polyline, pointAlong } from '../../canvas/geometry.ts';
import { around } from '../../canvas/labels/place-labels.ts';
import type { Layout } from '../layout/layout.ts';
import { breakOn, raftRoute, riftsOf, sessionRoute } from '../layout/routes.ts';
import { LANE } from '../layout/spacing.ts';
import type { Wish, Wording } from './label.ts';

export const CROSS_SIZE = 10;
const BUTTON = { size: 13, frame: 20, height: 24 } as const;

export function laneLabels(layout: Layout, measure: Measure): Wish[] {
  const crosses = (layout.model.raft?.links ?? []).flatMap(({ from, to, broken }): Wish | [] => {
    const line = broken && raftRoute(layout, from, to);
    if (!line) return [];
    const places = along(line, breakOn(layout, line), { text: '', w: CROSS_SIZE, h: CROSS_SIZE });
    return { kind: 'cross', of: `${from} ${to}`, places };
  });
  return [...titles(layout, measure), ...restoreButton(layout, measure), ...crosses, ...markNames(layout, measure)];
}

/** Yields places that are centred on a line, or `lift` above it, starting at `share` of its length. */
export function* along(line: Polyline, share: number, label: Omit<Wording, 'x' | 'y'>, lift = 0): Generator<Wording> {
  const length = lengthOf(line);
  for (let shift = 0; shift < length; shift = shift > 0 ? -shift : 6 - shift) {
    const { x, y } = pointAlong(line, length * share + shift);
    yield { ...label, x: x - label.w / 2, y: y - label.h / 2 - lift };
  }
}

function titles({ model, rows, density, openLeader, width }: Layout, measure: Measure): Wish[] {
  const [first] = rows;
  // A low lane has room for the message or the title.
  if (!first || (model.isSending && first.top < LANE.arcs)) return [];
  const h = Math.ceil(density.label * 1.25);
  function* inCorner(area: Box, right: number, texts: readonly string[]): Generator<Wording> {
    for (const y of [area.y + (density.isPinned ? 0 : 4), area.y + 30])
      for (const text of texts) {
        const w = measure(text, density.label, 600);
        for (let x = area.x + 8; x + w <= right && x < area.x + area.w / 2; x += 8) yield { text, x, y, w, h };
      }
  }
  if (model.islands.length > 0)
    return model.islands.flatMap((island, index): Wish | [] => {
      const box = rows.flatMap(({ shores }) => shores).find((shore) => shore.island === index)?.box;
      return box ? { kind: 'island', of: String(index), places: inCorner(box, box.x + box.w, island.titles) } : [];
    });
  const band = rows.find((row) => row.band)?.band;
  return band && model.raft && !openLeader
    ? [{ kind: 'raft', of: '', places: inCorner(band, width, model.raft.titles) }]
    : [];
}

function restoreButton(layout: Layout, measure: Measure): Wish[] {
  const [start, end] = riftsOf(layout)[0] ?? [];
  if (!start || !end) return [];
  const text = t`Restore all links`;
  const [w, h] = [measure(text, BUTTON.size, 400) + BUTTON.frame, BUTTON.height];
  const place = { text, x: (start.x + end.x - w) / 2, y: end.y - (start.y === end.y ? h / 2 : 0), w, h };
  function* clearOfNetworks(): Generator<Wording> {
    for (const one of around(place, 160, 280))
      if (layout.rows.every(({ top, bottom }) => one.y + h <= top || one.y >= bottom - 4)) yield one;
  }
  return [{ kind: 'restore', of: '', places: clearOfNetworks() }];
}

function markNames(layout: Layout, measure: Measure): Wish[] {
  const { named, leader, raft, nodes, isSending } = layout.model;
  if (!leader || isSending || layout.openLeader) return [];
  const size = layout.density.label;
  const isBeside = (host: string): boolean => layout.cards.get(host)?.row === layout.cards.get(leader)?.row;
  // The highest arc is furthest from the sessions, whose hearts are not Raft's.
  const [arc] = (raft?.links ?? [])
    .filter(({ from, to, broken }) => !broken && isBeside(from) && isBeside(to))
    .map(({ from, to }) => raftRoute(layout, from, to) ?? [])
    .sort((a, b) => lengthOf(b) - lengthOf(a));
  const agent = nodes.findLast(({ session }) => session?.state === 'open');
  return named.flatMap(({ mark, text }): Wish | [] => {
    const isOfRaft = mark !== 'node-heartbeat';
    const line = isOfRaft ? arc : agent && sessionRoute(layout, leader, agent.name);
    if (!line?.length) return [];
    const label = { text, w: measure(text, size, 400) + size + 12, h: size + 3 };
    const places = [...along(line, isOfRaft ? 0.5 : 0.8, label, isOfRaft ? 4 : label.h)];
    return { kind: 'mark', of: mark, places: places.map((place) => ({ ...place, x: Math.max(layout.left, place.x) })) };
  });
}
