/**
 * Where things stand on the screen, for hands: the middle of each machine, the plugs of the Cluster lens, the links of the Raft lens. Made from
 * the scene that is painted when a gesture asks.
 */

import type { ObjectRef } from '../../../../protocol/events.ts';
import type { Point, View } from '../../../state/geometry.ts';
import type { Scene } from '../layout.ts';
import type { RaftScene } from '../raft-layout.ts';
import type { Box, MachineMark } from '../scene.ts';
import { hasPlug, plugOf } from './plug.ts';
import { distanceToLine } from './stroke.ts';

export interface Plug {
  machine: string;
  socket: Point;
  /** Where its loose end lies, when it is out. */
  loose: Point;
  out: boolean;
}

export interface Link {
  ends: readonly [string, string];
  from: Point;
  to: Point;
}

export interface Stand {
  centres: ReadonlyMap<string, Point>;
  plugs: readonly Plug[];
  links: readonly Link[];
  /** Where words stand that nothing is to cover. */
  words: readonly Box[];
  /** Machines and squares. */
  things(): readonly { ref: ObjectRef; box: Box }[];
}

/** The links of more managers than this would be a web in which none can be told from the next. */
const MOST_LINKED = 9;

/** What stands in the Cluster lens. */
export function clusterStand(scene: Scene, { k, x, y }: View): Stand {
  const boxOf = ({ box }: MachineMark): Box => ({ x: box.x * k + x, y: box.y * k + y, w: box.w * k, h: box.h * k });
  const plugs = scene.machines.filter(hasPlug).map((mark): Plug => {
    const { socket, loose } = plugOf(mark, boxOf(mark));
    return { machine: mark.name, socket, loose, out: !mark.facts.cable };
  });
  return {
    centres: new Map(scene.machines.map((mark) => [mark.name, middleOf(boxOf(mark))])),
    plugs,
    links: [],
    words: [],
    things: () =>
      scene.machines.flatMap((mark) => {
        const place = boxOf(mark);
        const inside = [...mark.tasks, ...mark.groups.flatMap(({ marks }) => marks)];
        return [
          { ref: mark.ref, box: place },
          ...inside.map(({ ref, box }) => ({ ref, box: { ...box, x: place.x + box.x, y: place.y + box.y } })),
        ];
      }),
  };
}

function middleOf({ x, y, w, h }: Box): Point {
  return { x: x + w / 2, y: y + h / 2 };
}

/** What stands in the Raft lens. */
export function raftStand(scene: RaftScene, { k, x, y }: View): Stand {
  const place = (point: Point): Point => ({ x: point.x * k + x, y: point.y * k + y });
  const side = scene.hexagon * 2 * k;
  return {
    centres: new Map(scene.seats.map((seat) => [seat.name, place(seat.center)])),
    plugs: [],
    links: scene.seats.length > MOST_LINKED ? [] : linksOf(scene, place),
    words: wordsOf(scene).map(({ x: left, y: top, w, h }) => ({ ...place({ x: left, y: top }), w: w * k, h: h * k })),
    things: () =>
      scene.seats.map(({ name, center }) => {
        const { x: left, y: top } = place(center);
        return { ref: `machine:${name}` as const, box: { x: left - side / 2, y: top - side / 2, w: side, h: side } };
      }),
  };
}

/** Under each seat, and the gauge in the middle of the ring. */
function wordsOf({ seats, centre }: RaftScene): Box[] {
  const gauge = { x: centre.x - 70, y: centre.y - 44, w: 140, h: 88 };
  return [gauge, ...seats.map(({ labelAt }) => ({ x: labelAt.x - 44, y: labelAt.y - 15, w: 88, h: 20 }))];
}

function linksOf({ seats, timer }: RaftScene, place: (point: Point) => Point): Link[] {
  return seats.flatMap((a, index) =>
    seats.slice(index + 1).flatMap((b): Link[] => {
      const length = Math.hypot(b.center.x - a.center.x, b.center.y - a.center.y) || 1;
      const away = (timer + 6) / length;
      if (away >= 0.45) return [];
      const between = (share: number): Point =>
        place({
          x: a.center.x + (b.center.x - a.center.x) * share,
          y: a.center.y + (b.center.y - a.center.y) * share,
        });
      return [{ ends: [a.name, b.name], from: between(away), to: between(1 - away) }];
    }),
  );
}

/** The plug under a point; `reach` is wider for fingers. */
export function plugAt({ plugs }: Stand, point: Point, reach: number): Plug | null {
  const near = ({ socket, loose, out }: Plug): boolean => {
    const isNear = (at: Point) => Math.abs(at.x - point.x) <= reach + 3 && Math.abs(at.y - point.y) <= reach;
    return out ? isNear(loose) || isNear(socket) : isNear(socket);
  };
  return plugs.find(near) ?? null;
}

/** The link next to a point. */
export function linkAt({ links }: Stand, point: Point, reach: number): Link | null {
  let nearest: Link | null = null;
  let least = reach;
  for (const link of links) {
    const distance = distanceToLine(point, link.from, link.to);
    if (distance > least) continue;
    least = distance;
    nearest = link;
  }
  return nearest;
}
