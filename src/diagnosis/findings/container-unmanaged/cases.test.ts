// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const STOP = docker('stop $(docker ps -q | head -1) > id');

testSentences([
  {
    name: 'the container of a replaced task is started',
    moves: [STOP, 'wait 20', docker('start $(cat id)'), 'wait 5'],
    says: /^The old container of web\.\d still runs on node1/,
  },
  {
    name: 'a container outside a service is restarted',
    moves: [docker('run -d --name box nginx'), docker('restart box'), 'wait 5'],
    says: /web|box/,
    neverShows: { code: 'container-unmanaged' },
  },
]);
