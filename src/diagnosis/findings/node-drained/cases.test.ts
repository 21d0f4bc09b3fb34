// @module-tag slow
import { docker, join, LONG_JOB, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a host with two entries is drained',
    moves: [
      docker('swarm leave', 4),
      'wait 20',
      join('worker', 4),
      'wait 5',
      docker("node update --availability drain $(docker node ls | awk '/node4 +Ready/{print $1}')"),
      'wait 5',
    ],
    says: /--availability active \w{12}\./,
  },
  {
    name: 'the quorum is lost during a drain',
    moves: [
      docker('node update --availability drain node4'),
      'wait 1',
      '!power-off node1',
      '!power-off node2',
      'wait 40',
    ],
    says: /node4 is drained\. A drained node/,
  },
  {
    name: 'a drained node has a global task that never started',
    moves: [
      docker('service create -d --name agent --mode global --reserve-cpu 4 nginx:1.26'),
      'wait 10',
      docker('node update --availability drain node5'),
      'wait 60',
    ],
    says: /A drained node stays in the swarm/,
    never: /task of agent there/,
  },
  {
    name: 'the task of a job runs on a drained node',
    moves: [LONG_JOB, 'wait 4', docker('node update --availability drain node4'), 'wait 20'],
    says: /node4 is drained\. A drained node/,
  },
]);
