import { expect, test } from 'vitest';
import { freeSlot } from './free-slot.ts';

const busy = { x: 0, y: 0, w: 200, h: 200 };
const empty = { x: 300, y: 0, w: 200, h: 200 };
const task = (x: number, y: number) => ({ x, y, w: 80, h: 50 });
const boxes = (...tasks: ReturnType<typeof task>[]) =>
  new Map([['machine:a', busy], ['machine:b', empty], ...tasks.map((box, index) => [`task:${index}`, box])] as never);

test('the next task goes beside the last one, then below, until the node is full', () => {
  expect(freeSlot(busy, boxes(task(10, 70)))).toEqual(task(96, 70));
  expect(freeSlot(busy, boxes(task(10, 70), task(96, 70)))).toEqual(task(10, 126));
  expect(freeSlot(busy, boxes(task(10, 126), task(96, 126)))).toBeNull();
});

test("an empty node's first task goes where another node has its own", () => {
  expect(freeSlot(empty, boxes(task(10, 70)))).toEqual(task(310, 70));
});
