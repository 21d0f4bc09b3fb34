// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a manager cannot write a change',
    moves: ['!disk-full node2', docker('service scale -d web=4'), 'wait 0.05'],
    says: /The manager on node2 has stopped.*no space left/,
  },
]);
