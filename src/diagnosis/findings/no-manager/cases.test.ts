// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'the only manager leaves workers that run nothing',
    start: '1+2',
    moves: [docker('swarm leave -f'), 'wait 1'],
    says: /The workers have no manager.*Running containers go on/,
    finding: { code: 'no-manager' },
  },
  {
    name: 'the only manager is removed',
    start: '1+2',
    moves: ['!machine-remove node1', 'wait 40'],
    says: /The workers have no manager\. The host node1 was removed/,
  },
]);
