// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const NETWORK = docker('network create -d overlay common');
const deploy = (stack: string, network: string): string =>
  `node1: echo '{services: {api: {image: nginx, networks: [common]}, ui: {image: nginx}}, networks: {common: {${network}}}}' | docker stack deploy -d -c - ${stack}`;

testSentences([
  {
    name: 'two stacks share a network',
    moves: [NETWORK, deploy('live', 'external: true'), 'wait 15', deploy('trial', 'external: true'), 'wait 15'],
    says: /^live_api and trial_api have the same name on the network common: api\./,
  },
  {
    name: 'a service is named like an alias',
    moves: [
      NETWORK,
      deploy('live', 'external: true'),
      'wait 15',
      docker('service create -d --name api --network common nginx'),
      'wait 15',
    ],
    says: /^live_api and api have the same name/,
  },
  {
    name: 'each stack has its own network',
    moves: [deploy('live', ''), 'wait 15', deploy('trial', ''), 'wait 15'],
    says: /trial/,
    neverShows: { code: 'name-shared' },
  },
]);
