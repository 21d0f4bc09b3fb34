/**
 * Lays out the map for a snapshot: `node-positions.ts` positions the nodes, `node-layout.ts` fills each, and the tray is added here. A node in which
 * nothing visible has changed keeps its object from the previous scene.
 */
import type { Micros } from '../../../../protocol/events.ts';
import type { MachineView, NodeView, ServiceView, Snapshot, TaskView } from '../../../../protocol/snapshot.ts';
import { isStranger } from '../../../state/actual-state.ts';
import { allTasksOf } from '../../../state/filter.ts';
import type { Box } from '../../../state/geometry.ts';
import { isNearlyFull, reservationsOf } from '../../../state/reservations.ts';
import { nodeWithId } from '../../../state/rows.ts';
import { isCountdownIdle } from '../../../state/working-quorum.ts';
import { ghostUntil, isVisible, isWantedDown, replacementHost, taskLook } from '../../canvas/task-states.ts';
import { type GroupedTasks, groupTasks } from './grouped-tasks.ts';
import { monogramsOf } from './monograms.ts';
import { type NodeInfo, nodeInfo } from './node-info.ts';
import { labelOf, layoutNode, type VisibleTask } from './node-layout.ts';
import { type NodePositions, positionNodes } from './node-positions.ts';
import type { MachineMark, ServiceMark, TaskMark, TrayMark } from './scene.ts';
import { refOf, standaloneContainersOn } from './standalone-containers.ts';

/** Width of a text in pixels. The page measures with its canvas; tests use an estimate. */
export type Measure = (text: string, size: number, weight: number) => number;

const BOTTOM_MARGIN = 10;

export interface LayoutOptions {
  width: number;
  height: number;
  /** At zoom 1 the whole map is visible. */
  zoom: number;
  /** The visible part of the map; nodes outside it are not laid out for this zoom. Absent if all of it is visible. */
  seen?: Box;
  measure: Measure;
}

export interface Scene {
  options: LayoutOptions;
  positions: NodePositions;
  machines: MachineMark[];
  byName: Map<string, MachineMark>;
  tray: TrayMark | null;
  services: Map<string, ServiceMark>;
  /** The next virtual time at which an ended task disappears, or null. */
  nextExpiry: Micros | null;
  grouped: GroupedTasks;
  /** The snapshot that this scene was made from, for detecting changes. */
  from: Snapshot;
}

/**
 * Lays out a snapshot at virtual time `now`. Unchanged parts are reused from `before`, the previous scene, or from
 * `whole`, the last scene at zoom 1.
 */
export function layoutScene(
  snapshot: Snapshot,
  options: LayoutOptions,
  now: Micros,
  before: Scene | null,
  whole: Scene | null = null,
): Scene {
  const nodeOf = nodesByMachine(snapshot);
  const info = snapshot.machines.map((machine) => infoOf(machine, nodeOf.get(machine.name), snapshot));
  const managers = snapshot.machines.filter((_, index) => info[index]!.role === 'manager').map(({ name }) => name);
  const workers = snapshot.machines.filter((_, index) => info[index]!.role === 'worker').map(({ name }) => name);
  const outside = snapshot.machines.filter((_, index) => info[index]!.role === null).map(({ name }) => name);
  const services = marksOf(snapshot, before);
  const same = before !== null && canKeepPositions(before, options, [...managers, '|', ...workers, ...outside]);
  const positions = same
    ? before.positions
    : positionNodes(managers, [...workers, ...outside], {
        width: options.width,
        height: options.height,
        bottom: BOTTOM_MARGIN,
      });
  const grouped = groupTasks(snapshot.tasks, before?.grouped);
  const isKept = (scene: Scene | null): boolean =>
    scene?.positions === positions &&
    scene.services === services &&
    scene.options.measure === options.measure &&
    scene.from.now <= snapshot.now;
  const [canKeep, canComeBack] = [isKept(before), isKept(whole)];
  let nextExpiry: Micros | null = null;
  const machines = snapshot.machines.map((machine, index): MachineMark => {
    const { name } = machine;
    const node = nodeOf.get(name);
    const tasks = grouped.on.get(name) ?? noTasks;
    const isOf = (mark: MachineMark | null): boolean => {
      const source = mark && sources.get(mark);
      if (!source || source.machine !== machine || source.node !== node || source.tasks !== tasks) return false;
      return !source.isFleeting && source.info === info[index];
    };
    const box = positions.boxes.get(name)!;
    const last = canKeep ? (before!.byName.get(name) ?? null) : null;
    const isSeen = options.seen === undefined || touches(options.seen, box);
    if (last && isOf(last) && (before!.options.zoom === options.zoom || !isSeen)) return last;
    const first = canComeBack && options.zoom === 1 ? (whole!.byName.get(name) ?? null) : null;
    if (first && isOf(first)) return first;
    const visible = visibleOn(tasks, { machine, node, services, now, snapshot });
    for (const { until } of visible)
      if (until !== null && (nextExpiry === null || until < nextExpiry)) nextExpiry = until;
    const isFleeting = visible.some(({ until, task }) => until !== null || task.successor !== null);
    const lone = standaloneContainersOn(machine, node);
    const input = { machine, info: info[index]!, box, tasks: lone.length > 0 ? [...visible, ...lone] : visible };
    const mark = layoutNode(input, positions, options, before?.byName.get(name) ?? null);
    sources.set(mark, { machine, node, info: input.info, tasks, isFleeting });
    return mark;
  });
  const byName = new Map(machines.map((mark) => [mark.name, mark]));
  const waiting = visibleOn(grouped.on.get(null) ?? noTasks, {
    machine: undefined,
    node: undefined,
    services,
    now,
    snapshot,
  }).filter(({ task, until }) => !isWantedDown(task) && until === null);
  return {
    options,
    positions,
    machines,
    byName,
    tray: layTray(waiting, snapshot, positions, byName, options),
    services,
    nextExpiry,
    grouped,
    from: snapshot,
  };
}

