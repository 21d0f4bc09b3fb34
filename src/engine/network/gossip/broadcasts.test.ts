import { expect, test } from 'vitest';
import { Random, seedStream } from '../../kernel/random.ts';
import { emptyQueue, queueBroadcast, takeBroadcasts } from './broadcasts.ts';
import { hashOf, type Keyed } from './keyed-list.ts';
import { GOSSIP } from './messages.ts';

type Message = Keyed & { text: string };
const message = (text: string, id: string): Message => ({ id, hash: hashOf(id), text });

test('an item is sent four times per power of ten of nodes, the least sent first', () => {
  const queue = emptyQueue<Message>();
  queueBroadcast(queue, message('old', 'a'), 3, 9);
  queueBroadcast(queue, message('b', 'b'), 4, 9);
  expect(takeBroadcasts(queue, 1)).toEqual([{ what: message('old', 'a'), cause: 3 }]);
  queueBroadcast(queue, message('new', 'a'), 3, 9);
  const told = Array.from({ length: 9 }, () => takeBroadcasts(queue, 1).map(({ what }) => what.text)).flat();
  expect(told).toEqual(['b', 'new', 'b', 'new', 'b', 'new', 'b', 'new']);
});

test('the next items are those that a full scan would find', () => {
  const rng = new Random(seedStream(7, 'broadcasts'));
  const queue = emptyQueue<Message>();
  let all: { what: string; key: string; left: number }[] = [];
  for (let turn = 0; turn < 3000; turn++) {
    const nodes = [5, 50, 500][rng.int(3)]!;
    if (rng.int(10) < 3) {
      const [key, what] = [`k${rng.int(60)}`, `w${turn}`];
      queueBroadcast(queue, message(what, key), 0, nodes);
      const left = GOSSIP.retransmitMultiplier * Math.ceil(Math.log10(nodes + 1));
      all = [...all.filter((each) => each.key !== key), { what, key, left }];
    }
    const most = 1 + rng.int(4);
    const next = all.length <= most ? all : all.toSorted((a, b) => b.left - a.left).slice(0, most);
    expect(takeBroadcasts(queue, most).map(({ what }) => what.text)).toEqual(next.map(({ what }) => what));
    for (const each of next) each.left--;
    all = all.filter(({ left }) => left > 0);
  }
});
