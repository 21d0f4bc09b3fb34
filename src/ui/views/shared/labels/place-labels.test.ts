import { expect, test } from 'vitest';
import { clampedInto, placeLabels, shiftedCopies } from './place-labels.ts';

const bounds = { x: 0, y: 0, w: 100, h: 100 };
const at = (x, y) => ({ x, y, w: 20, h: 8 });

test('the higher priority keeps a contested place, and the other label takes the nearest one', () => {
  const labels = [1, 2].map((priority) => ({ priority, places: shiftedCopies(at(40, 40), 20, 20) }));
  expect(placeLabels(labels, [], bounds)).toEqual([at(40, 32), at(40, 40)]);
});

test('a label lies only on the object that it is about', () => {
  const labels = ['node2', 'node1'].map((name) => ({ priority: 0, places: [at(0, 0)], about: [name] }));
  expect(placeLabels(labels, [{ ...bounds, of: 'node1' }], bounds)).toEqual([undefined, at(0, 0)]);
});

test('a label stays inside the picture', () => {
  const places = [at(90, -1), clampedInto(at(90, -1), bounds)];
  expect(placeLabels([{ priority: 0, places }], [], bounds)).toEqual([at(80, 0)]);
});
