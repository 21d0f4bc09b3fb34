/**
 * Positions a floating panel, such as the inspector, so that it covers neither what it describes nor the view's
 * controls. A panel hangs below the controls at the top of `#stage`, the element that holds the view. If no place along
 * that edge is free, the picture makes room at its right until the panel closes.
 */
import { type RefObject, useEffect, useId, useLayoutEffect, useMemo, useState } from 'react';
import { shallow } from 'zustand/shallow';
import type { ObjectRef } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { useCluster } from '../state/cluster-store.ts';
import { unzoomedSize } from '../state/element-scale.ts';
import type { Box } from '../state/geometry.ts';
import { useWindowHeight, useWindowWidth } from '../state/hooks.ts';
import { hostOfRef, splitRef } from '../state/rows.ts';
import { roomBeside, setStageRoom, useStageRoom } from '../state/stage-room.ts';
import { measureIn, type ObjectBoxes, objectBoxes, watchObjectBoxes } from './shared/objects/object-boxes.ts';

/** The distance in pixels of the panel from one side of its positioned parent. */
type Side = { left: number } | { right: number };
export type PanelPosition = Side & { top: number };

/** A horizontal range in pixels: its left edge `x` and its width `w`. */
type Span = Pick<Box, 'x' | 'w'>;

/** The gap to the edge of the stage, and to what the panel stands beside. */
const MARGIN = 8;
/** The picture narrows to `least` for a subject or for controls. For related objects it must keep its sidebar. */
const NARROWED_WIDTH = { least: 480, withSidebar: 720 } as const;
/** A control of the top row begins within `top` pixels of the stage's edge, and is at most this high. */
const TOP_ROW = { top: 12, height: 48 } as const;
/** The controls below the top row: the sidebar's cards, and what a view has marked. */
const LOWER_CONTROLS = 'section[data-layer], [data-view-controls]';

/**
 * Returns the position for `panel`. It is chosen again only when the subjects, the view, the window or the neighbour
 * change, so a panel does not move while it is read. `neighbour` is another open panel, which this one must not cover.
 * `width` is that of a panel that the user can resize.
 */
