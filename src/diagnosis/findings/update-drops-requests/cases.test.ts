// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a slow program is updated without a health check',
    moves: ['clients 10', docker('service update -d --container-label-add swarmscope.startup=5s web'), 'wait 20'],
    says: /tasks of web that were not listening.*--health-cmd/,
  },
]);
