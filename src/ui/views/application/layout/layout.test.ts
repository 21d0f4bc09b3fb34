import { expect, test } from 'vitest';
import { layOut } from './layout.ts';
import { clients, group, member, votingApp, widths } from './sample-graphs.ts';
import type { GraphGroup, Size } from './types.ts';

const LAPTOP = { width: 1334, height: 330 };

function styleOf(graph: GraphGroup, size: Size, isLarge = false): string {
  return layOut([graph], size, isLarge).groups[0]!.legend ? 'marks' : 'areas';
}

test.each([
  [1334, 330],
  [879, 120],
  [358, 200],
])('the voting app keeps its areas in %d x %d px', (width, height) => {
  expect(styleOf(votingApp('app'), { width, height })).toBe('areas');
});

test('areas give way to marks before a name is shortened', () => {
  const networks = [['a'], ['a', 'b'], ['b'], ['b', 'c'], ['c'], []];
  const named = (width: number): GraphGroup =>
    group(
      'app',
      networks.map((ids, index) => ({ ...member(String(index), ...ids), ...widths(width) })),
      [],
    );
  expect([styleOf(named(60), LAPTOP), styleOf(named(220), LAPTOP)]).toEqual(['areas', 'marks']);
});

test('networks that cannot each be one area become marks', () => {
  const ring = group('ring', [member('x', 'a', 'b'), member('y', 'b', 'c'), member('z', 'a', 'c')], []);
  expect(styleOf(ring, LAPTOP)).toBe('marks');
});

test('a single area is kept only while its arrows are easy to follow', () => {
  const boxes = [clients, ...['web', 'x', 'y', 'z', 'x-db', 'y-db', 'z-db'].map((id) => member(id, 'a'))];
  const calls = ['x', 'y', 'z'].flatMap((id) => [`web>${id}`, `${id}>${id}-db`]);
  expect(styleOf(group('app', boxes.slice(0, 3), ['clients>web', 'web>x']), LAPTOP)).toBe('areas');
  expect(styleOf(group('app', boxes, ['clients>web', ...calls, 'z>web']), LAPTOP)).toBe('marks');
});

test('inner ports give way before a long path is folded into a tangle', () => {
  const boxes = [clients, ...['gate', 'web', 'x', 'y', 'z', 'x-db', 'y-db', 'z-db'].map((id) => member(id, 'a'))];
  const calls = ['x', 'y', 'z'].flatMap((id) => [`gate>${id}`, `web>${id}`, `${id}>${id}-db`]);
  const shop = group('app', boxes, ['clients>gate', 'gate>web', 'x>y', 'x>z', ...calls]);
  const { arrows } = layOut([shop], { width: 900, height: 400 }, false).groups[0]!;
  expect(arrows.filter(({ points }) => points.at(-1)!.x <= points[0]!.x)).toEqual([]);
  expect(arrows.filter(({ label }) => label).map(({ id }) => id)).toEqual(['clients>gate']);
});

test('a large diagram has no areas', () => {
  expect(styleOf(votingApp('app'), LAPTOP, true)).toBe('marks');
});
