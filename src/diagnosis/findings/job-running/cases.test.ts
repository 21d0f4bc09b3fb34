// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a job waits for nothing but a dead node',
    moves: [
      docker('service create -d --name j --mode replicated-job --replicas 5 alpine sleep 30'),
      'wait 5',
      '!power-off node5',
      'wait 60',
    ],
    says: /stuck at 4 of 5/,
    never: /stuck at [0-3]/,
  },
  {
    name: 'a node is drained during a global job',
    start: '3+2',
    moves: [
      docker(
        "service create -d --name j --mode global-job -e H={{.Node.Hostname}} alpine sh -c 'if [ $H = node5 ]; then sleep 90; else sleep 10; fi'",
      ),
      'wait 5',
      docker('node update --availability drain node4'),
      'wait 25',
    ],
    says: /The job j has completed 4 of 5 tasks/,
    never: /has finished/,
  },
  {
    name: 'the node of a job leaves',
    moves: [
      docker('service create -d --name j --mode replicated-job --replicas 5 alpine sleep 30'),
      'wait 5',
      docker('swarm leave', 4),
      'wait 60',
    ],
    says: /The job j is stuck at 4 of 5/,
    never: /j\.0/,
  },
  {
    name: 'a global job waits for a node that has been removed',
    moves: [
      docker('service create -d --name once --mode global-job alpine sleep 40'),
      'wait 8',
      '!power-off node4',
      'wait 30',
      docker('node rm node4'),
      'wait 20',
    ],
    says: /stuck at 4 of 5 tasks.*removed.*docker service update --force once/,
  },
  {
    name: 'a job gets stuck long after its node is Down',
    moves: [
      docker('service create -d --name job --mode replicated-job --replicas 6 --max-concurrent 2 alpine sleep 15'),
      'wait 8',
      '!power-off node3',
      'wait 75',
    ],
    says: /stuck at 5 of 6/,
    age: ['job-running', 3],
  },
]);
