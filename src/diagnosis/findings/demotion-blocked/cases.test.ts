// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a demotion would cost the quorum',
    moves: ['!disk-full node2', 'wait 5', docker('node demote node1'), 'wait 40'],
    says: /The demotion of node1 has not taken effect\..*node2 is Unreachable/,
  },
]);
