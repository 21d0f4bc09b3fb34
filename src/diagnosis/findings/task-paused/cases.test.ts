// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'both tasks of a node are paused',
    moves: [docker('pause $(docker ps -q)'), 'wait 1'],
    says: /^2 containers of web are paused/,
  },
  {
    name: 'a gateway waits for a paused task',
    start: 'microservices',
    moves: [docker('pause $(docker ps -qf name=webapp)'), 'wait 40'],
    says: /is paused/,
    never: /The cause is unknown/,
  },
]);
