// @module-tag slow
import { docker, join, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'one of two swarms loses its leader',
    moves: [docker('swarm leave', 4), docker('swarm init', 4), 'wait 30', '!power-off node1', 'wait 5'],
    says: /separate swarms/,
    never: /has no services yet/,
  },
  {
    name: 'the former leader founds its own swarm',
    moves: [docker('swarm leave -f'), 'wait 60', docker('swarm init'), 'wait 10'],
    says: /shows only the swarm of node2/,
  },
  {
    name: 'the only manager of one of two swarms fails',
    start: 'blank',
    moves: [docker('swarm init'), docker('swarm init', 2), 'wait 5', '!power-off node1', 'wait 10'],
    says: /managers of separate swarms.*shows only the swarm of node2/,
  },
  {
    name: 'a swarm is founded in place of one without a quorum',
    moves: [
      '!power-off node2',
      '!power-off node3',
      'wait 120',
      docker('swarm leave -f'),
      'wait 5',
      docker('swarm init'),
      'wait 20',
    ],
    says: /managers of separate swarms.*shows only the swarm of node1/,
    never: /was elected leader/,
  },
  {
    name: 'the manager of a forced cluster restarts beside the old swarm',
    moves: [
      '!partition node3',
      'wait 40',
      docker('swarm init --force-new-cluster', 3),
      'wait 30',
      '!daemon-restart node3',
      'wait 60',
    ],
    says: /node1 and node3 lead separate swarms/,
    age: ['several-swarms', 99],
  },
  {
    name: 'leaving a second swarm needs no quorum',
    moves: [
      docker('swarm leave', 5),
      docker('swarm init', 5),
      'wait 30',
      '!power-off node1',
      '!power-off node2',
      'wait 40',
    ],
    says: /Keep one swarm/,
    never: /Restore the quorum first\. Keep one swarm/,
  },
  {
    name: 'a second swarm is founded while the only manager of the first is off',
    start: 'blank',
    moves: [docker('swarm init'), join('worker', 2), '!power-off node1', 'wait 30', docker('swarm init', 3), 'wait 10'],
    says: /node3 and node1 are managers of separate swarms/,
  },
]);
