/** Where the marked things and parts stand in the lens that is on the page, in the stage's pixels. */

import { ownSize } from '../../state/element-scale.ts';
import type { Lens } from '../../state/world.ts';
import { clusterTargets } from '../../views/canvas/hit-test.ts';
import type { LogPanel } from '../../views/canvas/raft-layout.ts';
import type { Box } from '../../views/canvas/scene.ts';
import { stageOnPage } from '../../views/canvas/stage-on-page.ts';
import { cutsOf } from '../../views/canvas/tools/cuts.ts';
import type { City } from '../../views/network/city-layout.ts';
import { networkOnPage } from '../../views/network/network-on-page.ts';
import type { Marked } from './differences.ts';

export interface Mark {
  box: Box;
  /**
   * The frame follows the thing: `round` around a seat or a wheel; `foot` leaves the top free, where a district has its doors; `tagged`
   * the corner with the letter of an island.
   */
  shape: 'box' | 'round' | 'foot' | 'tagged';
  /** Machines have a lighter frame than what stands in them. */
  isLarge: boolean;
}

/** More than so many are a pattern, not news. */
const MOST = 80;

export function marksOnStage(lens: Lens, marked: ReadonlySet<Marked>): Mark[] {
  if (marked.size === 0) return [];
  return marksOf[lens](marked).slice(0, MOST);
}

const marksOf: Record<Lens, (marked: ReadonlySet<Marked>) => Mark[]> = {
  application: () => [],
  cluster: clusterMarks,
  raft: raftMarks,
  network: networkMarks,
  orchestration: orchestrationMarks,
};

const isMachine = (ref: Marked): boolean => ref.startsWith('machine:');

function clusterMarks(marked: ReadonlySet<Marked>): Mark[] {
  const painter = stageOnPage.painter;
  if (!painter?.scene) return [];
  const { x, y } = painter.view;
  const { letters } = cutsOf(painter.scene.from);
  const isTagged = (ref: Marked) => isMachine(ref) && letters.has(ref.slice('machine:'.length));
  return clusterTargets(painter.scene)
    .filter(({ ref }) => marked.has(ref))
    .map(({ ref, box }) => ({
      box: { ...box, x: box.x + x, y: box.y + y },
      shape: isTagged(ref) ? 'tagged' : 'box',
      isLarge: isMachine(ref),
    }));
}

/** Seats of the ring, and the entries of all logs from the first on that differs. */
function raftMarks(marked: ReadonlySet<Marked>): Mark[] {
  const painter = stageOnPage.painter;
  const scene = painter?.raft;
  if (!painter || !scene) return [];
  const { k, x, y } = painter.view;
  const onScreen = (box: Box): Box => ({ x: box.x * k + x, y: box.y * k + y, w: box.w * k, h: box.h * k });
  const seats = scene.seats
    .filter(({ ref }) => marked.has(ref))
    .map(({ center, raft, facts }): Mark => {
      // Outside of the timer and what is on it, inside of the words below.
      const radius = raft && facts.alive ? scene.timer + 4 : scene.hexagon;
      const box = { x: center.x - radius, y: center.y - radius, w: 2 * radius, h: 2 * radius };
      return { box: onScreen(box), shape: 'round', isLarge: true };
    });
  const entries = scene.log && entriesBox(scene.log, marked);
  return entries ? [...seats, { box: onScreen(entries), shape: 'box', isLarge: false }] : seats;
}

function entriesBox(log: LogPanel, marked: ReadonlySet<Marked>): Box | null {
  const from = [...marked].find((ref) => ref.startsWith('log:'))?.slice('log:'.length);
  const end = log.first + log.columns;
  if (from === undefined || Number(from) >= end) return null;
  const first = Math.max(log.first, Number(from));
  return {
    x: log.box.x + log.labelWidth + (first - log.first) * log.cellWidth,
    y: log.box.y + log.header,
    w: (end - first) * log.cellWidth - 4,
    h: log.rows.length * log.rowHeight - 3,
  };
}

/** Districts, stations, doors, rails and wheels, as far as the part of the city that is seen has them. */
function networkMarks(marked: ReadonlySet<Marked>): Mark[] {
  const city = networkOnPage.painter?.city;
  if (!city) return [];
  const { view } = city;
  return cityBoxes(city)
    .filter(([ref, { x, w }]) => marked.has(ref) && x + w > view.x && x < view.x + view.w)
    .map(([ref, box]) => {
      const left = Math.max(view.x, box.x);
      const shown = { ...box, x: left, w: Math.min(view.x + view.w, box.x + box.w) - left };
      const shape = isMachine(ref) ? 'foot' : ref.startsWith('wheel:') ? 'round' : 'box';
      return { box: shown, shape, isLarge: isMachine(ref) };
    });
}

/** Doors reach so far into a district. */
const DOORS = 18;
/** Half of the height of a rail with its stops. */
const RAIL = 6;

function cityBoxes({ districts, stations, doors, rails, wheels, left, right }: City): [Marked, Box][] {
  return [
    ...districts.map(({ ref, box }): [Marked, Box] => [ref, { ...box, y: box.y + DOORS, h: box.h - DOORS }]),
    ...rails.map(({ name, y }): [Marked, Box] => [
      `rail:${name}`,
      { x: left, y: y - RAIL, w: right - left, h: 2 * RAIL },
    ]),
    ...stations.map(({ ref, box }): [Marked, Box] => [ref, box]),
    ...doors.map(({ machine, port, protocol, box }): [Marked, Box] => [`door:${machine}/${port}/${protocol}`, box]),
    ...wheels.map(({ balancer, x, y, r }): [Marked, Box] => [
      `wheel:${balancer.key}`,
      { x: x - r, y: y - r, w: 2 * r, h: 2 * r },
    ]),
  ];
}

/** Lanes touch each other; their frames do not. */
const LANE_GAP = 5;

/** Lanes of slots and the services above them: they say themselves which thing they show. */
function orchestrationMarks(marked: ReadonlySet<Marked>): Mark[] {
  const stage = document.getElementById('stage');
  if (!stage) return [];
  const within = stage.getBoundingClientRect();
  const { scale } = ownSize(stage);
  return [...stage.querySelectorAll<HTMLElement>('[data-shows]')]
    .filter(({ dataset }) => marked.has(dataset.shows as Marked))
    .map((element) => {
      const { left, top, width, height } = element.getBoundingClientRect();
      const box = {
        x: (left - within.left) / scale + LANE_GAP,
        y: (top - within.top) / scale + LANE_GAP,
        w: width / scale - 2 * LANE_GAP,
        h: height / scale - 2 * LANE_GAP,
      };
      return { box, shape: 'box', isLarge: false };
    });
}
