// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a service is scaled to 0',
    moves: [docker('service scale -d web=0'), 'wait 5'],
    says: /web is scaled to 0 replicas.*docker service scale web=1/,
  },
]);
