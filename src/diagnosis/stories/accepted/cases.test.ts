import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const DEPLOY = [docker('stack deploy -d -c s.yml shop'), 'wait 30'];
const STACK = [
  `node1: echo 'services: {api: {image: nginx, deploy: {replicas: 2}}, www: {image: nginx}}' > s.yml`,
  ...DEPLOY,
];

testSentences([
  {
    name: 'a deployment takes away a port',
    moves: [...STACK, docker('service update -d --publish-add 81:80 shop_api'), 'wait 40', ...DEPLOY],
    says: /published ports \(81:80\/tcp removed\)/,
  },
  {
    name: 'a deployment undoes a scaling',
    moves: [...STACK, docker('service scale -d shop_api=5'), 'wait 15', ...DEPLOY],
    says: /from 5 to 2.*stack file/,
  },
  {
    name: 'a deployment takes away a label',
    moves: [...STACK, docker('service update -d --label-add a=b shop_api'), 'wait 2', ...DEPLOY],
    says: /shop_api changed: labels \(a removed\)\./,
  },
  { name: 'a repeated deployment', moves: [...STACK, ...DEPLOY], says: /Nothing has changed/ },
  {
    name: 'a stack is removed',
    moves: [...STACK, docker('stack rm shop')],
    says: /removed the services shop_api and shop_www.*shop_default/,
  },
  {
    name: 'two commands are told apart',
    moves: [docker('network create -d overlay a'), docker('network create -d overlay b')],
    says: /created the network b\./,
  },
  {
    name: 'a variable is named without its value',
    moves: [docker('service update -d --env-add KEY=private web'), 'wait 60'],
    says: /environment \(KEY added\)\./,
  },
  { name: 'a secret', moves: ['node1: echo x | docker secret create key -'], says: /created the secret key/ },
  {
    name: 'every manager holds a secret',
    moves: ['node1: echo x | docker secret create key -'],
    says: /The managers keep secrets in the Raft log, and send a worker only those that its tasks use/,
  },
  {
    name: 'every manager holds a config',
    moves: ['node1: echo x | docker config create c -'],
    says: /managers keep configs/,
  },
  {
    name: 'a label of a node',
    moves: [docker('node update --label-add disk=ssd node4')],
    says: /node4 changed: labels \(disk added\)/,
  },
  {
    name: 'a rotated token',
    moves: [docker('swarm join-token --rotate worker')],
    says: /worker join token was rotated/,
  },
  {
    name: 'a setting of the swarm',
    moves: [docker('swarm update --task-history-limit 2')],
    says: /Task history limit: 5 → 2/,
  },
  {
    name: 'a node is removed',
    moves: [docker('swarm leave', 5), 'wait 40', docker('node rm node5')],
    says: /removed the node node5/,
  },
  {
    name: 'a change that is never committed',
    moves: ['!power-off node2', '!power-off node3', docker('network create -d overlay a || true'), 'wait 2'],
    says: /quorum/,
    neverShows: { outcome: { is: 'accepted' } },
  },
]);
