// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const curl = (target) => `node1: curl -m 3 ${target}; true`;

testSentences([
  {
    name: 'a service was created without a port',
    moves: [docker('service create -q --name two httpd'), curl('localhost:8080'), 'wait 2'],
    says: /^node1 refused the request, because nothing publishes port 8080 there/,
  },
  {
    name: 'the port of the container was dialled',
    moves: [docker('service create -q --name db -p 7000:6379 redis'), curl('node2:6379')],
    says: /^node2 refused.* db publishes its port 6379 as 7000, since the port to call comes first/,
  },
  {
    name: 'a container on another node publishes it',
    moves: [docker('run -d -p 81:80 nginx'), 'wait 2', curl('node2:81')],
    says: /^node2 refused.* only on its own node, node1/,
  },
  {
    name: 'a service without tasks publishes it',
    moves: [docker('service scale -d web=0'), 'wait 15', curl('node2')],
    says: /web/,
    never: /nothing publishes/,
  },
  ...[
    ['service create -q -p 8080:80 nginx', /^The laptop is no swarm node.*only on a node, such as m1/],
    ['run -d -p 8080:80 nginx', /^The laptop is no swarm node.*only on its own node, m1/],
    ['node ls', /^The laptop is no swarm node/],
  ].map(([command, says]) => ({
    name: `the laptop calls itself after docker ${command}`,
    start: 'laptop',
    moves: [
      'laptop: docker-machine create m1',
      'm1: docker swarm init',
      `m1: docker ${command}`,
      'wait 3',
      'laptop: curl localhost:8080; true',
    ],
    says,
  })),
  {
    name: 'a host that has left the swarm is called',
    moves: [docker('swarm leave', 5), 'wait 3', curl('node5')],
    says: /^node5 is no swarm node.*such as node1/,
  },
  {
    name: 'the next request succeeds',
    moves: [curl('node2:81'), curl('node2')],
    says: /^web\.\d on node\d answered\.[^\n]*\n$/,
  },
]);
