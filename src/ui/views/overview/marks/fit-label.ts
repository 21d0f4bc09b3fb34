import { type Box, overlaps, type Point } from '../../../state/geometry.ts';
import { asideFrom, type Measure } from '../../canvas/geometry.ts';
import type { Sprite } from '../../canvas/marks/sprite.ts';
import type { Layout } from '../layout/layout.ts';
import { nameBoxes } from '../layout/network-names.ts';
import { raftTitleBottom } from '../layout/routes.ts';

export interface Label extends Sprite {
  /** The user has not asked for it, so it also gives way to the picture's own labels. */
  isOptional?: boolean;
}

const LABEL_HEIGHT = 22;
const RIGHT_MARGIN = 8;
const KEY_WIDTH = 18;
const MONO_EM = 0.6;
const PORT = { padding: 16, height: 20 } as const;

/** Keeps a label inside the picture. If it would cover one of `taken`, it shrinks to a mark. */
export function fitLabel(sprite: Label, layout: Layout, measure: Measure, taken: Box[]): Sprite {
  const { hasNameColumn, left, rows, density } = layout;
  const { text = '', style = '', data, glide } = sprite;
  // An even width keeps a centred text on whole pixels.
  const w = 2 * Math.ceil(measure(text, density.label, 700) / 2 + 9) + (data?.secret === undefined ? 0 : KEY_WIDTH);
  const right = layout.width - RIGHT_MARGIN;
  // Assignments often leave the leader together, so every second one travels beside the line.
  const isBeside = data?.flight === 'assignment' && taken.length % 2 === 1;
  const offset = isBeside ? (LABEL_HEIGHT + 4) * (density.isPinned ? 1 : -1) : 0;
  // On the network lines, a label keeps clear of their names.
  const leftEdge = (y: number): number => (hasNameColumn && y < (rows[0]?.bottom ?? 0) ? left - 10 : 0);
  const band = rows[0]?.band;
  const topEdge =
    band && !layout.openLeader ? Math.min(raftTitleBottom(layout), band.y + band.h - LABEL_HEIGHT / 2) : 0;
  const adjust = ({ x, y }: Point): Point => ({
    x: Math.max(leftEdge(y) + w / 2, Math.min(right - w / 2, x)),
    y: Math.min(layout.height - LABEL_HEIGHT / 2, Math.max(topEdge + LABEL_HEIGHT / 2, y) + offset),
  });
  const { x, y } = adjust(sprite.at);
  const onRoute = { x: x - w / 2, y: y - LABEL_HEIGHT / 2, w, h: LABEL_HEIGHT };
  const fixed = labelsOnLines(layout, measure);
  const aside = asideFrom(onRoute, fixed, right);
  const box = Math.abs(aside.x - onRoute.x) < w ? aside : onRoute;
  const obstacles = sprite.isOptional ? [...taken, ...fixed, ...cardContents(layout)] : taken;
  if (obstacles.some((other) => overlaps(other, box))) return shrunk(sprite);
  taken.push(box);
  const at = { x: box.x + w / 2, y };
  return {
    ...sprite,
    key: isBeside ? `${sprite.key} beside` : sprite.key,
    at,
    style: `${style} width: ${w}px`,
    ...(glide && { glide: { ...glide, adjust } }),
  };
}

/** Returns the part of each card above its network lines. */
function cardContents({ cards }: Layout): Box[] {
  return [...cards.values()].map(({ box, row }) => ({
    ...box,
    h: Math.min(row.bottom, ...row.lines.values()) - LABEL_HEIGHT / 2 - 1 - box.y,
  }));
}

/** A label that stands still steps aside from these: the ports, and the networks' names. */
function labelsOnLines(layout: Layout, measure: Measure): Box[] {
  const { hasNameColumn, rows, cards, density } = layout;
  const portBox = ({ x, y }: Point, text: string): Box[] => {
    const w = text.length * density.label * MONO_EM + PORT.padding;
    return text ? [{ x: x - w / 2, y: y - PORT.height / 2, w, h: PORT.height }] : [];
  };
  return [
    ...[...cards.values()].flatMap((card) => [
      ...portBox(card.port, card.portLabel),
      ...portBox(card.hostPort, card.hostPortLabel),
    ]),
    ...(hasNameColumn ? [] : rows.flatMap((row) => [...nameBoxes(layout, row, measure).values()])),
  ];
}

export function shrunk(sprite: Sprite): Sprite {
  const hasFailed = sprite.text?.startsWith('✕');
  return hasFailed ? { ...sprite, text: '✕', className: 'overview-flight failed cross' } : { ...sprite, text: '' };
}
