// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a wrong password makes an application answer with errors',
    start: 'blog',
    moves: [docker('service update -d --env-add DB_PASSWORD=wrong --no-healthcheck blogstack_app'), 'wait 90'],
    says: /blogstack_app answers clients on port 3001 with HTTP 500\./,
  },
]);
