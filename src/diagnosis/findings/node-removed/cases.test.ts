// @module-tag slow
import { docker, joinSwarm, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a manager is removed while it is off',
    moves: [
      '!power-off node3',
      'wait 30',
      docker('node demote node3'),
      docker('node rm node3'),
      '!power-on node3',
      'wait 9',
    ],
    says: /Run docker swarm leave --force on node3/,
  },
  {
    name: 'a removed node keeps a container',
    moves: ['!daemon-pause node5', 'wait 40', docker('node rm node5'), '!daemon-resume node5', 'wait 60'],
    says: /node5 was removed from the swarm.*One old container still runs there/,
  },
  {
    name: 'a frozen node is removed',
    moves: ['!daemon-pause node4', 'wait 30', docker('node rm node4'), 'wait 5'],
    says: /Resume the daemon on node4: sudo pkill -CONT dockerd\. Run docker swarm leave on node4/,
  },
  {
    name: 'a removed manager is locked',
    moves: [
      docker('swarm update --autolock=true'),
      '!daemon-restart node2',
      'wait 40',
      docker('node demote node2'),
      'wait 5',
      docker('node rm node2'),
      'wait 3',
      docker('volume create data'),
      'wait 3',
    ],
    says: /^A swarm of 4 nodes/,
  },
  {
    name: 'a removed node is disconnected too',
    moves: ['!cable-cut node4', docker('node rm -f node4'), 'wait 20'],
    says: /node4 was removed from the swarm.*Reconnect/,
  },
  {
    name: 'a manager is removed before it has finished joining',
    start: 'blank',
    moves: [
      docker('swarm init'),
      '!port-close node2 2377 tcp',
      joinSwarm('worker', 'node1'),
      docker('node promote node2'),
      'wait 20',
      docker('node rm -f node2'),
      '!port-open node2 2377 tcp',
      'wait 30',
    ],
    says: /node2 was removed from the swarm/,
    never: /Check its --advertise-addr/,
  },
  {
    name: 'the only manager has removed its own entry',
    moves: [docker('node demote node1 node2 node3', 3), 'wait 10', docker('node rm -f node3', 3), 'wait 20'],
    says: /node3 is the only manager.*Promote another node/,
    finding: { code: 'node-removed', figures: { isOnlyManager: true } },
    never: /docker swarm leave --force/,
  },
]);
