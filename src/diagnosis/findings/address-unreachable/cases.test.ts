// @module-tag slow
import { docker, joinSwarm, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a manager advertises the address of another host',
    start: 'blank',
    moves: [docker('swarm init --advertise-addr 192.168.99.102'), 'wait 5'],
    says: /node1 advertises 192\.168\.99\.102, at which no other host reaches it/,
  },
  {
    name: 'a swarm is founded late with a wrong address',
    start: 'blank',
    moves: ['wait 300', docker('swarm init --advertise-addr 192.168.99.102'), 'wait 2'],
    says: /node1 advertises/,
    age: ['address-unreachable', 2],
  },
  {
    name: 'a manager cannot join one that advertises a wrong address',
    start: 'blank',
    moves: [docker('swarm init --advertise-addr 192.168.99.177'), joinSwarm('manager', 'node1'), 'wait 10'],
    says: /^node1 advertises/,
    never: /Check its --advertise-addr/,
  },
]);
