/**
 * Positions a floating panel, such as the inspector, so that it covers the least of what it describes. A panel hangs
 * from the top of `#stage`, the element that holds the view, so only its horizontal position is chosen.
 */
import { type RefObject, useLayoutEffect, useState } from 'react';
import { shallow } from 'zustand/shallow';
import type { ObjectRef } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { useCluster } from '../state/cluster-store.ts';
import { unzoomedSize } from '../state/element-scale.ts';
import type { Box } from '../state/geometry.ts';
import { useWindowWidth } from '../state/hooks.ts';
import { hostOfRef, splitRef } from '../state/rows.ts';
import { measureIn, type ObjectBoxes, objectBoxes, watchObjectBoxes } from './canvas/objects/object-boxes.ts';

/** The distance in pixels of the panel from one side of the stage. */
export type PanelPosition = { left: number } | { right: number };

/** A horizontal range in pixels: its left edge `x` and its width `w`. */
type Span = Pick<Box, 'x' | 'w'>;

/** The gap to the edge of the stage, and to what the panel stands beside. */
const MARGIN = 8;

/**
 * Returns the position for `panel`. It is chosen again only when the subjects, the view, the window or the neighbour
 * change, so a panel does not move while it is read. `neighbour` is another open panel, which this one must not cover.
 */
export function usePanelPosition(
  panel: RefObject<HTMLElement | null>,
  subjects: readonly ObjectRef[],
  neighbour: Span | null = null,
): PanelPosition {
  const view = useCluster((state) => state.view);
  const windowWidth = useWindowWidth();
  const [position, setPosition] = useState<PanelPosition>({ right: MARGIN });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the subjects are a new array in every render.
  useLayoutEffect(() => {
    const choose = (boxes: ObjectBoxes): boolean => {
      const stage = document.getElementById('stage');
      if (stage && panel.current) {
        const positions = bestPositions(stage, boxes, panel.current.offsetWidth, subjects, neighbour);
        setPosition((before) => (positions.some((one) => shallow(one, before)) ? before : positions[0]!));
      }
      return boxes.size > 0;
    };
    if (choose(objectBoxes())) return;
    // A view that is still loading has no objects yet.
    const stop = watchObjectBoxes((boxes) => boxes.size > 0 && choose(boxes) && stop());
    return stop;
  }, [subjects.join(), view, windowWidth, neighbour]);
  return position;
}

/** Tries both edges, and beside the Overview's sidebar and the neighbour. Returns all equally good positions. */
function bestPositions(
  stage: HTMLElement,
  boxes: ObjectBoxes,
  width: number,
  subjects: readonly ObjectRef[],
  neighbour: Span | null,
): PanelPosition[] {
  const measure = measureIn(stage);
  const { snapshot } = useCluster.getState();
  const boxesOf = (refs: readonly ObjectRef[]): Span[] => refs.flatMap((ref) => boxes.get(ref) ?? []);
  const neighbours = neighbour ? [neighbour] : [];
  const sidebar = [...stage.querySelectorAll('section[data-layer]')]
    .filter((card) => getComputedStyle(card).visibility === 'visible')
    .map(measure);
  // The parts that must stay in sight, the most important first.
  const spansByPriority: Span[][] = [
    neighbours,
    boxesOf(subjects),
    boxesOf(snapshot ? subjects.flatMap((ref) => relatedObjects(snapshot, ref)) : []),
    sidebar,
  ];
  const rightmost = unzoomedSize(stage).width - MARGIN - width;
  const beside = [...sidebar, ...neighbours].flatMap(({ x, w }) => [x + w + MARGIN, x - MARGIN - width]);
  const lefts = [rightmost, ...beside.filter((left) => left > MARGIN && left < rightmost), MARGIN];
  const best = spansByPriority.reduce((candidates, spans) => leastCovering(candidates, width, spans), lefts);
  return best.map((left) => (left === rightmost ? { right: MARGIN } : { left }));
}

/** Keeps the left edges at which the panel covers the fewest pixels of the spans' widths. */
function leastCovering(lefts: readonly number[], width: number, spans: readonly Span[]): number[] {
  const covered = lefts.map((left) =>
    Math.round(
      spans.reduce((sum, { x, w }) => sum + Math.max(0, Math.min(x + w, left + width) - Math.max(x, left)), 0),
    ),
  );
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
