// @module-tag slow
import { testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';
import { cost } from '../../../testing/remedies/rush.ts';

testSentences([
  {
    name: 'queues outlast the rush',
    moves: [cost('web', 1000), 'clients 12', 'wait 15', 'clients 1', 'wait 5'],
    says: /^6 tasks of web now keep up\. Earlier requests are still waiting/s,
  },
]);
