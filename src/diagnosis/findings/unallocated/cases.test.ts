// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a rollback returns to a network that was removed',
    start: '1+2',
    moves: [
      docker('network create -d overlay n1'),
      docker('service create -d --name a --network n1 nginx'),
      'wait 8',
      docker('service update -d --network-rm n1 a'),
      'wait 15',
      docker('network rm n1'),
      docker('service rollback -d a'),
      'wait 8',
    ],
    says: /^a\.1 stays New.* has been removed/,
    never: /no subnet yet/,
  },
  {
    name: 'a network has the subnet of ingress',
    start: '1+2',
    moves: [
      docker('network create -d overlay --subnet 10.0.0.0/24 n2'),
      docker('service create -d --name a --network n2 nginx'),
      'wait 8',
    ],
    says: /The network n2 cannot be set up\. Its subnet overlaps/,
    never: /no subnet yet|published ports/,
  },
  {
    name: 'more tasks wait for an address',
    moves: [
      docker('network create -d overlay --subnet 10.9.0.0/29 tiny'),
      docker('service create -d --name api --network tiny --replicas 3 nginx'),
      'wait 10',
      docker('service scale -d api=8'),
      'wait 30',
    ],
    says: /stay New/,
    age: ['unallocated', 30],
  },
  {
    name: 'the slots of rejected tasks wait for an address',
    moves: [
      docker('network create -d overlay --subnet 10.9.0.0/29 tiny'),
      docker('service create -d --name t --network tiny --replicas 6 nginx'),
      'wait 200',
    ],
    says: /^(?!.*cannot be started).*4 tasks of t stay New/s,
  },
  {
    name: 'a node gets no address on a full subnet',
    moves: [
      docker('network create -d overlay --subnet 10.9.0.0/29 tiny'),
      docker('service create -d --name a --network tiny --replicas 3 nginx'),
      'wait 10',
    ],
    says: /^2 tasks of a stay Preparing, waiting for a network address\..*tiny/,
  },
  {
    name: 'a full subnet leaves tasks New and others Preparing',
    moves: [
      docker('network create -d overlay --subnet 10.9.0.0/29 tiny'),
      docker('service create -d --name a --network tiny --replicas 6 nginx'),
      'wait 10',
    ],
    says: /^2 tasks of a stay New/,
    never: /pulls the image/,
  },
]);
