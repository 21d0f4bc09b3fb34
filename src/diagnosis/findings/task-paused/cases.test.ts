import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a gateway waits for a paused task',
    start: 'microservices',
    moves: [docker('pause $(docker ps -qf name=webapp)'), 'wait 40'],
    says: /is paused/,
    never: /The cause is unknown/,
  },
]);
