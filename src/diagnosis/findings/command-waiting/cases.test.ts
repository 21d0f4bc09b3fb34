// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a command waits without a quorum',
    moves: ['!power-off node1', '!power-off node2', docker('node ls &', 3), 'wait 18'],
    says: /docker node ls on node3 is waiting for a majority.*Restore the quorum first\./,
  },
]);
