// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const VISITORS = ['visitors 2', 'wait 20'];
const voting = (name, moves, says, never?) => ({
  name,
  start: 'voting-app',
  moves: [...VISITORS, ...moves],
  says,
  never,
});

testSentences([
  voting(
    'a store dies with its node',
    ['!power-off node4', 'wait 8'],
    /^.* Voting fails, because redis\.1 was on node4\.$/m,
  ),
  voting(
    'no request has timed out yet',
    ['!power-off node4', 'wait 1'],
    /^.* redis does not answer, because it ran only on node4/,
  ),
  voting(
    'the worker keeps its connection to a dead host',
    ['!power-off node4', 'wait 25'],
    /^.* New votes are not counted, because worker still waits for the old redis\.1 on node4/,
  ),
  voting(
    'the worker is scaled away',
    [docker('service scale -d worker=0'), 'wait 15'],
    /^.* because worker has 0 replicas/,
  ),
  voting(
    'a store is paused',
    [docker('pause $(docker ps -q)', 4), '!power-off node5', 'wait 12'],
    /^.* because redis\.1 is paused/,
  ),
  voting('a store is cut off', ['!cable-cut node4', 'wait 9'], /^.* because redis\.1 is cut off on node4/),
  voting(
    'a firewall blocks every request to a store, while another story moves',
    ['!port-close node4 4789/udp', 'wait 3', '!power-off node2', 'wait 12'],
    /^.* Voting fails, because a firewall on node4 drops packets/,
  ),
  voting(
    'a store is killed after the quorum was lost',
    ['!power-off node2', '!power-off node3', 'wait 10', docker('kill $(docker ps -q)', 4), 'wait 20'],
    /^.* Voting fails, because only a leader could replace the tasks of redis/,
  ),
  {
    name: 'the new task of an application waits for a database that cannot move',
    start: 'blog',
    moves: [...VISITORS, docker('node update --availability drain node2'), 'wait 2', '!power-off node3', 'wait 10'],
    says: /^.* Visits fail, because a constraint ties blogstack_db to node2/,
  },
  voting(
    'the swarm has not recovered while visitors are in trouble, and a late timeout is no new problem',
    ['!power-off node4', 'wait 50'],
    /^worker\.1 is running again/,
    /services run normally|are failing as a result/,
  ),
  voting(
    'an older problem does not hide the removal of a store',
    [docker('service update -d --image ngnix vote'), 'wait 30', docker('service rm redis'), 'wait 14'],
    /^.* Voting fails, because redis was removed/,
  ),
  {
    name: 'a firewall blocks a connection that has never been used',
    start: 'voting-app',
    moves: ['clients 0', '!port-close node4 4789/udp', 'visitors 2', 'wait 43', '!power-off node5', 'wait 3'],
    says: /^.* Voting fails, because a firewall on node4 drops packets/,
  },
  voting(
    'a task that exits by itself does not end the news of the lost data',
    ['!partition node3', 'wait 70'],
    /^.* db\.1 (and other tasks )?runs? twice/,
  ),
  {
    name: 'a node that has restarted without a leader does not answer either',
    moves: [
      'clients 2',
      '!power-off node2',
      '!power-off node3',
      'wait 20',
      '!power-on node2',
      'wait 2',
      '!power-off node1',
      'wait 25',
    ],
    says: /^(?!.*through node1 and node3 fail)/,
  },
  {
    name: 'a firewall stays in the recap of a later story',
    moves: ['clients 2', '!port-close node4 4789/udp', 'wait 20', docker('service scale -d web=7'), 'wait 8'],
    says: /^web was scaled.* Requests to web fail, because a firewall on node4/,
  },
  voting('one of two replicas dies', ['!power-off node5', 'wait 30'], /^All services run normally/, /does not answer/),
  {
    name: 'the services behind a dead gateway are not blamed, and no manager is needed',
    start: 'microservices',
    moves: [...VISITORS, '!power-off node2', 'wait 45', '!power-off node1', 'wait 20'],
    says: /^The quorum is lost.*\. Visits fail, because demo_api-gateway\.1 and demo_viz\.1 were on node1\.$/m,
  },
  {
    name: 'without a quorum, the other nodes keep answering',
    moves: ['clients 2', '!power-off node2', '!power-off node3', 'wait 60'],
    says: /^.*accepts no changes\. Only the requests that go through node2 and node3 fail/,
  },
  {
    name: 'a firewall is the headline, and the requests are its result',
    moves: ['clients 2', '!port-close node4 4789/udp', 'wait 30'],
    says: /^A firewall on node4.* Requests to web are failing as a result/,
  },
]);
