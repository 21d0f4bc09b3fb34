// @module-tag slow
import { testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: "a worker's link loses packets",
    moves: ['!link-quality node1 node5 loss=0.9', 'wait 1'],
    says: /loses 90%/,
    never: /Raft/,
  },
  {
    name: 'a link is slow and loses little',
    moves: ['!link-quality node1 node4 delayMs=1500 loss=0.01', 'wait 5'],
    says: /loses 1% of its packets, and delays each by up to 1500 ms/,
  },
  {
    name: 'one link is a little slow, and another has jitter',
    moves: ['!link-quality node4 node5 delayMs=150', '!link-quality node1 node2 jitterMs=3000', 'wait 40'],
    says: /between node1 and node2 is degraded\. It delays each packet by up to 3000 ms/,
  },
  {
    name: 'netem loses what one host sends',
    moves: ['node5: sudo tc qdisc add dev eth0 root netem loss 15%', 'wait 1'],
    says: /The link from node5 to node\d is degraded\. It loses 15% of its packets/,
  },
  {
    name: 'a bad link to a host that is off is not the one that is named',
    moves: ['!link-clog node1 node4', '!link-quality node2 node5 loss=1', '!power-off node1', 'wait 60'],
    says: /link between node2 and node5/,
  },
  ...['!link-clog node1 node2', '!link-quality node1 node2 delayMs=6000'].map((fault) => ({
    name: `requests time out after ${fault}`,
    moves: [fault, 'wait 20'],
    says: /Requests to web are failing as a result/,
    never: /cause is unknown|did not respond/,
  })),
]);
