/**
 * Lays out the labels of a node's published ports along the bottom edge of its card, or the right edge if the diagram
 * is sideways. Coordinates are diagram pixels.
 */

import type { Box, Point } from '../../../state/geometry.ts';
import { PORT_STRIP } from '../columns/frame.ts';
import { MIN_TARGET_SIZE, SMALL_FONT_SIZE } from '../sizes.ts';
import type { WiredNode } from './wired-node.ts';

/** `x` and `y` are the centre of the label. */
export interface PlacedPort extends Point {
  width: number;
  label: string;
  /** The port numbers. There are several if the label also counts those that do not fit. */
  numbers: number[];
  /** `unpublished`: the swarm publishes it or the shown request connects to it, but this node does not listen. */
  mode: 'ingress' | 'host' | 'unpublished';
}

/** The label's font is monospaced. */
const CHARACTER_WIDTH = SMALL_FONT_SIZE * 0.6;
const GAP = 5;

export const portBox = ({ x, y, width }: PlacedPort): Box => ({
  x: x - width / 2,
  y: y - MIN_TARGET_SIZE / 2,
  w: width,
  h: MIN_TARGET_SIZE,
});

export const portOf = (ports: readonly PlacedPort[], port: number | undefined): PlacedPort | undefined =>
  ports.find(({ numbers }) => numbers.some((number) => number === port));

type Unplaced = Omit<PlacedPort, keyof Point>;

/**
 * Gives each port a label. If the edge is too short, the labels lose the word "host", and then the last ones merge, as
 * in ":80 +2". `dialledPorts` are those of the shown request, which come first and so merge last.
 */
export function placePorts(
  { ports, hostPorts, lackingPorts = [], dialledPorts = [], unlabelledPorts = [] }: WiredNode,
  card: Box,
  isSideways: boolean,
): PlacedPort[] {
  const labelled = [...ports, ...lackingPorts].filter((port) => !unlabelledPorts.includes(port));
  const all = [...new Set([...dialledPorts, ...labelled])];
  const modeOf = (port: number): PlacedPort['mode'] =>
    hostPorts.includes(port) ? 'host' : ports.includes(port) ? 'ingress' : 'unpublished';
  const maxWidth = isSideways ? PORT_STRIP - 4 : card.w;
  const labelFor = (numbers: number[], isShort: boolean): Unplaced => {
    const [first, more] = [numbers[0]!, numbers.length > 1 ? ` +${numbers.length - 1}` : ''];
    const host = modeOf(first) === 'host' && !isShort ? [`host :${first}${more}`] : [];
    const labels = [...host, `:${first}${more}`, `${first}${more}`, `×${numbers.length}`];
    const label = labels.find((one) => one.length * CHARACTER_WIDTH + 6 <= maxWidth) ?? labels.at(-1)!;
    return {
      label,
      numbers,
      width: Math.min(maxWidth, Math.ceil(label.length * CHARACTER_WIDTH + 14)),
      mode: numbers.some((port) => modeOf(port) === 'ingress') ? 'ingress' : modeOf(first),
    };
  };
  const sizeOf = ({ width }: Unplaced): number => (isSideways ? MIN_TARGET_SIZE : width + GAP);
  const lengthOf = (boxes: Unplaced[]): number => boxes.reduce((total, box) => total + sizeOf(box), 0);
  // The last box counts the rest.
  const boxesFor = (count: number, isShort: boolean): Unplaced[] =>
    Array.from({ length: count }, (_, at) =>
      labelFor(all.slice(at, at < count - 1 ? at + 1 : undefined), isShort),
    ).sort((a, b) => a.numbers.length - b.numbers.length || a.numbers[0]! - b.numbers[0]!);
  const edgeLength = isSideways ? card.h : card.w;
  const available = edgeLength - (isSideways ? 0 : 14);
  let count = Math.min(all.length, Math.ceil(edgeLength / MIN_TARGET_SIZE));
  let boxes = boxesFor(count, false);
  if (lengthOf(boxes) > available) boxes = boxesFor(count, true);
  while (count > 1 && lengthOf(boxes) > available) boxes = boxesFor(--count, true);
  const start = Math.min(isSideways ? edgeLength : 22, (edgeLength - lengthOf(boxes)) / 2);
  return boxes.map((box, index) => {
    const offset = Math.round(start + lengthOf(boxes.slice(0, index)) + sizeOf(box) / 2);
    return isSideways
      ? { ...box, x: card.x + card.w + PORT_STRIP / 2, y: card.y + offset }
      : { ...box, x: card.x + offset, y: card.y + card.h };
  });
}
