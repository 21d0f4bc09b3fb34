/** Computes the lines of a layout: the wires of tasks, the arcs between managers, the sessions, and the way that a request takes along them. */

import type { RequestView } from '../../../../protocol/network-view.ts';
import type { Box, Point } from '../../../state/geometry.ts';
import { lengthOf, type Polyline, pointAlong } from '../../canvas/geometry.ts';
import { LOST_AT } from '../../canvas/marks/mark.ts';
import { COMPONENTS } from '../model/passage.ts';
import { type PlacedTile, WIRE_PITCH } from './card-layout.ts';
import { sharesWires } from './density.ts';
import type { Card, Layout } from './layout.ts';
import { portPoint } from './ports.ts';
import { CLIENT_TRUNK } from './row-plan.ts';

const ARC_SEGMENTS = 28;
/** A session leaves its card this far from the right edge, beside the badge. */
const SESSION_INSET = 16;
/** The arcs leave this much of a lane to its title, and to half of a label. */
const ABOVE_ARCS = 33;

/** Returns the wire from a tile to a network's line, or null if its container is not on that network. */
export function wireOf(layout: Layout, card: Card, { tile, box }: PlacedTile, network: string): Polyline | null {
  const y = card.row.lines.get(network);
  if (y === undefined || !tile.networks.includes(network)) return null;
  const ids = layout.model.networks.map(({ id }) => id);
  if (sharesWires(layout.density)) {
    const bottom = Math.max(...card.tiles.map((other) => other.box.y + other.box.h));
    const x = card.box.x + 12 + ids.indexOf(network) * 2 * WIRE_PITCH;
    return [
      { x, y: bottom },
      { x, y },
    ];
  }
  const own = ids.filter((id) => tile.networks.includes(id));
  const share = (own.indexOf(network) + 1) / (own.length + 1);
  if (card.wirePitch === 0) {
    const x = Math.round(box.x + box.w * share);
    return [
      { x, y: box.y + box.h },
      { x, y },
    ];
  }
  // The lowest line gets the outermost wire and the highest stub, so that wires cross as little as possible.
  const used = ids.filter((id) => card.tiles.some((other) => other.tile.networks.includes(id)));
  const x = box.x - (used.indexOf(network) + 1) * card.wirePitch - 1;
  const stub = Math.round(box.y + box.h * (1 - share));
  return [
    { x: box.x, y: stub },
    { x, y: stub },
    { x, y },
  ];
}

/** Returns the x of the vertical line that joins a network's lines in several rows. */
export function trunkOf(layout: Layout, network: string): number {
  return layout.left - 5 - layout.model.networks.findIndex(({ id }) => id === network) * WIRE_PITCH;
}

/** Returns the way from one manager to another, the same in both directions; null if one of them is not a manager in the picture. */
export function raftRoute(layout: Layout, from: string, to: string): Polyline | null {
  const [a, b] = [layout.cards.get(from), layout.cards.get(to)];
  if (!a?.node.isManager || !b?.node.isManager || a === b || layout.openLeader) return null;
  if (a.row !== b.row) {
    const x = layout.right + 7;
    const [out, back] = [a, b].map(({ box, row }): Polyline => {
      const [middle, y] = [box.x + box.w / 2, row.sessionLine - Math.round((row.top - row.laneTop) / 8)];
      return [
        { x: middle, y: box.y },
        { x: middle, y },
        { x, y },
      ];
    });
    return [...out!, ...back!.toReversed()];
  }
  // The arcs of one manager nest: the nearer the peer, the lower the arc, and the further out its feet.
  const distance = (b.box.x - a.box.x) / a.box.w;
  const radius = (b.box.x - a.box.x) / 2 - (a.box.w * 0.2) / distance;
  const middle = (a.box.x + b.box.x + a.box.w) / 2;
  const lane = a.row.top - a.row.laneTop;
  const peers = [...layout.cards.values()].filter(({ row, node }) => row === a.row && node.isManager);
  const widest = peers.at(-1)!.box.x - peers[0]!.box.x;
  const highest = Math.max(lane - ABOVE_ARCS, lane * 0.4);
  const rise = Math.min(highest * (0.5 + (0.5 * Math.abs(b.box.x - a.box.x)) / widest), Math.abs(radius) + 30);
  return Array.from({ length: ARC_SEGMENTS + 1 }, (_, index) => {
    const angle = (Math.PI * index) / ARC_SEGMENTS;
    return { x: middle - radius * Math.cos(angle), y: a.row.top - rise * Math.sin(angle) };
  });
}

