// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a killed task container is started by hand while there is no leader',
    moves: [
      '!power-off node1',
      '!power-off node2',
      'wait 20',
      'node4: docker kill $(docker ps -q)',
      'wait 3',
      'node4: docker start $(docker ps -aq)',
      'wait 5',
    ],
    says: /Its container has been started again by hand/,
  },
  {
    name: 'a restart during an update is no step of it',
    moves: [
      docker('service create -d --name w --replicas 3 alpine slep 100'),
      'wait 10',
      docker('service update -d --args "sleep 5" w'),
      'wait 7',
    ],
    says: /w/,
    never: /All tasks of w are replaced.*Now replacing/s,
  },
]);
