// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a global service has finished',
    moves: [docker('service create -d --name g --mode global --restart-condition on-failure alpine true'), 'wait 15'],
    says: /finished with code 0.*--mode global-job/,
  },
]);
