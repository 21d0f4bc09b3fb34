// @module-tag slow
import { docker, reboot, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a node is empty again after its return',
    moves: [
      ...reboot('node4'),
      'wait 10',
      docker('service create -d --name once --mode global-job alpine sleep 20'),
      'wait 25',
    ],
    says: /node4 is available, but runs no task.*docker service update --force web\./,
    age: ['node-idle', 3],
  },
  {
    name: 'a manager boots without its Raft log',
    moves: ['!disk-lost node2 raft', 'wait 25', '!power-on node2', ...Array(50).fill('wait 0.02')],
    says: /node2/,
    never: /still has its Raft log/,
  },
]);
