import { expect, test } from 'vitest';
import { Random, seedStream } from '../../kernel/random.ts';
import {
  append,
  copyOf,
  emptyList,
  hashOf,
  type Keyed,
  type KeyedList,
  positionOf,
  removeAt,
  setAt,
} from './keyed-list.ts';

const rowsOf = ({ items, numbers, bytes }: KeyedList<Keyed>): string[] =>
  items.flatMap((item, at) => (item ? `${item.id} ${numbers[at]} ${bytes[at]}` : []));

test.each([3, 40, 300])(
  'a list of %i ids with colliding hashes behaves as a Map, and its copies stay as they were',
  (ids) => {
    const rng = new Random(seedStream(ids, 'keyed-list'));
    const list = emptyList();
    const plain = new Map<string, string>();
    for (let round = 0; round < 40; round++) {
      const [copy, copied] = [copyOf(list), [...plain.values()]];
      for (let turn = 0; turn < 100; turn++) {
        const id = `k${rng.int(ids)}`;
        const item = { id, hash: hashOf(id) % 101 };
        const [number, byte] = [rng.int(rng.chance(0.02) ? 2 ** 40 : 2 ** 32), rng.int(256)];
        const at = positionOf(list, item);
        if (at >= 0 && rng.chance(0.6)) {
          removeAt(list, at);
          plain.delete(id);
          continue;
        }
        if (at >= 0) setAt(list, at, item, number, byte);
        else append(list, item, number, byte);
        plain.set(id, `${id} ${number} ${byte}`);
      }
      expect([rowsOf(list), list.size, rowsOf(copy)]).toEqual([[...plain.values()], plain.size, copied]);
    }
  },
);

test('positions go beyond 16 bits', () => {
  const items = Array.from({ length: 70_000 }, (_, n) => ({ id: `k${n}`, hash: hashOf(`k${n}`) }));
  const list = emptyList();
  for (const item of items) append(list, item, 0, 0);
  expect(items.every((item, at) => positionOf(list, item) === at)).toBe(true);
});
