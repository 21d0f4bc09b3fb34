import { describe, expect, it } from 'vitest';
import { defaultLink, type LinkView, type Snapshot } from '../../../../protocol/snapshot.ts';
import { cutsOf } from './cuts.ts';

const names = ['node1', 'node2', 'node3', 'node4'];
const link = (from: string, to: string, change: Partial<LinkView>): LinkView => ({
  ...defaultLink,
  from,
  to,
  ...change,
});
const both = (a: string, b: string, change: Partial<LinkView>) => [link(a, b, change), link(b, a, change)];
const told = (links: LinkView[]) => {
  const cuts = cutsOf({
    machines: names.map((name) => ({ name, power: true, cable: true, closedPorts: [] })),
    quorum: null,
    links,
  } as unknown as Snapshot);
  const odd = cuts.faultyLinks.map(
    ({ number, from, to, isSymmetric: isBoth, text }) => `${number} ${from}${isBoth ? '↔' : '→'}${to} ${text}`,
  );
  return [...cuts.partitions.map(({ letter, machines }) => `${letter} ${machines.join('+')}`), ...odd];
};

describe('cutsOf', () => {
  it.each<[string, LinkView[], string[]]>([
    ['nothing', [], []],
    ['both directions alike are one line', both('node1', 'node2', { delayMs: 200 }), ['1 node1↔node2 200 ms']],
    ['one direction is listed as such', [link('node2', 'node1', { cut: true })], ['1 node2→node1 cut']],
    [
      'directions that differ are two',
      [link('node1', 'node2', { cut: true }), link('node2', 'node1', { loss: 0.1 })],
      ['1 node1→node2 cut', '2 node2→node1 10 % loss'],
    ],
    [
      'cuts that split the cluster are listed only as partitions',
      [
        ...names.slice(1).flatMap((name) => both('node1', name, { cut: true })),
        ...both('node2', 'node3', { delayMs: 50 }),
      ],
      ['A node1', 'B node2+node3+node4', '1 node2↔node3 50 ms'],
    ],
  ])('%s', (_, links, expected) => {
    const lines = told(links);
    // A single partition is the normal case.
    expect(lines.filter((line) => line !== `A ${names.join('+')}`)).toEqual(expected);
  });
});
