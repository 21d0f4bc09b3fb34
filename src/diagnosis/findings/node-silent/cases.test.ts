// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a manager fails while the link between the others loses everything',
    moves: ['!link-quality node1 node3 loss=1', '!power-off node2', 'wait 1'],
    says: /node2 is powered off/,
    never: /quorum holds/,
  },
  {
    name: 'a node was Down before the only manager failed',
    start: '1+2',
    moves: ['!power-off node2', 'wait 30', '!power-off node1', 'wait 30'],
    says: /node2 is powered off\. It has been marked Down/,
  },
  {
    name: 'the last connected manager fails long after the quorum was lost',
    moves: ['!cable-cut node1', '!cable-cut node2', 'wait 35', '!power-off node3', 'wait 3'],
    says: /node3 is powered off/,
    never: /Without node2 and node3/,
  },
  {
    name: 'the leader dies beside a stray swarm of one node',
    moves: [docker('swarm leave', 5), docker('swarm init', 5), 'wait 20', '!power-off node1', 'wait 3'],
    says: /node1 is powered off[\s\S]*web has \d of 6/,
    never: /only the swarm of node5/,
  },
  {
    name: 'an update has told a task on a dead node to stop',
    moves: [
      docker('service update -d --image nginx:1.27 --update-delay 10s web'),
      'wait 8',
      '!power-off node1',
      'wait 20',
    ],
    says: /not marked Down yet\. The managers still count what ran there/,
  },
  {
    name: 'a voter with a slow disk has voted, and not answered yet',
    moves: ['!disk-slow node3 3000', '!power-off node1', 'wait 17'],
    says: /node1 is powered off/,
    never: /No candidate has 2 votes in term 3\. The next/,
  },
  {
    name: 'the only candidate has an old log',
    moves: [
      '!cable-cut node2',
      docker('service scale -d web=7'),
      'wait 1',
      '!power-off node1',
      '!cable-mend node2',
      'wait 14',
    ],
    says: /node1 is powered off/,
    never: /No candidate has 2 votes in term 3/,
  },
  {
    name: 'without a quorum, a node that reaches some managers is not called cut off',
    start: '5+5',
    moves: ['!partition node1 node2', 'wait 70', '!power-off node4', '!power-off node5', 'wait 30'],
    says: /node4 is powered off/,
    never: /Restore the links to node4/,
  },
]);
