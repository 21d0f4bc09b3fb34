// @module-tag slow
import { docker, reboot, testSentences, WEB } from '../../../testing/fixtures/ui/sentence-cases.ts';

const DROPPED_MANAGERS_RETURN = [
  '!power-off node2',
  '!power-off node3',
  'wait 30',
  docker('swarm init --force-new-cluster'),
  'wait 50',
  '!power-on node2',
  '!power-on node3',
];

testSentences([
  {
    name: 'a worker has rejoined before its manager unseats the leader',
    moves: ['!partition node1 node4', 'wait 71', '!links-mend node1 node4', 'wait 45'],
    says: /node1 has unseated the leader/,
    never: /node4 is back, and has not rejoined/,
  },
  {
    name: 'only one link of a partition is restored',
    moves: ['!partition node4', 'wait 30', '!link-mend node4 node1', '!link-mend node1 node4'],
    says: /^Some links to node4 are restored/,
    never: /The links to node4 are restored/,
  },
  {
    name: 'an election does not wait for a manager that its candidate cannot reach',
    start: '5+5',
    moves: [
      '!partition node1 node2 node6',
      '!power-off node3',
      'wait 50',
      '!link-mend node2 node4',
      '!link-mend node4 node2',
      'wait 50',
    ],
    says: /^.* No candidate has 3 votes in term 11/,
  },
  {
    name: 'the link from a manager to the leader is restored',
    moves: [
      '!link-cut node1 node2',
      '!link-cut node2 node1',
      'wait 60',
      '!link-mend node1 node2',
      '!link-mend node2 node1',
      'wait 2',
    ],
    says: /^The links to node2 are restored\. Out of contact, node2 kept starting elections/,
  },
  {
    name: 'a drained node returns',
    moves: [docker('node update --availability drain node5'), ...reboot('node5'), 'wait 6'],
    says: /gets no tasks while it is drained/,
    never: /can take new tasks/,
  },
  {
    name: 'a manager returns with a full disk',
    moves: ['!disk-full node3', ...reboot('node3'), 'wait 6'],
    says: /node3 is Ready again, but takes no part in Raft/,
    never: /as a worker|can take new tasks/,
  },
  {
    name: 'a returning manager brings back the quorum',
    moves: ['!power-off node3', '!power-off node2', 'wait 40', '!power-on node2', 'wait 15'],
    says: /node2 has rejoined as a follower\. node1 was elected leader/,
    phase: { outcome: { election: { leader: 'node1' } } },
  },
  {
    name: 'a node returns within a second',
    moves: [...reboot('node4', 5), 'wait 12'],
    says: /node4 has rejoined/,
  },
  {
    name: 'the only manager is reconnected',
    start: '1+2',
    moves: ['!cable-cut node1', 'wait 40', '!cable-mend node1'],
    says: /^Links to node2 and node3 are restored/,
    never: /node1 is back/,
  },
  {
    name: 'a dropped manager returns to a forced cluster',
    moves: [
      '!power-off node2',
      '!power-off node3',
      'wait 25',
      docker('swarm init --force-new-cluster'),
      'wait 10',
      '!power-on node2',
    ],
    says: /^.* node2 is back\. node2 tries to rejoin the swarm/,
  },
  {
    name: 'the only manager restarts while clients send',
    moves: [docker('node demote node2 node3'), 'wait 5', '!daemon-restart node1', 'wait 11'],
    says: /node1 has rejoined/,
  },
  {
    name: 'the leader returns before the election',
    moves: [...reboot('node1', 3), 'wait 25'],
    says: /^node1 has rejoined as a follower\. node2 was elected leader/,
  },
  {
    name: 'two dropped managers return',
    moves: [...DROPPED_MANAGERS_RETURN, 'wait 8'],
    says: /have rejoined the swarm\. The managers’ Raft group works without node2 and node3/,
  },
  {
    name: 'a cluster is forced long after managers have returned without their logs',
    moves: [
      '!disk-lost node2 raft',
      '!disk-lost node3 raft',
      'wait 30',
      '!power-on node2',
      '!power-on node3',
      'wait 60',
      docker('swarm init --force-new-cluster'),
      'wait 20',
    ],
    says: /have rejoined the swarm/,
    never: /was elected leader/,
  },
  {
    name: 'a resumed leader gives up on its own node',
    start: '1+2',
    moves: [...WEB, '!daemon-pause node1', 'wait 40', '!daemon-resume node1', 'wait 20'],
    says: /Swarm marked node1 Down for a while, which ended the tasks there/,
    never: /running tasks stay where they are/,
  },
  {
    name: 'a short outage of the leader costs other nodes their tasks',
    moves: ['!cable-cut node1', 'wait 13', '!cable-mend node1', 'wait 30'],
    says: /Swarm marked node2, node3 and node5 Down for a while/,
  },
  {
    name: 'a task waits for its restart delay',
    moves: [docker('service update -d --restart-delay 120s web'), 'wait 40', '!daemon-restart node4', 'wait 10'],
    says: /waits to start web\.5\. New tasks wait for the restart delay\.\n[\s\S]*wait for the restart delay/,
    never: /Starting: web\.5/,
  },
  {
    name: 'a node returns that a constraint rules out',
    moves: [docker('service update -d --constraint-add node.role==manager web'), ...reboot('node5', 60), 'wait 6'],
    says: /node5 has rejoined/,
    never: /Replacing the tasks of a service/,
  },
  {
    name: 'a node returns after a global job has finished without it',
    moves: [
      docker('service create -d --name j --mode global-job alpine sleep 40'),
      'wait 5',
      '!power-off node5',
      'wait 60',
      '!power-on node5',
      'wait 20',
    ],
    says: /node5 has rejoined/,
    never: /is stuck|finished in (?!4\d s)/,
  },
  {
    name: 'a node returns with a task that was scaled away',
    moves: ['!power-off node4', docker('service scale -d web=2'), 'wait 100', '!power-on node4', 'wait 20'],
    says: /node4/,
    never: /node4 is back.*was scaled/s,
  },
  {
    name: 'a node returns long after a global service was created',
    moves: [
      '!power-off node4',
      docker('service create -d --name g --mode global nginx'),
      'wait 100',
      '!power-on node4',
      'wait 20',
    ],
    says: /node4/,
    never: /node4 is back.*was deployed/s,
  },
]);