/** All ways between the rows of one island run along one line, where a broken one would make the others look broken too. */
export function sharesItsWay({ cards }: Layout, from: string, to: string): boolean {
  const [a, b] = [cards.get(from), cards.get(to)];
  return a?.row !== b?.row && a?.node.island === b?.node.island;
}

/** Returns the way from a card up to the session line. */
export function sessionStub({ box, row }: Card): Polyline {
  const x = Math.round(box.x + box.w - SESSION_INSET);
  return [
    { x, y: box.y },
    { x, y: row.sessionLine },
  ];
}

/** Returns the way from one node to another along the session line; null unless they are two cards of the picture. */
export function sessionRoute(layout: Layout, from: string, to: string): Polyline | null {
  const [a, b] = [layout.cards.get(from), layout.cards.get(to)];
  if (!a || !b || a === b) return null;
  const trunk = a.row === b.row ? [] : [a, b].map(({ row }) => ({ x: layout.right + 11, y: row.sessionLine }));
  const stubOf = (card: Card): Polyline => {
    const dispatcher = card.node.name === layout.model.leader && componentFoot(layout, COMPONENTS - 1);
    return dispatcher
      ? [
          { x: dispatcher.x, y: dispatcher.y - 8 },
          { x: dispatcher.x, y: card.row.sessionLine },
        ]
      : sessionStub(card);
  };
  return [...stubOf(a), ...trunk, ...stubOf(b).toReversed()];
}

/** Returns the point below one of the open leader's components. */
export function componentFoot({ openLeader: box }: Layout, index: number): Point | null {
  return box && { x: box.x + (box.w * (index + 0.5)) / COMPONENTS, y: box.y + box.h + 6 };
}

/** Returns the straight lines between the islands: upright within a row, and level between two rows. */
export function riftsOf({ rows, left, right }: Layout): Polyline[] {
  return rows.flatMap(({ shores, laneTop, bottom }, index) =>
    shores.flatMap(({ island, box }, at): Polyline[] => {
      const before = shores[at - 1]?.box;
      if (before) return [[laneTop + 2, bottom + 10].map((y) => ({ x: (before.x + before.w + box.x) / 2, y }))];
      const isNew = index > 0 && rows[index - 1]!.shores[0]!.island !== island;
      return isNew ? [[left, right + 14].map((x) => ({ x, y: laneTop - 7 }))] : [];
    }),
  );
}

/** Returns the share of a line at which it first meets a rift, or else its middle. */
export function breakOn(layout: Layout, line: Polyline): number {
  const rifts = riftsOf(layout);
  const length = rifts.length > 0 ? lengthOf(line) : 0;
  for (let travelled = 0; travelled < length; travelled += 4) {
    const { x, y } = pointAlong(line, travelled);
    if (rifts.some(([from, to]) => x >= from!.x - 2 && x <= to!.x + 2 && y >= from!.y - 2 && y <= to!.y + 2))
      return travelled / length;
  }
  return LOST_AT;
}

/** Returns the way from the Clients box to the point below a node's port. */
export function clientRoute({ clients }: Layout, { row }: Card, port: Point): Polyline {
  const y = row.clientLine;
  return [clients, { x: CLIENT_TRUNK, y: clients.y }, { x: CLIENT_TRUNK, y }, { x: port.x, y }];
}

export interface RequestRoute {
  line: Polyline;
  /** From this distance on, a label would cover the task, so the request is drawn as a dot. */
  labelledFor: number;
  /** The tile that got the request. */
  target: PlacedTile | null;
}

