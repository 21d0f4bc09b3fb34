/** Graphs and checks that the tests of the layouts share. */
import fc from 'fast-check';
import { type GraphBox, type GraphGroup, overlaps, type Rect } from './types.ts';

const NETWORKS = ['a', 'b', 'c', 'd'];
const networkWidths = { a: 70, b: 64, c: 40, d: 150 };

export function group(id: string, boxes: readonly GraphBox[], pairs: readonly string[]): GraphGroup {
  const arrows = pairs.map((pair) => ({
    id: pair,
    from: pair.split('>')[0]!,
    to: pair.split('>')[1]!,
    labelWidth: 46,
  }));
  return { id, titleWidth: 80, boxes, arrows, networkWidths };
}

/** The widths of a box whose name is that wide. */
export function widths(name: number): Pick<GraphBox, 'leastWidths' | 'markedWidths'> {
  const all = (width: number): GraphBox['leastWidths'] => ({ large: width, full: width, compact: width, tiny: width });
  return { leastWidths: all(name), markedWidths: all(name + 50) };
}

export const clients: GraphBox = {
  id: 'clients',
  role: 'caller',
  networks: [],
  hasVolume: false,
  isNarrow: true,
  ...widths(30),
};

export const member = (id: string, ...networks: string[]): GraphBox => ({
  id,
  role: 'member',
  networks,
  hasVolume: id === 'db',
  isNarrow: false,
  ...widths(60),
});

export const votingApp = (id: string): GraphGroup =>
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
  networks: fc.subarray(NETWORKS),
  hasVolume: fc.boolean(),
  isNarrow: fc.boolean(),
  name: fc.integer({ min: 20, max: 160 }),
});

export const anyGroup = fc
  .tuple(fc.array(anyBox, { minLength: 1, maxLength: 12 }), fc.array(fc.tuple(fc.nat(), fc.nat()), { maxLength: 16 }))
  .map(([drafts, ends]) => {
    const boxes = drafts.map(({ name, ...box }, index) => ({
      ...box,
      ...widths(name),
      id: String(index),
      networks: box.role === 'caller' ? [] : box.networks,
    }));
    const pairs = ends.map((pair) => pair.map((end) => end % boxes.length)).filter(([from, to]) => from !== to);
    return group('any', boxes, [...new Set(pairs.map((pair) => pair.join('>')))]);
  });

export const anySize = fc.record({
  width: fc.integer({ min: 300, max: 1900 }),
  height: fc.integer({ min: 250, max: 800 }),
});

export function overlapping(rects: readonly Rect[]): Rect[][] {
  return rects.flatMap((a, index) => rects.slice(index + 1).flatMap((b) => (overlaps(a, b) ? [[a, b]] : [])));
}

export function contains(outer: Rect, inner: Rect): boolean {
  return (
    outer.x <= inner.x &&
    outer.y <= inner.y &&
    inner.x + inner.width <= outer.x + outer.width &&
    inner.y + inner.height <= outer.y + outer.height
  );
}
