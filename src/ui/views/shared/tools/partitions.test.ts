import { describe, expect, it } from 'vitest';
import type { LinkView, Snapshot } from '../../../../protocol/snapshot.ts';
import { type AlsoCut, linkText, namesText, partitionsOf } from './partitions.ts';

const names = ['node1', 'node2', 'node3', 'node4', 'node5', 'node6'];
/** Five managers of six machines; `node1` leads. */
function world({ off = [] as string[], loose = [] as string[], links = [] as LinkView[] } = {}): Snapshot {
  return {
    machines: names.map((name) => ({
      name,
      power: !off.includes(name),
      cable: !loose.includes(name),
      closedPorts: [],
    })),
    quorum: {
      leader: 'node1',
      needed: 3,
      members: names.slice(0, 5).map((machine) => ({ machine, reachable: true, leader: machine === 'node1' })),
    },
    links,
  } as unknown as Snapshot;
}
const cut = (from: string, to: string): LinkView => ({
  from,
  to,
  cut: true,
  clogged: false,
  delayMs: 0.2,
  jitterMs: 0.2,
  loss: 0,
});
const around =
  (...partition: string[]): AlsoCut =>
  (a, b) =>
    partition.includes(a) !== partition.includes(b);
const described = (snapshot: Snapshot, also?: AlsoCut) =>
  partitionsOf(snapshot, also).map(({ letter, machines, verdict }) => `${letter} ${machines.join('+')}: ${verdict}`);

describe('partitions', () => {
  it('are one while nothing is cut', () => {
    expect(described(world())).toEqual(['A node1+node2+node3+node4+node5+node6: 5 of 5 managers: led by node1']);
  });

  it.each([
    [
      ['node1', 'node2'],
      ['2 of 5 managers: no quorum', '3 of 5 managers: elects a new leader'],
    ],
    [
      ['node4', 'node5'],
      ['3 of 5 managers: led by node1', '2 of 5 managers: no quorum'],
    ],
    [['node6'], ['5 of 5 managers: led by node1', 'no working manager: containers keep running, nothing can change']],
  ])('around %j', (partition, verdicts) => {
    expect(partitionsOf(world(), around(...partition)).map(({ verdict }) => verdict)).toEqual(verdicts);
  });

  it('need both directions cut', () => {
    expect(partitionsOf(world({ links: names.slice(1).map((name) => cut('node1', name)) }))).toHaveLength(1);
    const both = names.slice(1).flatMap((name) => [cut('node1', name), cut(name, 'node1')]);
    expect(described(world({ links: both }))[0]).toBe('A node1: 1 of 5 managers: no quorum');
  });

  it('are joined by a node that reaches both sides', () => {
    const links = [cut('node1', 'node2'), cut('node2', 'node1')];
    expect(partitionsOf(world({ links }))).toHaveLength(1);
  });

  it('leave out nodes that are off, and isolate a disconnected one', () => {
    expect(described(world({ off: ['node2'], loose: ['node3'] }))).toEqual([
      'A node1+node4+node5+node6: 3 of 5 managers: led by node1',
      'B node3: 1 of 5 managers: no quorum',
    ]);
  });

  it.each([[['node1']], [['node1', 'node2']]])('keep a side whose nodes are all off: %j', (off) => {
    const others = names.filter((name) => !off.includes(name));
    const links = off.flatMap((a) => others.flatMap((b) => [cut(a, b), cut(b, a)]));
    expect(described(world({ off, links }))).toEqual([
      `A ${off.join('+')}: powered off`,
      `B ${others.join('+')}: ${5 - off.length} of 5 managers: elects a new leader`,
    ]);
  });
});

it.each([
  [{ cut: true }, 'cut'],
  [{ delayMs: 200 }, '200 ms'],
  [{ delayMs: 20.5, jitterMs: 5, loss: 0.05 }, '21 ms, ±5 ms, 5 % loss'],
  [{ clogged: true }, 'packets held back'],
  [{}, ''],
])('a link with %j is described as "%s"', (change, text) => {
  expect(linkText({ ...cut('node1', 'node2'), cut: false, ...change })).toBe(text);
});

it('names a few, counts the rest', () => {
  expect(namesText(names.slice(0, 4))).toBe('node1, node2, node3, node4');
  expect(namesText(names)).toBe('node1, node2, node3 and 3 more');
});