export function usePanelPosition(
  panel: RefObject<HTMLElement | null>,
  subjects: readonly ObjectRef[],
  neighbour: Span | null = null,
  width?: number,
): PanelPosition {
  const id = useId();
  const view = useCluster((state) => state.view);
  const windowSize = `${useWindowWidth()} ${useWindowHeight()}`;
  const roomAtRight = useStageRoom(({ strips }) => roomBeside(id, strips));
  const widthOfStrip = useStageRoom(({ strips }) => strips.has(id) && width);
  const [side, setSide] = useState<Side>({ right: MARGIN });
  const [top, setTop] = useState(0);
  useEffect(() => () => setStageRoom(id, 0), [id]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the subjects are a new array in every render.
  useLayoutEffect(() => {
    const stage = document.getElementById('stage');
    const choose = (boxes: ObjectBoxes): boolean => {
      const parent = panel.current?.offsetParent;
      if (!stage || !panel.current || !(parent instanceof HTMLElement)) return boxes.size > 0;
      const space = { stage, boxes, width: unzoomedSize(parent).width - roomAtRight };
      const { sides, narrowsTo } = bestSides(space, panel.current.offsetWidth, subjects, neighbour);
      const strip = panel.current.offsetWidth + MARGIN;
      // Once the picture has made room, it stays so for the next subject too.
      const least = useStageRoom.getState().strips.has(id) ? NARROWED_WIDTH.least : narrowsTo;
      const takesRoom = space.width - strip >= least;
      setStageRoom(id, takesRoom ? strip : 0);
      const options = takesRoom ? [{ right: roomAtRight + MARGIN }] : sides.map((side) => withRoom(side, roomAtRight));
      setSide((before) => (options.some((one) => shallow(one, before)) ? before : options[0]!));
      setTop(topRowEnd(stage, parent));
      return boxes.size > 0;
    };
    // A panel may open while the picture is still on its way back.
    const onSettled = ({ target }: TransitionEvent): unknown => target === stage && choose(objectBoxes());
    stage?.addEventListener('transitionend', onSettled);
    // A view that is still loading has no objects yet.
    let stop: (() => void) | undefined;
    if (!choose(objectBoxes())) stop = watchObjectBoxes((boxes) => choose(boxes) && stop?.());
    return () => {
      stop?.();
      stage?.removeEventListener('transitionend', onSettled);
    };
  }, [subjects.join(), view, windowSize, neighbour, roomAtRight, widthOfStrip]);
  return useMemo(() => ({ ...side, top }), [side, top]);
}

const withRoom = (side: Side, room: number): Side => ('right' in side ? { right: side.right + room } : side);

const isVisible = (element: Element): boolean => getComputedStyle(element).visibility === 'visible';

/** Returns the lower edge of the controls at the top of the view, in the pixels of `parent`. */
function topRowEnd(stage: HTMLElement, parent: HTMLElement): number {
  const measure = measureIn(parent);
  // The stage scrolls in its parent, and the Tools button stands beside that.
  const scroller = stage.parentElement!;
  const { y: edge } = measure(scroller);
  const ends = [...scroller.parentElement!.querySelectorAll('button, select, input')]
    .filter((control) => isVisible(control) && !control.closest(`[data-ref], [data-floating-panel], ${LOWER_CONTROLS}`))
    .map(measure)
    .filter(({ y, h }) => h > 0 && h <= TOP_ROW.height && y < edge + TOP_ROW.top)
    .map(({ y, h }) => y + h + MARGIN / 2);
  return Math.round(Math.max(edge, ...ends));
}

/**
 * Tries both edges, and beside the controls and the neighbour. Returns all equally good sides, and the width down to
 * which the picture should rather narrow than be covered there. That is infinite if they are free.
 */
function bestSides(
  space: { stage: HTMLElement; boxes: ObjectBoxes; width: number },
  width: number,
  subjects: readonly ObjectRef[],
  neighbour: Span | null,
): { sides: Side[]; narrowsTo: number } {
  const { snapshot } = useCluster.getState();
  const boxesOf = (refs: readonly ObjectRef[]): Span[] => refs.flatMap((ref) => space.boxes.get(ref) ?? []);
  const neighbours = neighbour ? [neighbour] : [];
  const controls = [...space.stage.querySelectorAll(LOWER_CONTROLS)].filter(isVisible).map(measureIn(space.stage));
  const related = boxesOf(snapshot ? subjects.flatMap((ref) => relatedObjects(snapshot, ref)) : []);
  // The parts that must stay in sight, the most important first.
  const essentials: Span[][] = [neighbours, boxesOf(subjects), controls];
  const rightmost = space.width - MARGIN - width;
  const beside = [...controls, ...neighbours].flatMap(({ x, w }) => [x + w + MARGIN, x - MARGIN - width]);
  const lefts = [rightmost, ...beside.filter((left) => left > MARGIN && left < rightmost), MARGIN];
  const best = [...essentials, related].reduce((candidates, spans) => leastCovering(candidates, width, spans), lefts);
  const covers = (spans: readonly Span[]): boolean => coveredWidth(best[0]!, width, spans) > 0;
  const forRelated = covers(related) ? NARROWED_WIDTH.withSidebar : Number.POSITIVE_INFINITY;
  return {
    sides: best.map((left) => (left === rightmost ? { right: MARGIN } : { left })),
    narrowsTo: essentials.some(covers) ? NARROWED_WIDTH.least : forRelated,
  };
}

/** Returns how many pixels of the spans' widths a panel covers. */
const coveredWidth = (left: number, width: number, spans: readonly Span[]): number =>
  Math.round(spans.reduce((sum, { x, w }) => sum + Math.max(0, Math.min(x + w, left + width) - Math.max(x, left)), 0));

/** Keeps the left edges at which the panel covers the least. */
function leastCovering(lefts: readonly number[], width: number, spans: readonly Span[]): number[] {
  const covered = lefts.map((left) => coveredWidth(left, width, spans));
  return lefts.filter((_, index) => covered[index] === Math.min(...covered));
}

/** Returns the objects related to one: a task's node, a service's tasks, a request's nodes, the swarm's managers. */
function relatedObjects(snapshot: Snapshot, ref: ObjectRef): ObjectRef[] {
  const { kind, id } = splitRef(ref);
  const machine = (name: string): ObjectRef => `machine:${name}`;
  if (kind === 'service')
    return snapshot.tasks.flatMap((task): ObjectRef[] => (task.serviceId === id ? [`task:${task.id}`] : []));
  if (kind === 'swarm') return snapshot.machines.flatMap(({ name, role }) => (role === 'manager' ? machine(name) : []));
  if (kind === 'flow') {
    const hops = snapshot.network?.flows.find((flow) => String(flow.id) === id)?.hops ?? [];
    return [...new Set(hops.map((hop) => hop.machine))].map(machine);
  }
  const host = hostOfRef(snapshot, ref);
  return host ? [machine(host)] : [];
}
