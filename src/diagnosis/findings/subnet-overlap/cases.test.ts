// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'an overlay network has the subnet of the hosts',
    moves: [docker('network create -d overlay --subnet 192.168.99.0/24 net'), 'wait 1'],
    says: /The subnet of net.*contains the address of node1.*--subnet/,
  },
]);