/** The rows that a node's mark was made from. A fleeting mark expires by itself or depends on a task on another node. */
const sources = new WeakMap<
  MachineMark,
  { machine: MachineView; node: NodeView | undefined; info: NodeInfo; tasks: readonly TaskView[]; isFleeting: boolean }
>();
const noTasks: readonly TaskView[] = [];

function touches(a: Box, b: Box): boolean {
  return a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
}

const infoCache = new WeakMap<MachineView, { node: NodeView | undefined; flags: string; info: NodeInfo }>();

/** Compares terms, because the map's snapshot may be filtered and lack the successor. */
const isOldLeader = ({ name, isLeader, raft }: MachineView, { quorum }: Snapshot): boolean =>
  isLeader &&
  raft !== null &&
  quorum !== null &&
  raft.term < quorum.term &&
  quorum.members.some(({ machine, leader }) => leader && machine !== name && raft.members.includes(machine));

function infoOf(machine: MachineView, node: NodeView | undefined, snapshot: Snapshot): NodeInfo {
  const stranger = isStranger(machine, node, snapshot);
  const isFull = reservationsOf(machine, allTasksOf(snapshot)).some(isNearlyFull);
  const isVoid = isCountdownIdle(node, snapshot);
  const isOld = isOldLeader(machine, snapshot);
  const flags = [stranger, isFull, isVoid, isOld].join();
  const known = infoCache.get(machine);
  if (known && known.node === node && known.flags === flags) return known.info;
  const info = nodeInfo(
    isOld ? { ...machine, isLeader: false } : machine,
    node && isVoid ? { ...node, silence: undefined } : node,
    stranger,
    isFull,
  );
  infoCache.set(machine, { node, flags, info });
  return info;
}

/** Returns true if the previous positions still apply: the size, the nodes and their roles are unchanged. */
function canKeepPositions(before: Scene, options: LayoutOptions, order: string[]): boolean {
  if (before.options.width !== options.width || before.options.height !== options.height) return false;
  return orderOf(before.positions).join() === order.join();
}

function orderOf(positions: NodePositions): string[] {
  const names = (role: 'manager' | 'worker') =>
    positions.rows.filter((row) => row.role === role).flatMap((row) => row.names);
  return [...names('manager'), '|', ...names('worker')];
}

function nodesByMachine(snapshot: Snapshot): Map<string, NodeView> {
  const byId = new Map(snapshot.nodes.map((node) => [node.id, node]));
  const byName = new Map(snapshot.nodes.map((node) => [node.machine, node]));
  for (const machine of snapshot.machines) {
    const own = machine.nodeId === null ? undefined : byId.get(machine.nodeId);
    if (own) byName.set(machine.name, own);
  }
  return byName;
}

