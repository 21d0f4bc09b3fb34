/**
 * Hands on the stage: pulling a plug or a link until it gives, the stroke of the scissors, the lasso. A hand that has taken hold of something keeps
 * pan and zoom away; what it does is carried out when it lets go, and Escape takes it back.
 */

import { t } from '@lingui/core/macro';
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import type { Effect } from '../../../actions/effects.ts';
import { linkActs, linkBetween, partitionActs } from '../../../actions/link-acts.ts';
import { carryOut } from '../../../actions/perform.ts';
import { ownPoint } from '../../../state/element-scale.ts';
import type { Point } from '../../../state/geometry.ts';
import type { Island } from '../../../state/tools.ts';
import { type Gesture, useTools } from '../../../state/tools.ts';
import { useWorld } from '../../../state/world.ts';
import { type AlsoCut, islandsOf } from './reach.ts';
import { type Link, linkAt, type Plug, plugAt, type Stand } from './stand.ts';
import { GIVES_AT, isInside, isOut, sideOf, wholeStroke } from './stroke.ts';

/** What hands need of the stage. */
export interface Ground {
  readonly stand: Stand | null;
}

/** A movement shorter than this is a click. */
const CLICK = 5;
/** Reach of a pointer and of a finger. */
const REACH = { mouse: 9, touch: 22 } as const;

export interface Hands {
  /** A hand has taken hold of something, or is about to: nothing else is to follow the pointer. */
  readonly isBusy: boolean;
  /** The click that ends a gesture is none. */
  takeClick(): boolean;
  /** The pointer is over something that can be pulled; tells which cursor to show. */
  cursorAt(point: Point): string;
  unbind(): void;
}

/** What a hand holds from the moment it is put down. */
interface Grip {
  pointer: number;
  from: Point;
  touch: boolean;
  moved: boolean;
  stand: Stand;
  plug: Plug | null;
  link: Link | null;
  tool: 'scissors' | 'lasso' | null;
}

export function bindHands(element: HTMLElement, ground: Ground): Hands {
  let grip: Grip | null = null;
  let swallow = false;
  const cancel = new AbortController();
  const { signal } = cancel;
  const place = (event: MouseEvent): Point => ownPoint(element, event);
  const show = (gesture: Gesture | null) => useTools.getState().set({ gesture });
  const drop = () => {
    grip = null;
    if (useTools.getState().gesture) show(null);
  };

  element.addEventListener(
    'pointerdown',
    (event) => {
      swallow = false;
      if (!(event.target instanceof HTMLCanvasElement) || event.button !== 0) return;
      // A second finger zooms.
      if (grip) return drop();
      const stand = ground.stand;
      if (stand) grip = gripOf(event, place(event), stand);
    },
    { signal, capture: true },
  );
  element.addEventListener(
    'pointermove',
    (event) => {
      if (!grip || event.pointerId !== grip.pointer) return;
      const at = place(event);
      if (!grip.moved && Math.hypot(at.x - grip.from.x, at.y - grip.from.y) < CLICK) return;
      if (!grip.moved) element.setPointerCapture(event.pointerId);
      grip.moved = true;
      const { snapshot } = useWorld.getState();
      if (snapshot) show(gestureAt(grip, at, useTools.getState().gesture, snapshot));
    },
    { signal },
  );
  element.addEventListener(
    'pointerup',
    (event) => {
      if (!grip || event.pointerId !== grip.pointer) return;
      const { gesture } = useTools.getState();
      swallow = grip.moved;
      drop();
      if (gesture) letGo(gesture);
    },
    { signal },
  );
  element.addEventListener('pointercancel', drop, { signal });
  document.addEventListener(
    'keydown',
    (event) => {
      if (event.key !== 'Escape') return;
      const { tool, gesture, set } = useTools.getState();
      if (!gesture && !tool) return;
      event.preventDefault();
      event.stopPropagation();
      if (gesture) drop();
      else set({ tool: null });
    },
    { signal, capture: true },
  );
  return {
    get isBusy() {
      return grip !== null;
    },
    takeClick() {
      const was = swallow;
      swallow = false;
      return was;
    },
    cursorAt(point) {
      const { tool, nearLink, set } = useTools.getState();
      if (tool) return 'crosshair';
      const stand = ground.stand;
      if (!stand) return '';
      const link = linkAt(stand, point, REACH.mouse - 2);
      if (link?.ends.join() !== nearLink?.join()) set({ nearLink: link?.ends ?? null });
      return plugAt(stand, point, REACH.mouse) || link ? 'grab' : '';
    },
    unbind() {
      cancel.abort();
      useTools.getState().set({ gesture: null, nearLink: null });
    },
  };
}

/** What a hand takes hold of; null: nothing of ours. */
function gripOf(event: PointerEvent, from: Point, stand: Stand): Grip | null {
  const touch = event.pointerType === 'touch';
  const { tool: held } = useTools.getState();
  const tool = held ?? (event.altKey ? 'scissors' : event.shiftKey ? 'lasso' : null);
  const reach = touch ? REACH.touch : REACH.mouse;
  const plug = tool ? null : plugAt(stand, from, reach);
  const link = tool || plug ? null : linkAt(stand, from, touch ? 12 : REACH.mouse - 2);
  if (!tool && !plug && !link) return null;
  return { pointer: event.pointerId, from, touch, moved: false, stand, plug, link, tool };
}

