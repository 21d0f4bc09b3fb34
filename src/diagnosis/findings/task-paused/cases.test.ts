import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a gateway waits for a paused task',
    start: 'microservices',
    moves: [docker('pause $(docker ps -qf name=webapp)'), 'wait 40'],
    says: /is paused/,
    never: /The cause is unknown/,
  },
  {
    name: 'two tasks are paused',
    moves: [docker('pause $(docker ps -q)'), 'wait 1'],
    says: /One more task of the service is paused/,
  },
]);
