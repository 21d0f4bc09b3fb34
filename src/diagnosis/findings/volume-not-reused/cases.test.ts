// @module-tag slow
import { DATABASE, docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a database is created again on another node',
    moves: [
      docker(`${DATABASE} --constraint node.hostname==node4 postgres:16`),
      'wait 30',
      docker('service rm db'),
      'wait 15',
      docker(`${DATABASE} --constraint node.hostname==node5 postgres:16`),
      'wait 30',
    ],
    says: /db\.1 runs on node5, with a new volume named pg\..*node4 has an older volume of that name/,
  },
]);
