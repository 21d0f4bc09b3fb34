// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a slow disk costs the leader',
    moves: ['!disk-slow node2 20000', '!power-off node3', docker('service scale -d web=8'), 'wait 120'],
    says: /^The disk of node2 takes 20000 ms/,
    never: /2377/,
  },
]);