/** Returns the services' marks, reusing the previous map while the service rows are unchanged. */
function marksOf(snapshot: Snapshot, before: Scene | null): Map<string, ServiceMark> {
  if (before !== null && sameIdentities(before.from.services, snapshot.services)) return before.services;
  const monograms = monogramsOf(snapshot.services);
  return new Map(
    snapshot.services.map((service) => [
      service.id,
      {
        serviceId: service.id,
        name: service.name,
        monogram: monograms.get(service.id) ?? '?',
        hueIndex: service.hueIndex,
      },
    ]),
  );
}

function sameIdentities(a: readonly ServiceView[], b: readonly ServiceView[]): boolean {
  return a === b || (a.length === b.length && a.every((service, index) => service.id === b[index]!.id));
}

interface Surroundings {
  machine: MachineView | undefined;
  node: NodeView | undefined;
  services: Map<string, ServiceMark>;
  now: Micros;
  snapshot: Snapshot;
}

type Seen = VisibleTask & { task: TaskView };

/** Returns the tasks that are visible at `now`, ordered by service, slot and age. */
function visibleOn(tasks: readonly TaskView[], { machine, node, services, now, snapshot }: Surroundings): Seen[] {
  const visible: Seen[] = [];
  for (const task of tasks) {
    if (!isVisible(task, now)) continue;
    const successor = replacementHost(snapshot, task);
    const service = services.get(task.serviceId ?? '') ?? unknownService(task);
    // A host that has joined again still shows the tasks of its former node.
    const assigned = task.nodeId === node?.id ? node : nodeWithId(snapshot, task.nodeId);
    visible.push({ task, service, look: taskLook(task, machine, assigned, successor), until: ghostUntil(task) });
  }
  return visible.sort(byServiceThenSlot);
}

function byServiceThenSlot(a: Seen, b: Seen): number {
  return (
    a.service.hueIndex - b.service.hueIndex ||
    a.task.slot - b.task.slot ||
    a.task.createdAt - b.task.createdAt ||
    (a.task.id < b.task.id ? -1 : 1)
  );
}

function unknownService(task: TaskView): ServiceMark {
  return {
    serviceId: task.serviceId,
    name: task.serviceName,
    monogram: task.serviceName.slice(0, 1) || '?',
    hueIndex: 0,
  };
}

/** The tray hangs in the gap beside the leader; without a leader it stays beside the first manager. */
function layTray(
  waiting: VisibleTask[],
  snapshot: Snapshot,
  positions: NodePositions,
  machines: Map<string, MachineMark>,
  options: LayoutOptions,
): TrayMark | null {
  if (waiting.length === 0) return null;
  const home = machines.get(snapshot.quorum?.leader ?? '') ?? machines.get(positions.rows[0]?.names[0] ?? '');
  if (!home) return null;
  const zoom = options.zoom;
  const side = positions.compact ? 24 : Math.round(Math.min(32, Math.max(18, 32 * Math.min(1, positions.unit * zoom))));
  const row = positions.rows.find((one) => one.names.includes(home.name))!;
  const isLast = row.names.at(-1) === home.name && row.names.length > 1;
  const gap = positions.managerGap * zoom;
  const slope = home.point;
  // The gap between two hexagons widens towards the bottom, so the squares are stacked there.
  const pitch = side + 4;
  const room = gap + 2 * slope * 0.7;
  // On a phone only the very bottom of the gap is wide enough.
  const high = home.box.h * zoom * (room < side + 12 ? 0.2 : 0.42);
  const shown = Math.max(1, Math.min(waiting.length, Math.floor(high / pitch)));
  const centreX = (isLast ? home.box.x - gap / zoom / 2 : home.box.x + home.box.w + gap / zoom / 2) * zoom;
  const w = Math.min(Math.max(side + 8, 40), Math.max(side + 4, room));
  const h = shown * pitch + 4;
  const left = Math.max(2, Math.min(options.width * zoom - w - 2, centreX - w / 2));
  const top = (home.box.y + home.box.h) * zoom - h + (positions.compact ? 2 : -4);
  const tasks = waiting.slice(0, shown).map((visible, index): TaskMark => {
    const box = { x: (w - side) / 2, y: h - (index + 1) * pitch, w: side, h: side };
    return {
      ref: refOf(visible.task),
      task: visible.task,
      service: visible.service,
      look: visible.look,
      box,
      label: labelOf(visible, side, options.measure),
      until: null,
    };
  });
  return {
    box: { x: left / zoom, y: top / zoom, w: w / zoom, h: h / zoom },
    tasks,
    more: waiting.length - shown,
    total: waiting.length,
  };
}
