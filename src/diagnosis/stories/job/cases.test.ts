// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a node fails during a global job',
    moves: [
      docker('service create -d --name scan --mode global-job alpine sleep 30'),
      'wait 5',
      '!power-off node4',
      'wait 30',
    ],
    phase: { outcome: { completed: 4 } },
    says: /no completed task on node4/,
  },
  {
    name: 'the container of a job is paused and resumed',
    start: '3+2',
    moves: [
      docker('service create -d --name j --mode replicated-job alpine sleep 10'),
      'wait 5',
      docker('pause $(docker ps -qf name=^j)', 4),
      'wait 30',
      docker('unpause $(docker ps -qf name=^j)', 4),
      'wait 2',
    ],
    says: /^The job j has finished in 3\d s/,
  },
  {
    name: 'a killed task of a global job',
    moves: [
      docker('service create -d --name j --mode global-job alpine sleep 40'),
      'wait 5',
      docker('node update --availability drain node5'),
      'wait 10',
      docker('kill $(docker ps -qf name=j.)', 5),
      'wait 40',
    ],
    says: /count no completed task on node5/,
  },
]);
