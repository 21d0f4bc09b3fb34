/**
 * Paints the map of a large cluster. Nodes go on the lower canvas, and only those that changed are painted again. Messages, timers
 * and selection rings go on the upper one.
 */

import type { Micros, ObjectRef } from '../../../../protocol/events.ts';
import type { Box, View } from '../../../state/geometry.ts';
import { machineNamed, splitRef, taskWithId } from '../../../state/rows.ts';
import { drawCountdown } from './draw-countdown.ts';
import { drawFlight, traceRoute } from './draw-message.ts';
import { drawNode, resetContext, tracePath } from './draw-node.ts';
import { drawTimer } from './draw-timer.ts';
import { drawTray } from './draw-tray.ts';
import { timerArcs } from './election-timer.ts';
import { type Flights, flightState } from './flights.ts';
import { drawRings, type Frame, type Moving, onScreen, traceBox } from './frame.ts';
import { clusterTargets, indexTargets } from './hit-test.ts';
import type { Scene } from './layout.ts';
import { type Context2D, drawText } from './map-style.ts';
import { termText, timerTextSize } from './node-layout.ts';
import { type Route, routeBetween, type Stop } from './routes.ts';
import type { MachineMark, TaskMark, TrayMark } from './scene.ts';

/** Paints the nodes, or with `before` only those that changed since. Returns how many it painted. */
export function paintCluster(ctx: Context2D, scene: Scene, frame: Frame, before: Scene | null): number {
  resetContext(ctx);
  const part = before !== null && canPaintParts(scene, before);
  if (!part) {
    ctx.clearRect(0, 0, frame.width, frame.height);
    for (const mark of scene.machines) paintMachine(ctx, mark, frame);
    paintTray(ctx, scene, frame);
    return scene.machines.length;
  }
  let painted = 0;
  for (const [index, mark] of scene.machines.entries()) {
    if (mark === before.machines[index]) continue;
    const box = screenBox(mark, frame.view);
    const margin = Math.min(9, (scene.positions.workerGap * frame.view.k) / 2);
    ctx.clearRect(box.x - margin, box.y - margin, box.w + 2 * margin, box.h + 2 * margin);
    paintMachine(ctx, mark, frame);
    painted++;
  }
  const hasNewLeader = scene.machines.some(({ info }, index) => info.leads !== before.machines[index]!.info.leads);
  if (!hasNewLeader && scene.tray === null && before.tray === null) return painted;
  return painted + paintAbove(ctx, scene, frame, Math.max(overhangEnd(scene, frame), overhangEnd(before, frame)));
}

function canPaintParts(scene: Scene, before: Scene): boolean {
  return scene.positions === before.positions && scene.machines.length === before.machines.length;
}

/** Outlines and cable ends reach this far beyond their box. */
const OVERHANG = 10;

/** The tray and the leader's second outline reach between nodes. Returns the screen y at which they end. */
function overhangEnd({ machines, tray }: Scene, { view }: Frame): number {
  const marks = [...machines.filter(({ info }) => info.leads), ...(tray ? [tray] : [])];
  return Math.max(0, ...marks.map((mark) => screenBox(mark, view)).map(({ y, h }) => y + h + OVERHANG));
}

/** Repaints the strip from the top of the canvas down to `bottom`. Returns how many nodes it painted. */
function paintAbove(ctx: Context2D, scene: Scene, frame: Frame, bottom: number): number {
  // A clip between two device pixels would leave a seam.
  const { d: density } = ctx.getTransform();
  const height = Math.ceil(bottom * density) / density;
  const marks = scene.machines.filter((mark) => screenBox(mark, frame.view).y < height + OVERHANG);
  ctx.save();
  ctx.beginPath();
  ctx.rect(0, 0, frame.width, height);
  ctx.clip();
  ctx.clearRect(0, 0, frame.width, height);
  for (const mark of marks) paintMachine(ctx, mark, frame);
  paintTray(ctx, scene, frame);
  ctx.restore();
  resetContext(ctx);
  return marks.length;
}

function paintMachine(ctx: Context2D, mark: MachineMark, frame: Frame): void {
  const box = screenBox(mark, frame.view);
  if (box.x > frame.width || box.y > frame.height || box.x + box.w < 0 || box.y + box.h < 0) return;
  drawNode(ctx, mark, box.x, box.y, box.w, box.h, frame.look, frame.emphasis);
}

