/** Lays out a node's published ports: each has a box of its own on the card's lower edge, as far as there is room. */
import type { Box, Point } from '../../../state/geometry.ts';
import type { NodeModel } from '../model/model.ts';
import type { Density } from './density.ts';
import type { Card } from './layout.ts';

/** Its point is the centre of its box. */
export interface PlacedPort extends Point {
  w: number;
  label: string;
  /** Several if the box counts the ports that have no room. */
  numbers: number[];
  /** `unpublished`: a followed request dials it all the same. */
  mode: 'ingress' | 'host' | 'unpublished';
}

const MONO_EM = 0.6;
/** The padding and border on both sides of a label. */
const FRAME = 12;
const GAP = { least: 6, most: 28 } as const;
/** The host's own requests leave the card in its corners. */
const CORNERS = 28;
/** A port's button is this high, even where its label is lower. */
const BUTTON_HEIGHT = 24;

/** An open list of backends hangs from this tag on its network's line. */
export const VIP_WIDTH = 32;
export const vipX = ({ box }: Card): number => box.x + box.w - 20;

export const portBox = ({ x, y, w }: PlacedPort): Box => ({
  x: x - w / 2,
  y: y - BUTTON_HEIGHT / 2,
  w,
  h: BUTTON_HEIGHT,
});

export const portOf = ({ ports }: Card, port: number | undefined): PlacedPort | undefined =>
  ports.find(({ numbers }) => numbers.some((number) => number === port));

/** A port without a box is in the middle of the free edge, where it cannot be taken for another. */
export function portPoint(card: Card, port: number | undefined): Point {
  const { box, ports, row } = card;
  const freeFrom = Math.max(box.x, ...ports.map(({ x, w }) => x + w / 2));
  return { x: portOf(card, port)?.x ?? Math.round((freeFrom + box.x + box.w) / 2), y: row.bottom };
}

/** The card's lower edge begins at `corner`. `keptFree` pixels of it stay empty if possible. */
export function placePorts(
  { ports, hostPorts, dialledPorts = [] }: NodeModel,
  corner: Point,
  width: number,
  density: Density,
  keptFree: number,
): PlacedPort[] {
  type Unplaced = Omit<PlacedPort, keyof Point>;
  const all = [...new Set([...dialledPorts, ...ports])];
  const modeOf = (port: number): PlacedPort['mode'] =>
    hostPorts.includes(port) ? 'host' : ports.includes(port) ? 'ingress' : 'unpublished';
  const boxOf = (label: string, numbers: number[]): Unplaced => ({
    label,
    numbers,
    w: Math.ceil(label.length * density.label * MONO_EM + FRAME),
    mode: numbers.some((port) => modeOf(port) === 'ingress') ? 'ingress' : modeOf(numbers[0]!),
  });
  // A colon between two ports would read as a mapping.
  const colon = all.length === 1 ? ':' : '';
  const listed = (count: number, host = ''): Unplaced[] => [
    ...all
      .slice(0, count)
      .sort((a, b) => a - b)
      .map((port) => boxOf(`${modeOf(port) === 'host' ? host : ''}${colon}${port}`, [port])),
    ...(count < all.length ? [boxOf(`+${all.length - count}`, all.slice(count))] : []),
  ];
  const widthOf = (boxes: Unplaced[], gap: number): number => boxes.reduce((sum, { w }) => sum + w + gap, -gap);

  const room = density.isNarrow ? width : width - Math.max(CORNERS, keptFree);
  let count = Math.min(all.length, Math.ceil(width / FRAME));
  let boxes = listed(count, 'host ');
  while (count > 0 && widthOf(boxes, GAP.least) > room) boxes = listed(count--);
  const gap = Math.max(GAP.least, Math.min(GAP.most, (room - widthOf(boxes, 0)) / boxes.length));
  const left = corner.x + (width - widthOf(boxes, gap)) / 2;
  return boxes.map((box, index) => ({
    ...box,
    x: Math.round(left + widthOf(boxes.slice(0, index + 1), gap) - box.w / 2),
    y: corner.y,
  }));
}
