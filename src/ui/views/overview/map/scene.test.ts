// @module-tag slow
import { expect, it } from 'vitest';
import type { RequestStep } from '../../../../protocol/request-story.ts';
import { mapScene } from '../../../../testing/fixtures/ui/map-scene.ts';
import {
  situations,
  steadySwarm,
  withContainers,
  withMachine,
  withNode,
} from '../../../../testing/fixtures/ui/snapshots.ts';
import { type Box, overlaps } from '../../../state/geometry.ts';
import { pointAt } from '../../shared/request/request-trail.ts';
import { planCard, tileBox } from './card-plan.ts';
import { objectAt, objectBoxOf } from './hit-test.ts';
import { MapModelBuilder } from './map-model.ts';
import { positionNodes } from './node-positions.ts';
import { packetRestFraction, stepLine } from './request-lines.ts';
import { partitionBorders, sessionPath } from './routes.ts';
import { cardBox } from './scene.ts';

const whole = { k: 1, x: 0, y: 0 };
const sizes = [
  { width: 1056, height: 392 },
  { width: 1056, height: 160 },
  { width: 390, height: 340 },
];
const within = ({ x, y, w, h }: Box, outer: Box) =>
  w > 0 &&
  h > 0 &&
  x >= outer.x &&
  y >= outer.y &&
  x + w <= outer.x + outer.w + 0.5 &&
  y + h <= outer.y + outer.h + 0.5;

it.each([
  [1, 1, 0],
  [1, 0, 5],
  [1, 3, 2],
  [1, 50, 0],
  [1, 7, 993],
  [3, 1, 60],
  [12, 1, 16],
  [200, 0, 1],
])('%d zones of %d managers and %d workers stay on the map and in their frames', (zones, managers, workers) => {
  const names = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index}`);
  const groups = names('z', zones).map((zone) => ({
    managers: names(`${zone}m`, managers),
    others: names(`${zone}w`, workers),
  }));
  for (const size of sizes) {
    const { places, frames } = positionNodes(groups, zones > 1 ? 'zones' : null, size);
    const boxes = [...places.values()];
    expect(boxes).toHaveLength(zones * (managers + workers));
    expect(boxes.filter((box) => !within(box, { x: 0, y: 0, w: size.width, h: size.height }))).toEqual([]);
    expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual([]);
    expect(
      groups.flatMap(({ others }, index) => others.filter((name) => !within(places.get(name)!, frames[index]!))),
    ).toEqual([]);
  }
});

it('keeps every position when a node dies', () => {
  const snapshot = situations.big!();
  const off = withNode(withMachine(snapshot, 'node2', { power: false }), 'node2', { state: 'down' });
  expect(mapScene(off).positions).toEqual(mapScene(snapshot).positions);
});

it.each(['node-down', 'big', 'many', 'huge'])('%s: tiles stay inside their card', (name) => {
  for (const size of sizes) {
    const scene = mapScene(situations[name]!(), size);
    for (const node of scene.nodes.slice(0, 60)) {
      const box = cardBox(scene, node.name, whole);
      expect(node.tiles.filter((_, index) => !within(tileBox(planCard(scene, node, whole), index), box))).toEqual([]);
    }
  }
});

it('finds tasks, pending tasks and standalone containers where they are drawn', () => {
  const scene = mapScene(withContainers(situations['node-down']!(), 'node4', [{}]));
  const refs = [...scene.pending, ...scene.nodes.flatMap(({ tiles }) => tiles)].map(({ ref }) => ref);
  expect(refs).toContain('container:c0');
  for (const view of [whole, { k: 4, x: -90, y: -10 }]) {
    const boxes = refs.map((ref) => objectBoxOf(scene, view, ref)!);
    expect(boxes.map(({ x, y }) => objectAt(scene, view, { x: x + 1, y: y + 1 }, 8))).toEqual(refs);
  }
});

it('finds a counted task in its count, and selects their service there', () => {
  const steady = steadySwarm({ managers: 3, workers: 10, services: [{ name: 'web', replicas: 40 }] });
  const tasks = steady.tasks.map((task) => ({ ...task, state: 'pending' as const, machine: null, nodeId: null }));
  const scene = mapScene({ ...steady, tasks });
  const { box } = scene.tray!.tiles[0]!;
  expect.soft(objectBoxOf(scene, whole, `task:${tasks.at(-1)!.id}`)).toEqual(box);
  expect.soft(objectAt(scene, whole, box, 0)).toBe(`service:${steady.services[0]!.id}`);
});

it('selects the node where tiles are too small to aim at, and names them once zoomed in', () => {
  const scene = mapScene(steadySwarm({ managers: 3, workers: 197, services: [{ name: 'web', replicas: 4000 }] }));
  const node = scene.nodes[50]!;
  expect(objectAt(scene, whole, objectBoxOf(scene, whole, node.tiles[0]!.ref)!, 2)).toBe(`machine:${node.name}`);
  expect(objectBoxOf(scene, { ...whole, k: 12 }, node.tiles[0]!.ref)!.w).toBeGreaterThan(60);
});

it('leads no session through another node', () => {
  const { positions } = mapScene(situations.big!());
  const line = sessionPath(positions, whole, 'node2', 'node48')!;
  const legs = line.slice(1).map(({ x, y }, index) => {
    const from = line[index]!;
    return { x: Math.min(x, from.x), y: Math.min(y, from.y), w: Math.abs(x - from.x), h: Math.abs(y - from.y) };
  });
  for (const [name, box] of positions.places)
    if (legs.some((leg) => overlaps(leg, box))) expect(['node2', 'node48']).toContain(name);
});

it('keeps the nodes in which nothing visible has changed', () => {
  const snapshot = situations.steady!();
  const modeller = new MapModelBuilder();
  const before = modeller.describe(snapshot).nodes;
  const beat = withMachine(snapshot, 'node1', { raft: { ...snapshot.machines[0]!.raft!, commitIndex: 44 } });
  const tasks = beat.tasks.map((task) => (task.machine === 'node5' ? { ...task, state: 'failed' as const } : task));
  expect(modeller.describe({ ...beat, tasks }).nodes.filter((node) => !before.includes(node))).toMatchObject([
    { name: 'node5' },
  ]);
});

it.each(sizes)('puts the sides of a partition apart, and loses a packet between them, at $width x $height', (size) => {
  const snapshot = situations.big!();
  const few = ['node1', 'node20', 'node33'];
  const many = snapshot.machines.map(({ name }) => name).filter((name) => !few.includes(name));
  const scene = mapScene(snapshot, {
    ...size,
    islands: [few, many].map((hosts) => ({ hosts, titles: [], hasQuorum: hosts === many })),
  });
  const rift = partitionBorders(scene.positions, whole)[0]![0]!.x;
  expect([...scene.positions.places].flatMap(([name, { x }]) => (x < rift ? name : [])).sort()).toEqual(few);
  const way: RequestStep['way'] = [
    { is: 'node', machine: 'node48' },
    { is: 'node', machine: 'node33' },
  ];
  const step = { kind: 'drop', isLost: true, way } as RequestStep;
  expect(pointAt(stepLine(scene, whole, step), packetRestFraction(scene, whole, step)).x).toBeCloseTo(rift);
});
