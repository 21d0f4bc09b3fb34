// @module-tag slow
import { expect, test } from 'vitest';
import { surprisesAfter } from '../../../testing/fixtures/surprise-sentences.ts';
import { docker } from '../../../testing/fixtures/ui/sentence-cases.ts';

const web = (replicas: number, options = ''): string[] => [
  docker(`service create -d --name web --replicas ${replicas} ${options} nginx`),
  'wait 10',
];
const set = (availability: string, ...nodes: number[]): string[] =>
  nodes.map((node) => docker(`node update --availability ${availability} node${node}`));
const faults = (fault: string, ...nodes: number[]): string[] => nodes.map((node) => `!${fault} node${node}`);

const CASES: { name: string; start?: string; moves: string[]; says: RegExp | null }[] = [
  { name: 'an even spread', moves: web(6), says: null },
  { name: 'two tasks', moves: web(2, '--constraint node.hostname==node2'), says: null },
  { name: 'a swarm of one node', start: '1+0', moves: web(5), says: null },
  {
    name: 'a constraint',
    moves: web(4, '--constraint node.role==manager'),
    says: /^All 4 new tasks went to node1, the only available node that met `node.role==manager`\.$/,
  },
  { name: 'an even spread within a constraint', moves: web(6, '--constraint node.role==worker'), says: null },
  {
    name: 'two constraints',
    moves: web(3, '--constraint node.role==worker --constraint node.hostname!=node3'),
    says: /node2, the only node that passed the scheduler’s filters/,
  },
  {
    name: 'drained and paused nodes',
    moves: [...set('drain', 1), ...set('pause', 2), ...web(4)],
    says: /node3, the only node that was not drained or paused/,
  },
  {
    name: 'a drained and a dead node',
    moves: [...set('drain', 1), '!power-off node2', 'wait 30', ...web(4)],
    says: /Ready and Active/,
  },
  { name: 'the last node after a loss', start: '1+1', moves: [...web(8), '!power-off node2', 'wait 40'], says: null },
  {
    name: 'a scale-up right after the drain',
    start: '1+1',
    moves: [...web(2), ...set('drain', 2), docker('service scale -d web=9'), 'wait 20'],
    says: /went to node1, the only node that was not drained or paused/,
  },
  { name: 'the last node after a drain', start: '1+1', moves: [...web(8), ...set('drain', 2), 'wait 20'], says: null },
  {
    name: 'a node that was away',
    start: '1+1',
    moves: ['!power-off node2', 'wait 30', ...web(4), '!power-on node2', 'wait 30'],
    says: /^All 4 new tasks went to node1, the only node that was Ready then\.$/,
  },
  {
    name: 'two nodes that were away',
    start: '1+3',
    moves: [...faults('power-off', 3, 4), 'wait 30', ...web(6), ...faults('power-on', 3, 4), 'wait 30'],
    says: /^All 6 new tasks went to node1 and node2, because no other node was Ready then\.$/,
  },
  {
    name: 'reservations',
    moves: [
      docker('service create -d --name big --mode global --constraint node.role==worker --reserve-cpu 2 nginx'),
      'wait 10',
      ...web(3, '--reserve-cpu 0.1'),
    ],
    says: /node1, the only available node with enough unreserved resources/,
  },
  {
    name: 'an empty node',
    moves: [...set('drain', 3), ...web(8), ...set('active', 3), docker('service scale -d web=12'), 'wait 10'],
    says: /^All 4 new tasks went to node3, the eligible node with the fewest web tasks\.$/,
  },
  {
    name: 'nearly all',
    moves: [...set('drain', 3), ...web(16), ...set('active', 3), docker('service scale -d web=26'), 'wait 10'],
    says: /^\d of 10 new tasks went to node3/,
  },
  {
    name: 'several services',
    moves: [
      ...set('drain', 3),
      ...web(12),
      ...set('active', 3),
      'node1: for name in a b c; do docker service create -d --name $name nginx; done',
      'wait 10',
    ],
    says: /^All 3 new tasks went to node3, the eligible node with the fewest tasks\.$/,
  },
  {
    name: 'a placement preference',
    moves: [
      docker('node update --label-add zone=b node3'),
      ...set('drain', 3),
      ...web(6, '--placement-pref spread=node.labels.zone'),
      ...set('active', 3),
      docker('service scale -d web=11'),
      'wait 10',
    ],
    says: /All 5 new tasks went to node3, because a placement preference/,
  },
  {
    name: 'an update that is still going on',
    moves: [
      ...web(6, '--update-delay 10s'),
      docker('service update -d --constraint-add node.role==manager web'),
      'wait 50',
    ],
    says: null,
  },
  {
    name: 'a finished update',
    moves: [...web(4), docker('service update -d --constraint-add node.role==manager web'), 'wait 50'],
    says: /^All \d new tasks went to node1/,
  },
  {
    name: 'a crash loop',
    moves: [docker('service create -d --name web --constraint node.role==manager alpine false'), 'wait 40'],
    says: null,
  },
  {
    name: 'a global service',
    moves: [docker('service create -d --name web --mode global nginx'), 'wait 10'],
    says: null,
  },
  {
    name: 'more tasks than are traced in detail',
    start: '1+79',
    moves: [docker('service create -d --name web --replicas 400 --constraint node.role==manager nginx'), 'wait 5'],
    says: /^All 400 new tasks went to node1, the only available node that met/,
  },
  {
    name: 'the return of the quorum',
    start: '3+2',
    moves: [
      ...web(15),
      ...faults('cable-cut', 1, 2, 4, 5),
      'wait 60',
      '!cable-mend node2',
      'wait 70',
      ...faults('cable-mend', 1, 4, 5),
      'wait 40',
    ],
    says: /^All \d+ new tasks went to .*(reconnected|Ready then)\.$/,
  },
];

test.each(CASES)('$name', async ({ start = '1+2', moves, says }) => {
  const sentences = await surprisesAfter('placement', start, moves);
  expect(sentences).toEqual(says ? [expect.stringMatching(says)] : []);
});
