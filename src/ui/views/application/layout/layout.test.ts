// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Box, overlaps, type Point } from '../../../state/geometry.ts';
import type { Size } from '../../shared/element-size.ts';
import { contains } from '../../shared/labels/place-labels.ts';
import { layOut } from './layout.ts';
import type { GraphBox, GraphGroup, Layout, PlacedGroup } from './types.ts';

const LAPTOP = { width: 1334, height: 330 };
const PHONE = { width: 376, height: 490 };
const networkWidths = { a: 70, b: 64, c: 40, d: 150 };

function group(id: string, boxes: readonly GraphBox[], pairs: readonly string[]): GraphGroup {
  const arrows = pairs.map((id) => ({ id, from: id.split('>')[0]!, to: id.split('>')[1]!, labelWidth: 46 }));
  return { id, titleWidth: 80, boxes, arrows, networkWidths };
}

const clients: GraphBox = { id: 'clients', role: 'caller', networks: [], width: 60 };

const member = (id: string, ...networks: string[]): GraphBox => ({
  id,
  role: 'member',
  networks,
  hasVolume: id === 'db',
  width: 90,
});

const votingApp = (id: string): GraphGroup =>
  group(
    id,
    [
      clients,
      member('vote', 'a'),
      member('redis', 'a'),
      member('db', 'b'),
      member('worker', 'a', 'b'),
      member('result', 'b'),
    ],
    ['clients>vote', 'clients>result', 'vote>redis', 'worker>redis', 'worker>db', 'result>db'],
  );

const anyBox = fc.record({
  role: fc.constantFrom<GraphBox['role']>('member', 'member', 'member', 'member', 'caller', 'outsider'),
  networks: fc.subarray(Object.keys(networkWidths)),
  hasVolume: fc.boolean(),
  hasSeveralTasks: fc.boolean(),
  width: fc.integer({ min: 20, max: 160 }),
  marksWidth: fc.integer({ min: 0, max: 50 }),
});

const anyGroup = fc
  .tuple(fc.array(anyBox, { minLength: 1, maxLength: 12 }), fc.array(fc.tuple(fc.nat(), fc.nat()), { maxLength: 16 }))
  .map(([drafts, ends]) => {
    const boxes = drafts.map((box, index) => ({
      ...box,
      id: String(index),
      networks: box.role === 'member' ? box.networks : [],
    }));
    const pairs = ends.map((pair) => pair.map((end) => end % boxes.length)).filter(([from, to]) => from !== to);
    return group('any', boxes, [...new Set(pairs.map((pair) => pair.join('>')))]);
  });

const anySize = fc.record({ width: fc.integer({ min: 300, max: 1900 }), height: fc.integer({ min: 250, max: 800 }) });

const overlapping = (rects: readonly Box[]): Box[][] =>
  rects.flatMap((a, index) => rects.slice(index + 1).flatMap((b) => (overlaps(a, b) ? [[a, b]] : [])));

function between(a: Point, b: Point): Box {
  return { x: Math.min(a.x, b.x), y: Math.min(a.y, b.y), w: Math.abs(a.x - b.x), h: Math.abs(a.y - b.y) };
}

const rectOf = ({ boxes }: PlacedGroup, id: string): Box => boxes.find((box) => box.id === id)!.rect;
const unlabelled = ({ groups }: Layout): string[] =>
  groups.flatMap(({ arrows }) => arrows.filter(({ label }) => !label).map(({ id }) => id));
const fits = ({ width, height }: Layout, size: Size): boolean => width <= size.width && height <= size.height;

async function forAnyGroup(check: (graph: GraphGroup, placed: PlacedGroup, layout: Layout) => void): Promise<void> {
  const property = fc.property(anyGroup, anySize, (graph, size) => {
    const layout = layOut([graph], size, false);
    check(graph, layout.groups[0]!, layout);
  });
  await fc.assert(property, { numRuns: 300 });
}

describe('for any graph and any size', () => {
  test('a box lies inside the areas of its networks and touches no other, or else has room for their marks', async () => {
    await forAnyGroup((graph, placed, { hasAreas }) => {
      for (const { id, networks, width, marksWidth } of graph.boxes) {
        const rect = rectOf(placed, id);
        const touched = placed.networks.filter(({ area }) => area && overlaps(area, rect));
        expect(touched.map(({ network }) => network).sort()).toEqual(hasAreas ? networks : []);
        expect(touched.every(({ area }) => contains(area!, rect))).toBe(true);
        expect(rect.w).toBeGreaterThanOrEqual(width + (hasAreas ? 0 : marksWidth!));
      }
    });
  });

  test('boxes, names and labels do not overlap, and stay inside the group', async () => {
    await forAnyGroup((_, { boxes, networks, arrows, title, w, h }) => {
      const labels = [...networks, ...arrows].flatMap(({ label }) => label ?? []);
      const rects = [title!, ...boxes.map(({ rect }) => rect), ...labels];
      expect(overlapping(rects)).toEqual([]);
      const all = [...rects, ...networks.flatMap(({ area }) => area ?? [])];
      expect(all.filter((rect) => !contains({ x: 0, y: 0, w, h }, rect))).toEqual([]);
      expect(networks.filter(({ area, label }) => area && !contains(area, label))).toEqual([]);
    });
  });

  test('an arrow joins its two boxes, and crosses no box', async () => {
    await forAnyGroup((graph, placed) => {
      const touches = (id: string, point: Point): boolean => contains(rectOf(placed, id), between(point, point));
      for (const [index, { points }] of placed.arrows.entries()) {
        const { from, to } = graph.arrows[index]!;
        expect([touches(from, points[0]!), touches(to, points.at(-1)!)]).toEqual([true, true]);
        const segments = points.slice(1).map((point, before) => between(points[before]!, point));
        expect(segments.filter((segment) => placed.boxes.some(({ rect }) => overlaps(rect, segment)))).toEqual([]);
      }
    });
  });

  test('groups do not overlap', async () => {
    const property = fc.property(fc.array(anyGroup, { minLength: 1, maxLength: 5 }), anySize, (graphs, size) => {
      expect(overlapping(layOut(graphs, size, false).groups)).toEqual([]);
    });
    await fc.assert(property, { numRuns: 40 });
  });
});

