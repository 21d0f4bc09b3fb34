import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { layOutAreas } from './area-layout.ts';
import { anyGroup, anySize, contains, overlapping, votingApp } from './sample-graphs.ts';
import { between, type GraphGroup, overlaps, type PlacedGroup, type Point } from './types.ts';

function forAnyGroup(check: (graph: GraphGroup, placed: PlacedGroup) => void): void {
  const property = fc.property(anyGroup, anySize, (graph, size) => check(graph, layOutAreas([graph], size).groups[0]!));
  fc.assert(property, { numRuns: 300 });
}

describe('for any graph and any size', () => {
  test('a box lies inside the areas of its networks, and touches no other', () => {
    forAnyGroup((graph, { boxes, areas }) => {
      for (const { id, networks } of graph.boxes) {
        const { rect } = boxes.find((box) => box.id === id)!;
        const touched = areas.filter((area) => overlaps(area.rect, rect));
        expect(touched.map(({ network }) => network).sort()).toEqual(networks);
        expect(touched.every((area) => contains(area.rect, rect))).toBe(true);
      }
    });
  });

  test('boxes, names and labels do not overlap, and stay inside the group', () => {
    forAnyGroup((_, { boxes, areas, arrows, title, width, height }) => {
      const labels = [title, ...[...areas, ...arrows].map(({ label }) => label)].filter((label) => label !== null);
      const rects = [...boxes.map(({ rect }) => rect), ...labels];
      expect(overlapping(rects)).toEqual([]);
      const all = [...rects, ...areas.map(({ rect }) => rect)];
      expect(all.filter((rect) => !contains({ x: 0, y: 0, width, height }, rect))).toEqual([]);
      expect(areas.filter(({ rect, label }) => !contains(rect, label) || label.width < 40)).toEqual([]);
    });
  });

  test('an arrow joins its two boxes with level and upright segments that cross no box', () => {
    forAnyGroup((graph, { boxes, arrows }) => {
      const touches = (id: string, point: Point): boolean =>
        contains(boxes.find((box) => box.id === id)!.rect, between(point, point));
      for (const [index, { points }] of arrows.entries()) {
        const { from, to } = graph.arrows[index]!;
        expect([touches(from, points[0]!), touches(to, points.at(-1)!)]).toEqual([true, true]);
        const segments = points.slice(1).map((point, before) => between(points[before]!, point));
        expect(segments.filter(({ width, height }) => width > 0 === height > 0)).toEqual([]);
        expect(segments.filter((segment) => boxes.some(({ rect }) => overlaps(rect, segment)))).toEqual([]);
      }
    });
  });

  test('groups do not overlap', () => {
    const property = fc.property(fc.array(anyGroup, { maxLength: 5 }), anySize, (graphs, size) => {
      expect(overlapping(layOutAreas(graphs, size).groups)).toEqual([]);
    });
    fc.assert(property, { numRuns: 40 });
  });
});

describe('the voting app', () => {
  const order = ({ boxes }: PlacedGroup, axis: 'x' | 'y'): string[] =>
    boxes.toSorted((a, b) => a.rect[axis] - b.rect[axis]).map(({ id }) => id);
  const path = ['clients', 'vote', 'redis', 'worker', 'db', 'result'];

  test.each([1334, 970, 890])('follows the path of a vote from left to right in %d px', (width) => {
    const [placed] = layOutAreas([votingApp('app')], { width, height: 310 }).groups;
    expect(order(placed!, 'x')).toEqual(path);
    expect(placed!.areas).toHaveLength(2);
    expect(placed!.arrows.filter(({ label }) => label === null)).toEqual([]);
  });

  test('follows it from top to bottom on a phone', () => {
    const { groups, width } = layOutAreas([votingApp('app')], { width: 366, height: 500 });
    expect(order(groups[0]!, 'y')).toEqual(path);
    expect(groups[0]!.arrows.filter(({ label }) => label === null)).toEqual([]);
    expect(width).toBeLessThanOrEqual(366);
  });

  test('fits a laptop four times', () => {
    const { width, height } = layOutAreas(['1', '2', '3', '4'].map(votingApp), { width: 1334, height: 326 });
    expect(width).toBeLessThanOrEqual(1334);
    expect(height).toBeLessThanOrEqual(326);
  });
});
