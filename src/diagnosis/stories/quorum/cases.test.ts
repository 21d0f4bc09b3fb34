// @module-tag slow
import { docker, join, joinSwarm, STRAY_SWARM, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'the leader that has stepped down is named, with its reason',
    moves: ['!power-off node2', '!power-off node3', 'wait 18'],
    says: /^.* The swarm has no leader: node1 lost its majority and stepped down\./,
  },
  {
    name: 'two managers have left',
    moves: [docker('swarm leave -f', 2), docker('swarm leave -f', 3), 'wait 45'],
    says: /cannot come back by itself/,
    never: /recovers once/,
  },
  {
    name: 'a new cluster is forced under autolock',
    start: '2+1',
    moves: [
      docker('swarm update --autolock=true'),
      'wait 15',
      `${docker('swarm init --force-new-cluster')}; true`,
      'wait 25',
    ],
    says: /^With 1 of 2 managers in contact/,
  },
  {
    name: 'the only manager is frozen',
    start: 'blog',
    moves: ['!daemon-pause node1'],
    says: /^Without node1, no manager is at work/,
  },
  {
    name: 'the only manager of a forced cluster stops',
    moves: [
      '!power-off node2',
      '!power-off node3',
      'wait 30',
      docker('swarm init --force-new-cluster'),
      'wait 50',
      '!power-off node1',
      'wait 30',
    ],
    says: /It recovers once its only manager is back/,
    never: /0 of 3/,
  },
  {
    name: 'the old entry of a working manager costs the quorum',
    moves: [docker('swarm leave -f', 2), 'wait 30', join('manager', 2), 'wait 10', '!power-off node3', 'wait 2'],
    says: /^The quorum is lost\./,
  },
  {
    name: 'the leader cannot send to one follower, and loses the other',
    moves: ['!link-cut node1 node2', 'wait 60', '!power-off node3', 'wait 2'],
    says: /^Without node2 and node3, the quorum is lost/,
  },
  {
    name: 'the quorum ends while a manager is Down',
    moves: ['!link-cut node1 node4', '!link-cut node1 node2', 'wait 60', '!power-off node3', 'wait 1'],
    says: /Without node2 and node3/,
  },
  {
    name: 'all managers are disconnected',
    moves: ['!cable-cut node1', '!cable-cut node2', '!cable-cut node3', 'wait 2'],
    says: /^The quorum is lost, and node1, node2 and node3 are disconnected/,
  },
  {
    name: 'all managers are off',
    moves: ['!power-off node1', '!power-off node2', '!power-off node3', 'wait 1'],
    phase: { quorum: { reachable: 0 } },
    says: /a majority of the managers: 2 of 3/,
  },
  {
    name: 'a stray swarm that has ended does not hide the leader',
    moves: [...STRAY_SWARM, '!power-off node2', '!power-off node3', 'wait 6'],
    says: /node1 still acts as leader/,
    never: /The swarm has no leader/,
  },
  {
    name: 'the old swarm loses its quorum while the manager that split from it is off',
    moves: [
      '!cable-cut node3',
      'wait 30',
      docker('swarm init --force-new-cluster', 3),
      'wait 10',
      '!power-off node3',
      'wait 5',
      '!power-off node2',
      'wait 40',
    ],
    says: /With 1 of 3 managers in contact/,
    neverShows: { quorum: { reachable: 0 } },
    never: /its only manager is back/,
  },
  {
    name: 'a manager that never entered Raft is no part of a lost quorum',
    start: 'blank',
    moves: [
      docker('swarm init'),
      joinSwarm('manager', '--advertise-addr 192.168.99.120 node1'),
      '!power-off node1',
      'wait 30',
    ],
    says: /its only manager is back/,
    never: /managers: 2 of/,
  },
]);
