import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { layOutGraph } from './graph-layout.ts';
import { anyGroup, anySize, clients, contains, group, member, overlapping } from './sample-graphs.ts';
import { between, type GraphGroup, overlaps, type PlacedGroup, type Point, type Rect } from './types.ts';

const LAPTOP = { width: 1334, height: 330 };

const rectOf = ({ boxes }: PlacedGroup, id: string): Rect => boxes.find((box) => box.id === id)!.rect;

function forAnyGroup(check: (graph: GraphGroup, placed: PlacedGroup) => void): void {
  const property = fc.property(anyGroup, anySize, (graph, size) => check(graph, layOutGraph([graph], size).groups[0]!));
  fc.assert(property, { numRuns: 40 });
}

describe('for any graph and any size', () => {
  test('every box has the width that its name needs, and nothing overlaps or leaves the group', () => {
    forAnyGroup((graph, placed) => {
      const { boxes, arrows, legend, title, width, height, density } = placed;
      expect(graph.boxes.filter((box) => rectOf(placed, box.id).width < box.markedWidths![density])).toEqual([]);
      const rects = [
        title!,
        ...[...boxes, ...legend!].map(({ rect }) => rect),
        ...arrows.flatMap(({ label }) => label ?? []),
      ];
      expect(overlapping(rects)).toEqual([]);
      expect(rects.filter((rect) => !contains({ x: 0, y: 0, width, height }, rect))).toEqual([]);
    });
  });

  test('an arrow ends level at its target, and crosses no box', () => {
    forAnyGroup((graph, placed) => {
      expect(placed.arrows.map(({ id }) => id)).toEqual(graph.arrows.map(({ id }) => id));
      for (const [index, { points }] of placed.arrows.entries()) {
        const [neck, tip] = points.slice(-2) as [Point, Point];
        expect(contains(rectOf(placed, graph.arrows[index]!.to), between(tip, tip))).toBe(true);
        expect(neck.y).toBe(tip.y);
        const segments = points.slice(1).map((point, before) => between(points[before]!, point));
        expect(segments.filter((segment) => placed.boxes.some(({ rect }) => overlaps(rect, segment)))).toEqual([]);
      }
    });
  });

  test('groups do not overlap', () => {
    const property = fc.property(fc.array(anyGroup, { maxLength: 4 }), anySize, (graphs, size) => {
      expect(overlapping(layOutGraph(graphs, size).groups)).toEqual([]);
    });
    fc.assert(property, { numRuns: 15 });
  });
});

test('callers stand left of what they call, and services on no path stand in a row below', () => {
  const boxes = [clients, ...['db', 'api', 'web', 'agent', 'backup'].map((id) => member(id, 'a'))];
  const [placed] = layOutGraph([group('shop', boxes, ['clients>web', 'web>api', 'api>db'])], LAPTOP).groups;
  const lefts = ['clients', 'web', 'api', 'db'].map((id) => rectOf(placed!, id).x);
  expect(lefts).toEqual([...new Set(lefts)].sort((a, b) => a - b));
  expect(rectOf(placed!, 'agent').y).toBe(rectOf(placed!, 'backup').y);
  expect(rectOf(placed!, 'agent').y).toBeGreaterThan(rectOf(placed!, 'db').y);
});

test('30 services that each publish a port fit a laptop, and every port keeps its label', () => {
  const ids = Array.from({ length: 30 }, (_, index) => `service${index}`);
  const graph = group(
    'many',
    [clients, ...ids.map((id) => member(id, 'a'))],
    ids.map((id) => `clients>${id}`),
  );
  const { width, height, groups } = layOutGraph([graph], LAPTOP);
  expect(contains({ x: 0, y: 0, ...LAPTOP }, { x: 0, y: 0, width, height })).toBe(true);
  expect(groups[0]!.arrows.filter(({ label }) => label === null)).toEqual([]);
});

test('a network without members is in the legend only', () => {
  const vacancy = { ...member('vacancy', 'b'), markedWidths: null };
  const [placed] = layOutGraph([group('app', [member('web', 'a'), vacancy], [])], LAPTOP).groups;
  expect(placed!.boxes.map(({ id }) => id)).toEqual(['web']);
  expect(placed!.legend!.map(({ network }) => network)).toContain('b');
});
