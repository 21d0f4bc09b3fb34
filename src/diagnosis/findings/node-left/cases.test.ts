// @module-tag slow
import { docker, join, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a refused join is not told as a departure',
    start: 'blank',
    moves: [
      docker('swarm init'),
      'node2: iptables -A INPUT -p tcp --dport 2377 -j DROP',
      docker('swarm join --token $(ssh node1 docker swarm join-token -q manager) node1', 2),
      'wait 60',
    ],
    says: /node2 could not join as a manager, but the swarm lists it/,
    never: /has left the swarm|node that leaves|has joined/,
  },
  {
    name: 'a node leaves and founds its own swarm',
    moves: [docker('swarm leave', 5), docker('swarm init', 5), 'wait 1'],
    says: /node5 has left the swarm/,
    never: /has joined/,
  },
  {
    name: 'a remedy needs the quorum',
    moves: [docker('swarm leave -f', 2), '!power-off node3', 'wait 45'],
    says: /Restore the quorum first\. Run docker node demote/,
  },
  {
    name: 'a manager has left a swarm of two',
    start: '2+0',
    moves: [docker('swarm leave -f', 2), 'wait 30'],
    says: /Restore the quorum first\. Once it is Down, run docker node rm node2/,
    never: /node demote/,
  },
  {
    name: 'a drained node leaves and joins again',
    moves: [
      docker('node update --availability drain node4'),
      'wait 10',
      docker('swarm leave', 4),
      docker('swarm join --token {{worker-token}} node1:2377', 4),
      'wait 30',
    ],
    says: /^(?!.*node4 is drained).*An old entry of node4 remains/s,
  },
  {
    name: 'a wiped host is off',
    moves: ['!disk-lost node4 everything', 'wait 5'],
    says: /node4 has lost its swarm data\..* node4 is powered off/,
  },
  {
    name: 'a node that has left is Down already',
    moves: [docker('swarm leave', 4), 'wait 30'],
    says: /until you remove it\. Run docker node rm node4\./,
  },
  {
    name: 'a host leaves twice',
    moves: [docker('swarm leave', 4), 'wait 20', join('worker', 4), 'wait 3', docker('swarm leave', 4), 'wait 20'],
    says: /docker node rm \w{12}\./,
    never: /docker node rm node4/,
  },
  {
    name: 'a host with two entries is removed',
    moves: [docker('swarm leave', 4), join('worker', 4), 'wait 20', 'node1: docker-machine rm -y node4', 'wait 20'],
    says: /node4 has left the swarm.*docker node rm \w{12}\./,
    never: /docker node rm node4/,
  },
  {
    name: 'a daemon restarts after its swarm folder was deleted',
    moves: ['node4: sudo rm -rf /var/lib/docker/swarm', 'wait 20', 'node4: sudo systemctl restart docker', 'wait 5'],
    says: /node4 has lost/,
    age: ['node-left', 5],
  },
  {
    name: 'the quorum is lost during the demotion of a manager that has left',
    moves: [
      docker('swarm leave --force', 2),
      'wait 25',
      docker('node demote node2 && docker-machine kill node3'),
      'wait 3',
    ],
    says: /Wait until it is a worker and Down/,
  },
  {
    name: 'a join is refused just before an earlier one fails',
    moves: [
      docker('swarm leave', 4),
      'node4: timeout 9 docker swarm join --token {{worker-token}} node5:2377; true',
      `${join('worker', 4)}; true`,
      'wait 3',
    ],
    says: /node4/,
    never: /had already entered one/,
  },
  {
    name: 'old entry: it is marked Down',
    moves: [docker('swarm leave', 4), join('worker', 4), '!disk-slow node2 400', '!disk-slow node3 400', 'wait 40'],
    says: /An old entry of node4 remains/,
    never: /(?<!entry of )node4 is marked Down/,
  },
]);
