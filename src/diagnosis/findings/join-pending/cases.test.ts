// @module-tag slow
import { docker, join, joinSwarm, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

/** The command times out before the leader refuses the address, so the node keeps trying. */
const LATE_JOIN = [
  docker('swarm init'),
  '!port-close node1 2377 tcp',
  joinSwarm('manager', '--advertise-addr 192.168.99.120 node1'),
  '!port-open node1 2377 tcp',
  'wait 10',
];

testSentences([
  {
    name: 'a manager joins with an address that is not its own',
    start: 'blank',
    moves: LATE_JOIN,
    says: /node2 has not finished joining a swarm\. It has a manager’s certificate, but is not in the Raft group/,
  },
  {
    name: 'the swarm that a host is joining has dissolved',
    start: 'blank',
    moves: [...LATE_JOIN, docker('swarm leave --force'), 'wait 20'],
    says: /node2 has not finished joining.*No other host is a manager.*Run docker swarm leave --force on node2\.$/m,
  },
  {
    name: 'a host cannot reach a manager that restarted without a quorum',
    start: 'blank',
    moves: [
      docker('swarm init'),
      join('manager', 2),
      'wait 10',
      'node3: ssh node1 docker swarm join-token -q worker > token',
      docker('swarm leave --force', 2),
      '!daemon-restart node1',
      '!port-close node1 2377 tcp',
      'wait 10',
      docker('swarm join --token $(cat token) node1:2377; true', 3),
      'wait 10',
    ],
    says: /node3 has not finished joining/,
    never: /No other host is a manager/,
  },
  ...[
    { name: 'a firewall', before: ['!port-close node1 2377 tcp'], join: 'node1' },
    { name: 'an address that nobody has', before: [], join: '192.168.99.200' },
  ].map(({ name, before, join }) => ({
    name: `a join hangs because of ${name}`,
    start: 'blank',
    moves: [docker('swarm init'), ...before, joinSwarm('worker', join), 'wait 30'],
    says: /node2 has not finished joining a swarm\. It has no certificate yet, and keeps trying \S+:2377/,
    age: ['join-pending', 50] as ['join-pending', number],
  })),
]);
