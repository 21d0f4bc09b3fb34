// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const DRAIN = docker('node update --availability drain node2');
const RUN = docker('run -d --name legacy httpd', 2);
const COMPOSE =
  "node2: printf 'services: {a: {image: nginx}, b: {image: redis}}' > compose.yml; docker compose -p p up -d";

testSentences([
  {
    name: 'a container stays, while the tasks move',
    start: '1+2',
    moves: [docker('service create -d --name web --replicas 3 nginx'), RUN, 'wait 8', DRAIN, 'wait 8'],
    says: /^node2 is drained, but legacy keeps running there\. A drain moves only tasks.*docker stop legacy/s,
  },
  {
    name: 'the containers of Compose stay',
    start: '1+2',
    moves: [COMPOSE, DRAIN, 'wait 2'],
    says: /^node2 is drained, but p-a-1 and p-b-1 keep running there/,
  },
  {
    name: 'a container is started after the drain',
    start: '1+2',
    moves: [DRAIN, 'wait 2', RUN, 'wait 6'],
    says: /^node2 is drained, but legacy keeps running there/,
  },
  {
    name: 'a stopped container, and one on another node, are not named',
    start: '1+2',
    moves: [RUN, docker('stop legacy', 2), docker('run -d nginx', 3), DRAIN, 'wait 2'],
    says: /^node2 is drained\./,
    neverShows: { code: 'drain-leaves-containers' },
  },
]);