function paintTray(ctx: Context2D, scene: Scene, frame: Frame): void {
  if (!scene.tray) return;
  const box = screenBox(scene.tray, frame.view);
  drawTray(ctx, scene.tray, box.x, box.y, box.w, box.h, frame.look, frame.emphasis);
}

/** Converts a box of the map to whole screen pixels. */
function screenBox({ box }: { box: Box }, { k, x, y }: View): Box {
  const left = Math.round(box.x * k + x);
  const top = Math.round(box.y * k + y);
  return {
    x: left,
    y: top,
    w: Math.round(box.x * k + x + box.w * k) - left,
    h: Math.round(box.y * k + y + box.h * k) - top,
  };
}

/** Caches the routes between nodes until their positions or the zoom change. */
export class Routes {
  #positions: Scene['positions'] | null = null;
  #view: View | null = null;
  #stops = new Map<string, Stop>();
  #routes = new Map<string, Map<string, Route>>();

  /** Returns the route in screen pixels, or null if one end is not on the map. */
  between(scene: Scene, view: View, from: string, to: string): Route | null {
    if (scene.positions !== this.#positions || view !== this.#view) {
      this.#positions = scene.positions;
      this.#view = view;
      this.#routes.clear();
      this.#stops = stopsOf(scene);
    }
    let ways = this.#routes.get(from);
    if (!ways) {
      ways = new Map();
      this.#routes.set(from, ways);
    }
    const known = ways.get(to);
    if (known) return known;
    const [start, end] = [this.#stops.get(from), this.#stops.get(to)];
    if (!start || !end) return null;
    const { arcRoom, corridorY, compact } = scene.positions;
    const route = onScreen(routeBetween(start, end, { arcRoom, corridorY, lane: compact ? 2.5 : 3.5 }), view);
    ways.set(to, route);
    return route;
  }
}

function stopsOf(scene: Scene): Map<string, Stop> {
  const stops = new Map<string, Stop>();
  for (const [row, { names, role }] of scene.positions.rows.entries()) {
    for (const name of names) {
      stops.set(name, {
        box: scene.positions.boxes.get(name)!,
        row,
        manager: role === 'manager',
        gap: scene.positions.workerGap,
      });
    }
  }
  return stops;
}

/** Paints what moves at virtual time `now` and wall time `wall`. */
export function paintClusterMoving(
  ctx: Context2D,
  scene: Scene,
  frame: Frame,
  flights: Flights,
  routes: Routes,
  now: Micros,
  wall: number,
): Moving {
  resetContext(ctx);
  ctx.clearRect(0, 0, frame.width, frame.height);
  const timerMs = paintTimers(ctx, scene, frame, now);
  const flying = paintFlights(ctx, scene, frame, flights, routes, now, wall);
  drawRings(ctx, frame, (ref, away) => traceObject(ctx, scene, frame.view, ref, away));
  return { flying, timerMs };
}

function paintFlights(
  ctx: Context2D,
  scene: Scene,
  frame: Frame,
  flights: Flights,
  routes: Routes,
  now: Micros,
  wall: number,
): boolean {
  if (flights.live.size === 0) return false;
  const lanes = new Set<Route>();
  const drawn: Parameters<typeof drawFlight>[] = [];
  const ink = frame.look.ink(null);
  const scale = scene.positions.compact
    ? 0.8
    : Math.max(0.75, Math.min(1.4, scene.positions.unit * Math.sqrt(frame.view.k)));
  const roundScale = Math.round(scale * 20) / 20;
  const tools = {
    ctx,
    look: frame.look,
    shapes: frame.shapes,
    scale: roundScale,
    reducedMotion: frame.reducedMotion,
  };
  let waiting = false;
  for (const flight of flights.live.values()) {
    const state = flightState(flight, now, wall, frame.rate);
    waiting ||= state.phase === 'waiting';
    if (state.phase === 'over' || state.phase === 'waiting') continue;
    const route = routes.between(scene, frame.view, flight.message.from, flight.message.to);
    if (!route) continue;
    if (state.phase === 'flying') lanes.add(route);
    drawn.push([tools, flight.shape, '', ink, route, state, strengthOf(flight.message, frame)]);
  }
  ctx.strokeStyle = frame.look.palette.line2;
  ctx.lineWidth = 1;
  ctx.globalAlpha = lanes.size > 40 ? 0.45 : 0.8;
  ctx.beginPath();
  for (const route of lanes) traceRoute(ctx, route);
  ctx.stroke();
  ctx.globalAlpha = 1;
  for (const call of drawn) drawFlight(...call);
  return drawn.length > 0 || waiting;
}

/** The selected node's messages stay opaque; the others are dimmed a little. */
function strengthOf(message: { from: string; to: string }, frame: Frame): number {
  const { selection } = frame;
  if (selection === null || !selection.startsWith('machine:')) return 1;
  const name = selection.slice('machine:'.length);
  return message.from === name || message.to === name ? 1 : 0.6;
}

function paintTimers(ctx: Context2D, scene: Scene, frame: Frame, now: Micros): number | null {
  let soonest: number | null = null;
  for (const mark of scene.machines) {
    if (mark.title?.glyph === 'pips') {
      const { x, y } = screenBox(mark, frame.view);
      const untilNews = drawCountdown(ctx, mark, x, y, now, frame.look);
      if (frame.rate > 0) soonest = Math.min(soonest ?? Number.POSITIVE_INFINITY, untilNews / 1000 / frame.rate);
    }
    if (!mark.timer) continue;
    const raft = machineNamed(scene.from, mark.name)?.raft;
    if (!raft) continue;
    const box = screenBox(mark, frame.view);
    if (mark.timer.term) {
      drawText(ctx, termText(mark), box.x + mark.timer.term.x, box.y + mark.timer.term.y, {
        size: timerTextSize(mark),
        weight: 600,
        color: frame.look.palette.t2,
      });
    }
    const arcs = timerArcs(raft, now);
    if (!arcs) continue;
    drawTimer(ctx, arcs, box.x + mark.timer.at.x, box.y + mark.timer.at.y, mark.timer.radius, frame.look);
    if (arcs.elapsed < arcs.total) {
      soonest = Math.min(
        soonest ?? Number.POSITIVE_INFINITY,
        msPerHalfPixel(raft.electionTimeoutBase, mark.timer.radius, frame),
      );
    }
  }
  return soonest;
}

/** Wall time in which the end of an arc moves by half a pixel. */
function msPerHalfPixel(base: Micros, radius: number, frame: Pick<Frame, 'rate' | 'reducedMotion'>): number {
  if (frame.rate <= 0) return Number.POSITIVE_INFINITY;
  const pixelsPerMs = ((radius * Math.PI) / (base / 1000)) * frame.rate;
  return Math.max(frame.reducedMotion ? 500 : 33, 0.5 / pixelsPerMs);
}

/** Traces an object's outline. A linear search is enough for the one or two objects per frame. */
function traceObject(ctx: Context2D, scene: Scene, view: View, ref: ObjectRef, away: number): boolean {
  const machine = scene.machines.find((mark) => mark.ref === ref);
  if (machine) {
    const box = screenBox(machine, view);
    if (machine.shape === 'hexagon') tracePath(ctx, machine, box.x, box.y, box.w, box.h, -away);
    else traceBox(ctx, box, away);
    return true;
  }
  for (const mark of holdersOf(scene, ref)) {
    const inside = mark.tasks.find((task) => task.ref === ref) ?? groupsOf(mark).find((task) => task.ref === ref);
    if (!inside) continue;
    const place = screenBox(mark, view);
    traceBox(ctx, { ...inside.box, x: place.x + inside.box.x, y: place.y + inside.box.y }, away);
    return true;
  }
  return false;
}

/** Returns the marks that may contain an object: a task's own node, or else all. */
function holdersOf({ machines, byName, tray, from }: Scene, ref: ObjectRef): (MachineMark | TrayMark)[] {
  const { kind, id } = splitRef(ref);
  if (kind !== 'task' && kind !== 'container') return [];
  const host = kind === 'task' ? byName.get(taskWithId(from, id)?.machine ?? '') : undefined;
  return host ? [host] : [...(tray ? [tray] : []), ...machines];
}

function groupsOf(mark: MachineMark | TrayMark): TaskMark[] {
  return 'groups' in mark ? mark.groups.flatMap((group) => group.marks) : [];
}

/** Returns the object under a point of the screen. Only the nodes around the point are searched. */
export function clusterAt(scene: Scene, view: View, x: number, y: number, slack: number): ObjectRef | null {
  const { zoom } = scene.options;
  const [atX, atY] = [x - view.x, y - view.y];
  const reach = slack + OVERHANG;
  const machines = scene.machines.filter(
    ({ box }) =>
      atX >= box.x * zoom - reach &&
      atX <= (box.x + box.w) * zoom + reach &&
      atY >= box.y * zoom - reach &&
      atY <= (box.y + box.h) * zoom + reach,
  );
  return indexTargets(clusterTargets({ ...scene, machines })).at(atX, atY, slack)?.ref ?? null;
}
