/**
 * Draws the flights outside React. Each is one small element that moves by a transform, so a frame costs no layout and no repaint. With
 * reduced motion nothing flies: a message stands in the middle of its arc, and a request shows its route with numbered steps.
 */
import { virtualNow } from '../../state/virtual-now.ts';
import { useWorld, type WorldState } from '../../state/world.ts';
import { type Flight, Flights, hasArrived } from './flights.ts';
import { type Box, type Measure, overlaps, type Point, pathOf, pointAlong } from './geometry.ts';
import type { Layout } from './layout.ts';

/** The elements of one flight, and what they show now. */
interface Drawing {
  marker: HTMLElement;
  /** Its highlighted route, under the ports and tiles. */
  trail: SVGPathElement | null;
  extras: HTMLElement[];
  route: Flight['route'] | null;
  look: string;
  isRinged: boolean;
}

/** A frame after a hidden tab or a stall counts for no more than this. */
const LONGEST_FRAME_MS = 100;
const LABEL_HEIGHT = 22;

export class FlightLayer {
  readonly #markers: HTMLElement;
  readonly #trails: SVGElement;
  readonly #measure: Measure;
  readonly #reducedMotion: boolean;
  readonly #flights: Flights;
  readonly #drawings = new Map<Flight, Drawing>();
  readonly #unsubscribe: () => void;
  #layout: Layout;
  #frame = 0;
  #drawnAt = 0;

  constructor(markers: HTMLElement, trails: SVGElement, layout: Layout, measure: Measure, reducedMotion: boolean) {
    this.#markers = markers;
    this.#trails = trails;
    this.#layout = layout;
    this.#measure = measure;
    this.#reducedMotion = reducedMotion;
    this.#flights = new Flights(layout);
    this.#unsubscribe = useWorld.subscribe((state, before) => this.#follow(state, before));
    const { snapshot } = useWorld.getState();
    if (snapshot) this.#flights.take(snapshot, 1);
    this.#wake();
  }

  setLayout(layout: Layout): void {
    if (layout === this.#layout) return;
    this.#layout = layout;
    this.#flights.setLayout(layout);
    this.#wake();
  }

  dispose(): void {
    this.#unsubscribe();
    cancelAnimationFrame(this.#frame);
    this.#markers.replaceChildren();
    this.#trails.replaceChildren();
  }

  #follow({ snapshot, time, worldNumber, branch }: WorldState, before: WorldState): void {
    if (!snapshot || (snapshot === before.snapshot && time === before.time)) return;
    const passed = snapshot.now - (before.snapshot?.now ?? 0);
    if (passed < 0 || worldNumber !== before.worldNumber || branch !== before.branch) this.#flights.clear();
    // While paused, time moves only in steps; the flights follow them as if they had played at normal speed.
    else if (!time.playing) this.#flights.advance(passed / 1000, snapshot.now);
    if (snapshot !== before.snapshot) this.#flights.take(snapshot, time.playing ? Math.max(1, time.rate) : 1);
    this.#wake();
  }

  #wake(): void {
    if (this.#frame !== 0) return;
    this.#drawnAt = performance.now();
    this.#frame = requestAnimationFrame(this.#tick);
  }

  readonly #tick = (wall: number): void => {
    const { time, isRecorded } = useWorld.getState();
    const isPlaying = time.playing && !isRecorded;
    if (isPlaying) this.#flights.advance(Math.min(LONGEST_FRAME_MS, Math.max(0, wall - this.#drawnAt)), virtualNow());
    this.#drawnAt = wall;
    this.#draw();
    this.#frame = isPlaying && this.#flights.list.length > 0 ? requestAnimationFrame(this.#tick) : 0;
  };

  #draw(): void {
    const { list } = this.#flights;
    for (const [flight, { marker, trail, extras }] of this.#drawings) {
      if (list.includes(flight)) continue;
      for (const element of [marker, trail, ...extras]) element?.remove();
      this.#drawings.delete(flight);
    }
    const labels: Box[] = [];
    for (const flight of list) {
      if (flight.after && flight.progress === 0 && list.includes(flight.after)) continue;
      const drawing = this.#drawings.get(flight) ?? this.#create(flight);
      if (drawing.route !== flight.route) this.#drawRoute(flight, drawing);
      this.#drawMarker(flight, drawing, labels);
    }
  }

  #create(flight: Flight): Drawing {
    const marker = this.#add('overview-flight');
    const { source, kind, label } = flight;
    marker.dataset.flight = kind;
    if ('from' in source) Object.assign(marker.dataset, { from: source.from, to: source.to });
    else Object.assign(marker.dataset, { from: source.entry ?? '', to: source.server?.container ?? '' });
    const hasTrail = 'origin' in source && label !== '';
    const trail = hasTrail ? document.createElementNS('http://www.w3.org/2000/svg', 'path') : null;
    if (trail) {
      trail.setAttribute('class', flight.failed ? 'overview-trail failed' : 'overview-trail');
      this.#trails.append(trail);
    }
    const drawing: Drawing = { marker, trail, extras: [], route: null, look: '', isRinged: false };
    this.#drawings.set(flight, drawing);
    return drawing;
  }

  #drawRoute({ route }: Flight, drawing: Drawing): void {
    drawing.route = route;
    drawing.trail?.setAttribute('d', pathOf(route.line));
    for (const extra of drawing.extras.splice(0)) extra.remove();
    drawing.isRinged = false;
    if (!this.#reducedMotion || !drawing.trail) return;
    const steps = [
      route.line[0],
      route.entry && { x: route.entry.x, y: route.entry.y + 20 },
      route.target && route.line.at(-1),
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
    const travelled = length * (isStill ? stillShare : flight.progress);
    const at = pointAlong(route.line, travelled);

    let text = label && travelled <= route.labelledFor ? (at.leftwards ? `← ${label}` : `${label} →`) : '';
    if (isThere && failed) text = `✕ ${outcome}`.trim();
    if (text.length > 1) {
      const w = this.#measure(text, this.#layout.density.label, 700) + 18;
      const x = Math.max(0, Math.min(this.#layout.width - w, at.x - w / 2));
      const box = { x, y: at.y - LABEL_HEIGHT / 2, w, h: LABEL_HEIGHT };
      // Of two labels that would cover each other, the younger one shrinks to a mark.
      if (labels.some((other) => overlaps(other, box))) text = isThere && failed ? '✕' : '';
      else {
        labels.push(box);
        at.x = x + w / 2;
      }
    }
    const look = `${text} ${isThere}`;
    if (look !== drawing.look) {
      drawing.look = look;
      drawing.marker.textContent = text;
      drawing.marker.classList.toggle('failed', isThere && failed);
      drawing.marker.classList.toggle('cross', text === '✕');
    }
    moveTo(drawing.marker, at);
    if (isThere && route.target && !drawing.isRinged && flight.kind === 'request') this.#ring(route.target, drawing);
  }

  /** Marks the task that got the request. */
  #ring({ x, y, w, h }: Box, drawing: Drawing): void {
    const ring = this.#add('overview-hit');
    Object.assign(ring.style, { left: `${x}px`, top: `${y}px`, width: `${w}px`, height: `${h}px` });
    drawing.extras.push(ring);
    drawing.isRinged = true;
  }

  #add(className: string): HTMLElement {
    const element = document.createElement('div');
    element.className = className;
    this.#markers.append(element);
    return element;
  }
}

function moveTo(element: HTMLElement, { x, y }: Point): void {
  element.style.transform = `translate(${x.toFixed(1)}px,${y.toFixed(1)}px) translate(-50%,-50%)`;
}
