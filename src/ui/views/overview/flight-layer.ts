/**
 * Draws the flights outside React. Each is one small element. Most glide by a browser animation and ask for a tick when their look changes;
 * only a message in slow motion, which follows the virtual clock, is moved frame by frame. With reduced motion nothing flies: a message
 * stands in the middle of its arc, and a request shows its route with numbered steps.
 */

import { serviceIdentity } from '../../look/identity.ts';
import { type ClusterState, useCluster } from '../../state/cluster-store.ts';
import { type Box, overlaps, type Point } from '../../state/geometry.ts';
import { allowFewerSnapshots } from '../../state/snapshot-pace.ts';
import { onTick, TICK_MS, tickWithin } from '../../state/ui-tick.ts';
import { virtualNow } from '../../state/virtual-now.ts';
import { animateFromNow } from '../canvas/animate-from-now.ts';
import { Awaited } from './awaited.ts';
import type { PlacedTile } from './card-layout.ts';
import { sharesWires } from './density.ts';
import { type Flight, Flights, hasArrived, isStillUnderWay } from './flights.ts';
import { asideFrom, lengthOf, type Measure, pathOf, pointAlong } from './geometry.ts';
import type { Layout } from './layout.ts';
import { isOnSession } from './message-looks.ts';
import { nameBoxes } from './network-names.ts';

/** The elements of one flight, and what they show now. */
interface Drawing {
  marker: HTMLElement;
  /** Its highlighted route, under the ports and tiles. */
  trail: SVGPathElement | null;
  extras: HTMLElement[];
  route: Flight['route'] | null;
  look: string;
  /** Kept because `getAnimations()` would force a style recalculation. */
  animation: Animation | null;
  isRinged: boolean;
  /** How far its label stands below its line. */
  offset: number;
}

const LABEL_HEIGHT = 22;
const RIGHT_MARGIN = 8;
const KEY_WIDTH = 18;
const STEP_RADIUS = 9;
/** Chromium runs several frames on the main thread when an animation ends. So a glide outlasts its way by this time, and a tick ends it. */
const GLIDE_HOLD_MS = 1000;
const OUT_OF_SIGHT: Point = { x: 0, y: -100 };

export class FlightLayer {
  readonly #markers: HTMLElement;
  readonly #trails: SVGElement;
  readonly #measure: Measure;
  readonly #reducedMotion: boolean;
  readonly #flights: Flights;
  readonly #awaited: Awaited;
  readonly #drawings = new Map<Flight, Drawing>();
  readonly #stops: (() => void)[];
  #layout: Layout;
  /** The network names that stand on their lines. */
  #names: Box[];
  #frame = 0;
  #advancedAt = 0;
  #isPlaying = false;