/** Returns the way of a request as far as it really got; null if it began or ended outside the picture. */
export function requestRoute(layout: Layout, request: RequestView): RequestRoute | null {
  const { origin } = request;
  const server = request.overloaded ?? request.server;
  const sender = origin.kind === 'container' ? tileOf(layout, origin.machine, origin.container) : null;
  const receiver = server && tileOf(layout, server.machine, server.container);
  const entry = entryOf(layout, request);
  const isAnswererGone = server !== null && !request.failure && !receiver?.placed.tile.canBeKilled;
  if ((origin.kind === 'container' && !sender) || isAnswererGone) return null;

  const line: Point[] = [];
  let network = request.network;
  let at: Card;
  if (entry) {
    at = entry;
    const source = origin.kind === 'outside' ? undefined : layout.cards.get(origin.machine);
    line.push(...approach(layout, source, entry));
    if (!request.entered) return finished(line);
    line.push(entry.port);
    network = layout.model.networks.find(({ position }) => position === 'ingress')?.id ?? null;
  } else if (sender) {
    at = sender.card;
    const wire = network === null ? null : wireOf(layout, at, sender.placed, network);
    if (!wire) return request.failure ? finished([below(sender.placed.box, 0), below(sender.placed.box, 14)]) : null;
    line.push(...wire);
  } else return null;

  const isHostMode = entry?.node.hostPorts.includes(request.target.port);
  const wire =
    receiver && network !== null && !isHostMode ? wireOf(layout, receiver.card, receiver.placed, network) : null;
  if (receiver && !wire) {
    // A port published in host mode leads straight to its container.
    const { box } = receiver.placed;
    if (receiver.card.node !== entry?.node) return request.failure ? finished(line) : null;
    const labelledFor = lengthOf(line);
    line.push({ x: entry.port.x, y: below(box, 6).y }, below(box, 6), below(box, 0));
    return { line, labelledFor, target: receiver.placed };
  }
  const destination = receiver?.card ?? layout.cards.get(request.lostTowards ?? '');
  if (!destination || network === null) return finished(line);
  const [fromY, toY] = [at.row.lines.get(network), destination.row.lines.get(network)];
  if (fromY === undefined || toY === undefined) return null;
  const onLine = line.push({ x: line.at(-1)!.x, y: fromY });
  if (at.row !== destination.row) {
    const x = trunkOf(layout, network);
    line.push({ x, y: fromY }, { x, y: toY });
  }
  if (request.failure && at.node.island !== destination.node.island) {
    const { box } = at.row.shores.find(({ island }) => island === at.node.island)!;
    const x = at.row === destination.row && at.box.x < destination.box.x ? box.x + box.w : box.x;
    return finished([...line.slice(0, onLine), { x, y: fromY }]);
  }
  if (!receiver || !wire) return finished([...line, { x: destination.box.x + destination.box.w / 2, y: toY }]);
  line.push(wire.at(-1)!);
  const labelledFor = lengthOf(line);
  return { line: [...line, ...wire.toReversed()], labelledFor, target: receiver.placed };
}

/** The card of the node that was dialled, with the place of that port. */
type Entry = Card & { port: Point };

function entryOf(layout: Layout, { entry, target }: RequestView): Entry | undefined {
  const card = entry === null ? undefined : layout.cards.get(entry);
  return card && { ...card, port: portPoint(card, target.port) };
}

/** Leads from the Clients box, or from the node on which the request was typed, to the point below the entry node's port. */
function approach(layout: Layout, source: Card | undefined, entry: Entry): Polyline {
  if (!source) return clientRoute(layout, entry, entry.port);
  const end = { x: entry.port.x, y: entry.row.clientLine };
  const y = source.row.clientLine;
  const x = source.box.x + 12;
  const trunk =
    source.row === entry.row
      ? []
      : [
          { x: CLIENT_TRUNK, y },
          { x: CLIENT_TRUNK, y: end.y },
        ];
  return [{ x, y: source.row.bottom }, { x, y }, ...trunk, end];
}

function finished(line: Polyline): RequestRoute {
  return { line, labelledFor: Number.POSITIVE_INFINITY, target: null };
}

function below(box: Box, distance: number): Point {
  return { x: box.x + box.w / 2, y: box.y + box.h + distance };
}

function tileOf(layout: Layout, machine: string, container: string): { card: Card; placed: PlacedTile } | null {
  const card = layout.cards.get(machine);
  const placed = card?.tiles.find(({ tile }) => tile.container === container);
  return card && placed ? { card, placed } : null;
}
