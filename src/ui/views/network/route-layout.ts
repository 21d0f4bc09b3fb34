/**
 * Places the client, the nodes and their tasks, and draws the request's path through them. Nodes stand in a row, or in a column where the
 * view is narrow. Nodes and tasks that do not fit are counted; those on the route are always shown.
 */

import type { Route } from '../../../diagnosis/requests/route.ts';
import type { Box, Point } from '../../state/geometry.ts';
import { stripHeight } from '../canvas/backends/strip-size.ts';
import type { DiagramNode, DiagramTask, RouteModel } from './route-model.ts';

export interface NodeLayout {
  node: DiagramNode;
  box: Box;
  port: Box;
  label: Box;
  /** Where the line from the port meets the overlay network. */
  junction: Point;
  /** `approach` leads from the overlay network to the task. */
  tasks: { task: DiagramTask; box: Box; approach: Point[] }[];
  more: { count: number; box: Box } | null;
  /** The line from the client to the port. */
  access: Point[];
}

export interface RouteLayout {
  height: number;
  isColumn: boolean;
  /** The row has little height, so its lines are shorter and its text is smaller. */
  isLow: boolean;
  client: Box;
  nodes: NodeLayout[];
  overlay: [Point, Point];
  /** The boxes for captions; null where there is no space for one. */
  overlayLabel: Box | null;
  tasksLabel: Box | null;
  portLabel: Box | null;
  /** The place of the list of backends; null if there is too little height. */
  list: Box | null;
  moreNodes: { count: number; box: Box } | null;
}

const COLUMN_BELOW = 440;
/** Below this width the client stands above the row of nodes, and the captions at the left are dropped. */
const COMPACT_BELOW = 720;
const MIN_NODE_WIDTH = 84;
const MAX_COLUMN_NODES = 12;
/** Leaves room for the numbers of three requests beside a short name. */
const TASK_WIDTH = 150;
const PORT_WIDTH = 68;
const MARGIN = 16;
const CHARACTER_WIDTH = 8;
const NOTE_WIDTH = 100;
const LOW_BELOW = 240;
/** The overlay network is not drawn in the space between two nodes that are both off it. */
const SHORTEST_STRETCH = 15;
/** The least distance from one row of tasks to the next. */
const ROW_PITCH = 27;

/** The vertical measures of the row, from the client's line upwards: to the nodes' lower edge, to the overlay network, to the tasks. */
const ROOMY = { clientHeight: 68, toNodes: 26, portHeight: 28, toOverlay: 30, toTasks: 20, label: 34 };
const LOW = { clientHeight: 52, toNodes: 17, portHeight: 24, toOverlay: 19, toTasks: 12, label: 25 };
/** The height between the tasks and the nodes' lower edge in which a followed packet's label covers neither task nor port. */
const PACKET_ROOM = 92;
/** The least height above the list of backends. */
const ABOVE_LIST = 108;

/** A column may be taller than `height`, but leaves out nodes until its path is no longer than `pathRoom`. */
export function layoutRoute(
  model: RouteModel,
  route: Route | null,
  width: number,
  height: number,
  pathRoom = Infinity,
): RouteLayout {
  if (width >= COLUMN_BELOW) return layoutRow(model, route, width, height);
  for (let limit = Math.min(MAX_COLUMN_NODES, model.nodes.length); ; limit--) {
    const layout = layoutColumn(model, route, width, limit);
    const lowest = model.story ? layout.overlay : route ? pathOf(layout, route) : [];
    if (limit <= 1 || lowest.every(({ y }) => y <= pathRoom)) return layout;
  }
}

/** Keeps the order, and drops the last items that are not required until `limit` remain. */
function keep<Item>(items: readonly Item[], limit: number, isRequired: (item: Item) => boolean): Item[] {
  let spare = limit - items.filter(isRequired).length;
  return items.filter((item) => isRequired(item) || spare-- > 0);
}

const isInStory = ({ story }: RouteModel, key: string): boolean => story?.required.has(key) ?? false;

const isApart = ({ conditions }: DiagramNode): boolean => conditions.includes('cut-off');

/** The nodes of each side of a partition stand together, so that no path seems to cross it. */
function keepNodes(model: RouteModel, route: Route | null, limit: number): DiagramNode[] {
  const kept = keep(
    model.nodes,
    limit,
    ({ name }) => name === route?.entry || name === route?.task?.machine || isInStory(model, name),
  );
  const sideOf = (node: DiagramNode): number => Number(isApart(node) !== isApart(kept[0]!));
  return kept.toSorted((a, b) => sideOf(a) - sideOf(b));
}

