// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a client is silent for 16 minutes',
    start: 'blank',
    moves: [
      docker('swarm init'),
      docker('network create -d overlay net'),
      docker('service create -q --name db --network net redis:7'),
      docker(
        'service create -d --name app --network net --restart-condition none redis:7 redis-cli -h db -r 9 -i 960 ping',
      ),
      'wait 980',
    ],
    says: /from app to db was lost after 960 s.*tcp_keepalive_time/,
  },
]);