  constructor(markers: HTMLElement, trails: SVGElement, layout: Layout, measure: Measure, reducedMotion: boolean) {
    this.#markers = markers;
    this.#trails = trails;
    this.#layout = layout;
    this.#measure = measure;
    this.#names = namesOnLines(layout, measure);
    this.#reducedMotion = reducedMotion;
    this.#flights = new Flights(layout);
    this.#awaited = new Awaited(markers.parentElement!);
    this.#stops = [
      useCluster.subscribe((state, before) => this.#follow(state, before)),
      onTick(this.#tick),
      allowFewerSnapshots(),
    ];
    const { snapshot } = useCluster.getState();
    if (snapshot) this.#flights.take(snapshot, 1);
    this.#tick();
  }

  setLayout(layout: Layout): void {
    if (layout === this.#layout) return;
    this.#layout = layout;
    this.#names = namesOnLines(layout, this.#measure);
    this.#flights.setLayout(layout, virtualNow());
    this.#tick();
  }

  dispose(): void {
    for (const stop of this.#stops) stop();
    cancelAnimationFrame(this.#frame);
    this.#awaited.update([]);
    this.#markers.replaceChildren();
    this.#trails.replaceChildren();
  }

  #follow({ snapshot, time, sessionNumber, branch, isRecorded, selection }: ClusterState, before: ClusterState): void {
    const isRequestChosen = selection !== before.selection && selection?.startsWith('flow:') && !time.playing;
    if (isRequestChosen && snapshot?.network?.requests?.some(({ endedAt }) => endedAt === snapshot.now)) {
      this.#flights.clear();
      this.#flights.take(snapshot, 1, true);
      this.#draw();
    }
    if (!snapshot || (snapshot === before.snapshot && time === before.time && isRecorded === before.isRecorded)) return;
    this.#catchUp();
    const passed = snapshot.now - (before.snapshot?.now ?? 0);
    if (passed < 0 || sessionNumber !== before.sessionNumber || branch !== before.branch) this.#flights.clear();
    // While paused, time moves only in steps; the flights follow them as if they had played at normal speed.
    else if (!time.playing) this.#flights.advance(passed / 1000, snapshot.now);
    if (before.time.playing && !time.playing) this.#flights.dropOvertaken(snapshot.now);
    if (snapshot !== before.snapshot) this.#flights.take(snapshot, time.playing ? Math.max(1, time.rate) : 1);
    this.#flights.dropFulfilled(snapshot, time.speed);
    // While time plays, the next tick draws. A frame of its own would cost as much again.
    if (!time.playing || !before.time.playing) this.#draw();
  }

  /** Advances the flights by the time that has been played since the last call. */
  #catchUp(): void {
    const wall = performance.now();
    if (this.#isPlaying) this.#flights.advance(wall - this.#advancedAt, virtualNow());
    this.#advancedAt = wall;
    const { time, isRecorded } = useCluster.getState();
    this.#isPlaying = time.playing && !isRecorded;
  }

  readonly #tick = (): void => {
    this.#catchUp();
    this.#draw();
  };

  #draw(): void {
    const { list } = this.#flights;
    const waits = ({ after, progress }: Flight): boolean => after !== null && progress === 0 && list.includes(after);
    this.#awaited.update(list);
    for (const [flight, { marker, trail, extras, animation }] of this.#drawings) {
      if (list.includes(flight) && !waits(flight)) continue;
      animation?.cancel();
      for (const element of [marker, trail, ...extras]) element?.remove();
      this.#drawings.delete(flight);
    }
    const labels: Box[] = [];
    // A message that will arrive gets its label before one to an unreachable manager does.
    const isFutile = ({ source }: Flight): number =>
      Number('to' in source && !this.#layout.cards.get(source.to)?.node.isReachable);
    for (const flight of list.toSorted((a, b) => isFutile(a) - isFutile(b))) {
      if (waits(flight)) continue;
      const drawing = this.#drawings.get(flight) ?? this.#create(flight);
      if (drawing.route !== flight.route) this.#drawRoute(flight, drawing);
      this.#drawMarker(flight, drawing, labels);
    }
    cancelAnimationFrame(this.#frame);
    const needsFrames = this.#isPlaying && list.some((flight) => isStillUnderWay(flight, virtualNow()));
    if (needsFrames) this.#frame = requestAnimationFrame(this.#tick);
    if (needsFrames || !this.#isPlaying) return;
    // Two labels may run into each other at any time.
    const needsEveryTick = this.#reducedMotion || list.filter(({ label, failed }) => label || failed).length > 1;
    tickWithin(needsEveryTick ? TICK_MS.usual : Math.min(...list.map(steadyMs)) + TICK_MS.least);
  }

  #create(flight: Flight): Drawing {
    const { source, kind, label } = flight;
    const marker = this.#add('overview-flight', 'from' in source ? 'managers' : 'network');
    marker.dataset.flight = kind;
    if (isOnSession(kind)) marker.dataset.drawing = kind;
    if (flight.hueIndex !== undefined) {
      const { fill, ink } = serviceIdentity(flight.hueIndex, useCluster.getState().theme);
      marker.style.cssText = `--fill: ${fill}; --ink: ${ink}`;
    }
    if ('from' in source) Object.assign(marker.dataset, { from: source.from, to: source.to });
    else Object.assign(marker.dataset, { from: source.entry ?? '', to: source.server?.container ?? '' });
    const hasTrail = 'origin' in source && label !== '';
    const trail = hasTrail ? document.createElementNS('http://www.w3.org/2000/svg', 'path') : null;
    if (trail) {
      trail.setAttribute('class', flight.failed ? 'overview-trail failed' : 'overview-trail');
      trail.classList.toggle('typed', source.kind === 'typed');
      this.#trails.append(trail);
    }
    const drawing: Drawing = {
      marker,
      trail,
      extras: [],
      route: null,
      look: '',
      animation: null,
      isRinged: false,
      offset: this.#offsetFor(flight),
    };
    this.#drawings.set(flight, drawing);
    return drawing;
  }

  /** Assignments often leave the leader together, so a second one travels beside the line. */
  #offsetFor({ kind }: Flight): number {
    const isLineTaken = [...this.#drawings].some(([other, { offset }]) => other.kind === kind && offset === 0);
    return kind === 'assignment' && isLineTaken ? (LABEL_HEIGHT + 4) * (this.#layout.density.isPinned ? 1 : -1) : 0;
  }

  #drawRoute({ route }: Flight, drawing: Drawing): void {
    drawing.route = route;
    drawing.look = '';
    drawing.trail?.setAttribute('d', pathOf(route.line));
    for (const extra of drawing.extras.splice(0)) extra.remove();
    drawing.isRinged = false;
    if (!this.#reducedMotion || !drawing.trail) return;
    const steps = [
      route.line[0],
      route.entry && { x: route.entry.x, y: Math.min(route.entry.y + 20, this.#layout.height - STEP_RADIUS) },
      // A shared wire ends under another task.
      route.target && !sharesWires(this.#layout.density) && besideTile(route.line.at(-1)!, route.target.box),
    ];
    for (const point of steps) {
      if (!point) continue;
      const step = this.#add('overview-step');
      step.textContent = String(drawing.extras.push(step));
      moveTo(step, { x: Math.max(10, point.x), y: point.y });
    }
  }

  #drawMarker(flight: Flight, drawing: Drawing, labels: Box[]): void {
    const { route, length, label, outcome, failed, source } = flight;
    const isStill = this.#reducedMotion;
    const isThere = hasArrived(flight) || isStill;
    const stillShare = failed
      ? flight.end
      : 'from' in source
        ? 0.5
        : (Math.min(length, route.labelledFor) - 48) / length;
    // The outcome stands at the foot of the task's wire, where it does not cover the task.
    const showsOutcome = isThere && (failed || (label !== '' && outcome !== '' && !isStill));
    const covered = length * (isStill ? stillShare : flight.progress);
    const travelled = showsOutcome ? Math.min(covered, route.labelledFor) : covered;
    const at = pointAlong(route.line, travelled);

    let text = travelled <= route.labelledFor ? label : '';
    if (text && 'from' in source) text = at.leftwards ? `← ${text}` : `${text} →`;
    if (showsOutcome) text = failed ? `✕ ${outcome}`.trim() : outcome;
    // An even width keeps a centred text on whole pixels.
    let width = text.length > 1 ? 2 * Math.ceil(this.#measure(text, this.#layout.density.label, 700) / 2 + 9) : 0;
    const hasKey = width > 0 && 'to' in source && source.secrets !== undefined;
    if (hasKey) width += KEY_WIDTH;
    const { hasNameColumn, left, rows } = this.#layout;
    // On the network lines, a label keeps clear of their names.
    const leftEdge = (y: number): number => (hasNameColumn && y < (rows[0]?.bottom ?? 0) ? left - 10 : 0);
    const inside = ({ x, y }: Point): Point => ({
      x: Math.max(leftEdge(y) + width / 2, Math.min(this.#layout.width - RIGHT_MARGIN - width / 2, x)),
      y: width > 0 ? Math.min(this.#layout.height - LABEL_HEIGHT / 2, y + drawing.offset) : y,
    });
    const glides = this.#isPlaying && !isThere && !isStillUnderWay(flight, virtualNow());
    let centre = inside(at);
    if (width > 0) {
      let box = { x: centre.x - width / 2, y: centre.y - LABEL_HEIGHT / 2, w: width, h: LABEL_HEIGHT };
      // A gliding label passes under the names; one that stands still steps aside.
      if (!glides) box = asideFrom(box, this.#names, this.#layout.width - RIGHT_MARGIN);
      centre = { x: box.x + width / 2, y: centre.y };
      // Of two labels that would cover each other, the younger one shrinks to a mark.
      if (labels.some((other) => overlaps(other, box))) [text, width, centre] = [isThere && failed ? '✕' : '', 0, at];
      else labels.push(box);
    }

    const { marker } = drawing;
    const look = `${text} ${isThere} ${glides}`;
    if (look !== drawing.look) {
      drawing.look = look;
      if (marker.textContent !== text) {
        marker.textContent = text;
        if (hasKey && width > 0) marker.insertAdjacentHTML('afterbegin', '<i data-drawing="secret"></i>');
      }
      marker.style.width = width > 0 ? `${width}px` : '';
      marker.classList.toggle('failed', isThere && failed);
      marker.classList.toggle('cross', text === '✕');
      drawing.animation?.cancel();
      drawing.animation = glides ? glide(marker, flight, inside) : null;
    }
    if (!glides) moveTo(marker, centre);
    if (isThere && route.target && label && !drawing.isRinged) this.#ring(route.target, drawing);
  }

  /** Marks the task that got the request. */
  #ring({ box, hasProbeRoom }: PlacedTile, drawing: Drawing): void {
    const hasGap = hasProbeRoom && this.#layout.density.task === 'tile';
    drawing.extras.push(cover(this.#add(hasGap ? 'overview-hit probed' : 'overview-hit'), box));
    drawing.isRinged = true;
  }

  #add(className: string, layer: 'managers' | 'network' = 'network'): HTMLElement {
    const element = document.createElement('div');
    element.className = className;
    element.dataset.layer = layer;
    this.#markers.append(element);
    return element;
  }
}

/** Returns how long a flight needs no tick. A plain dot needs none, because its glide also takes it out of sight. */
function steadyMs(flight: Flight): number {
  const { label, after, source, route, length, progress, end, travelMs, restMs } = flight;
  if (after || (label && 'from' in source)) return TICK_MS.least;
  if (hasArrived(flight)) return restMs;
  if (restMs === 0) return Number.POSITIVE_INFINITY;
  const labelEnd = route.labelledFor / length;
  return ((progress < labelEnd ? Math.min(labelEnd, end) : end) - progress) * travelMs;
}

const namesOnLines = (layout: Layout, measure: Measure): Box[] =>
  layout.hasNameColumn ? [] : layout.rows.flatMap((row) => [...nameBoxes(layout, row, measure).values()]);

/** Moves a step off the first letter of a tile whose wire leaves on the left. */
const besideTile = ({ x, y }: Point, tile: Box): Point => ({ x: x === tile.x ? x - STEP_RADIUS + 2 : x, y });

/** Hands the rest of a flight's way to the browser, which animates it off the main thread. */
function glide(
  marker: HTMLElement,
  { route, length, progress, end, travelMs, restMs }: Flight,
  inside: (point: Point) => Point,
): Animation | null {
  const [from, to] = [progress * length, end * length];
  if (to <= from) return null;
  const corners = route.line.map((_, index) => lengthOf(route.line.slice(0, index + 1)));
  const movingMs = (end - progress) * travelMs;
  const duration = movingMs + GLIDE_HOLD_MS;
  const keyframes = [from, ...corners.filter((distance) => distance > from && distance < to), to].map((distance) => ({
    offset: ((distance - from) / (to - from)) * (movingMs / duration),
    transform: translation(inside(pointAlong(route.line, distance))),
  }));
  const goal = keyframes.at(-1)!;
  const held = { ...goal, transform: restMs > 0 ? goal.transform : translation(OUT_OF_SIGHT) };
  return animateFromNow(marker, [...keyframes, held, { ...held, offset: 1 }], { duration });
}

function cover(element: HTMLElement, { x, y, w, h }: Box): HTMLElement {
  Object.assign(element.style, { left: `${x}px`, top: `${y}px`, width: `${w}px`, height: `${h}px` });
  return element;
}

function moveTo(element: HTMLElement, point: Point): void {
  element.style.transform = translation(point);
}

function translation({ x, y }: Point): string {
  return `translate(${Math.round(x)}px, ${Math.round(y)}px)`;
}