/** Returns the line between the two sides of a partition. */
export function riftOf({ nodes, isColumn }: RouteLayout): [Point, Point] | null {
  const index = nodes.findIndex(({ node }) => isApart(node) !== isApart(nodes[0]!.node));
  if (index < 0) return null;
  const [before, { x, y, w, h }] = [nodes[index - 1]!.box, nodes[index]!.box];
  const start = isColumn ? { x, y: (before.y + before.h + y) / 2 } : { x: (before.x + before.w + x) / 2, y };
  return [start, isColumn ? { ...start, x: x + w } : { ...start, y: y + h }];
}

/** Estimates whether a node's conditions and problems need a line of their own. */
function needsNoteLine({ name, isLeader, isCandidate, conditions, problems }: DiagramNode, pitch: number): boolean {
  const notes = conditions.length + problems.length + Number(isCandidate);
  return notes > 0 && name.length * 11 + (isLeader ? 55 : 35) + notes * NOTE_WIDTH > pitch;
}

/** One cell is left for the count if not all tasks fit. */
const keepTasks = (model: RouteModel, { tasks }: DiagramNode, route: Route | null, cells: number): DiagramTask[] =>
  keep(tasks, tasks.length > cells ? cells - 1 : cells, ({ ref }) => ref === route?.task?.ref || isInStory(model, ref));

