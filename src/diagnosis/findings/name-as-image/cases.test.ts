// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'the name has no option',
    moves: [docker('service create -d shop nginx'), 'wait 20'],
    says: /^\w+\.1 cannot be started\. Docker took shop for the image.*--name shop nginx/s,
  },
  {
    name: 'a named service runs such a command',
    moves: [docker('service create -d --name a shop nginx'), 'wait 20'],
    says: /^a\.1 cannot be started/,
    neverShows: { code: 'name-as-image' },
  },
]);
