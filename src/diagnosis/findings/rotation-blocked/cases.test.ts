// @module-tag slow
import { docker, join, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a rotation waits for a node that is Down',
    moves: ['!power-off node5', 'wait 20', docker('swarm ca --rotate -d'), 'wait 60'],
    says: /The rotation of the root certificate cannot finish without node5.*Bring node5 back/,
  },
  {
    name: 'a rotation waits for the old entry of a host',
    moves: [
      docker('swarm leave', 5),
      'wait 20',
      docker('swarm ca --rotate -d'),
      'wait 9',
      join('worker', 5),
      'wait 30',
    ],
    says: /cannot finish while an old entry of node5 remains/,
    never: /Bring node5 back/,
  },
]);