function layoutRow(model: RouteModel, route: Route | null, width: number, room: number): RouteLayout {
  const isCompact = width < COMPACT_BELOW;
  const isLow = room < LOW_BELOW;
  const { portHeight, toOverlay, toTasks, ...measures } = isLow ? LOW : ROOMY;
  const captionWidth = Math.min(width / 4, model.longestCaption * CHARACTER_WIDTH + 84);
  const left = isCompact ? MARGIN : Math.max(width < 900 ? 152 : 212, captionWidth);
  // The line of a client below the list passes on its left.
  const listLeft = isCompact ? MARGIN + 24 : left;
  const listWidth = width - listLeft - MARGIN;
  const clientRow = isCompact ? 30 : 0;
  const listHeight = room - clientRow - stripHeight(listWidth) >= ABOVE_LIST ? stripHeight(listWidth) : 0;
  const belowBus = 7 + clientRow + listHeight;
  const gap = width / Math.max(1, model.nodes.length) < 150 ? 6 : 14;
  const space = width - left - MARGIN + gap;
  const shown = keepNodes(model, route, Math.max(2, Math.floor(space / (MIN_NODE_WIDTH + gap))));
  const pitch = Math.min(300, space / Math.max(1, shown.length));
  const labelHeight = measures.label + (shown.some((node) => needsNoteLine(node, pitch)) ? 14 : 0);
  const frameHeight = labelHeight + toTasks + toOverlay + measures.toNodes + belowBus;
  const longestName = Math.max(5, ...shown.flatMap(({ tasks }) => tasks.map(({ name }) => name.length)));
  const mostTasks = Math.max(1, ...shown.map(({ tasks }) => tasks.length));
  // The 12 px before each column of tasks are a gutter for the path.
  const inner = pitch - gap - (pitch < 120 ? 16 : 24);
  const columns = Math.max(1, Math.min(mostTasks, Math.floor((inner + 12) / (longestName * CHARACTER_WIDTH + 36))));
  const packetRoom = model.story ? PACKET_ROOM - toOverlay - toTasks : 0;
  const mostRequired = Math.max(
    1,
    ...shown.map(({ tasks }) => tasks.filter(({ ref }) => isInStory(model, ref)).length),
  );
  const rows = Math.max(
    2,
    Math.ceil((mostRequired + 1) / columns),
    Math.min(Math.ceil(mostTasks / columns), Math.floor((room - frameHeight - packetRoom + 3) / ROW_PITCH)),
  );
  const usedRows = Math.min(rows, Math.ceil(mostTasks / columns));
  const tasksHeight = Math.max(room - frameHeight, usedRows * ROW_PITCH - 3);
  const height = frameHeight + tasksHeight;
  const busY = height - belowBus;
  const bottom = busY - measures.toNodes;
  const client = isCompact
    ? { x: MARGIN, y: height - 28, w: Math.min(300, width - 190), h: 28 }
    : { x: MARGIN, y: height - measures.clientHeight - 1, w: left - MARGIN - 24, h: measures.clientHeight };
  const exit = isCompact
    ? [client.y, busY].map((y) => ({ x: client.x + 12, y }))
    : [{ x: client.x + client.w, y: busY }];
  const rowPitch = Math.max(ROW_PITCH, Math.min(68, (tasksHeight - packetRoom + 3) / usedRows));
  // Height that the tasks do not need lengthens the lines, which makes the path easier to follow.
  const spare = Math.max(0, tasksHeight - usedRows * rowPitch);
  const overlayY = Math.round(bottom - toOverlay - spare * (model.story ? 0.45 : 0.3));
  const tasksTop = Math.round(labelHeight + (model.story ? 0 : spare * 0.2));
  const nodes = shown.map((node, index): NodeLayout => {
    const box = { x: left + index * pitch, y: 0, w: pitch - gap, h: bottom };
    const middle = box.x + box.w / 2;
    const tasks = keepTasks(model, node, route, columns * rows);
    const used = Math.max(1, Math.min(columns, node.tasks.length));
    // A low tile has its note beside its name.
    const noteWidth = model.subject && rowPitch < 40 ? NOTE_WIDTH : 36;
    const w = Math.min(Math.max(TASK_WIDTH, longestName * CHARACTER_WIDTH + noteWidth), (inner + 12) / columns - 12);
    const first = Math.max(box.x + 12, middle - (used * (w + 12) - 12) / 2);
    const cell = (at: number): Box => ({
      x: first + (at % columns) * (w + 12),
      y: tasksTop + Math.floor(at / columns) * rowPitch,
      w,
      h: rowPitch - (rowPitch > 36 ? 8 : 3),
    });
    return {
      node,
      box,
      port: { x: middle - PORT_WIDTH / 2, y: bottom - portHeight / 2, w: PORT_WIDTH, h: portHeight },
      label: { x: box.x + 8, y: 0, w: box.w - 12, h: labelHeight },
      junction: { x: middle, y: overlayY },
      tasks: tasks.map((task, at) => {
        const own = cell(at);
        const isLowest = at + columns >= Math.min(node.tasks.length, columns * rows);
        const [x, y] = isLowest ? [own.x + own.w / 2, own.y + own.h] : [own.x - 7, own.y + own.h / 2];
        const approach = [{ x, y: overlayY }, { x, y }, ...(isLowest ? [] : [{ x: own.x, y }])];
        return { task, box: own, approach };
      }),
      more:
        tasks.length < node.tasks.length ? { count: node.tasks.length - tasks.length, box: cell(tasks.length) } : null,
      access: [...exit, { x: middle, y: busY }, { x: middle, y: bottom + portHeight / 2 }],
    };
  });
  const hidden = model.nodes.length - shown.length;
  const moreBox = isCompact
    ? { x: width - MARGIN - 150, y: height - 34, w: 150, h: 34 }
    : { x: MARGIN, y: 0, w: left - MARGIN - 20, h: 36 };
  const overlayLabelY = Math.min(overlayY - 11, client.y - (isLow ? 34 : 40));
  const tasksLabelY = Math.max(0, Math.min(tasksTop, overlayLabelY - 54));
  return {
    height,
    isColumn: false,
    isLow,
    client,
    nodes,
    overlay: [
      { x: left - 6, y: overlayY },
      { x: left + shown.length * pitch - gap + 2, y: overlayY },
    ],
    overlayLabel: isCompact ? null : { x: MARGIN, y: overlayLabelY, w: left - MARGIN - 24, h: 38 },
    tasksLabel: isCompact
      ? null
      : { x: MARGIN, y: tasksLabelY, w: left - MARGIN - 24, h: Math.min(54, overlayLabelY - tasksLabelY) },
    portLabel:
      !isCompact && pitch >= 180 && nodes[0]
        ? { x: nodes[0].port.x + nodes[0].port.w + 6, y: bottom, w: pitch - 80, h: 18 }
        : null,
    list: listHeight > 0 ? { x: listLeft, y: busY + 6, w: listWidth, h: listHeight } : null,
    moreNodes: hidden > 0 ? { count: hidden, box: moreBox } : null,
  };
}

