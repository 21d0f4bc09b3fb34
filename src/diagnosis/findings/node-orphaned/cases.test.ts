// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a former leader is a worker of a swarm that has gone',
    moves: [
      docker('node demote node1'),
      'wait 30',
      '{{leader}}: docker node demote {{follower}}',
      'wait 10',
      '{{leader}}: docker swarm leave -f; docker swarm init',
      'wait 5',
    ],
    says: /node1 still belongs to a swarm that no longer exists/,
  },
  {
    name: 'a worker joins one of two swarms, whose manager then leaves',
    start: 'blank',
    moves: [
      docker('swarm init'),
      docker('swarm init', 3),
      docker('swarm join --token $(ssh node1 docker swarm join-token -q worker) 192.168.99.101:2377', 2),
      'wait 20',
      docker('swarm leave -f'),
      'wait 30',
    ],
    says: /node2 still belongs to a swarm that no longer exists/,
  },
  {
    name: 'a worker joins a stray swarm, whose manager then leaves',
    moves: [
      docker('swarm leave', 4),
      docker('swarm leave', 5),
      docker('swarm init', 5),
      docker('swarm join --token $(ssh node5 docker swarm join-token -q worker) node5', 4),
      'wait 20',
      docker('swarm leave -f', 5),
      'wait 30',
    ],
    says: /node4 still belongs to a swarm that no longer exists/,
  },
]);
