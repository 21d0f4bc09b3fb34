// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'all killed containers are replaced',
    moves: [...[1, 2, 3, 4, 5].map((node) => docker('kill $(docker ps -q)', node)), 'wait 9'],
    says: /^web\.1, web\.2, web\.3 and 3 more were replaced/,
  },
  {
    name: 'a task that no client calls is killed',
    moves: [
      docker('service create -d --name m --publish mode=host,published=81,target=80 nginx'),
      'wait 10',
      `node5: sh -c 'docker kill $(docker ps -qf name=^m)'`,
      'wait 20',
    ],
    phase: { requests: { failed: 0 } },
    says: /m\.1 is running again/,
  },
]);