function layoutColumn(model: RouteModel, route: Route | null, width: number, limit: number): RouteLayout {
  const [busX, left] = [22, 62];
  const overlayX = Math.round(width * 0.55);
  const client = { x: 10, y: 2, w: overlayX - 34, h: 68 };
  const shown = keepNodes(model, route, limit);
  let y = 82;
  const nodes = shown.map((node): NodeLayout => {
    const tasks = keepTasks(model, node, route, model.story ? 2 : 4);
    const cells = tasks.length + (tasks.length < node.tasks.length ? 1 : 0);
    const box = { x: left, y, w: width - left - 10, h: Math.max(56, cells * 48 + 8) };
    const lineY = y + box.h / 2;
    const firstY = y + (box.h - cells * 48 + 4) / 2;
    const cell = (at: number): Box => ({ x: overlayX + 24, y: firstY + at * 48, w: width - overlayX - 42, h: 44 });
    y += box.h + 6;
    const port = { x: busX + 12, y: lineY - 22, w: 60, h: 44 };
    return {
      node,
      box,
      port,
      label: { x: port.x + port.w + 4, y: lineY - 27, w: overlayX - port.x - port.w - 12, h: 50 },
      junction: { x: overlayX, y: lineY },
      tasks: tasks.map((task, at) => {
        const own = cell(at);
        return { task, box: own, approach: [overlayX, own.x].map((x) => ({ x, y: own.y + own.h / 2 })) };
      }),
      more: cells > tasks.length ? { count: node.tasks.length - tasks.length, box: cell(tasks.length) } : null,
      access: [
        { x: busX, y: client.y + client.h },
        { x: busX, y: lineY },
        { x: port.x, y: lineY },
      ],
    };
  });
  const hidden = model.nodes.length - shown.length;
  const list = {
    x: 10,
    y: y + (hidden > 0 ? 28 : 0),
    w: width - 20,
    h: model.list || model.records.length > 0 ? stripHeight(width - 20) : 0,
  };
  return {
    height: list.y + list.h,
    list,
    isColumn: true,
    isLow: false,
    client,
    nodes,
    overlay: [
      { x: overlayX, y: 70 },
      { x: overlayX, y: y - 2 },
    ],
    overlayLabel: { x: overlayX - 8, y: 22, w: width - overlayX, h: 44 },
    tasksLabel: null,
    portLabel: null,
    moreNodes: hidden > 0 ? { count: hidden, box: { x: left, y, w: width - left - 10, h: 24 } } : null,
  };
}

/**
 * Splits the overlay network's line into the stretches that work, and a gap at each node that is off the network. Between working
 * nodes it bypasses a dead one, on which their traffic does not depend.
 */
export function overlayParts({
  overlay,
  nodes,
  isColumn,
}: RouteLayout): Record<'whole' | 'gaps' | 'bypasses', [Point, Point][]> {
  const works = ({ node }: NodeLayout): boolean => !node.isOffOverlay;
  const bypassed = nodes
    .slice(nodes.findIndex(works) + 1, nodes.findLastIndex(works) + 1)
    .filter(({ node }) => node.isDead);
  const across = ({ box, junction: { x, y } }: NodeLayout): [Point, Point] =>
    isColumn
      ? [
          { x, y: box.y },
          { x, y: box.y + box.h },
        ]
      : [
          { x: box.x, y },
          { x: box.x + box.w, y },
        ];
  const gaps = nodes.filter((one) => !works(one) && !bypassed.includes(one)).map(across);
  const ends = [overlay[0], ...gaps.flat(), overlay[1]];
  const stretches = [...gaps, null].map((_, index): [Point, Point] => [ends[2 * index]!, ends[2 * index + 1]!]);
  return {
    whole: stretches.filter(([from, to]) => to.x - from.x + to.y - from.y > SHORTEST_STRETCH),
    gaps,
    bypasses: bypassed.map(across),
  };
}

/** The corners of the path, as far as the request has come. A dropped request ends where it was dropped. */
export function pathOf(layout: RouteLayout, route: Route): Point[] {
  const { client, nodes, isColumn } = layout;
  const entry = nodes.find(({ node }) => node.name === route.entry);
  const segment = route.drop?.segment;
  if (!entry) {
    const start = nodes[0]?.access[0] ?? { x: client.x + client.w, y: client.y + client.h / 2 };
    if (start.x >= client.x + client.w) return [start, { x: start.x + 24, y: start.y }];
    return [start, { x: start.x, y: start.y + (start.y > client.y ? 20 : -14) }];
  }
  const hasEntered = route.attempt.some(({ machine, room }) => machine === route.entry && room !== 'wire');
  if (segment === 'to-entry' || !hasEntered) return entry.access.slice(0, -1);
  const target = nodes.flatMap(({ tasks }) => tasks).find(({ task }) => task.ref === route.task?.ref);
  if (segment === 'entry' || !target) return segment ? [...entry.access, entry.junction] : entry.access;
  const [turn] = target.approach;
  const hasArrived = route.attempt.some(({ room }) => room === 'task' || room === 'app');
  const isBeyond = nodes.some(({ node }) => node.name === route.task?.machine && isApart(node) !== isApart(entry.node));
  const rift = isBeyond ? riftOf(layout)?.[0] : undefined;
  const end = { ...turn!, ...(rift && (isColumn ? { y: rift.y } : { x: rift.x })) };
  return [...entry.access, entry.junction, ...(hasArrived ? target.approach : [end])];
}

/** The path of an attempt that was given up. Empty if the picture has no room for its task. */
export function lostPathOf(layout: RouteLayout, lost: Route): Point[] {
  const isShown = layout.nodes.some(({ tasks }) => tasks.some(({ task }) => task.ref === lost.task?.ref));
  return isShown ? pathOf(layout, lost) : [];
}
