/**
 * Proposes positions for the labels in the strip above the node cards, which holds the arcs (links between nodes): the
 * Raft or partition titles, the Restore button, crosses on broken links, and the names of messages.
 */
import type { Box } from '../../../state/geometry.ts';
import { lengthOf, type Measure, type Polyline, pointAlong } from '../../canvas/geometry.ts';
import { restorePlaces, shoresOf, wallsOf } from '../../parts/columns/areas.ts';
import { LINE, SMALL_TYPE } from '../../parts/sizes.ts';
import { arcOf } from '../layout/arcs.ts';
import { bandOf, breakOn } from '../layout/groups.ts';
import type { Layout } from '../layout/layout.ts';
import type { Wish, Wording } from './label.ts';

const CROSS = 16;

export function laneLabels(layout: Layout, measure: Measure): Wish[] {
  const { raft, islands, following } = layout.model;
  if (following) return titles(layout, measure).filter(({ kind }) => kind === 'island');
  // A wall, a dead node or missed heartbeats already say why a link is broken.
  const isTold = (host: string): boolean => {
    const node = layout.cards.get(host)?.node;
    return islands.length > 0 || node?.tone === 'failed' || Boolean(node?.session?.missed);
  };
  const crosses = (raft?.links ?? []).flatMap(({ from, to, broken }): Wish | [] => {
    const line = broken && !isTold(from) && !isTold(to) && arcOf(layout, from, to);
    if (!line) return [];
    return {
      kind: 'cross',
      of: `${from} ${to}`,
      places: along(line, breakOn(layout, line), { text: '', w: CROSS, h: CROSS }),
    };
  });
  return [...titles(layout, measure), ...restoreButton(layout, measure), ...crosses, ...markNames(layout, measure)];
}

/** Yields boxes centred on a line: first at `fraction` of its length, then alternately after and before that. */
export function* along(line: Polyline, share: number, label: Omit<Wording, 'x' | 'y'>): Generator<Wording> {
  const length = lengthOf(line);
  for (let shift = 0; shift < length; shift = shift > 0 ? -shift : 6 - shift) {
    const { x, y } = pointAlong(line, length * share + shift);
    yield { ...label, x: x - label.w / 2, y: y - label.h / 2 };
  }
}

function titles(layout: Layout, measure: Measure): Wish[] {
  const { model, title, isSideways, arcTop } = layout;
  // Without a line of its own, a title gives way to a message.
  const givesWay = model.isSending && (isSideways || arcTop < title.h);
  const inside = (line: Box, texts: readonly string[]): Wording[] =>
    texts
      .map((text) => ({
        text,
        x: line.x + (isSideways ? 0 : 8),
        y: line.y + 3,
        w: measure(text, SMALL_TYPE, 600),
        h: LINE,
      }))
      .filter(({ x, y, w }) => x + w <= line.x + line.w && !(givesWay && y < title.h));
  if (model.islands.length > 0)
    return shoresOf(layout).map(({ island, title }) => {
      return { kind: 'island', of: String(island), places: inside(title, model.islands[island]!.titles) };
    });
  const hasTitle = model.raft?.isLone === false && !layout.openLeader;
  if (!hasTitle) return [];
  // A wording that stays within the band comes before a longer one.
  const band = isSideways ? null : bandOf(layout);
  const lines = band ? [{ ...title, w: band.x + band.w - title.x }, title] : [title];
  return [{ kind: 'raft', of: '', places: lines.flatMap((line) => inside(line, model.raft!.titles)) }];
}

function restoreButton(layout: Layout, measure: Measure): Wish[] {
  return wallsOf(layout).length > 0 ? [{ kind: 'restore', of: '', places: restorePlaces(layout, measure) }] : [];
}

/** Names the kinds of messages on the arcs. A low strip or a sideways diagram has no space for that. */
function markNames(layout: Layout, measure: Measure): Wish[] {
  const { named, leader, nodes, isSending } = layout.model;
  if (
    !leader ||
    isSending ||
    layout.openLeader ||
    layout.isSideways ||
    layout.arcTop < layout.title.h ||
    nodes.some(({ rank }) => rank)
  )
    return [];
  return named.flatMap(({ mark, text }): Wish | [] => {
    const isOfRaft = mark !== 'node-heartbeat';
    const open = nodes.filter(({ session }) => session?.state === 'open');
    const peer = open.findLast(({ isManager }) => isManager === isOfRaft) ?? (isOfRaft ? undefined : open.at(-1));
    const line = peer && arcOf(layout, leader, peer.name);
    if (!line) return [];
    const [w, h] = [measure(text, SMALL_TYPE, 600) + 8, LINE];
    // It stands outside the arc, where that comes down.
    const side = Math.sign(line.at(-1)!.x - line[0]!.x);
    const places = [...along(line, 1 - 28 / lengthOf(line), { text, w, h })].map((place) => ({
      ...place,
      x: place.x + (side * w) / 2,
      y: place.y - h / 2 - 1,
    }));
    return { kind: 'mark', of: mark, places };
  });
}
