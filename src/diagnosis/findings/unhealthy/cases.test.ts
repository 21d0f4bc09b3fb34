// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'only a replaced task reaches db',
    start: 'blog',
    moves: ['wait 0.5', '!cable-cut node1', 'wait 80', '!cable-mend node1', 'wait 2'],
    says: /blogstack_app\.1 fails its health check.*can reach db/,
  },
  {
    name: 'a health check fails because the database is gone',
    start: 'blog',
    moves: ['!power-off node2', 'wait 120'],
    says: /unhealthy.*First check that it can reach/,
  },
  {
    name: 'the service that an unhealthy one needs is back',
    start: 'blog',
    moves: ['!power-off node2', 'wait 110', '!power-on node2', 'wait 15'],
    says: /stopped as unhealthy.*can reach db/,
  },
  {
    name: 'a health check takes too long',
    moves: [
      docker("service create -d --name x --health-cmd 'sleep 5' --health-timeout 1s --health-interval 2s nginx"),
      'wait 30',
    ],
    says: /--health-timeout/,
  },
  {
    name: 'a health check needs a shell that the image lacks',
    moves: [docker('service create -d --name w --health-cmd true --health-interval 2s traefik/whoami'), 'wait 30'],
    says: /The image has no shell/,
  },
  {
    name: 'a check passes while its task is being stopped as unhealthy',
    start: 'blog',
    moves: ['!power-off node2', 'wait 90', '!power-on node2', 'wait 20'],
    says: /stopped as unhealthy|keeps failing its health check/,
    never: /exited with code 137/,
  },
  {
    name: 'a check has failed for lack of a database that is back',
    start: 'blog',
    moves: ['!power-off node2', 'wait 70', '!power-on node2', 'wait 12'],
    says: /blogstack_app\.1 fails its health check.*reach(es)? db/,
  },
]);