function gestureAt(grip: Grip, at: Point, before: Gesture | null, snapshot: Snapshot): Gesture {
  const { plug, link, tool, stand } = grip;
  if (plug) return cableAt(plug, at, before, snapshot);
  if (link) return linkGesture(link, grip.from, at, before, snapshot);
  const path = before && 'path' in before ? [...before.path, at] : [grip.from, at];
  if (tool === 'scissors') return { kind: 'scissors', path, islands: islandsBy(path, stand, snapshot) };
  return { kind: 'lasso', path, refs: refsIn(path, stand) };
}

function cableAt(
  { machine, socket, out: wasOut }: Plug,
  at: Point,
  before: Gesture | null,
  snapshot: Snapshot,
): Gesture {
  const isNow = before?.kind === 'cable' ? before.out : wasOut;
  const out = isOut(isNow, Math.hypot(at.x - socket.x, at.y - socket.y));
  return { kind: 'cable', machine, socket, at, out, wasOut, words: cableWords(snapshot, machine, out, wasOut) };
}

function cableWords(snapshot: Snapshot, machine: string, out: boolean, wasOut: boolean): string {
  if (!out) return wasOut ? t`${machine}: the cable is in again` : t`${machine}: pull to cut its cable`;
  const islands = islandsOf(snapshot, (a, b) => a === machine || b === machine);
  const [rest] = islands
    .filter(({ machines }) => !machines.includes(machine))
    .sort((a, b) => b.machines.length - a.machines.length);
  return t`${machine}: cable out${rest ? t`. The others: ${rest.verdict}` : ''}`;
}

function linkGesture({ ends }: Link, grab: Point, at: Point, before: Gesture | null, snapshot: Snapshot): Gesture {
  const wasOut = isCutBothWays(snapshot, ends);
  const isNow = before?.kind === 'link' ? before.out : wasOut;
  // A string is pulled away from itself; one that is cut is mended by pulling its middle together again.
  const away = Math.hypot(at.x - grab.x, at.y - grab.y);
  const pulled = wasOut ? Math.max(0, GIVES_AT + 8 - away) : away;
  const out = isOut(isNow, pulled);
  const [a, b] = ends;
  const cut: AlsoCut = (x, y) => (x === a && y === b) || (x === b && y === a);
  const islands = islandsOf(snapshot, cut);
  const still = islands.length === 1 ? t`all still reach each other over the rest` : islandWords(islands);
  const words = out ? t`${a} – ${b} cut: ${still}` : wasOut ? t`${a} – ${b}: mended` : t`${a} – ${b}: pull to cut`;
  return { kind: 'link', ends, at, out, wasOut, words };
}

function isCutBothWays({ links = [] }: Snapshot, [a, b]: readonly [string, string]): boolean {
  return (linkBetween(links, a, b)?.cut ?? false) && (linkBetween(links, b, a)?.cut ?? false);
}

function islandWords(islands: readonly Island[]): string {
  return islands.map(({ letter, verdict }) => `${letter}: ${verdict}`).join('; ');
}

/** The islands that a stroke would make. */
function islandsBy(path: readonly Point[], { centres }: Stand, snapshot: Snapshot): Island[] {
  const sides = sidesBy(path, centres);
  return islandsOf(snapshot, (a, b) => sides.has(a) !== sides.has(b));
}

/** The machines on one side of a stroke. */
function sidesBy(path: readonly Point[], centres: Stand['centres']): ReadonlySet<string> {
  const stroke = wholeStroke(path);
  return new Set([...centres].filter(([, centre]) => sideOf(stroke, centre)).map(([name]) => name));
}

/** Machines in a lasso; where it holds none, the tasks in it. */
function refsIn(path: readonly Point[], { things }: Stand): ObjectRef[] {
  const inside = things()
    .filter(({ box }) => isInside(path, box))
    .map(({ ref }) => ref);
  const machines = inside.filter((ref) => ref.startsWith('machine:'));
  return machines.length > 0 ? machines : inside;
}

/** What a gesture does when the hand lets go. */
function letGo(gesture: Gesture): void {
  const { snapshot } = useWorld.getState();
  if (!snapshot) return;
  if (gesture.kind === 'lasso') useWorld.getState().pick(gesture.refs);
  else carryOut(effectsOf(gesture, snapshot));
  useTools.getState().set({ tool: null });
}

function effectsOf(gesture: Exclude<Gesture, { kind: 'lasso' }>, snapshot: Snapshot): Effect[] {
  switch (gesture.kind) {
    case 'cable':
      return gesture.out === gesture.wasOut
        ? []
        : [{ type: 'fault', fault: { kind: gesture.out ? 'cable-cut' : 'cable-mend', machine: gesture.machine } }];
    case 'link':
      return gesture.out === gesture.wasOut ? [] : linkActs(snapshot.links ?? [], gesture.ends, gesture.out);
    case 'scissors':
      return gesture.islands.length > 1 ? partitionActs(snapshot, islandToCut(gesture.islands, snapshot)) : [];
  }
}

/** The smallest island that is not one already. */
function islandToCut(islands: readonly Island[], snapshot: Snapshot): readonly string[] {
  const before = new Set(islandsOf(snapshot).map(({ machines }) => machines.join()));
  const fresh = islands.filter(({ machines }) => !before.has(machines.join()));
  return fresh.toSorted((a, b) => a.machines.length - b.machines.length)[0]?.machines ?? [];
}
