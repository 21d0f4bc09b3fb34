/**
 * Proposes positions for the labels in the strip above the node cards, which holds the arcs (links between nodes): the
 * Raft or partition titles, the Restore button, crosses on broken links, and the names of messages. An island is one
 * side of a partition. Each label lists its candidate `places`, best first.
 */
import type { Box } from '../../../state/geometry.ts';
import { partitionSidesOf, restoreButtonCandidates, wallsOf } from '../../parts/columns/areas.ts';
import { LINE_HEIGHT, SMALL_FONT_SIZE } from '../../parts/sizes.ts';
import { lengthOf, type Measure, type Polyline, pointAlong, translated } from '../../shared/geometry.ts';
import { arcOf } from '../layout/arcs.ts';
import { breakFraction, raftBandOf } from '../layout/groups.ts';
import type { Layout } from '../layout/layout.ts';
import type { LabelRequest, TextBox } from './label.ts';

const CROSS_SIZE = 16;

export function laneLabels(layout: Layout, measure: Measure): LabelRequest[] {
  const { raft, islands, following } = layout.model;
  if (following) return titles(layout, measure).filter(({ kind }) => kind === 'island');
  // A wall, a dead node or missed heartbeats already say why a link is broken.
  const isExplained = (host: string): boolean => {
    const node = layout.cards.get(host)?.node;
    return islands.length > 0 || node?.tone === 'failed' || Boolean(node?.session?.missed);
  };
  const crosses = (raft?.links ?? []).flatMap(({ from, to, broken }): LabelRequest | [] => {
    const line = broken && !isExplained(from) && !isExplained(to) && arcOf(layout, from, to);
    if (!line) return [];
    return {
      kind: 'cross',
      of: `${from} ${to}`,
      places: boxesAlong(line, breakFraction(layout, line), { text: '', w: CROSS_SIZE, h: CROSS_SIZE }),
    };
  });
  return [...titles(layout, measure), ...restoreButton(layout, measure), ...crosses, ...messageNames(layout, measure)];
}

/** Yields boxes centred on a line: first at `fraction` of its length, then 6, -6, 12, -12, … pixels from there. */
export function* boxesAlong(line: Polyline, fraction: number, label: Omit<TextBox, 'x' | 'y'>): Generator<TextBox> {
  const length = lengthOf(line);
  for (let shift = 0; shift < length; shift = shift > 0 ? -shift : 6 - shift) {
    const { x, y } = pointAlong(line, length * fraction + shift);
    yield { ...label, x: x - label.w / 2, y: y - label.h / 2 };
  }
}

function titles(layout: Layout, measure: Measure): LabelRequest[] {
  const { model, title, isSideways, arcTop } = layout;
  // Without a line of its own, a title gives way to a message.
  const givesWay = model.isSending && (isSideways || arcTop < title.h);
  const fittingBoxes = (line: Box, texts: readonly string[]): TextBox[] =>
    texts
      .map((text) => ({
        text,
        x: line.x + (isSideways ? 0 : 8),
        y: line.y + 3,
        w: measure(text, SMALL_FONT_SIZE, 600),
        h: LINE_HEIGHT,
      }))
      .filter(({ x, y, w }) => x + w <= line.x + line.w && !(givesWay && y < title.h));
  if (model.islands.length > 0)
    return partitionSidesOf(layout).map(({ island, title }) => {
      return { kind: 'island', of: String(island), places: fittingBoxes(title, model.islands[island]!.titles) };
    });
  const hasTitle = model.raft?.isUnframed === false && !layout.openLeader;
  if (!hasTitle) return [];
  // A wording that stays within the band comes before a longer one.
  const band = isSideways ? null : raftBandOf(layout);
  const lines = band ? [{ ...title, w: band.x + band.w - title.x }, title] : [title];
  return [{ kind: 'raft', of: '', places: lines.flatMap((line) => fittingBoxes(line, model.raft!.titles)) }];
}

function restoreButton(layout: Layout, measure: Measure): LabelRequest[] {
  return wallsOf(layout).length > 0
    ? [{ kind: 'restore', of: '', places: restoreButtonCandidates(layout, measure) }]
    : [];
}

/** Names the kinds of messages on the arcs. A low strip or a sideways diagram has no space for that. */
function messageNames(layout: Layout, measure: Measure): LabelRequest[] {
  const { legend, leader, nodes, isSending, only } = layout.model;
  const lacksSpace = layout.openLeader || layout.isSideways || (layout.arcTop < layout.title.h && only !== 'sessions');
  const isSilent = only === 'sessions' && nodes.some(({ session }) => session?.state === 'broken');
  if (!leader || (isSending && !isSilent) || lacksSpace || nodes.some(({ rank }) => rank)) return [];
  return legend.flatMap(({ mark, text, node }): LabelRequest | [] => {
    const isOfRaft = mark !== 'node-heartbeat';
    const open = nodes.filter(({ session }) => session?.state === 'open');
    // The label goes on the arc to the last connected manager for Raft, and to the last worker for heartbeats.
    const peer = open.findLast(({ isManager }) => isManager === isOfRaft) ?? (isOfRaft ? undefined : open.at(-1));
    const line = (node || peer) && arcOf(layout, leader, node ?? peer!.name);
    if (!line) return [];
    const [w, h] = [measure(text, SMALL_FONT_SIZE, 600) + 8, LINE_HEIGHT];
    // It stands outside the arc, where that comes down.
    const side = Math.sign(line.at(-1)!.x - line[0]!.x);
    const beside = line.map((point) => translated(point, { x: (side * w) / 2, y: -h / 2 - 1 }));
    return { kind: 'mark', of: mark, places: boxesAlong(beside, 1 - 28 / lengthOf(line), { text, w, h }) };
  });
}
