// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const NETWORK = docker('network create -d overlay --internal hidden');
const create = (options: string): string => docker(`service create -d --name admin --network hidden ${options} nginx`);
const STACK =
  'services: {a: {image: nginx, ports: ["80:80"], networks: [h]}, b: {image: redis}}\\nnetworks: {h: {internal: true}}';

testSentences([
  {
    name: 'a service on an internal network publishes a port',
    start: '1+2',
    moves: [NETWORK, create('-p 8080:80'), 'wait 10'],
    says: /^Port 8080 of admin is open on every node, although hidden is an internal network.*--publish-rm 80 admin/s,
  },
  {
    name: 'an update publishes it',
    start: '1+2',
    moves: [NETWORK, create(''), 'wait 6', docker('service update -d --publish-add 8080:80 admin'), 'wait 20'],
    says: /^Port 8080 of admin is open/,
  },
  {
    name: 'a stack publishes it, and deploys another service afterwards',
    start: '1+2',
    moves: [`node1: printf '${STACK}' > s.yml`, docker('stack deploy -d -c s.yml s'), 'wait 10'],
    says: /^Port 80 of s_a is open.*remove it from ports in the stack file/s,
  },
  {
    name: 'a proxy that also has another network is meant to be reached',
    start: '1+2',
    moves: [NETWORK, docker('network create -d overlay front'), create('--network front -p 8080:80'), 'wait 6'],
    says: /^admin was deployed/,
    neverShows: { code: 'internal-but-published' },
  },
]);
