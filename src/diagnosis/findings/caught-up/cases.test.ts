// @module-tag slow
import { testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';
import { cost } from '../../../testing/remedies/rush.ts';

testSentences([
  {
    name: 'requests that failed in a rush are not listed after it',
    moves: [cost('web', 1000), 'clients 12', 'wait 15', 'clients 1', 'wait 25'],
    says: /^web has caught up(?!.*fail)/s,
  },
]);