describe('the voting app', () => {
  test.each([
    [1334, 330, 'x'],
    [970, 310, 'x'],
    [879, 120, 'x'],
    [376, 490, 'y'],
  ] as const)('follows the path of a vote through two areas in %d x %d px, along %s', (width, height, axis) => {
    const layout = layOut([votingApp('app')], { width, height }, false);
    const { boxes, networks } = layout.groups[0]!;
    const order = boxes.toSorted((a, b) => a.rect[axis] - b.rect[axis]).map(({ id }) => id);
    expect(order).toEqual(['clients', 'vote', 'redis', 'worker', 'db', 'result']);
    expect(networks.filter(({ area }) => area)).toHaveLength(2);
    expect(unlabelled(layout)).toEqual([]);
    expect(fits(layout, { width, height })).toBe(true);
  });

  test('fits a laptop four times', () => {
    expect(fits(layOut(['1', '2', '3', '4'].map(votingApp), LAPTOP, false), LAPTOP)).toBe(true);
  });

  test('has no areas in a large diagram', () => {
    expect(layOut([votingApp('app')], LAPTOP, true).hasAreas).toBe(false);
  });
});

test('areas give way to marks before a name is shortened', () => {
  const networks = [['a'], ['a', 'b'], ['b'], ['b', 'c'], ['c'], []];
  const hasAreas = (width: number): boolean => {
    const boxes = networks.map((ids, index) => ({ ...member(String(index), ...ids), width }));
    return layOut([group('app', boxes, [])], LAPTOP, false).hasAreas;
  };
  expect([hasAreas(60), hasAreas(220)]).toEqual([true, false]);
});

test('networks that cannot each be one area become marks', () => {
  const ring = group('ring', [member('x', 'a', 'b'), member('y', 'b', 'c'), member('z', 'a', 'c')], []);
  expect(layOut([ring], LAPTOP, false).hasAreas).toBe(false);
});

test.each([
  ['x', LAPTOP],
  ['y', PHONE],
] as const)('callers come before what they call, along %s', (axis, size) => {
  const boxes = [clients, ...['z-db', 'x', 'web', 'y', 'z', 'x-db', 'y-db'].map((id) => member(id, 'a'))];
  const graph = group('shop', boxes, [
    'clients>web',
    ...['x', 'y', 'z'].flatMap((id) => [`web>${id}`, `${id}>${id}-db`]),
  ]);
  const layout = layOut([graph], size, false);
  const at = (id: string): number => rectOf(layout.groups[0]!, id)[axis];
  expect(graph.arrows.filter(({ from, to }) => at(from) >= at(to))).toEqual([]);
  expect(new Set(['x', 'y', 'z'].map(at)).size).toBe(1);
  expect(unlabelled(layout)).toEqual([]);
});

test('30 services that each publish a port fit a laptop, and every port keeps its label', () => {
  const ids = Array.from({ length: 30 }, (_, index) => `service${index}`);
  const graph = group(
    'many',
    [clients, ...ids.map((id) => member(id, 'a'))],
    ids.map((id) => `clients>${id}`),
  );
  const layout = layOut([graph], LAPTOP, false);
  expect(fits(layout, LAPTOP)).toBe(true);
  expect(unlabelled(layout)).toEqual([]);
});

test('a network without members has an empty area, or else is in the legend only', () => {
  const graph = group('app', [member('web', 'a'), { ...member('vacancy', 'b'), role: 'vacancy' }], []);
  const [small, large] = [false, true].map((isLarge) => layOut([graph], LAPTOP, isLarge).groups[0]!);
  expect(small!.networks.find(({ network }) => network === 'b')!.area).toBeDefined();
  expect(large!.boxes.map(({ id }) => id)).toEqual(['web']);
  expect(large!.networks.map(({ network }) => network)).toContain('b');
});

test("a stack's name stands above its services, and not above their clients", () => {
  const placed = layOut([votingApp('app')], LAPTOP, false).groups[0]!;
  const { x, w } = rectOf(placed, 'clients');
  expect(placed.title!.x).toBeGreaterThan(x + w);
});

test('a new call between two services does not reorder the networks', () => {
  const boxes = [
    member('db', 'b'),
    member('app', 'a', 'b'),
    member('proxy', 'a'),
    member('cron'),
    member('cache', 'c'),
  ];
  const order = (pairs: readonly string[]): string[] =>
    layOut([group('app', boxes, pairs)], { width: 1900, height: 400 }, false)
      .groups[0]!.boxes.toSorted((a, b) => a.rect.x - b.rect.x)
      .map(({ id }) => id);
  for (const from of boxes)
    for (const to of boxes) if (from !== to) expect(order([`${from.id}>${to.id}`])).toEqual(order([]));
});
