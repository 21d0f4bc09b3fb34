/** Lays out the lasting connections of the selected task: one line for each peer, with a label that counts them. */
import { plural, t } from '@lingui/core/macro';
import { duration } from '../../../../diagnosis/words/wording.ts';
import type { Micros } from '../../../../protocol/events.ts';
import type { OpenConnections } from '../../../../protocol/sockets.ts';
import type { Box, Point } from '../../../state/geometry.ts';
import type { SelectedSockets } from '../../../state/selected-sockets.ts';
import { SMALL_FONT_SIZE } from '../../parts/sizes.ts';
import { findPlacedTile, pathFromTile, pointOnPortEdge, projectOnto } from '../../parts/wiring/paths.ts';
import type { WiredLayout } from '../../parts/wiring/wired-layout.ts';
import { lengthOf, type Measure, type Polyline, pointAlong } from '../../shared/geometry.ts';
import { clampedInto, placeLabels, shiftedCopies } from '../../shared/labels/place-labels.ts';
import type { TextBox } from '../labels/label.ts';

export interface HeldLine {
  /** The id of the container at the other end. */
  peer: string;
  state: 'open' | 'resending' | 'broken';
  /** It begins at the selected task. */
  line: Polyline;
  /** The label's wordings, longest first. */
  texts: readonly string[];
  /** Undefined if there is no room for any. */
  label: TextBox | undefined;
}

const LABEL = { height: 20, padding: 16, gap: 4 };
/** The shares of a line's length at which its label may stand, best first. */
const LABEL_SPOTS = [0.5, 0.65, 0.35, 0.8, 0.2];

export function heldLines(
  layout: WiredLayout,
  { host, container, sockets }: SelectedSockets,
  measure: Measure,
  { occupied, bounds }: { occupied: readonly Box[]; bounds: Box },
): HeldLine[] {
  const lasting = sockets.connections.filter(({ isLasting, peer }) => isLasting && peer);
  const lines = [...Map.groupBy(lasting, ({ peer }) => peer!.id)].flatMap(([id, groups]) => {
    const { peer, network } = groups[0]!;
    const [from, to] = [pathToLane(layout, host, container, network), pathToLane(layout, peer!.machine, id, network)];
    return from && to ? { peer: id, line: [...from, ...to.toReversed()], ...describe(groups, sockets.at) } : [];
  });
  const requests = lines.map(({ line, texts, state }) => ({
    priority: Number(state !== 'open'),
    places: labelPlaces(line, texts, measure, bounds),
  }));
  // A broken connection often ends in a node that is off, whose card other labels avoid as a whole.
  const cards = new Set([...layout.cards.values()].map(({ box }) => box));
  const labels = placeLabels(
    requests,
    occupied.filter((box) => !cards.has(box)),
    bounds,
  );
  return lines.map((line, index) => ({ ...line, label: labels[index] }));
}

/** Without a lane, the line runs just below the tasks. That of a container which is no longer drawn ends in its node. */
function pathToLane(layout: WiredLayout, host: string, container: string, network: string | null): Polyline | null {
  const card = layout.cards.get(host);
  if (!card) return null;
  const across = layout.lanes.get(network ?? '') ?? layout.tasksEnd + 2;
  const placed = findPlacedTile(card, (tile) => tile.container === container);
  return placed
    ? pathFromTile(layout, card, placed, across, network ?? '')
    : [projectOnto(layout, pointOnPortEdge(layout, card, 0.5), across)];
}

function describe(groups: readonly OpenConnections[], now: Micros): Pick<HeldLine, 'state' | 'texts'> {
  const count = groups.reduce((sum, group) => sum + group.count, 0);
  const isBroken = groups.every(({ gone }) => gone);
  const connections = isBroken
    ? plural(count, { one: '# broken connection', other: '# broken connections' })
    : plural(count, { one: '# connection', other: '# connections' });
  const brief = isBroken ? t`${count} broken` : `×${count}`;
  const resends = groups.flatMap(({ resendAt }) => resendAt ?? []);
  if (resends.length === 0) return { state: isBroken ? 'broken' : 'open', texts: [connections, brief] };
  const seconds = Math.ceil((Math.min(...resends) - now) / 1e6);
  const texts = [t`${connections}, resends in ${seconds} s`, `${brief}, ${duration(seconds)}`];
  return { state: isBroken ? 'broken' : 'resending', texts };
}

/** Yields boxes above the line, on it and near it, and at last boxes for the short wording. */
function* labelPlaces(line: Polyline, texts: readonly string[], measure: Measure, bounds: Box): Generator<TextBox> {
  const h = LABEL.height;
  const spots = LABEL_SPOTS.map((share) => pointAlong(line, share * lengthOf(line)));
  const boxAt = (text: string, { x, y }: Point, lift: number): TextBox => {
    const w = measure(text, SMALL_FONT_SIZE, 600) + LABEL.padding;
    return clampedInto({ x: Math.round(x - w / 2), y: Math.round(y - lift), w, h, text }, bounds);
  };
  const [longest, shortest] = [texts[0]!, texts.at(-1)!];
  for (const lift of [h + LABEL.gap, h / 2]) for (const spot of spots) yield boxAt(longest, spot, lift);
  for (const spot of spots) yield* shiftedCopies(boxAt(longest, spot, h / 2), 40, 40);
  for (const spot of spots) yield* shiftedCopies(boxAt(shortest, spot, h / 2), 60, 24);
}
